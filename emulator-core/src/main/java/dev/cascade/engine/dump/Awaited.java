package dev.cascade.engine.dump;

/** The thing for which a thread waits. */
public sealed interface Awaited {
  /** The other end of a TCP connection. */
  record Peer(ConnectionState connection) implements Awaited {}

  /** A monitor, or a lock of java.util.concurrent, that a thread holds or held when it ended. */
  record Lock(String className, long ownerId, String ownerName) implements Awaited {}

  /** A lock that does not record who holds it, such as one that readers share. */
  record SharedLock(String className) implements Awaited {}

  /** Whether it is a monitor or another lock. */
  default boolean isLock() {
    return this instanceof Lock || this instanceof SharedLock;
  }

  /** The kinds of wait that have no known counterpart. */
  enum Other implements Awaited {
    /** The result of a Future. */
    FUTURE,
    /** Another thread's signal, as at a queue, a latch or a condition. */
    SIGNAL,
    /** The end of a sleep, or of a park without a blocker. */
    WAKE_UP,
    /** A selector, a new connection, a datagram, the disk or the CPU. */
    SYSTEM
  }
}
