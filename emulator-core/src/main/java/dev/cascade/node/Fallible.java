package dev.cascade.node;

/** A reply that can report a failure. An explanation of a run counts its request as failed. */
public interface Fallible {
  /**
   * A short word or status with few values, such as {@code 503} or {@code read-only}; empty for a
   * success. It is asked of every reply, so it must be cheap.
   */
  String failure();
}
