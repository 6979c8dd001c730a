package dev.cascade.run.method;

import java.util.PriorityQueue;

/**
 * Queue of actions ordered by virtual time. At equal times, method steps come first, in method
 * order, then follow-up actions in insertion order.
 */
final class Agenda {
  /** First sequence number for follow-up actions; higher than any step's position. */
  private static final long FIRST_OF_OTHERS = 1L << 32;

  private final PriorityQueue<Item> items = new PriorityQueue<>();
  private long sequence = FIRST_OF_OTHERS;
  private long lastNanos = -1;

  private record Item(long timeNanos, long sequence, Runnable deed) implements Comparable<Item> {
    @Override
    public int compareTo(Item other) {
      int byTime = Long.compare(timeNanos, other.timeNanos);
      return byTime != 0 ? byTime : Long.compare(sequence, other.sequence);
    }
  }

  /**
   * Adds a step.
   *
   * @param place position among all steps of the method
   */
  void addStep(long timeNanos, int place, Runnable deed) {
    items.add(new Item(timeNanos, place, deed));
  }

  void add(long timeNanos, Runnable deed) {
    items.add(new Item(timeNanos, sequence++, deed));
  }

  /** Time of the next action; {@code Long.MAX_VALUE} if the queue is empty. */
  long nextTimeNanos() {
    Item next = items.peek();
    return next == null ? Long.MAX_VALUE : next.timeNanos;
  }

  /** Removes and returns the next action. */
  Runnable take() {
    Item next = items.remove();
    lastNanos = next.timeNanos;
    return next.deed;
  }

  /** Whether an action scheduled at or after this time has been taken. */
  boolean hasTakenFrom(long timeNanos) {
    return lastNanos >= timeNanos;
  }
}
