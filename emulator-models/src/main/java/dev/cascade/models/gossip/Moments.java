package dev.cascade.models.gossip;

/**
 * Gives times a stamp of 32 bits, and tells whether a stamp is older than a fixed period. It keeps
 * only the times within that period, in a ring.
 */
final class Moments {
  private static final int TIMES_MIN = 4;

  private final long periodNanos;
  private long[] times = new long[TIMES_MIN];
  private int oldest;
  private int next;

  Moments(long periodNanos) {
    this.periodNanos = periodNanos;
  }

  int stamp(long nowNanos) {
    if (next > oldest && time(next - 1) == nowNanos) {
      return next - 1;
    }
    while (next > oldest && isOver(oldest, nowNanos)) {
      oldest++;
    }
    int kept = next - oldest;
    if (kept == times.length || (kept < times.length / 4 && times.length > TIMES_MIN)) {
      long[] ring = new long[Math.max(TIMES_MIN, 2 * Integer.highestOneBit(kept))];
      for (int stamp = oldest; stamp < next; stamp++) {
        ring[stamp & (ring.length - 1)] = time(stamp);
      }
      times = ring;
    }
    times[next & (times.length - 1)] = nowNanos;
    next = Math.incrementExact(next);
    return next - 1;
  }

  boolean isOver(int stamp, long nowNanos) {
    return stamp < oldest || time(stamp) < nowNanos - periodNanos;
  }

  private long time(int stamp) {
    return times[stamp & (times.length - 1)];
  }
}
