package dev.cascade.models.gossip;

/**
 * A Go-style ticker: ticks at a fixed rate, buffers one tick for a busy consumer, and drops the
 * rest.
 */
final class Ticker {
  private final long intervalNanos;
  private long nextNanos;

  /**
   * Starts a ticker.
   *
   * @param startNanos one interval before its first tick
   */
  Ticker(long startNanos, long intervalNanos) {
    this.intervalNanos = intervalNanos;
    this.nextNanos = startNanos + intervalNanos;
  }

  /** Time of the next tick to consume; in the past if it is buffered. */
  long nextNanos() {
    return nextNanos;
  }

  /** Consumes the buffered or current tick. */
  void take(long nowNanos) {
    nextNanos += intervalNanos * ((nowNanos - nextNanos) / intervalNanos + 1);
  }

  /** Skips the ticks that passed while idle. */
  void skipTo(long nowNanos) {
    if (nextNanos <= nowNanos) {
      take(nowNanos);
    }
  }
}
