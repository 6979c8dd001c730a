package dev.cascade.cli.live;

/**
 * Paces emulated time against the wall clock. A slow machine falls behind and does not catch up
 * later.
 */
final class PlaybackPace {
  private static final long LATE_NANOS = 500_000_000L;

  private final double factor;
  private long wallNanos;
  private long virtualNanos;

  /**
   * A pace from now on.
   *
   * @param factor emulated seconds in a second; infinite for as fast as possible
   */
  PlaybackPace(double factor, long virtualNanos) {
    this.factor = factor;
    this.virtualNanos = virtualNanos;
    this.wallNanos = System.nanoTime();
  }

  double factor() {
    return factor;
  }

  /** Returns the wall time to wait before the given virtual time; 0 if no wait is needed. */
  long nanosUntil(long virtualTimeNanos) {
    if (Double.isInfinite(factor)) {
      return 0;
    }
    long due = wallNanos + (long) ((virtualTimeNanos - virtualNanos) / factor);
    long left = due - System.nanoTime();
    if (left < -LATE_NANOS) {
      wallNanos = System.nanoTime();
      virtualNanos = virtualTimeNanos;
    }
    return Math.max(0, left);
  }
}
