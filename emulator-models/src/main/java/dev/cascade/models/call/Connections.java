package dev.cascade.models.call;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The connections of one client and the FIFO queue of waiting borrowers.
 *
 * @param <A> the borrower type
 */
final class Connections<A> {
  /** Result of a connection request. */
  enum Grant {
    /** A connection was granted. */
    TAKEN,
    /** The borrower is queued. */
    PENDING,
    /** No connection is free and the queue is full. */
    OVERFLOW
  }

  private final int maxConnections;
  private final int maxPending;
  private final ArrayDeque<A> pending = new ArrayDeque<>();
  private int inUse;

  Connections(@Nullable ConnectionPool pool) {
    this.maxConnections = pool == null ? Integer.MAX_VALUE : pool.maxConnections();
    this.maxPending = pool == null ? 0 : pool.maxPendingRequests();
  }

  /** Requests a connection. */
  Grant acquire(A user) {
    if (inUse < maxConnections) { // the queue is empty, as release() hands over to waiters
      inUse++;
      return Grant.TAKEN;
    }
    if (pending.size() >= maxPending) {
      return Grant.OVERFLOW;
    }
    pending.add(user);
    return Grant.PENDING;
  }

  /** Releases a connection and returns its next borrower; null if none is waiting. */
  @Nullable A release() {
    A next = pending.poll();
    if (next == null) {
      inUse--;
    }
    return next;
  }

  /** Stops waiting. */
  void leave(A user) {
    pending.remove(user);
  }

  int inUse() {
    return inUse;
  }

  int pending() {
    return pending.size();
  }
}
