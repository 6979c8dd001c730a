package dev.cascade.engine;

import dev.cascade.engine.WorkCounts.Cause;
import dev.cascade.engine.census.Lineage;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.Slowdown;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The work charged to one request so far. The bill travels with the request, stays open on the
 * serving host, and returns with the reply. It is settled where the request ends, so no state
 * outlives the connection. Bills of nested requests are added to it if their replies arrive in
 * time.
 */
final class Bill {
  final Cause cause;
  long messages;
  long cpuNanos;

  /** Whether charging has ended: the bill moved on with a message, or was settled. */
  boolean closed;

  /** Whether the request is a health check itself, and not a call that one has caused. */
  boolean isProbe;

  /** The effect of slow faults at the process that serves the request; null while it has none. */
  @Nullable Slowdown slowdown;

  /** The actor that accepted the request, and its connection, while a process serves it. */
  @Nullable ProcessQueue taker;

  @Nullable ReplyTo connection;

  /**
   * The transmission that it travels with; null once this process has passed it on or dropped it.
   */
  @Nullable Segment segment;

  /** When the client's time-out closes the request's connection; 0 on the way back. */
  long closesAtNanos;

  @Nullable Runnable onHangup;

  /** The last local turn that served the request, and thus the cause of later work on it. */
  long turn;

  /** The lineage of that turn. */
  @Nullable Lineage lineage;

  /** Work for this request that is charged to other causes, such as a server's retries. */
  private @Nullable List<Bill> others;

  Bill(Cause cause) {
    this.cause = cause;
  }

  /** Moves the charges to a new bill and closes this one, which local messages still refer to. */
  Bill take() {
    Bill taken = new Bill(cause);
    taken.messages = messages;
    taken.cpuNanos = cpuNanos;
    taken.others = others;
    taken.isProbe = isProbe;
    close();
    return taken;
  }

  /** Like {@link #take}, for a request that is forwarded. */
  Bill passOn() {
    Bill taken = take();
    taken.segment = takeSegment();
    taken.closesAtNanos = closesAtNanos;
    return taken;
  }

  @Nullable Segment takeSegment() {
    Segment taken = segment;
    segment = null;
    return taken;
  }

  void close() {
    messages = 0;
    cpuNanos = 0;
    others = null;
    closed = true;
  }

  /** Adds the charges of a nested request and closes its bill. */
  void absorb(Bill served) {
    line(served.cause).add(served);
    if (served.others != null) {
      for (Bill other : served.others) {
        line(other.cause).add(other);
      }
    }
    served.close();
  }

  private void add(Bill bill) {
    messages += bill.messages;
    cpuNanos += bill.cpuNanos;
  }

  private Bill line(Cause wanted) {
    if (wanted.equals(cause)) {
      return this;
    }
    if (others == null) {
      others = new ArrayList<>(1);
    }
    for (Bill other : others) {
      if (other.cause.equals(wanted)) {
        return other;
      }
    }
    Bill line = new Bill(wanted);
    others.add(line);
    return line;
  }

  /** Adds a line for another cause, read from another JVM. */
  void others(Bill line) {
    others = others == null ? new ArrayList<>(1) : others;
    others.add(line);
  }

  /** Returns the lines charged to other causes. */
  List<Bill> others() {
    return others == null ? List.of() : others;
  }
}
