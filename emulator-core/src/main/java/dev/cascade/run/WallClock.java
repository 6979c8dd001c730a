package dev.cascade.run;

import java.time.Duration;
import java.time.Instant;
import java.util.function.LongSupplier;

/**
 * Measures wall time since its creation. Used to pace a run, enforce its time limit and report its
 * duration; the run's events never depend on it.
 */
public final class WallClock {
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final LongSupplier nanoTime;
  private final Sleep sleep;
  private final long startNanos;

  /** Lets time pass on a clock. */
  interface Sleep {
    void forNanos(long nanos) throws InterruptedException;
  }

  /** Uses the system clock. */
  public WallClock() {
    this(
        System::nanoTime,
        nanos -> Thread.sleep(nanos / NANOS_PER_MILLI, (int) (nanos % NANOS_PER_MILLI)));
  }

  /** Uses the given nanosecond source, with any origin, and sleep function. */
  WallClock(LongSupplier nanoTime, Sleep sleep) {
    this.nanoTime = nanoTime;
    this.sleep = sleep;
    this.startNanos = nanoTime.getAsLong();
  }

  /** The date, for the names of folders. */
  public static Instant date() {
    return Instant.now();
  }

  /** Time since the start, in nanoseconds. */
  long elapsedNanos() {
    return nanoTime.getAsLong() - startNanos;
  }

  /** Time since the start. */
  public Duration elapsed() {
    return Duration.ofNanos(elapsedNanos());
  }

  /** Sleeps until the given time since the start. */
  void await(long sinceStartNanos) {
    long left = sinceStartNanos - elapsedNanos();
    if (left <= 0) {
      return;
    }
    try {
      sleep.forNanos(left);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt(); // the interrupting thread also stops the run
    }
  }
}
