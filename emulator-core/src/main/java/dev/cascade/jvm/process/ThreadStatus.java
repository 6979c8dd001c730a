package dev.cascade.jvm.process;

import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.jvm.hook.Internals;
import org.jspecify.annotations.Nullable;

/** Sets the field of a Thread by which the JVM tells the JDK that it has started or ended. */
public final class ThreadStatus {
  /** JVMTI_THREAD_STATE_ALIVE with RUNNABLE, and TERMINATED. */
  private static final int RUNNABLE = 5;

  private static final int TERMINATED = 2;

  private static final boolean HAS_HOLDER = Runtime.version().feature() >= 19;
  private static final long HOLDER =
      HAS_HOLDER ? UNSAFE.objectFieldOffset(Thread.class, "holder") : 0;
  private static final long STATUS =
      UNSAFE.objectFieldOffset(
          HAS_HOLDER ? Internals.type("java/lang/Thread$FieldHolder") : Thread.class,
          "threadStatus");

  private ThreadStatus() {}

  static void setStarted(Thread thread) {
    UNSAFE.putInt(holderOf(thread), STATUS, RUNNABLE);
  }

  static void setEnded(Thread thread) {
    UNSAFE.putInt(holderOf(thread), STATUS, TERMINATED);
  }

  /** Whether a thread of any process, or a real one, has started and not ended by itself. */
  public static boolean isLiving(Thread thread) {
    Object holder = holderOf(thread);
    return holder == null || (UNSAFE.getInt(holder, STATUS) & 1) != 0;
  }

  private static @Nullable Object holderOf(Thread thread) {
    return HAS_HOLDER ? UNSAFE.getReference(thread, HOLDER) : thread;
  }
}
