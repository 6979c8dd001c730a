package dev.cascade.engine;

import dev.cascade.time.Moment;
import org.jspecify.annotations.Nullable;

/**
 * How far each shard may run in the next window. It is worked out from the reports of all shards,
 * by each thread for itself: all come to the same answer, so that nobody has to be asked.
 */
final class Front {
  private final ShardLayout layout;
  private final long[] next; // no event of a shard is earlier, those on their way to it included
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
   * Takes in what all shards report at the end of a window.
   *
   * @param untilNanos where all of them rest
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
        // The others go on to the time of a failure: one that is earlier may still come up there.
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
   * Where the first shard of those with something to do has to stop. All stop there: one that went
   * on would have nothing to do in the next window, while the others wait for it in this one.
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

  /** Whether all shards have come to where they rest. */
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
   * How far all busy shards run in the next window. What one of them sends may be answered earlier,
   * for which that shard itself looks out.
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
   * The first failure that is known when all shards have come to its time. Another one may still
   * come up in the same instant, but before it.
   */
  @Nullable Moment firstFailure() {
    return firstFailure;
  }
}
