package dev.cascade.run;

import dev.cascade.engine.parallel.Prospect;
import java.util.function.IntFunction;

/**
 * Decides whether a run would be faster on more cores. It begins on one; if it turns out to be both
 * long and busy, it is repeated up to where it is with a shard for each core, or with fewer if only
 * those have enough work in a window. Only the time that it takes depends on that.
 */
final class ShardChoice {
  /**
   * The least work of a window. Shards synchronize after each, and wait for the slowest. With this
   * much, two begin to be faster than one (docs/evidence/performance.md).
   */
  static final long WINDOW_WORK_MIN_NANOS = 50_000;

  /** Time of the cheapest events, those of ShardsRatio. */
  static final long EVENT_MIN_NANOS = 250;

  /** With fewer, chance alone leaves one of two shards over 60 % of a window's events. */
  static final int EVENTS_OF_SHARD_MIN = 8;

  /**
   * The fewest with which two shards were faster. Long events do not make up for that: with the 22
   * of a gossip storm, which take 300 µs, two were slower (docs/evidence/performance.md).
   */
  static final int WINDOW_EVENTS_MIN = 80;

  /** Until about this many events, their time tells more about the JIT than about them; a guess. */
  static final long WARM_EVENTS = 1_000_000;

  /** Work before the first look; each further one comes after twice as much. */
  static final long LOOK_AFTER_NANOS = 1_500_000_000;

  /** Minimum ratio of the remaining work to that which must be repeated. */
  static final int LEFT_MIN = 4;

  /** If the busiest shard keeps more of the work than this, the others gain too little. */
  static final double BUSIEST_RATIO_MAX = 0.75;

  /**
   * A run so far.
   *
   * @param nowNanos virtual time
   * @param workNanos real time that its events have taken
   */
  record Progress(long events, long nowNanos, long workNanos) {}

  private final int shardsMax;
  private final IntFunction<Prospect> prospects;
  private Progress looked = new Progress(0, 0, 0);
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
   * The number of shards to continue with: 1 unless more would pay off, if the run goes on as since
   * the last look. Called at each tick.
   *
   * @param endNanos virtual time at which the run ends
   */
  int shards(Progress now, long endNanos) {
    if (isDecided || now.workNanos() < Math.max(LOOK_AFTER_NANOS, 2 * looked.workNanos())) {
      return 1;
    }
    Progress since =
        new Progress(
            now.events() - looked.events(),
            now.nowNanos() - looked.nowNanos(),
            now.workNanos() - looked.workNanos());
    boolean isWarm = looked.events() >= WARM_EVENTS;
    looked = now;
    if ((double) (endNanos - now.nowNanos()) * since.workNanos()
        < (double) LEFT_MIN * now.workNanos() * since.nowNanos()) {
      return 1;
    }
    int shards = shardsMax;
    while (shards > 1 && !pays(shards, since, isWarm)) {
      shards = (shards + 1) / 2;
    }
    isDecided = shards > 1;
    return shards;
  }

  private boolean pays(int shards, Progress since, boolean isWarm) {
    Prospect prospect = prospects.apply(shards);
    long windows = since.nowNanos() / prospect.windowNanos() + 1;
    long workNanos = isWarm ? since.workNanos() : since.events() * EVENT_MIN_NANOS;
    return workNanos / windows >= WINDOW_WORK_MIN_NANOS
        && since.events() / windows
            >= Math.max(WINDOW_EVENTS_MIN, (long) EVENTS_OF_SHARD_MIN * shards)
        && prospect.busiestRatio() <= BUSIEST_RATIO_MAX;
  }
}
