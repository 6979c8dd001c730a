package dev.cascade.engine.agent;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Calendar;
import java.util.Date;
import org.jspecify.annotations.Nullable;
import scala.concurrent.duration.Deadline;
import scala.concurrent.duration.FiniteDuration;

/** Recognizes the machine's times by their value, since a reading may be older than the agent. */
public enum RealClock {
  WALL,
  MONOTONIC;

  private static final double SECOND_NANOS = 1e9;

  /** How far a deadline may lie from its reading, beyond the length of the run; a guess. */
  private static final double REACH_NANOS = 3600 * SECOND_NANOS;

  /** Reads this clock. */
  public long nanos() {
    return this == WALL
        ? Duration.between(Instant.EPOCH, Instant.now()).toNanos()
        : System.nanoTime();
  }

  long jvmStartNanos() {
    return nanos() - ManagementFactory.getRuntimeMXBean().getUptime() * 1_000_000;
  }

  /**
   * Whether one number is a time of the emulated clock and the other a time of this one, both in
   * seconds, milliseconds, microseconds or nanoseconds.
   *
   * @param emulatedNanos a reading of the emulated clock
   * @param runNanos the length of the run so far
   */
  public boolean isMixed(double first, double second, long emulatedNanos, long runNanos) {
    double reach = REACH_NANOS + runNanos;
    for (double unit = 1; unit <= SECOND_NANOS; unit *= 1000) {
      boolean isFirstEmulated = Math.abs(first * unit - emulatedNanos) <= reach;
      boolean isSecondEmulated = Math.abs(second * unit - emulatedNanos) <= reach;
      if (isFirstEmulated != isSecondEmulated
          && hasShown((isFirstEmulated ? second : first) * unit, unit, reach)) {
        return true;
      }
    }
    return false;
  }

  private boolean hasShown(double timeNanos, double unitNanos, double reach) {
    double now = nanos();
    double start = (double) jvmStartNanos();
    // This clock counts from the machine's boot, so a round timeout can look like a deadline.
    if (this == MONOTONIC && timeNanos % SECOND_NANOS == 0) {
      return unitNanos == SECOND_NANOS && timeNanos > start - SECOND_NANOS && timeNanos <= now;
    }
    return timeNanos >= start - Math.min(reach, Math.abs(start) / 2) && timeNanos <= now + reach;
  }

  /** Returns a time as a number, in a unit that depends on its type; 0 for any other object. */
  static double numberOf(@Nullable Object value) {
    if (value instanceof Long number) {
      return number.doubleValue();
    } else if (value instanceof Instant time) {
      return (double) time.getEpochSecond();
    } else if (value instanceof ZonedDateTime time) {
      return (double) time.toEpochSecond();
    } else if (value instanceof OffsetDateTime time) {
      return (double) time.toEpochSecond();
    } else if (value instanceof LocalDateTime time) {
      return (double) time.toEpochSecond(ZoneId.systemDefault().getRules().getOffset(time));
    } else if (value instanceof Date time) {
      return (double) millisOf(time);
    } else if (value instanceof Calendar time) {
      return (double) time.getTimeInMillis();
    } else if (value instanceof Duration time) {
      return time.toSeconds() * SECOND_NANOS + time.toNanosPart();
    } else if (value instanceof Deadline deadline) {
      return (double) deadline.time().toNanos();
    }
    return value instanceof FiniteDuration time ? (double) time.toNanos() : 0;
  }

  @SuppressWarnings("JavaUtilDate") // java.sql.Date refuses toInstant
  private static long millisOf(Date time) {
    return time.getTime();
  }
}
