package dev.cascade.engine.parallel;

import dev.cascade.engine.Shard;
import java.lang.management.ManagementFactory;
import java.util.function.LongSupplier;

/** Measures the {@link ThreadTime} of one shard; used by its thread alone. */
final class ThreadMeter {
  /**
   * Inside one JVM, the events of one window in so many are timed: reading a thread's CPU time
   * costs about as much as a short window.
   */
  private static final int TIMED_EVERY = 17;

  private final LongSupplier cpuNanos;
  private final int timedEvery;
  private long begunNanos;
  private long totalNanos;
  private long eventsNanos;
  private long windows;

  ThreadMeter(ShardLayout layout) {
    this.cpuNanos =
        layout.shards() == 1
            ? () -> 0
            : ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime;
    this.timedEvery = layout.members() == 1 ? TIMED_EVERY : 1;
  }

  /** Starts measuring, after a pause of all shards. */
  void resume() {
    begunNanos = cpuNanos.getAsLong();
  }

  void pause() {
    totalNanos += cpuNanos.getAsLong() - begunNanos;
  }

  /** Runs the shard's events in the next window, if it has any. */
  void runWindow(Shard shard, Front front) {
    windows++;
    if (front.isBusy(shard.index())) {
      boolean isTimed = windows % timedEvery == 0;
      long before = isTimed ? cpuNanos.getAsLong() : 0;
      shard.run(front.boundNanos());
      eventsNanos += isTimed ? (cpuNanos.getAsLong() - before) * timedEvery : 0;
    }
  }

  ThreadTime time() {
    return new ThreadTime(totalNanos, eventsNanos, windows);
  }
}
