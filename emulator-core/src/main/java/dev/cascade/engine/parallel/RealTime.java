package dev.cascade.engine.parallel;

import dev.cascade.engine.Lag;
import dev.cascade.engine.Parcel;
import dev.cascade.engine.Shard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs the same shards by the wall clock, each on its own thread and without windows. Messages
 * between shards are delivered as soon as they are sent, so the machine decides the order of
 * concurrent events. This shows whether a model depends on virtual time, or on the order that
 * windows guarantee.
 *
 * <p>An event keeps its own time even if its thread gets to it late; {@link Lag} reports how late.
 * The clock stands still while the engine is paused, and at the end of {@link #run} until all
 * shards have caught up.
 */
public final class RealTime implements Driver {
  private static final long TICK_NANOS = 1_000_000; // as coarse as an ordinary system's timers

  private final List<Shard> shards;
  private final List<ConcurrentLinkedQueue<Parcel>> inboxes = new ArrayList<>();
  private final long[] longestNanos; // each written by its shard's thread
  private final long[] overrunNanos;

  /** Shards that have not reached the end of the current run, plus parcels not yet processed. */
  private final AtomicLong unfinished = new AtomicLong();

  private List<Thread> threads = List.of();
  private long reachedNanos;
  private long pausedNanos;

  public RealTime(List<Shard> shards) {
    this.shards = shards;
    this.longestNanos = new long[shards.size()];
    this.overrunNanos = new long[shards.size()];
    for (int i = 0; i < shards.size(); i++) {
      inboxes.add(new ConcurrentLinkedQueue<>());
    }
  }

  @Override
  public boolean run(long untilNanos) {
    long startNanos = System.nanoTime() - reachedNanos;
    unfinished.set(shards.size());
    List<Thread> all = new ArrayList<>();
    for (int i = 0; i < shards.size(); i++) {
      int index = i;
      Thread thread = new Thread(() -> follow(index, startNanos, untilNanos), "cascade-real-" + i);
      thread.setDaemon(true);
      all.add(thread);
    }
    threads = all;
    all.forEach(Thread::start);
    all.forEach(RealTime::join);
    long slowest = 0;
    for (int i = 0; i < shards.size(); i++) {
      takeIn(i); // after a failure parcels may be left; they are counted in their shard
      slowest = Math.max(slowest, overrunNanos[i]);
    }
    pausedNanos += slowest;
    reachedNanos = untilNanos;
    return !anyFailed();
  }

  private void follow(int index, long startNanos, long untilNanos) {
    Shard shard = shards.get(index);
    boolean reached = false;
    overrunNanos[index] = 0;
    while (unfinished.get() > 0 && !anyFailed()) {
      int parcels = takeIn(index);
      long wallNanos = System.nanoTime() - startNanos;
      long now = Math.min(wallNanos, untilNanos);
      boolean hasWork = shard.nextTimeNanos() < now;
      if (hasWork) {
        noteDelay(index, wallNanos - shard.nextTimeNanos());
      }
      shard.run(now);
      handOver(shard); // before finish(), so that the count does not reach 0 too early
      if (hasWork && now == untilNanos) {
        overrunNanos[index] = System.nanoTime() - startNanos - untilNanos;
        noteDelay(index, overrunNanos[index]);
      }
      boolean reachesNow = now == untilNanos && !reached;
      reached |= reachesNow;
      finish(parcels + (reachesNow ? 1 : 0));
      long next = reached ? Long.MAX_VALUE : Math.min(shard.nextTimeNanos(), untilNanos);
      long wait = Math.min(next - now, TICK_NANOS);
      if (wait > 0 && inboxes.get(index).isEmpty()) {
        LockSupport.parkNanos(wait);
      }
    }
  }

  private void noteDelay(int index, long nanos) {
    longestNanos[index] = Math.max(longestNanos[index], nanos);
  }

  /** Marks parts as finished; the last one wakes all threads to keep the clock's pause short. */
  private void finish(int parts) {
    if (parts > 0 && unfinished.addAndGet(-parts) == 0) {
      threads.forEach(LockSupport::unpark);
    }
  }

  private int takeIn(int index) {
    int count = 0;
    Parcel parcel = inboxes.get(index).poll();
    while (parcel != null) {
      shards.get(index).absorbLate(parcel);
      count++;
      parcel = inboxes.get(index).poll();
    }
    return count;
  }

  private void handOver(Shard shard) {
    for (int target = 0; target < shards.size(); target++) {
      List<Parcel> parcels = shard.outbox().take(target);
      if (!parcels.isEmpty()) {
        unfinished.addAndGet(parcels.size());
        inboxes.get(target).addAll(parcels);
        LockSupport.unpark(threads.get(target));
      }
    }
  }

  /** How far the run has been behind the wall clock so far; to be called while it is paused. */
  public Lag lag() {
    long longest = 0;
    long lateMessages = 0;
    long longestDelay = 0;
    for (int i = 0; i < shards.size(); i++) {
      longest = Math.max(longest, longestNanos[i]);
      lateMessages += shards.get(i).lateMessages();
      longestDelay = Math.max(longestDelay, shards.get(i).longestDelayNanos());
    }
    return new Lag(
        Duration.ofNanos(longest),
        Duration.ofNanos(pausedNanos),
        lateMessages,
        Duration.ofNanos(longestDelay));
  }

  private boolean anyFailed() {
    for (Shard shard : shards) {
      if (shard.guard().failure() != null) {
        return true;
      }
    }
    return false;
  }

  private static void join(Thread thread) {
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true; // restored below; the caller sees it at the next pause
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {}
}
