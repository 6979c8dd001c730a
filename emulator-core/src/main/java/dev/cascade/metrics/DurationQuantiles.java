package dev.cascade.metrics;

import java.util.List;

/**
 * Quantiles of a set of histograms over a sliding window of ticks. Quantiles are at most 0.1 %
 * above the exact ones.
 */
public final class DurationQuantiles {
  private static final double NANOS_PER_SECOND = 1e9;

  private final List<Series> series;
  private final HistogramWindow window = new HistogramWindow();
  private BucketCounts counts = new BucketCounts();

  /** Creates quantiles over the combined samples of these histograms. */
  public DurationQuantiles(List<HistogramSeries> series) {
    this.series = List.copyOf(series);
  }

  /**
   * Moves the window.
   *
   * @param after the start tick, exclusive
   * @param until the end tick, inclusive
   * @return the number of samples in the window
   */
  public long moveTo(int after, int until) {
    counts = window.moveTo(after, until, series);
    return counts.total();
  }

  /**
   * A quantile in seconds; requires at least one sample.
   *
   * @param quantile 0 to 1; 1 is the longest
   */
  public double seconds(double quantile) {
    return (double) counts.quantileNanos(quantile) / NANOS_PER_SECOND;
  }
}
