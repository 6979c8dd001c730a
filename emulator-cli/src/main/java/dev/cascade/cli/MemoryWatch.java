package dev.cascade.cli;

import dev.cascade.engine.RunFailure;
import java.io.PrintWriter;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/**
 * Halts the JVM after a minute spent almost entirely on garbage collection. It would otherwise keep
 * running for hours without responding to signals.
 */
final class MemoryWatch {
  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final double MOST = 0.85;
  private static final int INTERVALS = 6;

  private long collectedMillis;
  private int fullIntervals;

  /** Starts checking every ten seconds, so short runs pay nothing. */
  static void start(PrintWriter err) {
    Thread thread = new Thread(() -> watch(err), "cascade-memory");
    thread.setDaemon(true);
    thread.start();
  }

  private static void watch(PrintWriter err) {
    MemoryWatch watch = new MemoryWatch();
    long before = System.nanoTime();
    try {
      while (true) {
        Thread.sleep(INTERVAL.toMillis());
        long now = System.nanoTime();
        if (watch.isFull(Duration.ofNanos(now - before).toMillis(), collectionMillis())) {
          end(err);
        }
        before = now;
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    } catch (OutOfMemoryError full) {
      end(err);
    }
  }

  private static void end(PrintWriter err) {
    try {
      OutOfMemoryError full = new OutOfMemoryError("garbage collection takes nearly all the time");
      err.println("cascade: " + RunFailure.fullMemory(full));
      err.flush();
    } finally { // there may be no memory for the message either
      Runtime.getRuntime().halt(ExitCode.INTERNAL.code);
    }
  }

  private static long collectionMillis() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .filter(bean -> !bean.getName().endsWith("Cycles")) // these run concurrently
        .mapToLong(GarbageCollectorMXBean::getCollectionTime)
        .sum();
  }

  /**
   * Whether the collector has had nearly all time for long enough.
   *
   * @param millis time since the last check
   * @param newCollectedMillis total collection time since the process started
   */
  boolean isFull(long millis, long newCollectedMillis) {
    boolean isBusy = newCollectedMillis - collectedMillis > MOST * millis;
    fullIntervals = isBusy ? fullIntervals + 1 : 0;
    collectedMillis = newCollectedMillis;
    return fullIntervals >= INTERVALS;
  }
}
