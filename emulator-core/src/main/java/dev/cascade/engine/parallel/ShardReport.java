package dev.cascade.engine.parallel;

import dev.cascade.engine.Parcel;
import dev.cascade.engine.ParcelWriter;
import dev.cascade.time.Moment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A shard's status and outgoing parcels, shared with all others at the end of a window. */
final class ShardReport {
  /** Time of its next event, excluding inbound parcels. */
  long nextNanos;

  /** Where in the order of events it failed. */
  @Nullable Moment failedAt;

  boolean hasSent;

  /** Earliest arrival time of its parcels, by target shard. */
  final long[] earliestSent;

  /** Outgoing parcels, by target shard in this JVM. */
  final List<List<Parcel>> parcels = new ArrayList<>();

  /** Serialized parcels, by target shard in another JVM; written by one thread, read by another. */
  final byte[][] written;

  ShardReport(int shards) {
    earliestSent = new long[shards];
    written = new byte[shards][];
    for (int i = 0; i < shards; i++) {
      parcels.add(List.of());
      written[i] = ParcelWriter.NOTHING;
    }
    quiet(Long.MAX_VALUE);
  }

  /** Resets the report to that of an idle shard. */
  void quiet(long newNextNanos) {
    nextNanos = newNextNanos;
    failedAt = null;
    if (hasSent) {
      Arrays.fill(written, ParcelWriter.NOTHING);
    }
    hasSent = false;
    Arrays.fill(earliestSent, Long.MAX_VALUE);
  }
}
