package dev.cascade.engine.agent;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Throws a thread out of an endless loop, at the polls that {@link LoopRewriter} adds. */
public final class StuckThreads {
  private static final List<Thread> STUCK = new CopyOnWriteArrayList<>();
  private static volatile boolean isAnyStuck;

  /** Scala's and Pekko's handlers let it pass. */
  private static final class Unwinding extends VirtualMachineError {
    Unwinding() {
      super("The turn does not end.");
    }
  }

  private StuckThreads() {}

  /** Makes each poll of a thread throw, until it ends or is released. */
  public static synchronized void unwind(Thread thread) {
    STUCK.add(thread);
    isAnyStuck = true;
  }

  /** Lets the current thread loop again. */
  public static synchronized void release() {
    STUCK.removeIf(thread -> thread.equals(Thread.currentThread()) || !thread.isAlive());
    isAnyStuck = !STUCK.isEmpty();
  }

  /** Whether the current thread must leave its loop. */
  public static boolean isStuck() {
    return isAnyStuck && STUCK.contains(Thread.currentThread());
  }

  static void poll() {
    if (isStuck()) {
      throw new Unwinding();
    }
  }
}
