package dev.cascade.metrics;

import java.time.Duration;

/** Merges the ticks of a run's series, as if the run had been sampled less often. */
final class CoarseSeries {
  private final SeriesStore coarse = new SeriesStore();

  /** For each tick, the coarse tick that it is a part of. */
  private final int[] coarseTicks;

  private CoarseSeries(SeriesStore fine, long stepNanos) {
    coarseTicks = new int[fine.ticks()];
    for (int tick = 0; tick < fine.ticks(); tick++) {
      coarseTicks[tick] = coarse.ticks();
      long nanos = fine.timeNanos(tick);
      if (tick == 0
          || tick == fine.ticks() - 1
          || nanos / stepNanos > fine.timeNanos(tick - 1) / stepNanos) {
        coarse.startTick(nanos);
      }
    }
  }

  /**
   * Keeps the first tick at or after each multiple of a step. The run's first and last tick stay
   * too, so that rates have a start and totals are complete.
   *
   * @param step zero keeps every tick
   */
  static SeriesStore of(SeriesStore fine, Duration step) {
    if (step.isZero()) {
      return fine;
    }
    CoarseSeries merging = new CoarseSeries(fine, step.toNanos());
    fine.series().forEach(merging::add);
    merging.coarse.endReading();
    return merging.coarse;
  }

  private void add(Series series) {
    Series merged = coarse.create(series.key(), series.kind());
    int first = 0;
    for (int last = 0; last < series.changes(); last++) {
      int tick = coarseTicks[series.tickOf(last)];
      if (last + 1 < series.changes() && coarseTicks[series.tickOf(last + 1)] == tick) {
        continue;
      }
      if (series instanceof CounterSeries counter) {
        ((CounterSeries) merged).append(tick, counter.totalOf(last));
      } else if (series instanceof GaugeSeries gauge) {
        Range range = range(gauge, first, last);
        ((GaugeSeries) merged).append(tick, range.min(), range.max(), gauge.lastOf(last));
      } else if (series instanceof HistogramSeries histogram) {
        ((HistogramSeries) merged).append(tick, sum(histogram, first, last));
      }
      first = last + 1;
    }
  }

  private static Range range(GaugeSeries gauge, int first, int last) {
    double min = Double.POSITIVE_INFINITY;
    double max = Double.NEGATIVE_INFINITY;
    for (int change = first; change <= last; change++) {
      min = Math.min(min, gauge.minOf(change, gauge.tickOf(change)));
      max = Math.max(max, gauge.maxOf(change, gauge.tickOf(change)));
    }
    return new Range(min, max);
  }

  /** Adds by halves, so that a bucket is copied only a few times. */
  private static BucketDelta sum(HistogramSeries histogram, int first, int last) {
    int middle = (first + last) >>> 1;
    return first == last
        ? histogram.delta(first)
        : sum(histogram, first, middle).plus(sum(histogram, middle + 1, last));
  }
}
