package dev.cascade.jvm.process;

import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.jvm.hook.Internals;
import org.jspecify.annotations.Nullable;

/** The fields of a Thread that the JVM uses to start it, and to tell the JDK of its end. */
public final class ThreadStatus {
  /** JVMTI_THREAD_STATE_ALIVE with RUNNABLE, and TERMINATED. */
  private static final int RUNNABLE = 5;

  private static final int TERMINATED = 2;

  private static final long HOLDER = UNSAFE.objectFieldOffset(Thread.class, "holder");
  private static final Class<?> FIELDS = Internals.type("java/lang/Thread$FieldHolder");
  private static final long STATUS = UNSAFE.objectFieldOffset(FIELDS, "threadStatus");
  private static final long STACK_SIZE = UNSAFE.objectFieldOffset(FIELDS, "stackSize");

  private ThreadStatus() {}

  /** The size that its constructor was given; 0 for the default. */
  static long stackBytes(Thread thread) {
    return UNSAFE.getLong(holderOf(thread), STACK_SIZE);
  }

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
    return UNSAFE.getReference(thread, HOLDER);
  }
}
