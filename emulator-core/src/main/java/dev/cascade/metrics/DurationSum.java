package dev.cascade.metrics;

/**
 * A sum of durations that may exceed the 292 years of a long, as the ages of all gossip in a large
 * mesh do. An estimate tells how often the exact sum has overflowed.
 *
 * @param wrappedNanos the lowest 64 bits of the exact sum
 * @param roughNanos the sum by the histogram's buckets, within 0.1 %
 */
record DurationSum(long wrappedNanos, double roughNanos) {
  static final DurationSum ZERO = new DurationSum(0, 0);

  private static final double WRAP_NANOS = 0x1p64;
  private static final double NANOS_PER_SECOND = 1e9;

  DurationSum plus(DurationSum other) {
    return new DurationSum(wrappedNanos + other.wrappedNanos, roughNanos + other.roughNanos);
  }

  DurationSum minus(DurationSum other) {
    return new DurationSum(wrappedNanos - other.wrappedNanos, roughNanos - other.roughNanos);
  }

  double seconds() {
    return (overflows() * WRAP_NANOS + wrappedNanos) / NANOS_PER_SECOND;
  }

  /** The seconds as text, exact as long as the nanoseconds fit a long. */
  String text() {
    return overflows() == 0 ? NumberText.seconds(wrappedNanos) : NumberText.of(seconds());
  }

  private double overflows() {
    return Math.rint((roughNanos - wrappedNanos) / WRAP_NANOS);
  }
}
