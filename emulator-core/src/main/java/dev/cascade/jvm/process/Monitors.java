package dev.cascade.jvm.process;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The monitors of a process. Only one thread runs, and few wait with a monitor, so short lists
 * suffice, and no object needs a hash.
 */
@SuppressWarnings("ReferenceEquality")
public final class Monitors {
  /** The monitors of suspended threads, and at the same places their owners. */
  private @Nullable Object[] taken = new Object[16];

  private final List<GuestThread> holders = new ArrayList<>();

  /** A free monitor that a woken thread gets first. */
  private @Nullable Object promised;

  private final List<GuestThread> entering = new ArrayList<>();
  private final List<GuestThread> waiting = new ArrayList<>();

  /** Code of the JDK takes the real monitor too, since real threads may share its object. */
  public enum Kind {
    PROGRAM,
    JDK_BLOCK,
    JDK_METHOD
  }

  Monitors() {}

  /** Returns the suspended thread that holds a monitor, or null. */
  @Nullable GuestThread ownerOf(Object monitor) {

    for (int i = holders.size() - 1; i >= 0; i--) {
      if (taken[i] == monitor) {
        return holders.get(i);
      }
    }
    return null;
  }

  /** Returns false, and queues the thread, if its monitor is taken. */
  boolean admit(GuestThread thread) {
    promised = thread.wanted == promised ? null : promised;
    if (thread.wanted != null && ownerOf(thread.wanted) != null) {
      entering.add(thread);
      return false;
    }
    for (int i = thread.held.count() == 0 ? -1 : holders.size() - 1; i >= 0; i--) {
      if (holders.get(i) == thread) {
        int last = holders.size() - 1;
        holders.set(i, holders.get(last));
        holders.remove(last);
        taken[i] = taken[last];
        taken[last] = null;
      }
    }
    return true;
  }

  void suspended(GuestThread thread) {
    for (int i = 0; i < thread.held.count(); i++) {
      if (thread.held.get(i) != thread.wanted) {
        taken = holders.size() < taken.length ? taken : Arrays.copyOf(taken, 2 * taken.length);
        taken[holders.size()] = thread.held.get(i);
        holders.add(thread);
      }
    }
  }

  boolean isEntering(GuestThread thread) {
    return entering.contains(thread);
  }

  public void enter(GuestThread thread, Object monitor, Kind kind) {
    if (monitor == promised && !thread.jvm().isDead()) {
      promised = null;
      thread.wanted = monitor;
      thread.standBack();
      thread.wanted = null;
    }
    if (!holders.isEmpty() && !thread.jvm().isDead() && ownerOf(monitor) != null) {
      thread.wanted = monitor;
      thread.isWoken = true; // only the monitor's release ends this wait
      entering.add(thread);
      thread.await(GuestThread.NEVER, Thread.State.BLOCKED);
      thread.wanted = null;
    }
    thread.held.push(monitor, kind);
  }

  public void exit(GuestThread thread) {
    Object monitor = thread.held.pop();
    if (!entering.isEmpty() && !thread.held.contains(monitor)) {
      released(monitor);
    }
  }

  private void released(@Nullable Object monitor) {
    for (int i = entering.size() - 1; i >= 0; i--) {
      if (entering.get(i).wanted == monitor) {
        GuestThread next = entering.remove(i);
        promised = next.winsRace() ? monitor : promised;
        next.isWoken = false;
        next.wake();
      }
    }
  }

  public boolean isHeldBy(GuestThread thread, Object monitor) {
    return thread.held.contains(Objects.requireNonNull(monitor)) || Thread.holdsLock(monitor);
  }

  public void requireOwner(GuestThread thread, Object monitor) {
    if (!isHeldBy(thread, monitor)) {
      throw new IllegalMonitorStateException("current thread is not owner");
    }
  }

  /** Does {@link Object#wait}. */
  public void await(GuestThread thread, Object monitor, long untilNanos)
      throws InterruptedException {
    requireOwner(thread, monitor);
    thread.throwIfInterrupted(null);
    released(monitor);
    thread.wanted = monitor;
    waiting.add(thread);
    boolean isNotified = false;
    while (!isNotified
        && !thread.isInterrupted()
        && thread.await(untilNanos, Thread.State.WAITING)) {
      isNotified = !waiting.contains(thread);
    }
    thread.wanted = null;
    if (!isNotified) {
      waiting.remove(thread);
      thread.throwIfInterrupted(null);
    }
  }

  /** A thread that timed out or was interrupted takes no signal, and only needs the monitor. */
  private boolean hasStoppedWaiting(GuestThread thread) {
    return (thread.isInterrupted() || thread.jvm().nowNanos() >= thread.deadlineNanos)
        && isEntering(thread);
  }

  /** Wakes all waiting threads, or as HotSpot does the first. */
  public void signal(Object monitor, boolean isForAll) {
    for (Iterator<GuestThread> all = waiting.iterator(); all.hasNext(); ) {
      GuestThread one = all.next();
      if (one.wanted == monitor && !hasStoppedWaiting(one)) {
        all.remove();
        one.wake();
        if (!isForAll) {
          return;
        }
      }
    }
  }
}
