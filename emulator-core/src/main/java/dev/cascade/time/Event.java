package dev.cascade.time;

/**
 * Something that happens at a virtual time. Events are ordered by (time, tie, origin, sequence):
 * the tie is a hash of seed, time and origin host, so that no host always wins; within one origin
 * first in is first out. Nothing in the key depends on how hosts are spread over shards.
 */
public abstract class Event {
  private long timeNanos;
  private long tie;
  private long origin;
  private long sequence;
  int index = EventQueue.ABSENT;

  /** Gives the event its place in the order; an event that is queued must not be keyed again. */
  public final void key(long newTimeNanos, long newTie, long newOrigin, long newSequence) {
    timeNanos = newTimeNanos;
    tie = newTie;
    origin = newOrigin;
    sequence = newSequence;
  }

  /** When it happens. */
  public final long timeNanos() {
    return timeNanos;
  }

  /** Whether it waits in a queue. */
  public final boolean isQueued() {
    return index != EventQueue.ABSENT;
  }

  /** Returns the tie-breaker for events with equal times. */
  public final long tie() {
    return tie;
  }

  /** Returns the origin key, which orders events with equal ties. */
  public final long origin() {
    return origin;
  }

  /** Returns the sequence number, which orders events with the same origin. */
  public final long sequence() {
    return sequence;
  }

  /** Whether this event comes first, given that times and ties are equal. */
  final boolean precedesAtTie(Event other) {
    return origin != other.origin ? origin < other.origin : sequence < other.sequence;
  }

  /** Whether this event comes first. */
  public final boolean precedes(Event other) {
    if (timeNanos != other.timeNanos) {
      return timeNanos < other.timeNanos;
    }
    return tie != other.tie ? tie < other.tie : precedesAtTie(other);
  }

  /** Executes the event. */
  public abstract void fire();
}
