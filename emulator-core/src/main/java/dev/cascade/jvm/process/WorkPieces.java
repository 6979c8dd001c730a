package dev.cascade.jvm.process;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * Divides the life of one thread into pieces of work. One piece may show several signs: a thread
 * starts, reads a request, and takes a connection from a queue. A repeated sign begins a new piece.
 */
public final class WorkPieces {
  /** A wait this long is more than a hand-over between threads or nearby hosts; a guess. */
  private static final long IDLE_NANOS = 10_000_000;

  /** Unpaid wake-ups, at least that far apart, that look like a loop; a guess. */
  private static final int LOOP_WAKE_UPS = 5;

  /** The events at which a piece may begin. */
  public enum Sign {
    START,
    TASK,
    /** An element of a blocking queue. */
    ELEMENT,
    /** A channel that a selector finds ready. */
    CHANNEL,
    /** The result of a blocking accept. */
    CONNECTION,
    /** A message on an accepted connection, or a datagram. */
    REQUEST,
    /** A message on a connection that this process has opened. */
    REPLY,
    /** The end of a sleep. */
    SLEEP
  }

  /** The signs that hand work to a thread. It may sleep or call others as a part of that work. */
  private static final Set<Sign> HAND_OVERS = EnumSet.range(Sign.TASK, Sign.REQUEST);

  private final Set<Sign> ever = EnumSet.noneOf(Sign.class);
  private final Set<Sign> ofPiece = EnumSet.noneOf(Sign.class);
  private long waitedNanos;
  private int wakeUps;
  private boolean repeats;

  WorkPieces() {}

  /**
   * Returns the number of pieces that some signs begin.
   *
   * @param count 0 if the thread has asked for work in vain
   */
  int begunBy(Sign sign, int count) {
    if (isInsidePiece(sign)) {
      return 0;
    }
    repeats |= count != 1 || ever.contains(sign);
    if (count == 0) {
      return 0;
    }
    int begun = belongsToPiece(sign) ? count - 1 : count;
    if (begun > 0) {
      ofPiece.clear();
    }
    ofPiece.add(sign);
    ever.add(sign);
    waitedNanos = 0;
    wakeUps = 0;
    return begun;
  }

  private boolean isInsidePiece(Sign sign) {
    return switch (sign) {
      case START, TASK -> false;
      case ELEMENT, CHANNEL -> ever.contains(Sign.TASK);
      case CONNECTION, REQUEST -> ever.contains(Sign.CHANNEL);
      case REPLY, SLEEP -> !Collections.disjoint(ever, HAND_OVERS);
    };
  }

  private boolean belongsToPiece(Sign sign) {
    if (sign == Sign.SLEEP || ofPiece.isEmpty() || ofPiece.contains(sign)) {
      return false;
    } else if (sign == Sign.ELEMENT && ofPiece.contains(Sign.REQUEST)) {
      return true;
    }
    return wakeUps == 0 && (sign == Sign.REQUEST || ofPiece.equals(EnumSet.of(Sign.START)));
  }

  void waited(long nanos) {
    waitedNanos += nanos;
    if (waitedNanos >= IDLE_NANOS) {
      waitedNanos = 0;
      wakeUps++;
    }
  }

  /** Whether it has come back for work in a way that is known. */
  boolean repeats() {
    return repeats;
  }

  /** Whether its only piece looks like a loop, which gets work in an unknown way. */
  boolean hasUnpaidLoop() {
    return !repeats && !ever.isEmpty() && wakeUps >= LOOP_WAKE_UPS;
  }
}
