package dev.cascade.metrics;

/**
 * The range of values that a number had, or may have had, within one tick.
 *
 * @param min its least value
 * @param max its greatest value
 */
public record Range(double min, double max) {
  /** Any number at all. */
  public static final Range ANYTHING =
      new Range(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);

  /** The range of counters, durations and ratios. */
  public static final Range NOT_NEGATIVE = new Range(0, Double.POSITIVE_INFINITY);

  /** A range of a single value. */
  public static Range of(double value) {
    return new Range(value, value);
  }
}
