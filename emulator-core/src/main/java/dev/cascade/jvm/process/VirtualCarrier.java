package dev.cascade.jvm.process;

import dev.cascade.engine.agent.StuckThreads;
import dev.cascade.jvm.hook.Internals;
import java.lang.invoke.MethodHandle;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A carrier with a virtual thread, which the engine's own thread mounts; a turn needs no system
 * call.
 */
final class VirtualCarrier extends Carrier implements Executor {
  static final String CANNOT_WAIT =
      "A thread waits where a virtual thread cannot, which shared classes need. Maybe classes: fresh?";

  /**
   * The real time for which it may need a lock of a real thread; the JVM does not name the owner.
   */
  private static final long BLOCKED_NANOS_MAX = 10_000_000_000L;

  private static final long POLL_NANOS = 100_000;

  /** LockStack::CAPACITY of HotSpot 25. */
  private static final int LOCK_STACK = 8;

  private static final ThreadLocal<Object[]> FILLERS =
      ThreadLocal.withInitial(() -> Stream.generate(Object::new).limit(LOCK_STACK).toArray());
  private static final MethodHandle CREATE =
      Internals.method(
          "java/lang/VirtualThread",
          "<init>",
          Executor.class,
          String.class,
          int.class,
          Runnable.class);

  /** Thread.NO_INHERIT_THREAD_LOCALS. */
  private static final int PLAIN = 4;

  private final Thread real =
      (Thread) Internals.call(CREATE, this, "cascade-carrier", PLAIN, (Runnable) this::serve);
  private volatile @Nullable Runnable continuation;
  private int mounts;

  @Override
  Thread thread() {
    return real;
  }

  private void serve() {
    try {
      carry();
      if (StuckThreads.isStuck()) {
        StuckThreads.release();
      }
    } finally {
      hasBaton = false;
    }
  }

  /** The JDK calls it when the thread can go on. */
  @Override
  public void execute(Runnable next) {
    continuation = next;
  }

  @Override
  @Nullable String run(GuestJvm jvm, boolean isAtMonitor) {
    hasBaton = true;
    if (mounts == 0) {
      real.setUncaughtExceptionHandler(this);
      real.setContextClassLoader(ClassLoader.getPlatformClassLoader());
      real.start();
    } else if (isAtMonitor) {
      real.interrupt();
    }
    inflateOwnMonitors(FILLERS.get(), LOCK_STACK);
    boolean wasInterrupted = Thread.interrupted(); // a mount would clear it
    LockSupport.setCurrentBlocker(real);
    while (hasBaton && awaitContinuation()) {
      Runnable next = Objects.requireNonNull(continuation);
      continuation = null;
      mounts++;
      next.run();
    }
    LockSupport.setCurrentBlocker(null);
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
    if (!hasBaton) {
      return null;
    }
    jvm.onEnd(
        () -> {
          var unused = run(jvm, false);
        }); // the lock is free then
    return CANNOT_WAIT;
  }

  /**
   * A virtual thread takes its carrier's lock stack along when it waits, and the engine or a test
   * may hold monitors. HotSpot moves those off that stack when it overflows.
   */
  private static void inflateOwnMonitors(Object[] fillers, int count) {
    synchronized (fillers[count - 1]) {
      if (count > 1) {
        inflateOwnMonitors(fillers, count - 1);
      }
    }
  }

  private boolean awaitContinuation() {
    long end = continuation == null ? System.nanoTime() + BLOCKED_NANOS_MAX : 0;
    while (continuation == null && System.nanoTime() - end < 0) {
      LockSupport.parkNanos(POLL_NANOS);
    }
    return continuation != null;
  }

  /** Unlike park or wait, a yield returns at once if a native frame pins the thread. */
  @Override
  @SuppressWarnings("ThreadPriorityCheck")
  boolean pause(@Nullable Object monitor) {
    int before = mounts;
    hasBaton = monitor != null;
    Thread.yield();
    if (mounts == before) {
      hasBaton = true;
      return false;
    }
    hasBaton = monitor == null;
    awaitInterrupt(monitor);
    return true;
  }
}
