package dev.cascade.time;

/**
 * An immutable snapshot of a position in the order of events.
 *
 * @param timeNanos virtual time
 * @param tie orders events with equal times
 * @param origin orders equal ties
 * @param sequence orders events with the same origin
 */
public record Moment(long timeNanos, long tie, long origin, long sequence)
    implements Comparable<Moment> {
  @Override
  public int compareTo(Moment other) {
    if (timeNanos != other.timeNanos) {
      return Long.compare(timeNanos, other.timeNanos);
    }
    if (tie != other.tie) {
      return Long.compare(tie, other.tie);
    }
    return origin != other.origin
        ? Long.compare(origin, other.origin)
        : Long.compare(sequence, other.sequence);
  }
}
