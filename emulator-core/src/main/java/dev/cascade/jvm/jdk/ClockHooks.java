package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.BEFORE;
import static dev.cascade.jvm.hook.Hook.At.ENTRY;
import static dev.cascade.jvm.hook.Hook.At.INSTEAD;

import dev.cascade.engine.agent.Sentry;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import java.util.concurrent.TimeUnit;

/** The clocks of a process. */
public final class ClockHooks {
  /** The time of one reading; about that of clock_gettime in Linux's vDSO. */
  private static final long READING_NANOS = 25;

  static final long START_NANOS = TimeUnit.SECONDS.toNanos(Sentry.Emulator.START.getEpochSecond());

  private static final String CONDITION =
      "java/util/concurrent/locks/AbstractQueuedSynchronizer$ConditionObject.";

  private ClockHooks() {}

  /** Precedes the program's own readings. Those of the JDK may happen only in a first run. */
  @Hook(at = ENTRY)
  public static void readsClock() {
    GuestThread thread = GuestThread.current();
    thread.spin();
    thread.jvm().countClockReading(READING_NANOS);
  }

  /** The same for java.time, whose instants are fine enough to show the time of a reading. */
  @Hook(at = ENTRY)
  public static void readsInstant() {
    readsClock();
    GuestJvm.current().countInstantReading(READING_NANOS);
  }

  /**
   * A wait of no time never parks, and the JDK's KeepAliveStreamCleaner repeats one until the clock
   * moves.
   */
  @Hook(
      at = BEFORE,
      of = {CONDITION + "await(J", CONDITION + "awaitNanos"})
  public static void awaits(Object condition, long time) {
    if (time <= 0) {
      GuestThread.current().spin();
    }
  }

  /** Its origin differs between processes, by up to 13 days. */
  @Hook(at = INSTEAD, of = "java/lang/System.nanoTime")
  public static long nanoTime() {
    GuestJvm jvm = GuestJvm.current();
    return (jvm.seed() >>> 14) + jvm.shownNanos();
  }

  @Hook(at = INSTEAD, of = "java/lang/System.currentTimeMillis")
  public static long currentTimeMillis() {
    return TimeUnit.NANOSECONDS.toMillis(epochNanos());
  }

  @Hook(at = INSTEAD, of = "jdk/internal/misc/VM.getNanoTimeAdjustment")
  public static long nanosSince(long epochSeconds) {
    return epochNanos() - TimeUnit.SECONDS.toNanos(epochSeconds);
  }

  /** The host's wall clock. */
  public static long epochNanos() {
    return START_NANOS + GuestJvm.current().wallNanos();
  }
}
