package dev.cascade.engine;

/** The times at which Linux 6.12 sends a segment again. */
public final class TcpTimers {
  /**
   * The kernel's tick at CONFIG_HZ=250, the default of kernel/Kconfig.hz and Debian's. It decides
   * how many timers fire together: those of 1 s in steps of 32 ms, at CONFIG_HZ=1000 of 64 ms.
   */
  static final long JIFFY_NANOS = 4_000_000;

  /** One tail loss probe, and tcp_retries2 = 15 time-outs: about 15 minutes. */
  public static final int RESENDS = 16;

  /** One probe, and the 8 time-outs of tcp_orphan_retries, for a socket that has been closed. */
  public static final int ORPHAN_RESENDS = 9;

  /** Time for which a server remembers a SYN: tcp_synack_retries = 5 doublings of 1 s. */
  public static final long HALF_OPEN_NANOS = 63_000_000_000L;

  private static final long RTO_MIN_NANOS = 200_000_000; // TCP_RTO_MIN
  private static final long RTO_MAX_NANOS = 120_000_000_000L; // TCP_RTO_MAX

  // The wheel of kernel/time/timer.c: each level spans 63 of its steps, and the next has 8-fold
  // ones.
  private static final int LEVEL_STEPS = 63;
  private static final int LEVEL_SHIFT = 3;

  /** The step of the wheel's fifth level, the last that a timer of TCP reaches. */
  private static final long PERIOD_NANOS = JIFFY_NANOS << (4 * LEVEL_SHIFT);

  private TcpTimers() {}

  /**
   * The wait before unacknowledged data is sent again. The tail loss probe comes after one
   * retransmission time-out and starts the timer anew, so the wait doubles from the third time on.
   *
   * @param resent how often it has been sent again so far
   */
  public static long dataWaitNanos(int resent, long roundTripNanos) {
    long timeout = RTO_MIN_NANOS + roundTripNanos;
    return Math.min(RTO_MAX_NANOS, timeout << Math.max(0, resent - 1));
  }

  /**
   * The time at which a timer fires: at the next step of its level of the wheel, up to an eighth
   * late, together with the host's other timers of that step.
   *
   * @param phase any number that is the host's own, as hosts did not boot at the same moment
   */
  public static long expiryNanos(long setNanos, long waitNanos, long phase) {
    long offset = Math.floorMod(phase, PERIOD_NANOS);
    long jiffies = (waitNanos + JIFFY_NANOS - 1) / JIFFY_NANOS;
    int shift = 0;
    while (jiffies >> shift >= LEVEL_STEPS) {
      shift += LEVEL_SHIFT;
    }
    long expires = (setNanos + offset) / JIFFY_NANOS + jiffies;
    return (((expires >> shift) + 1) << shift) * JIFFY_NANOS - offset;
  }
}
