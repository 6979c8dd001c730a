package dev.cascade.models.ingestion;

import dev.cascade.node.WireMessage;

/**
 * A request to page an operator.
 *
 * @param reason short identifier of the cause
 */
public record Page(String reason) implements WireMessage {
  /** Size of a request to a pager service's web API: a guess. */
  private static final int BYTES = 1_000;

  @Override
  public int sizeBytes() {
    return BYTES;
  }

  @Override
  public String subject() {
    return reason;
  }
}
