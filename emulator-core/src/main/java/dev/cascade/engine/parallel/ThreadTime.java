package dev.cascade.engine.parallel;

/**
 * The CPU time that the threads of shards have used.
 *
 * @param totalNanos all of it, including that for synchronizing and for sending parcels
 * @param eventsNanos the part for events, which a single shard would need too
 * @param windows number of windows
 */
public record ThreadTime(long totalNanos, long eventsNanos, long windows) {
  /** No time at all. */
  public static final ThreadTime NONE = new ThreadTime(0, 0, 0);

  /** Adds the time of other shards, which had the same windows. */
  public ThreadTime beside(ThreadTime other) {
    return new ThreadTime(
        totalNanos + other.totalNanos,
        eventsNanos + other.eventsNanos,
        Math.max(windows, other.windows));
  }
}
