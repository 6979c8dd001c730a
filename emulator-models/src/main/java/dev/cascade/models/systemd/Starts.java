package dev.cascade.models.systemd;

/**
 * The starts of a unit that count for its limit. The interval begins with a start, and the first
 * one after its end begins the next (systemd's basic/ratelimit.c): twice as many as the burst may
 * come within a shorter time.
 */
final class Starts {
  private final StartLimit limit;
  private long beganNanos;
  private int count;

  Starts(StartLimit limit) {
    this.limit = limit;
  }

  /** Whether it may be started now; if so, that is counted. */
  boolean admit(long nowNanos) {
    if (limit.burst() == 0) {
      return true;
    }
    if (count == 0 || nowNanos - beganNanos > limit.interval().toNanos()) {
      beganNanos = nowNanos;
      count = 0;
    }
    if (count >= limit.burst()) {
      return false;
    }
    count++;
    return true;
  }

  /** Clears the start count, as {@code systemctl reset-failed} does. */
  void forget() {
    count = 0;
  }
}
