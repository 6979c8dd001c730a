package dev.cascade.metrics;

/**
 * HdrHistogram's buckets for three significant digits of nanoseconds: exact up to 2,047 ns, then at
 * most 1/1,024 of the value wide. The indexes match HdrHistogram's, so the data can be written to
 * its log without loss.
 */
final class DurationBuckets {
  /** Three digits need 2 x 1,000 values at full resolution; HdrHistogram takes the next power. */
  static final int SIGNIFICANT_DIGITS = 3;

  static final int HALF_MAGNITUDE = 10;
  static final int HALF = 1 << HALF_MAGNITUDE;

  /** Groups of {@link #HALF} buckets that hold all of 0 to {@link Long#MAX_VALUE}. */
  static final int GROUPS = indexOf(Long.MAX_VALUE) / HALF + 1;

  private DurationBuckets() {}

  /** The bucket index of a non-negative duration in nanoseconds. */
  static int indexOf(long nanos) {
    int shift = 63 - HALF_MAGNITUDE - Long.numberOfLeadingZeros(nanos | (2 * HALF - 1));
    return (shift << HALF_MAGNITUDE) + (int) (nanos >>> shift);
  }

  /** The least duration of a bucket. */
  static long lowest(int index) {
    if (index < 2 * HALF) {
      return index;
    }
    int shift = (index >>> HALF_MAGNITUDE) - 1;
    return (long) (index - (shift << HALF_MAGNITUDE)) << shift;
  }

  /**
   * The rank of a quantile among {@code total} durations: ceil(q x total), as in HdrHistogram.
   *
   * @param quantile 0 to 1
   */
  static long rank(double quantile, long total) {
    if (total == 0) {
      throw new IllegalStateException("An empty histogram has no quantile.");
    }
    // 0.07 x 100 is a little more than 7 in binary: one step down keeps the rank at 7.
    long wanted = (long) Math.ceil(Math.nextDown(quantile) * total);
    return Math.max(1, Math.min(total, wanted));
  }

  /** The greatest duration of a bucket. */
  static long highest(int index) {
    int shift = Math.max(0, (index >>> HALF_MAGNITUDE) - 1);
    return lowest(index) + (1L << shift) - 1;
  }
}
