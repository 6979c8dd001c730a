package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.AFTER;
import static dev.cascade.jvm.hook.Hook.At.BEFORE;
import static dev.cascade.jvm.hook.Hook.At.ENTRY;
import static dev.cascade.jvm.hook.Hook.At.INSTEAD;
import static dev.cascade.jvm.hook.Hook.At.OUTSIDE;

import dev.cascade.engine.agent.StuckThreads;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.process.Deadlocks;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Outside;
import dev.cascade.jvm.process.ThreadStatus;
import dev.cascade.jvm.process.Threads;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Threads, their sleeps and their parking; java.util.concurrent runs on these as it is. */
public final class ThreadHooks {
  private static final String THREAD = "java/lang/Thread.";
  private static final String TREE_BIN = "java.util.concurrent.ConcurrentHashMap$TreeBin";
  private static final String FIND_IN_TREE_BIN =
      "java/util/concurrent/ConcurrentHashMap$TreeBin.find";

  /**
   * A bin for each thread of this process that reads one; it stays there while the program's equals
   * waits. If that throws, the bin remains, which is harmless: no parallel run shares such a table.
   */
  private final List<Object> readBins = new ArrayList<>();

  private int unnamedThreads;
  private int forkJoinPools;

  @Hook(
      at = INSTEAD,
      of = {THREAD + "currentThread", THREAD + "currentCarrierThread"})
  public static Thread currentThread() {
    return GuestThread.current().thread();
  }

  @Hook(at = INSTEAD, of = "java/lang/Thread$ThreadIdentifiers.next")
  public static long nextId() {
    return GuestJvm.current().threads().newId();
  }

  @Hook(at = INSTEAD, of = "java/lang/Thread$ThreadNumbering.next")
  public static int nextNumber() {
    return GuestJvm.current().part(ThreadHooks.class).unnamedThreads++;
  }

  @Hook(at = INSTEAD, of = "java/util/concurrent/ForkJoinPool.getAndAddPoolIds")
  public static int nextPoolNumber() {
    return GuestJvm.current().part(ThreadHooks.class).forkJoinPools++;
  }

  /**
   * The JDK then binds each virtual thread to a thread of its own, which is emulated like any
   * other.
   */
  @Hook(at = INSTEAD, of = "jdk/internal/vm/ContinuationSupport.isSupported")
  public static boolean hasContinuations() {
    return false;
  }

  @Hook(at = INSTEAD, of = THREAD + "start0")
  public static void start(Thread thread) {
    GuestThread.current().leaveIfDead();
    if (Threads.idOf(thread) < Threads.FIRST_ID) {
      throw GuestJvm.current().refuseForeign("thread");
    }
    GuestJvm.current().threads().start(thread);
    if (!Threads.isVirtual(thread)) {
      GuestJvm.current().part(ThreadBeanHooks.class).countStart();
    }
  }

  /** Whether a thread lives in the calling process. */
  @Hook(
      at = INSTEAD,
      of = {THREAD + "isAlive", THREAD + "alive"})
  public static boolean isOwn(Thread thread) {
    return GuestJvm.current().threads().find(thread) != null;
  }

  @Hook(
      at = INSTEAD,
      of = {THREAD + "getState", THREAD + "threadState"},
      when = "isOwn")
  public static Thread.State state(Thread thread) {
    return Objects.requireNonNull(own(thread)).state();
  }

  /** Returns null for a thread that has not started, or has ended. */
  private static @Nullable GuestThread own(Thread thread) {
    GuestJvm jvm = GuestJvm.current();
    GuestThread found = jvm.threads().find(thread);
    if (found == null && !jvm.isDead() && ThreadStatus.isLiving(thread)) {
      throw jvm.refuseForeign("thread (%s)".formatted(thread.getName()));
    }
    return found;
  }

  @Hook(
      at = INSTEAD,
      of = {THREAD + "getThreads", "sun/management/ThreadImpl.getThreads"})
  public static Thread[] allThreads() {
    return GuestJvm.current().threads().all().stream()
        .map(GuestThread::thread)
        .filter(one -> !Threads.isVirtual(one))
        .toArray(Thread[]::new);
  }

  @Hook(at = INSTEAD, of = THREAD + "dumpThreads")
  public static StackTraceElement[][] stacks(Thread[] threads) {
    return Stream.of(threads).map(ThreadHooks::stack).toArray(StackTraceElement[][]::new);
  }

  @Hook(at = INSTEAD, of = THREAD + "asyncGetStackTrace")
  public static StackTraceElement[] stack(Thread thread) {
    GuestThread guest = own(thread);
    return guest == null
        ? new StackTraceElement[0]
        : guest.stack().toArray(StackTraceElement[]::new);
  }

  @Hook(at = INSTEAD, of = THREAD + "interrupt0")
  public static void interrupt(Thread thread) {
    GuestThread guest = own(thread);
    if (guest != null) {
      guest.wake();
    }
  }

