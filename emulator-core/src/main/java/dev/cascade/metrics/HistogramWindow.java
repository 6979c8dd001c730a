package dev.cascade.metrics;

import java.util.List;

/**
 * A sliding window over histogram series. Each step adds the new ticks and subtracts the old ones,
 * so a long window costs no more than a short one.
 */
final class HistogramWindow {
  private final BucketCounts counts = new BucketCounts();
  private int after = -1;
  private int until = -1;

  /**
   * Moves the window.
   *
   * @param newAfter the start tick, exclusive
   * @param newUntil the end tick, inclusive
   */
  BucketCounts moveTo(int newAfter, int newUntil, List<Series> series) {
    if (newAfter < after || newUntil < until || newAfter >= until) {
      counts.clear();
      after = newAfter;
      until = newAfter;
    }
    for (Series each : series) {
      // A series that is new since the last step has nothing in the ticks taken away.
      change((HistogramSeries) each, until, newUntil, 1);
      change((HistogramSeries) each, after, newAfter, -1);
    }
    after = newAfter;
    until = newUntil;
    return counts;
  }

  private void change(HistogramSeries series, int afterTick, int untilTick, int sign) {
    int last = series.changeAt(untilTick);
    for (int change = series.changeAt(afterTick) + 1; change <= last; change++) {
      series.addTo(counts, change, sign);
    }
  }
}
