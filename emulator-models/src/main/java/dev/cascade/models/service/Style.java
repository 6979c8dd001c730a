package dev.cascade.models.service;

/** The threading model of a server. */
public enum Style {
  /** A request holds a thread until it is answered, as in a servlet container or under uWSGI. */
  THREADS,
  /**
   * A request holds a thread only while it uses CPU: threads are event loops, as in Netty, Node.js
   * or nginx, and up to {@code maxInFlight} requests may be in flight.
   */
  ASYNC
}
