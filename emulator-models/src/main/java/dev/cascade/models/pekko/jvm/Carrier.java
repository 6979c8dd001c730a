package dev.cascade.models.pekko.jvm;

import dev.cascade.engine.Guard;
import dev.cascade.engine.agent.Sentry;
import dev.cascade.engine.agent.UnisolatedNodes;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A real thread that keeps the stack of an emulated one. It runs only while the engine's thread
 * waits for it, so one thread runs at a time.
 */
final class Carrier extends Thread implements Guard.Deputy {
  /** Real time that finally blocks get; whatever they do later has no effect either. */
  private static final long UNWINDING_MILLIS = 1_000;

  /** Code that catches this many errors of an ended JVM would do so for ever. */
  private static final int THROWS_MAX = 1_000;

  private final Jvm jvm;
  private volatile @Nullable Thread engine; // null while it is suspended
  private volatile boolean isDismissed;
  private volatile long turns;
  private @Nullable Runnable work;
  private @Nullable Object monitor;
  private @Nullable Thread standsFor;
  private boolean isInterruptPending;
  private int thrown;

  /** The permit of LockSupport. */
  boolean isUnparked;

  /** Whether its last wait has a time limit. */
  boolean isTimed;

  /** For each ThreadLocal of the application that has a value here, the job that set it. */
  final Map<Object, Job> localSetters = new LinkedHashMap<>();

  /** Creates a carrier for the tasks of pools, or for one thread of the user's. */
  Carrier(Jvm jvm, @Nullable Thread standsFor) {
    super("pekko-node-" + jvm.env().host().name());
    this.jvm = jvm;
    this.standsFor = standsFor;
    setDaemon(true);
  }

  static @Nullable Carrier current() {
    return Thread.currentThread() instanceof Carrier carrier ? carrier : null;
  }

  /** The thread that the user's code takes this one for. */
  Thread visible() {
    return standsFor == null ? this : standsFor;
  }

  boolean isForPools() {
    return standsFor == null;
  }

  /** The job of a pool that it is running. */
  @Nullable Job poolJob() {
    return isForPools() && !isDismissed ? jvm.threads().running() : null;
  }

  boolean hasWork() {
    return work != null;
  }

  void assign(Runnable next) {
    work = next;
  }

  /** Lets it run until it waits, or its work is done. */
  void proceed() {
    wake();
    while (engine != null) {
      LockSupport.park();
      if (engine != null && Thread.currentThread().isInterrupted()) { // as by the engine's watchdog
        IllegalStateException stuck = jvm.sentry().refuse("A thread of the node does not return.");
        stuck.setStackTrace(getStackTrace());
        isDismissed = true;
        super.interrupt();
        throw stuck;
      }
    }
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // only a change matters
  private void wake() {
    boolean waitsOnMonitor = monitor != null;
    boolean isNew = turns++ == 0;
    engine = Thread.currentThread();
    if (isNew) {
      start();
    } else if (waitsOnMonitor) {
      super.interrupt();
    } else {
      LockSupport.unpark(this);
    }
  }

  /** Unwinds its stack, and ends it. */
  void dismiss() {
    isDismissed = true;
    if (turns > 0) {
      boolean hasStack = hasWork();
      wake();
      try {
        if (hasStack) {
          join(UNWINDING_MILLIS);
        }
      } catch (InterruptedException ended) {
        Thread.currentThread().interrupt();
      }
    }
    standsFor = null;
  }

  /** Throws on a carrier whose JVM has ended. */
  static void checkAlive() {
    Carrier self = current();
    if (self != null && self.isDismissed) {
      if (++self.thrown == THROWS_MAX) {
        System.err.printf(
            "warning: A loop%s catches Throwable, so its thread and memory outlive its node. Maybe catch Exception?%n",
            Sentry.place());
      }
      while (self.thrown > THROWS_MAX) {
        Thread.interrupted();
        LockSupport.park();
      }
      throw new Jvm.Exited();
    }
  }

  @Override
  public void run() {
    HeldLocks.watch(this);
    try {
      while (!isDismissed) {
        try {
          jvm.enter(Objects.requireNonNull(work));
        } catch (RuntimeException | Error failed) { // the engine's thread throws it
          jvm.sentry().fail(failed);
        }
        work = null;
        if (!isDismissed) {
          handBack(null);
        }
      }
    } finally {
      HeldLocks.forget(this);
      release();
    }
  }

  /** Waits for its next turn, and meanwhile releases a monitor if one is given. */
  void suspendOn(@Nullable Object released) {
    checkAlive();
    handBack(released);
    checkAlive();
  }

  private void handBack(@Nullable Object released) {
    isInterruptPending |= Thread.interrupted();
    monitor = released;
    release();
    try {
      while (released != null) {
        released.wait();
      }
    } catch (InterruptedException woken) {
      monitor = null;
    }
    while (engine == null) {
      LockSupport.park();
    }
    if (isInterruptPending) {
      isInterruptPending = false;
      super.interrupt();
    }
  }

  private void release() {
    Thread waiting = engine;
    engine = null;
    LockSupport.unpark(waiting);
  }

  @Override
  public void interrupt() {
    if (equals(current())) {
      super.interrupt();
    } else {
      isInterruptPending = true;
    }
  }

  @Override
  public boolean isInterrupted() {
    return isInterruptPending || super.isInterrupted();
  }

  @Override
  public boolean worksFor(Thread waiting) {
    return waiting.equals(engine);
  }

  /** The number of the turn after which it is suspended; 0 while it runs. */
  long suspendedAfter() {
    return engine == null ? turns : 0;
  }

  /** Fails the run, and frees the thread that waits for a lock of this one. */
  void giveUp(String lock) {
    StackTraceElement[] stack = getStackTrace();
    jvm.sentry()
        .refuse(
            "A thread waits%s while it holds a lock (%s) that another thread needs. These nodes cannot emulate that. %s."
                .formatted(Sentry.place(stack), lock, UnisolatedNodes.ADVICE))
        .setStackTrace(stack);
    dismiss();
  }
}
