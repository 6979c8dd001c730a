package dev.cascade.cli;

import dev.cascade.cli.process.ExitCode;
import dev.cascade.engine.RunFailure;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * Reports a full heap and halts the JVM: when a thread dies of it, or after a minute spent almost
 * entirely on garbage collection, in which the JVM would not even respond to signals.
 */
final class MemoryWatch {
  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final double MOST = 0.85;
  private static final int INTERVALS = 6;

  /** The message and its stream are made at the start: a full heap has no room for them. */
  private static final byte[] MESSAGE =
      ("cascade: " + RunFailure.fullMemory(new OutOfMemoryError("Java heap space")) + "\n")
          .getBytes(StandardCharsets.UTF_8);

  private static final FileOutputStream ERR = new FileOutputStream(FileDescriptor.err);

  private long collectedMillis;
  private int fullIntervals;

  /** Starts checking every ten seconds, so short runs pay nothing. */
  static void start() {
    Thread.setDefaultUncaughtExceptionHandler(MemoryWatch::onUncaught);
    Thread thread = new Thread(MemoryWatch::watch, "cascade-memory");
    thread.setDaemon(true);
    thread.start();
  }

  private static void watch() {
    MemoryWatch watch = new MemoryWatch();
    long before = System.nanoTime();
    try {
      while (true) {
        Thread.sleep(INTERVAL.toMillis());
        long now = System.nanoTime();
        if (watch.isFull(Duration.ofNanos(now - before).toMillis(), collectionMillis())) {
          end();
        }
        before = now;
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    } catch (OutOfMemoryError full) {
      end();
    }
  }

  private static void onUncaught(Thread thread, Throwable thrown) {
    if (thrown instanceof OutOfMemoryError) {
      end();
    }
    System.err.print("Exception in thread \"" + thread.getName() + "\" ");
    thrown.printStackTrace();
  }

  private static synchronized void end() {
    try {
      ERR.write(MESSAGE);
    } catch (IOException closed) {
      // nobody reads it
    } finally {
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
