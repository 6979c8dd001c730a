package dev.cascade.models.pekko.link;

import dev.cascade.jvm.process.GuestThread;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The work that the engine and drivers have for a node, and the threads that wait for it. */
public final class Tasks {
  // A task waits only for the start of a thread, and the runtime limits those.
  private final Deque<Runnable> due = new ArrayDeque<>();
  private final Deque<GuestThread> idle = new ArrayDeque<>();

  /** The tasks that wait for the node's sign of readiness; null after that. */
  private @Nullable List<Runnable> held = new ArrayList<>();

  Tasks() {}

  /** Adds one that does not begin before {@link #release}. */
  public void hold(Runnable task) {
    if (held == null) {
      add(task);
    } else {
      held.add(task);
    }
  }

  public void release() {
    Objects.requireNonNull(held).forEach(this::add);
    held = null;
  }

  /** The engine may call it too. */
  void add(Runnable task) {
    due.add(task);
    wakeOne();
  }

  private void wakeOne() {
    if (!due.isEmpty() && !idle.isEmpty()) {
      idle.peek().wake();
    }
  }

  /** Waits for the next one. */
  public Runnable take() {
    GuestThread thread = GuestThread.current();
    idle.push(thread);
    while (due.isEmpty()) {
      thread.await(GuestThread.NEVER, Thread.State.WAITING);
    }
    idle.remove(thread);
    Runnable next = due.remove();
    wakeOne();
    return next;
  }

  /** Whether a further task would find no thread. */
  public boolean lackThread() {
    return idle.isEmpty();
  }
}
