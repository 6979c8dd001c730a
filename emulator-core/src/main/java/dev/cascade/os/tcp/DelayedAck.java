package dev.cascade.os.tcp;

import dev.cascade.os.tcp.Packet.Part;
import dev.cascade.os.tcp.Packet.Segment;

/**
 * Tells which acknowledgements Linux delays, in the hope to send them with an answer. It does so
 * once its program has answered quickly (the mode "pingpong" of net/ipv4/tcp_input.c), and until it
 * has waited in vain. Outside that mode, it sends a few at once, and later ones when its program
 * has read all bytes (tcp_cleanup_rbuf).
 *
 * <p>Only {@link Nagle} would notice the delay. So such an acknowledgement leaves at once with a
 * mark, and a connection needs no timer unless its sender waits.
 */
final class DelayedAck {
  /** Linux's TCP_DELACK_MIN and TCP_ATO_MIN. */
  static final long NANOS = 40_000_000;

  /** Linux acknowledges so many segments at once, at the start and after a pause of TCP_RTO_MIN. */
  private static final int TCP_MAX_QUICKACKS = 16;

  private static final long IDLE_NANOS = 200_000_000;

  private int quickAcks = TCP_MAX_QUICKACKS;
  private boolean isPingPong;
  private long receivedNanos = -NANOS;

  /** The bytes whose acknowledgement waits. */
  private int owedBytes;

  /** Whether these hold the end of a write. */
  private boolean owesWrite;

  /** Notes a segment that arrives in order, and returns whether its acknowledgement waits. */
  boolean delays(Segment segment, int mssBytes, long nowNanos) {
    if (segment.bytes().isEmpty()) {
      return false;
    }
    expire(nowNanos);
    int left = quickAcksAt(nowNanos);
    quickAcks = Math.max(0, left - (segment.part() == Part.DATA ? 1 : 0));
    receivedNanos = nowNanos;
    owedBytes += segment.bytes().length();
    boolean waits =
        (isPingPong || (left == 0 && segment.usesNagle())) && !owesWrite && owedBytes <= mssBytes;
    owesWrite = segment.part() == Part.DATA;
    return waits;
  }

  /** Whether Linux would acknowledge a small segment at once, after some that are under way. */
  boolean isQuick(long underWay, long nowNanos) {
    expire(nowNanos);
    return !isPingPong && quickAcksAt(nowNanos) > underWay;
  }

  private int quickAcksAt(long nowNanos) {
    return nowNanos - receivedNanos > IDLE_NANOS ? TCP_MAX_QUICKACKS : quickAcks;
  }

  /** Whether a read of all bytes releases an acknowledgement. */
  boolean awaitsRead(long nowNanos) {
    expire(nowNanos);
    return !isPingPong && owedBytes > 0;
  }

  void sentData(long nowNanos) {
    expire(nowNanos);
    isPingPong |= nowNanos - receivedNanos < NANOS;
    acknowledged();
  }

  void acknowledged() {
    owedBytes = 0;
    owesWrite = false;
  }

  /** Leaves the mode or enters it (TCP_QUICKACK); returns whether to acknowledge now. */
  boolean setQuick(boolean isQuick, long nowNanos) {
    expire(nowNanos);
    isPingPong = !isQuick;
    return isQuick && owedBytes > 0;
  }

  private void expire(long nowNanos) {
    if (owedBytes > 0 && nowNanos - receivedNanos >= NANOS) {
      isPingPong = false;
      acknowledged();
    }
  }
}
