package dev.cascade.cli.live;

/**
 * How fast emulated time goes by on the wall clock. A machine that is too slow falls behind; it
 * does not hurry afterwards.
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

  /** Wall time until a moment may come; 0 if it may come now. */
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
