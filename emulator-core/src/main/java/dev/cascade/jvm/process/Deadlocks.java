package dev.cascade.jvm.process;

import static dev.cascade.jvm.hook.Internals.UNSAFE;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Finds threads of a process that wait for each other's locks or static initializers. */
public final class Deadlocks {
  private static final long OWNER =
      UNSAFE.objectFieldOffset(AbstractOwnableSynchronizer.class, "exclusiveOwnerThread");

  /** The methods of the JDK's synchronizers that an interrupt ends. */
  private static final List<String> INTERRUPTIBLE =
      List.of(
          "acquireInterruptibly",
          "acquireSharedInterruptibly",
          "tryAcquireNanos",
          "tryAcquireSharedNanos");

  private Deadlocks() {}

  /** Returns the thread that holds a lock of java.util.concurrent, or null. */
  public static @Nullable Thread ownerOf(@Nullable Object blocker) {
    return blocker instanceof AbstractOwnableSynchronizer
        ? (Thread) UNSAFE.getReference(blocker, OWNER)
        : null;
  }

  /** Fails the run if a thread has just closed a cycle that no timeout or interrupt can open. */
  static void check(GuestThread last) {
    GuestThread next = awaitedBy(last);
    if (next == null) {
      return;
    }
    List<GuestThread> cycle = new ArrayList<>(List.of(last));
    while (next != null && !cycle.contains(next)) {
      cycle.add(next);
      next = awaitedBy(next);
    }
    if (last.equals(next)
        && cycle.size() > 1
        && cycle.stream()
            .flatMap(one -> one.stack().stream())
            .noneMatch(frame -> INTERRUPTIBLE.contains(frame.getMethodName()))) {
      last.jvm()
          .fail(
              new IllegalStateException(
                  "Deadlock: %d threads wait for each other.%s"
                      .formatted(cycle.size(), Stacks.of(cycle))));
    }
  }

  private static @Nullable GuestThread awaitedBy(GuestThread thread) {
    GuestJvm jvm = thread.jvm();
    if (thread.wanted != null) {
      return jvm.monitors().isEntering(thread) ? jvm.monitors().ownerOf(thread.wanted) : null;
    }
    Thread owner =
        thread.deadlineNanos == GuestThread.NEVER && !thread.isWoken
            ? ownerOf(LockSupport.getBlocker(thread.thread()))
            : null;
    return owner == null ? null : jvm.threads().find(owner);
  }
}
