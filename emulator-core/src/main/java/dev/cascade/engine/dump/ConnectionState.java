package dev.cascade.engine.dump;

import dev.cascade.node.Address;
import org.jspecify.annotations.Nullable;

/**
 * One end of a TCP connection. Times count from the start of the run.
 *
 * @param peerProcess the one that gets its packets, which may be the proxy of a service
 * @param activeNanos when the program last connected, wrote or read
 * @param threadId the thread that did so
 * @param retransmission null unless a segment is overdue
 * @param unreadBytes those that have arrived, and that the program has not read
 * @param request the client's messages since the last reply; empty if there are none, or no decoder
 *     knows them
 */
public record ConnectionState(
    String host,
    int port,
    String peer,
    int peerPort,
    Address peerProcess,
    boolean isServer,
    Phase phase,
    long activeNanos,
    long threadId,
    @Nullable Retransmission retransmission,
    long unreadBytes,
    String request) {
  /** The last thing that happened at this end. */
  public enum Phase {
    /** The handshake has not ended. */
    CONNECTING,
    /** It is established, and the program has neither written nor read. */
    UNUSED,
    /** The program has written, and no byte has arrived since. */
    SENT,
    /** The program has filled its send buffer. */
    FULL,
    /** Bytes have arrived since the program's last write. */
    RECEIVED
  }

  /** How often TCP has repeated its oldest segment, and when it does so again. */
  public record Retransmission(int count, long nextNanos) {}

  public boolean isLocal() {
    return host.equals(peer);
  }

  public boolean isOtherEndOf(ConnectionState other) {
    return host.equals(other.peer)
        && peer.equals(other.host)
        && port == other.peerPort
        && peerPort == other.port;
  }
}
