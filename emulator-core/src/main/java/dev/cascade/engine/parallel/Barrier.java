package dev.cascade.engine.parallel;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Synchronizes the threads of a run. Windows may be microseconds long, so a thread first spins,
 * then yields; if the others are still missing because another program has their core, it parks
 * until the last one wakes it. A yield to such a program loses a whole time slice, so after a slow
 * one the threads do without for a while.
 */
final class Barrier {
  private static final int SPINS =
      4_000; // some 20 to 60 µs: longer than most windows, about as long as a wake-up

  private static final int YIELDS = 50; // enough for nine threads on two cores to meet in 20 µs

  /** Linux gives a busy program at least 0.75 ms at a time (kernel/sched/fair.c, 6.6). */
  private static final long SLOW_YIELD_NANOS = 500_000;

  /** Spreads a lost time slice over so many rounds that it costs each less than a wake-up. */
  private static final int ROUNDS_WITHOUT_YIELDS = 500;

  private final int parties;
  private final int spins;
  private final AtomicInteger arrived = new AtomicInteger();
  private final Queue<Thread> sleepers = new ConcurrentLinkedQueue<>();
  private volatile int generation;
  private volatile int yieldsFrom; // a generation
  private volatile @Nullable Throwable abandoned;

  Barrier(int parties) {
    this.parties = parties;
    this.spins = parties <= Runtime.getRuntime().availableProcessors() ? SPINS : 0;
  }

  /**
   * Blocks until all threads have called it; their earlier writes are then visible to all.
   *
   * @throws IllegalStateException if a thread has abandoned the barrier
   */
  @SuppressWarnings("ThreadPriorityCheck") // yielding shortens the wait; nothing relies on it
  void await() {
    int mine = generation;
    requireAll();
    if (arrived.incrementAndGet() == parties) {
      arrived.set(0);
      generation = mine + 1;
      wakeSleepers();
      return;
    }
    for (int i = 0; i < spins && generation == mine; i++) {
      Thread.onSpinWait();
    }
    for (int i = 0; i < YIELDS && generation == mine && mine - yieldsFrom >= 0; i++) {
      long before = System.nanoTime();
      Thread.yield();
      if (System.nanoTime() - before > SLOW_YIELD_NANOS) {
        yieldsFrom = mine + ROUNDS_WITHOUT_YIELDS;
      }
    }
    while (generation == mine) {
      // Check before each park: the thread waking the previous round may dequeue this one too.
      if (!sleepers.contains(Thread.currentThread())) {
        sleepers.add(Thread.currentThread());
      }
      if (generation == mine) {
        LockSupport.park(this);
      }
    }
    requireAll();
  }

  /** Breaks the barrier because a thread has ended, and releases all waiting threads. */
  @SuppressWarnings("NonAtomicVolatileUpdate") // any other number ends the wait
  void abandon(Throwable reason) {
    if (abandoned == null) {
      abandoned = reason;
    }
    generation++;
    wakeSleepers();
  }

  boolean isAbandoned() {
    return abandoned != null;
  }

  private void requireAll() {
    Throwable reason = abandoned;
    if (reason != null) {
      throw new IllegalStateException("A thread of the run has ended: " + reason, reason);
    }
  }

  /** Unparks all sleepers; harmless for those already awake or left from the previous round. */
  private void wakeSleepers() {
    Thread sleeper = sleepers.poll();
    while (sleeper != null) {
      LockSupport.unpark(sleeper);
      sleeper = sleepers.poll();
    }
  }
}
