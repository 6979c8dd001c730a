package dev.cascade.engine;

import dev.cascade.node.ReplyTo;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Remembers when a process's listen queue was full. Linux answers a SYN whenever the queue has room
 * (tcp_conn_request), but only the last ACK takes a place (tcp_v4_syn_recv_sock), one round trip
 * later. A request arrives here as that ACK. If it finds the queue full, the state one round trip
 * earlier tells whether its SYN was dropped or its client holds itself to be connected.
 */
final class ListenQueue {
  // Bounds of the memory. For a longer round trip, the oldest state stands for all earlier ones.
  private static final int CHANGES_MAX = 1024;
  private static final long AGE_MAX_NANOS = 3_000_000_000L;

  /** A queue that makes connections wait. */
  enum Part {
    MAILBOX,
    /** A queue inside the process, such as a pool's. */
    INSIDE,
    /** The connections that the kernel has made for a frozen process. */
    BACKLOG
  }

  private record Change(long nanos, boolean full) {}

  private final ArrayDeque<Change> changes = new ArrayDeque<>(2);
  private final Set<Part> fullParts = EnumSet.noneOf(Part.class);
  private final Set<ReplyTo> unaccepted = new LinkedHashSet<>(0);
  private int backlog = -1; // negative if only the mailbox limits a frozen process

  void setBacklog(int connections) {
    backlog = connections;
  }

  /** Makes a connection for a frozen process, unless it exists; false if the backlog is full. */
  boolean hold(ReplyTo socket, long nowNanos) {
    if (backlog < 0 || unaccepted.contains(socket)) {
      return true;
    }
    if (fullParts.contains(Part.BACKLOG)) {
      return false;
    }
    unaccepted.add(socket);
    set(Part.BACKLOG, unaccepted.size() > backlog, nowNanos); // sk_acceptq_is_full
    return true;
  }

  /** Empties the backlog, as the process runs again. */
  void acceptAll(long nowNanos) {
    unaccepted.clear();
    set(Part.BACKLOG, false, nowNanos);
  }

  void set(Part part, boolean full, long nowNanos) {
    boolean before = isFull();
    if (full) {
      fullParts.add(part);
    } else {
      fullParts.remove(part);
    }
    if (isFull() != before) {
      while (changes.size() == CHANGES_MAX
          || (!changes.isEmpty() && nowNanos - changes.getLast().nanos() > AGE_MAX_NANOS)) {
        changes.removeLast();
      }
      changes.addFirst(new Change(nowNanos, !before));
    }
  }

  boolean isFull() {
    return !fullParts.isEmpty();
  }

  boolean wasFullAt(long nanos) {
    for (Change change : changes) {
      if (change.nanos() <= nanos) {
        return change.full();
      }
    }
    return !changes.isEmpty() && !changes.getLast().full();
  }
}
