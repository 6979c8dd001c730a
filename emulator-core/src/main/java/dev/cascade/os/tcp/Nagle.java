package dev.cascade.os.tcp;

import dev.cascade.os.tcp.Packet.Ack;

/**
 * Tells how long a sender keeps bytes that do not fill a packet: while an earlier small segment has
 * no acknowledgement (Nagle's algorithm, as in Linux's tcp_nagle_check), and under TCP_CORK.
 */
final class Nagle {
  /** The longest wait under TCP_CORK, from tcp(7). */
  private static final long CORK_NANOS = 200_000_000;

  boolean isOn;
  boolean isCorked;

  private long smallNumber;

  /** When Linux would have the last small segment's acknowledgement; unknown until ours comes. */
  private long ackNanos;

  private long queuedNanos;

  /** Notes that bytes begin to wait. */
  void queued(long nowNanos) {
    queuedNanos = nowNanos;
  }

  void sentSmall(long number) {
    smallNumber = number;
    ackNanos = Long.MAX_VALUE;
  }

  void confirmed(Ack ack, long nowNanos) {
    if (ack.next() > smallNumber) {
      ackNanos = Math.min(ackNanos, nowNanos + (ack.isDelayed() ? DelayedAck.NANOS : 0));
    }
  }

  /** The peer's data carries its acknowledgement. */
  void answered() {
    ackNanos = 0;
  }

  /** The time from which small segments may leave; Long.MAX_VALUE if that is not known yet. */
  long releaseNanos() {
    return Math.max(isOn ? ackNanos : 0, isCorked ? queuedNanos + CORK_NANOS : 0);
  }
}
