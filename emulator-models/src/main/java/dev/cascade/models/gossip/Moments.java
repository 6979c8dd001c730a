package dev.cascade.models.gossip;

import java.util.Arrays;

/**
 * Gives times a stamp of 32 bits, and tells whether a stamp is older than a fixed period. It keeps
 * only the times within that period, in a ring.
 */
final class Moments {
  private final long periodNanos;
  private long[] times = new long[4];
  private int oldest;
  private int next;

  Moments(long periodNanos) {
    this.periodNanos = periodNanos;
  }

  int stamp(long nowNanos) {
    if (next > oldest && time(next - 1) == nowNanos) {
      return next - 1;
    }
    int length = times.length;
    while (next - oldest == length && isOver(oldest, nowNanos)) {
      oldest++;
    }
    if (next - oldest == length) {
      times = Arrays.copyOf(times, 2 * length);
      System.arraycopy(times, 0, times, length, length);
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
