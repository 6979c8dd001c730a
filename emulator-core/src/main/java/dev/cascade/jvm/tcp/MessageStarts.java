package dev.cascade.jvm.tcp;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Counts the messages at one end of a connection. The sender decides where one starts, so the count
 * does not depend on segments or reads. Without a decoder, a message is all that is written at
 * once.
 */
final class MessageStarts {
  private static final long NONE = -1;

  /** The offset of each unread message's segment; the receive buffer bounds them. */
  private final Deque<Long> unread = new ArrayDeque<>();

  private long writeNanos = NONE;
  private boolean isUnfinished;
  private long read;

  /** Notes a write, and returns the number of messages that it starts: 0 or 1. */
  int wrote(Label label, boolean fillsBuffer, long nowNanos) {
    boolean starts = !isUnfinished && (label.isDecoded() || nowNanos != writeNanos);
    writeNanos = nowNanos;
    isUnfinished = fillsBuffer || label.isUnfinished();
    return starts ? 1 : 0;
  }

  void arrived(int starts, long offset) {
    for (int i = 0; i < starts; i++) {
      unread.add(offset);
    }
  }

  void readUpTo(long offset) {
    while (!unread.isEmpty() && unread.element() < offset) {
      unread.remove();
      read++;
      writeNanos = NONE; // the next write is an answer
      isUnfinished = false;
    }
  }

  long read() {
    return read;
  }
}
