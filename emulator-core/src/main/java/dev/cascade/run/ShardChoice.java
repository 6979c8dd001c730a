package dev.cascade.run;

import dev.cascade.engine.parallel.Prospect;
import java.util.function.IntFunction;

/**
 * Decides whether a run would be faster on more cores. It begins on one; if it turns out to be both
 * long and busy, it is repeated up to where it is with a shard for each core, or with fewer if only
 * those have windows long enough. Only the time that it takes depends on that.
 */
final class ShardChoice {
  /**
   * Minimum events per window for sharding. Shards synchronize after each window and wait for the
   * slowest. At this load of gossiping hosts two shards are about 1.5 times as fast as one, see
   * docs/performance.md; a smaller gain does not pay for the repeated part.
   */
  static final long EVENTS_IN_WINDOW_MIN = 200;

  /** Wall time before the decision; the JIT has compiled the run's code by then. */
  static final long LOOK_AFTER_NANOS = 1_500_000_000;

  /** Minimum ratio of the remaining virtual time to the time that must be repeated. */
  static final int LEFT_MIN = 4;

  /** If the busiest shard keeps more of the work than this, the others gain too little. */
  static final double BUSIEST_RATIO_MAX = 0.75;

  private final int shardsMax;
  private final IntFunction<Prospect> prospects;
  private boolean isDecided;

  /**
   * A choice between one shard and several.
   *
   * @param shardsMax maximum number of shards; with 1 there is nothing to choose
   * @param prospects predicts how a number of shards would share the work so far
   */
  ShardChoice(int shardsMax, IntFunction<Prospect> prospects) {
    this.shardsMax = shardsMax;
    this.prospects = prospects;
    this.isDecided = shardsMax == 1;
  }

  /**
   * The number of shards to continue with: 1 unless more would pay off now. Called at each tick.
   *
   * @param events number of events processed so far
   * @param nowNanos virtual time
   * @param endNanos virtual time at which the run ends
   * @param wallNanos time on the wall clock so far
   */
  int shards(long events, long nowNanos, long endNanos, long wallNanos) {
    if (isDecided || wallNanos < LOOK_AFTER_NANOS) {
      return 1;
    }
    isDecided = true;
    if ((endNanos - nowNanos) / LEFT_MIN < nowNanos) {
      return 1;
    }
    int shards = shardsMax;
    while (shards > 1 && !pays(prospects.apply(shards), events, nowNanos)) {
      shards = (shards + 1) / 2;
    }
    return shards;
  }

  private static boolean pays(Prospect prospect, long events, long nowNanos) {
    return events >= EVENTS_IN_WINDOW_MIN * (nowNanos / prospect.windowNanos() + 1)
        && prospect.busiestRatio() <= BUSIEST_RATIO_MAX;
  }
}
