package dev.cascade.models.records;

import dev.cascade.node.Fallible;
import dev.cascade.node.WireMessage;
import java.util.List;

/**
 * The result of a {@link PutRecords}. Records that exceeded their shard's capacity must be resent
 * (ProvisionedThroughputExceeded).
 *
 * @param throttled number of rejected records per group, in request order
 */
public record PutResult(List<Integer> throttled) implements WireMessage, Fallible {
  /** A record's shard and number, or its error: a guess. */
  private static final int BYTES_EACH = 100;

  public PutResult {
    throttled = List.copyOf(throttled);
  }

  @Override
  public int sizeBytes() {
    return BYTES_EACH * Math.max(1, throttled.size());
  }

  @Override
  public String failure() {
    return throttled.isEmpty() ? "" : "throttled";
  }
}
