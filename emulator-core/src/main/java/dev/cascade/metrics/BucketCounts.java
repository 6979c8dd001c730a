package dev.cascade.metrics;

import java.util.Arrays;

/** How many durations are in each bucket, from some ticks of some series. */
final class BucketCounts {
  private final long[][] groups = new long[DurationBuckets.GROUPS][];
  private final long[] inGroup = new long[DurationBuckets.GROUPS];
  private long total;

  void add(int index, long count) {
    int group = index >>> DurationBuckets.HALF_MAGNITUDE;
    if (groups[group] == null) {
      groups[group] = new long[DurationBuckets.HALF];
    }
    groups[group][index & (DurationBuckets.HALF - 1)] += count;
    inGroup[group] += count;
    total += count;
  }

  /** Resets all counts and keeps the allocated arrays. */
  void clear() {
    for (int group = 0; group < groups.length; group++) {
      if (inGroup[group] != 0) {
        Arrays.fill(groups[group], 0);
        inGroup[group] = 0;
      }
    }
    total = 0;
  }

  long total() {
    return total;
  }

  /**
   * The greatest duration of the bucket that holds the quantile's rank: at most 0.1 % above the
   * exact value.
   *
   * @param quantile 0 to 1
   */
  long quantileNanos(double quantile) {
    long rank = DurationBuckets.rank(quantile, total);
    int group = 0;
    long below = 0;
    while (below + inGroup[group] < rank) {
      below += inGroup[group++];
    }
    int place = 0;
    while (below + groups[group][place] < rank) {
      below += groups[group][place++];
    }
    return DurationBuckets.highest((group << DurationBuckets.HALF_MAGNITUDE) + place);
  }
}