  @Hook(at = INSTEAD, of = THREAD + "sleep(J)")
  public static void sleep(long millis) throws InterruptedException {
    sleepNanos(nanosOf(millis));
  }

  @Hook(at = INSTEAD, of = THREAD + "sleepNanos0")
  public static void sleepNanos(long nanos) throws InterruptedException {
    GuestThread thread = GuestThread.current();
    long end = thread.deadlineAfter(Math.max(1, nanos));
    do {
      thread.throwIfInterrupted("sleep interrupted");
    } while (thread.await(end, Thread.State.WAITING));
  }

  static long nanosOf(long millis) {
    if (millis < 0) {
      throw new IllegalArgumentException("timeout value is negative");
    }
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }

  @Hook(at = INSTEAD, of = THREAD + "yield")
  public static void giveWay() {
    GuestThread.current().giveWay();
  }

  @Hook(at = INSTEAD, of = "jdk/internal/misc/Unsafe.park")
  public static void park(Object unsafe, boolean isAbsolute, long time) {
    GuestThread thread = GuestThread.current();
    if (waitsForRealLock(thread)) {
      Outside.run(() -> LockSupport.parkNanos(1)); // its caller tries again
    } else if (isAbsolute) {
      thread.park(
          thread.deadlineAfter(nanosOf(Math.max(0, time - ClockHooks.currentTimeMillis()))));
    } else {
      thread.park(time == 0 ? GuestThread.NEVER : thread.deadlineAfter(Math.max(0, time)));
    }
  }

  /**
   * A real thread, or a parallel run, may hold the lock of a cache in the JDK. That takes no
   * emulated time.
   */
  private static boolean waitsForRealLock(GuestThread thread) {
    Object blocker = LockSupport.getBlocker(thread.thread());
    if (isTreeBin(blocker)) {
      return thread.jvm().part(ThreadHooks.class).placeOfReader(blocker) < 0;
    }
    if (!(blocker instanceof AbstractQueuedSynchronizer lock) || !isPlainLock(lock)) {
      return false;
    }
    Thread owner = Deadlocks.ownerOf(lock);
    Thread ahead = owner == null ? lock.getFirstQueuedThread() : owner;
    return ahead == null
        || thread.equals(thread.jvm().threads().find(ahead))
        || (!isOwn(ahead) && ThreadStatus.isLiving(ahead));
  }

  /**
   * It yields while another thread makes the table. That is never one of this process, but a
   * parallel run may fill the same cache of the JDK.
   */
  @Hook(at = OUTSIDE, of = "java/util/concurrent/ConcurrentHashMap.initTable")
  public static void makeTable() {}

  /** The writer of a crowded bin of a ConcurrentHashMap parks until its readers have left. */
  private static boolean isTreeBin(@Nullable Object blocker) {
    return blocker != null && blocker.getClass().getName().equals(TREE_BIN);
  }

  @Hook(at = BEFORE, of = FIND_IN_TREE_BIN)
  public static void enterTreeBin(Object bin) {
    GuestJvm.current().part(ThreadHooks.class).readBins.add(bin);
  }

  @Hook(at = AFTER, of = FIND_IN_TREE_BIN)
  public static @Nullable Object leaveTreeBin(@Nullable Object found, Object bin) {
    ThreadHooks hooks = GuestJvm.current().part(ThreadHooks.class);
    hooks.readBins.remove(hooks.placeOfReader(bin));
    return found;
  }

  /** A bin is not equal to itself. */
  @SuppressWarnings("ReferenceEquality")
  private int placeOfReader(@Nullable Object bin) {
    int place = readBins.size() - 1;
    while (place >= 0 && readBins.get(place) != bin) {
      place--;
    }
    return place;
  }

  private static boolean isPlainLock(Object blocker) {
    return blocker.getClass().getNestHost() == ReentrantLock.class;
  }

  @Hook(at = INSTEAD, of = "jdk/internal/misc/Unsafe.unpark")
  public static void unpark(Object unsafe, @Nullable Thread thread) {
    if (thread == null) {
      return;
    }
    GuestThread guest = GuestJvm.current().threads().find(thread);
    Object blocker = LockSupport.getBlocker(thread);
    if (guest != null) {
      guest.unpark();
      if (blocker instanceof AbstractOwnableSynchronizer
          && !guest.jvm().isDead()
          && guest.winsRace()) {
        GuestThread.current().standBack();
      }
    } else if (blocker == null
        || isPlainLock(blocker)
        || isTreeBin(blocker)
        || own(thread) == null) {
      Outside.run(() -> LockSupport.unpark(thread));
    }
  }

  @Hook(at = ENTRY, onEveryThread = true)
  public static void loop() {
    if (StuckThreads.isStuck()) {
      throw GuestJvm.current().refuse("A loop does not end.");
    }
  }

  @Hook(at = ENTRY)
  public static void spin() {
    GuestThread.current().spin();
  }
}
