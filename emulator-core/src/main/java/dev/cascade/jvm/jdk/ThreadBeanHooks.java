package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.INSTEAD;

import dev.cascade.jvm.hook.Confines;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.process.Costs;
import dev.cascade.jvm.process.Deadlocks;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Locks;
import dev.cascade.jvm.process.Threads;
import java.lang.management.ThreadInfo;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The ThreadMXBean, which shows the platform threads of one process. */
@Confines("sun/management/ThreadImpl")
public final class ThreadBeanHooks {
  private static final String BEAN = "sun/management/ThreadImpl.";

  /** Both begin with the main thread. */
  private long started = 1;

  private int peak = 1;

  void countStart() {
    started++;
    peak = Math.max(peak, living());
  }

  private static ThreadBeanHooks own() {
    return GuestJvm.current().part(ThreadBeanHooks.class);
  }

  private static Stream<GuestThread> threads() {
    return GuestJvm.current().threads().all().stream()
        .filter(one -> !Threads.isVirtual(one.thread()));
  }

  private static Optional<GuestThread> find(long id) {
    return threads().filter(one -> Threads.idOf(one.thread()) == id).findFirst();
  }

  @Hook(at = INSTEAD, of = ManagementHooks.VM + "getLiveThreadCount")
  public static int living() {
    return (int) threads().count();
  }

  @Hook(at = INSTEAD, of = ManagementHooks.VM + "getDaemonThreadCount")
  public static long daemons() {
    return threads().filter(one -> one.thread().isDaemon()).count();
  }

  @Hook(at = INSTEAD, of = ManagementHooks.VM + "getTotalThreadCount")
  public static long started() {
    return own().started;
  }

  @Hook(at = INSTEAD, of = ManagementHooks.VM + "getPeakThreadCount")
  public static int peak() {
    return Math.max(own().peak, living());
  }

  @Hook(at = INSTEAD, of = BEAN + "resetPeakThreadCount0")
  public static void resetPeak() {
    own().peak = living();
  }

  @Hook(
      at = INSTEAD,
      of = {
        ManagementHooks.VM + "isThreadCpuTimeEnabled",
        ManagementHooks.VM + "isThreadAllocatedMemoryEnabled"
      })
  public static boolean measuresAtFirst() {
    return true;
  }

  /** The bean remembers these settings itself. */
  @Hook(
      at = INSTEAD,
      of = {
        BEAN + "setThreadCpuTimeEnabled0",
        BEAN + "setThreadAllocatedMemoryEnabled0",
        BEAN + "setThreadContentionMonitoringEnabled0",
        BEAN + "resetContentionTimes0"
      })
  public static void ignore() {}

  /** The id 0 stands for the caller, and the result -1 for an unknown thread. */
  @Hook(
      at = INSTEAD,
      of = {BEAN + "getThreadTotalCpuTime0", BEAN + "getThreadUserCpuTime0"})
  public static long cpuNanos(long id) {
    return (id == 0 ? Optional.of(GuestThread.current()) : find(id))
        .map(Costs::cpuNanosOf)
        .orElse(-1L);
  }

  @Hook(at = INSTEAD, of = BEAN + "getThreadAllocatedMemory0")
  public static long usage(long id) {
    return id == 0 || find(id).isPresent() ? 0 : -1;
  }

  @Hook(
      at = INSTEAD,
      of = {BEAN + "getThreadTotalCpuTime1", BEAN + "getThreadUserCpuTime1"})
  public static void cpuNanosOfAll(long[] ids, long[] results) {
    Arrays.setAll(results, i -> cpuNanos(ids[i]));
  }

  @Hook(at = INSTEAD, of = BEAN + "getThreadAllocatedMemory1")
  public static void usages(long[] ids, long[] results) {
    Arrays.setAll(results, i -> usage(ids[i]));
  }

  @Hook(at = INSTEAD, of = BEAN + "getTotalThreadAllocatedMemory")
  public static long totalUsage() {
    return 0;
  }

  /** Such a deadlock has failed the run already. */
  @Hook(at = INSTEAD, of = BEAN + "findMonitorDeadlockedThreads0")
  public static Thread @Nullable [] deadlockedAtMonitors() {
    return null;
  }

  /** Finds the cycles that a timeout or an interrupt may still open. */
  @Hook(at = INSTEAD, of = BEAN + "findDeadlockedThreads0")
  public static Thread @Nullable [] deadlocked() {
    int longest = living();
    Thread[] found =
        threads()
            .filter(one -> awaitsItself(one, longest))
            .map(GuestThread::thread)
            .toArray(Thread[]::new);
    return found.length == 0 ? null : found;
  }

  private static boolean awaitsItself(GuestThread thread, int longest) {
    GuestThread next = Locks.of(thread).owner();
    for (int i = 0; i < longest && next != null && !next.equals(thread); i++) {
      next = Locks.of(next).owner();
    }
    return thread.equals(next);
  }

  @Hook(at = INSTEAD, of = BEAN + "getThreadInfo1")
  public static void describe(long[] ids, int depth, Object[] results) {
    System.arraycopy(dump(ids, false, false, depth), 0, results, 0, ids.length);
  }

  /** Without ids it describes all threads; a negative depth is unlimited. */
  @Hook(at = INSTEAD, of = BEAN + "dumpThreads0")
  public static Object[] dump(
      long @Nullable [] ids, boolean withMonitors, boolean withSynchronizers, int depth) {
    return (ids == null
            ? threads().map(Optional::of)
            : LongStream.of(ids).mapToObj(ThreadBeanHooks::find))
        .map(
            found ->
                found.map(one -> infoOf(one, withMonitors, withSynchronizers, depth)).orElse(null))
        .toArray(ThreadInfo[]::new);
  }

  private static Object infoOf(
      GuestThread thread, boolean withMonitors, boolean withSynchronizers, int depth) {
    Locks locks = Locks.of(thread);
    GuestThread owner = locks.owner();
    Object[] monitors = withMonitors ? locks.monitors().toArray() : new Object[0];
    int[] unknownFrames = new int[monitors.length];
    Arrays.fill(unknownFrames, -1);
    return Internals.call(
        Internals.method(
            "java/lang/management/ThreadInfo",
            "<init>",
            Thread.class,
            int.class,
            Object.class,
            Thread.class,
            long.class,
            long.class,
            long.class,
            long.class,
            StackTraceElement[].class,
            Object[].class,
            int[].class,
            Object[].class),
        thread.thread(),
        statusOf(thread.state()),
        locks.awaited(),
        owner == null ? null : owner.thread(),
        0L,
        -1L,
        0L,
        -1L,
        thread.stack().stream()
            .limit(depth < 0 ? Long.MAX_VALUE : depth)
            .toArray(StackTraceElement[]::new),
        monitors,
        unknownFrames,
        withSynchronizers ? contendedLocksOf(thread.thread()) : null);
  }

  /** HotSpot finds the others by a walk through the heap. */
  private static Object[] contendedLocksOf(Thread owner) {
    return threads()
        .map(one -> LockSupport.getBlocker(one.thread()))
        .filter(lock -> owner.equals(Deadlocks.ownerOf(lock)))
        .distinct()
        .toArray();
  }

  /** The bits of JVMTI's GetThreadState. */
  private static int statusOf(Thread.State state) {
    return switch (state) {
      case BLOCKED -> 0x401;
      case WAITING -> 0x91;
      case TIMED_WAITING -> 0xa1;
      default -> 0x5;
    };
  }
}
