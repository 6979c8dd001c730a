package dev.cascade.engine.parallel;

import dev.cascade.time.Moment;
import org.jspecify.annotations.Nullable;

/**
 * Computes how far each shard may run in the next window. Each thread derives the same bound from
 * the reports of all shards, so no coordination is needed.
 */
final class Front {
  private final ShardLayout layout;
  private final long[] next; // earliest event time per shard, including inbound parcels
  private final boolean[] failed;
  private long limitNanos;
  private long meetNanos;
  private @Nullable Moment firstFailure;

  Front(ShardLayout layout) {
    this.layout = layout;
    this.next = new long[layout.shards()];
    this.failed = new boolean[layout.shards()];
  }

  /**
   * Updates the bounds from all shards' reports at the end of a window.
   *
   * @param untilNanos the time at which all shards pause
   */
  void advance(ShardReport[] reports, long untilNanos) {
    limitNanos = untilNanos;
    firstFailure = null;
    for (int i = 0; i < next.length; i++) {
      ShardReport report = reports[i];
      next[i] = report.nextNanos;
      Moment seen = report.failedAt;
      failed[i] = seen != null;
      if (seen != null) {
        // Other shards run up to the failure's time, as they may still fail earlier.
        limitNanos = Math.min(limitNanos, seen.timeNanos());
        firstFailure =
            firstFailure == null || seen.compareTo(firstFailure) < 0 ? seen : firstFailure;
      }
    }
    for (ShardReport report : reports) {
      if (report.hasSent) {
        for (int i = 0; i < next.length; i++) {
          next[i] = Math.min(next[i], report.earliestSent[i]);
        }
      }
    }
    meetNanos = meeting();
  }

  /**
   * Returns the earliest bound of any runnable shard. All stop there: a shard that ran further
   * would delay the others in this window and be idle in the next.
   */
  private long meeting() {
    long meeting = limitNanos;
    for (int i = 0; i < next.length; i++) {
      if (canRun(i)) {
        meeting = Math.min(meeting, reachNanos(i));
      }
    }
    return meeting;
  }

  /** Whether all shards have reached the time limit or failed. */
  boolean isDone() {
    for (int i = 0; i < next.length; i++) {
      if (!failed[i] && next[i] < limitNanos) {
        return false;
      }
    }
    return true;
  }

  /** The earliest time at which another shard can reach this one, as long as it sends nothing. */
  private long reachNanos(int shard) {
    long bound = limitNanos;
    for (int i = 0; i < next.length; i++) {
      if (i != shard && !failed[i] && next[i] < bound) {
        bound = Math.min(bound, next[i] + layout.distanceNanos(i, shard));
      }
    }
    return bound;
  }

  private boolean canRun(int shard) {
    return !failed[shard] && next[shard] < reachNanos(shard);
  }

  /**
   * Returns how far all busy shards run in the next window. A shard lowers its own bound if a
   * message that it sends could be answered earlier.
   */
  long boundNanos() {
    return meetNanos;
  }

  /** Whether a shard has something to do in the next window. */
  boolean isBusy(int shard) {
    return next[shard] < meetNanos && canRun(shard);
  }

  /** When a shard's next event happens at the earliest. */
  long nextNanos(int shard) {
    return next[shard];
  }

  /**
   * Returns the earliest known failure once all shards have reached its time. An earlier event in
   * the same instant may still fail.
   */
  @Nullable Moment firstFailure() {
    return firstFailure;
  }
}
