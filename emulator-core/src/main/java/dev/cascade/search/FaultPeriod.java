package dev.cascade.search;

/** The part of a run in which faults are drawn, and by whose end they are over. */
record FaultPeriod(long fromNanos, long untilNanos) {
  /** At least a millisecond, so that its fractions are positive; an empty period draws nothing. */
  long lengthNanos() {
    return Math.max(1_000_000, untilNanos - fromNanos);
  }

  /** The unit of uniform times, which keeps them short to read. */
  long grainNanos() {
    return lengthNanos() < 1_000_000_000 ? 1_000 : 1_000_000;
  }
}
