package dev.cascade.network;

/**
 * The outcome of one message, decided at its sender. One instance is reused for every message of a
 * shard, since a record for each would be a third of a send's cost.
 */
public final class Fate {
  /** The kinds of fate. */
  public enum Kind {
    DELIVERED,
    /** Lost by chance. */
    LOST,
    /** Silently dropped by a network partition. */
    CUT,
    /** Rejected by a partition that notifies the sender. */
    REJECTED
  }

  Kind kind = Kind.DELIVERED;
  long delayNanos;
  long duplicateDelayNanos;
  boolean isDelayed;

  /** Returns the kind of outcome. */
  public Kind kind() {
    return kind;
  }

  /** Time on the link if it is delivered; one way of the round trip if it is rejected. */
  public long delayNanos() {
    return delayNanos;
  }

  /** Whether a fault has added to its latency. */
  public boolean isDelayed() {
    return isDelayed;
  }

  /** When a second copy arrives, or a negative number if there is none. */
  public long duplicateDelayNanos() {
    return duplicateDelayNanos;
  }
}
