package dev.cascade.metrics;

import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One shard's updates to a series since the last tick. The first update in a tick adds the
 * instrument to the registry's list, so a tick processes only updated instruments; later updates
 * are field writes.
 */
abstract sealed class Instrument {
  final SeriesKey key;

  /** The store's series for this instrument, cached after the first lookup. */
  @Nullable Series series;

  /** The ID used when sending it to another JVM, from 1; 0 until assigned. */
  int number;

  private final List<Instrument> touchedInTick;
  private boolean touched;

  private Instrument(SeriesKey key, List<Instrument> touchedInTick) {
    this.key = key;
    this.touchedInTick = touchedInTick;
  }

  abstract MetricInfo.Kind kind();

  final void touch() {
    if (!touched) {
      touched = true;
      touchedInTick.add(this);
    }
  }

  /** Starts a new tick. */
  void drained() {
    touched = false;
  }

  /** A counter's increase since the last tick. */
  static final class CounterCell extends Instrument implements Metrics.Counter {
    long delta;

    CounterCell(SeriesKey key, List<Instrument> touchedInTick) {
      super(key, touchedInTick);
    }

    @Override
    MetricInfo.Kind kind() {
      return MetricInfo.Kind.COUNTER;
    }

    @Override
    public void add(long amount) {
      if (amount < 0) {
        throw new IllegalArgumentException(
            "The counter %s only grows; it cannot take (%d). Maybe it should be a gauge."
                .formatted(key, amount));
      }
      delta += amount;
      touch();
    }

    @Override
    void drained() {
      super.drained();
      delta = 0;
    }
  }

  /** Keeps its last value, and the least and greatest since the last tick, that tick's included. */
  static final class GaugeCell extends Instrument implements Metrics.Gauge {
    /** NaN before the gauge is first set and after it ends. */
    double last = Double.NaN;

    double min = Double.POSITIVE_INFINITY;
    double max = Double.NEGATIVE_INFINITY;

    /** Whether it has lost its value since the last tick. */
    boolean hasEnded;

    /** Whether it got a value again after that. */
    boolean hasRestarted;

    /** The number of owners; the gauge ends when the last one closes. */
    int holders;

    /** Null unless the times of its changes are kept. */
    @Nullable LongSupplier clock;

    /** Null if none were kept since the last tick. */
    @Nullable GaugeChanges changes;

    GaugeCell(SeriesKey key, List<Instrument> touchedInTick) {
      super(key, touchedInTick);
    }

    @Override
    MetricInfo.Kind kind() {
      return MetricInfo.Kind.GAUGE;
    }

    @Override
    public void set(double value) {
      if (!Double.isFinite(value)) {
        throw new IllegalArgumentException(
            "The gauge %s takes finite numbers, not (%s). Maybe a division by zero."
                .formatted(key, value));
      }
      changeTo(value);
      hasRestarted |= hasEnded;
      min = Math.min(min, value);
      max = Math.max(max, value);
      touch();
    }

    /** Merges the values that its counterpart in another JVM recorded since the last tick. */
    void take(double newMin, double newMax, double newLast, boolean restarted) {
      hasRestarted |= restarted || (hasEnded && newMin <= newMax);
      hasEnded |= Double.isNaN(newLast) && newMin <= newMax;
      min = Math.min(min, newMin);
      max = Math.max(max, newMax);
      last = newLast;
      touch();
    }

    @Override
    public void add(double amount) {
      set(Double.isNaN(last) ? amount : last + amount);
    }

    private void changeTo(double value) {
      if (clock != null && Double.compare(value, last) != 0) {
        keep(clock.getAsLong(), value);
      }
      last = value;
    }

    void keep(long timeNanos, double value) {
      if (changes == null) {
        changes = new GaugeChanges();
      }
      changes.add(timeNanos, value);
    }

    void end() {
      hasEnded |= !Double.isNaN(last);
      changeTo(Double.NaN);
      touch();
    }

    @Override
    void drained() {
      super.drained();
      changes = null;
      hasEnded = false;
      hasRestarted = false;
      boolean ended = Double.isNaN(last);
      min = ended ? Double.POSITIVE_INFINITY : last;
      max = ended ? Double.NEGATIVE_INFINITY : last;
    }
  }

  /** Counts durations by bucket; a tick processes only the buckets that were hit. */
  static final class HistogramCell extends Instrument implements Metrics.Histogram {
    private final int[][] groups = new int[DurationBuckets.GROUPS][];
    private int[] hit = new int[16];
    private int hits;
    private long sumNanos;

    HistogramCell(SeriesKey key, List<Instrument> touchedInTick) {
      super(key, touchedInTick);
    }

    @Override
    MetricInfo.Kind kind() {
      return MetricInfo.Kind.HISTOGRAM;
    }

    @Override
    public void recordNanos(long nanos) {
      if (nanos < 0) {
        throw new IllegalArgumentException(
            ("The histogram %s takes no negative duration (%d ns). Maybe start and end are"
                    + " swapped, or the clock is skewed.")
                .formatted(key, nanos));
      }
      add(DurationBuckets.indexOf(nanos), 1);
      sumNanos += nanos;
      touch();
    }

    /** Merges the samples that its counterpart in another JVM recorded since the last tick. */
    void take(BucketDelta delta) {
      for (int i = 0; i < delta.size(); i++) {
        add(delta.index(i), (int) delta.count(i));
      }
      sumNanos += delta.sumNanos();
      touch();
    }

    private void add(int index, int count) {
      int[] group = groups[index >>> DurationBuckets.HALF_MAGNITUDE];
      if (group == null) {
        group = new int[DurationBuckets.HALF];
        groups[index >>> DurationBuckets.HALF_MAGNITUDE] = group;
      }
      int place = index & (DurationBuckets.HALF - 1);
      if (group[place] == 0) {
        hit(index);
      }
      group[place] += count;
    }

    private void hit(int index) {
      if (hits == hit.length) {
        hit = Arrays.copyOf(hit, 2 * hits);
      }
      hit[hits++] = index;
    }

    BucketDelta delta() {
      int[] indexes = Arrays.copyOf(hit, hits);
      Arrays.sort(indexes);
      long[] counts = new long[hits];
      for (int i = 0; i < hits; i++) {
        counts[i] =
            groups[indexes[i] >>> DurationBuckets.HALF_MAGNITUDE][
                indexes[i] & (DurationBuckets.HALF - 1)];
      }
      return new BucketDelta(indexes, counts, sumNanos);
    }

    @Override
    void drained() {
      super.drained();
      for (int i = 0; i < hits; i++) {
        groups[hit[i] >>> DurationBuckets.HALF_MAGNITUDE][hit[i] & (DurationBuckets.HALF - 1)] = 0;
      }
      hits = 0;
      sumNanos = 0;
    }
  }
}
