package dev.cascade.engine.agent;

import java.time.Duration;
import java.time.Instant;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/**
 * Where the JDK's clocks of plain processes begin. Usually the wall clock is behind the machine's,
 * and nanoTime is ahead.
 *
 * @param monotonic maps a host's usual first nanoTime
 */
public record ClockOrigins(Instant wall, LongUnaryOperator monotonic) {
  private static final long SECOND_NANOS = 1_000_000_000;
  private static final Duration WEEK = Duration.ofDays(7);

  /** A prime number of seconds, so that it shifts every longer period. */
  private static final long STEP_NANOS = 1_000_003 * SECOND_NANOS;

  private static final ThreadLocal<ClockOrigins> CURRENT =
      ThreadLocal.withInitial(() -> onUsualSide(0));

  /** The origins for a run that this thread creates. */
  public static ClockOrigins current() {
    return CURRENT.get();
  }

  /** Returns origins that are some steps farther from the real clocks than usual. */
  public static ClockOrigins onUsualSide(int steps) {
    return new ClockOrigins(
        Sentry.Emulator.START.minus(WEEK.multipliedBy(steps)), usual -> usual + steps * STEP_NANOS);
  }

  /**
   * Returns origins beyond all real readings of this JVM. The year keeps its calendar. nanoTime
   * goes no lower than needed, since code often takes 0 for "long ago".
   */
  public static ClockOrigins onOtherSide(int steps) {
    Year usualYear = yearOf(Sentry.Emulator.START);
    Year year = yearOf(Instant.EPOCH.plusNanos(RealClock.WALL.nanos())).plusYears(2);
    while (year.isLeap() != usualYear.isLeap()
        || year.atDay(1).getDayOfWeek() != usualYear.atDay(1).getDayOfWeek()) {
      year = year.plusYears(1);
    }
    long seconds = RealClock.MONOTONIC.jvmStartNanos() / SECOND_NANOS - 1 - steps;
    return new ClockOrigins(
        year.atDay(1).plusWeeks(steps).atStartOfDay().toInstant(ZoneOffset.UTC),
        usual -> seconds * SECOND_NANOS + usual % SECOND_NANOS);
  }

  private static Year yearOf(Instant time) {
    return Year.from(time.atOffset(ZoneOffset.UTC));
  }

  /** Makes a run in this thread with these origins. */
  public <T> T apply(Supplier<T> run) {
    CURRENT.set(this);
    try {
      return run.get();
    } finally {
      CURRENT.remove();
    }
  }
}
