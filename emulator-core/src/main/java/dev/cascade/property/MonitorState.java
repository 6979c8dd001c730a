package dev.cascade.property;

/** The state of a property during a run. */
public enum MonitorState {
  /** Nothing is judged yet: warm-up, or a window that is not full. */
  WARMING_UP,
  /** Its trigger has not fired. */
  WAITING,
  /** No violation so far. */
  HOLDING,
  /** False, but not yet for long enough; or triggered, and not yet reached. */
  PENDING,
  /** There is no data to evaluate. */
  NO_DATA,
  /** A {@code sometimes} condition has been true at least once. */
  REACHED,
  /** Violated; this state is final. */
  VIOLATED
}
