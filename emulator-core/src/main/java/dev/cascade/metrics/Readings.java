package dev.cascade.metrics;

import dev.cascade.node.MetricInfo;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Numbers read from a store, at a tick or over a window that ends with it. Every window excludes
 * the warm-up; null means no data.
 *
 * <p>A window begins at the last tick at or before its start. A counter that was never incremented
 * is 0, since every occurrence is counted; a gauge that was never set has no data.
 */
public final class Readings {
  /** The window that reaches back to the start of the measured part. */
  public static final long WHOLE_RUN = Long.MAX_VALUE;

  private static final double NANOS_PER_SECOND = 1e9;

  private final SeriesStore store;
  private final long measuredFromNanos;

  private final Map<Selector, Matched> matched = new HashMap<>();
  private final Map<Selector, LiveGauges> live = new HashMap<>();
  private final Map<Window, HistogramWindow> windows = new HashMap<>();
  private final Map<Selector, String> ambiguous = new HashMap<>();

  /** A selector's cached matches, valid while its metric has {@code familySize} series. */
  private record Matched(int familySize, List<Series> series) {}

  private record Window(Selector selector, long nanos) {}

  /**
   * Readings of the part of a run after its warm-up.
   *
   * @param measuredFromNanos where the measured part starts
   */
  public Readings(SeriesStore store, long measuredFromNanos) {
    this.store = store;
    this.measuredFromNanos = measuredFromNanos;
  }

  /** The store that is read. */
  public SeriesStore store() {
    return store;
  }

  /** Where the measured part starts. */
  public long measuredFromNanos() {
    return measuredFromNanos;
  }

  /** The series that a selector matches, sorted. */
  public List<Series> matching(Selector selector) {
    return choose(selector).series();
  }

  private List<Series> matching(Selector selector, MetricInfo.Kind kind) {
    List<Series> series = matching(selector);
    if (!series.isEmpty() && series.get(0).kind() != kind) {
      throw new IllegalStateException(
          "The metric %s is read as a %s, and was recorded as a %s. Maybe its model declares one kind and records another."
              .formatted(selector.name(), kind, series.get(0).kind()));
    }
    return series;
  }

  private Matched choose(Selector selector) {
    int familySize = store.familySize(selector.name());
    Matched known = matched.get(selector);
    if (known == null || known.familySize() != familySize) {
      List<Series> chosen = new ArrayList<>();
      for (Series series : store.family(selector.name())) {
        if (selector.matches(series.key())) {
          chosen.add(series);
        }
      }
      known = new Matched(familySize, chosen);
      matched.put(selector, known);
    }
    return known;
  }

  /** How many gauges have a value at a tick. */
  public int gauges(Selector selector, int tick) {
    return live(selector, tick).size();
  }

  /** How many gauges still have a value at the end of a tick. */
  public int gaugesAtEnd(Selector selector, int tick) {
    return (int)
        live(selector, tick).stream().filter(one -> !Double.isNaN(one.lastAt(tick))).count();
  }

  /** Whether a selector has had gauges, and none is left at the end of a tick. */
  public boolean haveAllEnded(Selector selector, int tick) {
    return live(selector, tick).stream().allMatch(one -> Double.isNaN(one.lastAt(tick)))
        && matching(selector).stream().anyMatch(one -> one.changeAt(tick) >= 0);
  }

  /** Whether a gauge ends and begins again within a tick. */
  public boolean hasRestart(Selector selector, int tick) {
    return live(selector, tick).stream().anyMatch(one -> one.restartsIn(tick));
  }

  /** How many gauges begin, change or end within a tick. */
  public int varyingGauges(Selector selector, int tick) {
    return (int) live(selector, tick).stream().filter(one -> one.variesIn(tick)).count();
  }

  Collection<GaugeSeries> live(Selector selector, int tick) {
    List<LiveGauges.Beginning> beginnings = store.beginnings(selector.name());
    if (beginnings.isEmpty() && matching(selector, MetricInfo.Kind.GAUGE).isEmpty()) {
      return List.of();
    }
    return live.computeIfAbsent(selector, LiveGauges::new).moveTo(tick, beginnings);
  }

  /**
   * The range of a gauge within a tick. For several gauges these are bounds, which their aggregate
   * may not have reached.
   *
   * @param aggregation how to combine several gauges; null if only one may match
   */
  public @Nullable Range gauge(Selector selector, int tick, @Nullable Aggregation aggregation) {
    Aggregation.Running min = start(aggregation);
    Aggregation.Running max = start(aggregation);
    SeriesKey first = null;
    boolean hasOneEnded = false;
    for (GaugeSeries gauge : live(selector, tick)) {
      int change = gauge.changeAt(tick);
      first = onlyOne(selector, first, gauge.key(), aggregation);
      min.add(gauge.minOf(change, tick));
      max.add(gauge.maxOf(change, tick));
      hasOneEnded |= Double.isNaN(gauge.lastOf(change));
    }
    Double ofSurvivors = hasOneEnded ? gaugeAtEnd(selector, tick, aggregation) : null;
    if (ofSurvivors != null) {
      return new Range(Math.min(min.result(), ofSurvivors), Math.max(max.result(), ofSurvivors));
    }
    return first == null ? null : new Range(min.result(), max.result());
  }

  /** The value of a gauge at the end of a tick; as {@link #gauge}. */
  public @Nullable Double gaugeAtEnd(
      Selector selector, int tick, @Nullable Aggregation aggregation) {
    Aggregation.Running running = start(aggregation);
    SeriesKey first = null;
    for (GaugeSeries gauge : live(selector, tick)) {
      double last = gauge.lastAt(tick);
      if (!Double.isNaN(last)) {
        first = onlyOne(selector, first, gauge.key(), aggregation);
        running.add(last);
      }
    }
    return first == null ? null : (Double) running.result();
  }

  private static Aggregation.Running start(@Nullable Aggregation aggregation) {
    return (aggregation == null ? Aggregation.SUM : aggregation).start();
  }

  /** The error message if a single-gauge selector matched several; null if it never did. */
  public @Nullable String ambiguityOf(Selector selector) {
    return ambiguous.get(selector);
  }

  private SeriesKey onlyOne(
      Selector selector,
      @Nullable SeriesKey first,
      SeriesKey next,
      @Nullable Aggregation aggregation) {
    if (aggregation == null && first != null) {
      SeveralSeriesException several = new SeveralSeriesException(selector, first, next);
      ambiguous.putIfAbsent(selector, String.valueOf(several.getMessage()));
      throw several;
    }
    return next;
  }

  /**
   * How much a counter grew over a window.
   *
   * @param aggregation how to combine several counters; null sums them, since a counter's series
   *     for an outcome appears only when that outcome first occurs
   */
  public @Nullable Double increase(
      Selector selector, int tick, long windowNanos, @Nullable Aggregation aggregation) {
    int start = startOf(tick, windowNanos);
    if (start >= tick) {
      return null;
    }
    List<Series> counters = matching(selector, MetricInfo.Kind.COUNTER);
    Aggregation.Running running = start(aggregation);
    for (Series series : counters) {
      running.add((double) increase((CounterSeries) series, start, tick));
    }
    return running.count() == 0 ? 0.0 : running.result();
  }

  /** {@link #increase} for each second of the window, as far as it lies in the measured part. */
  public @Nullable Double rate(
      Selector selector, int tick, long windowNanos, @Nullable Aggregation aggregation) {
    Double increase = increase(selector, tick, windowNanos, aggregation);
    if (increase == null) {
      return null;
    }
    long elapsed = store.timeNanos(tick) - store.timeNanos(startOf(tick, windowNanos));
    return increase / ((double) elapsed / NANOS_PER_SECOND);
  }

  /**
   * The increase of {@code part} divided by that of {@code whole}; null if the latter did not grow.
   * Each side sums all its counters.
   */
  public @Nullable Double ratio(Selector part, Selector whole, int tick, long windowNanos) {
    Double below = increase(whole, tick, windowNanos, Aggregation.SUM);
    Double above = increase(part, tick, windowNanos, Aggregation.SUM);
    return above == null || below == null || below == 0 ? null : above / below;
  }

  /** The number of samples in all matching histograms over a window. */
  public @Nullable Double count(Selector selector, int tick, long windowNanos) {
    int start = startOf(tick, windowNanos);
    if (start >= tick) {
      return null;
    }
    long count = 0;
    for (Series series : matching(selector, MetricInfo.Kind.HISTOGRAM)) {
      HistogramSeries histogram = (HistogramSeries) series;
      count += histogram.countAt(tick) - histogram.countAt(start);
    }
    return (double) count;
  }

  /** The mean of all durations that the histograms recorded over a window, in seconds. */
  public @Nullable Double meanSeconds(Selector selector, int tick, long windowNanos) {
    Double count = count(selector, tick, windowNanos);
    if (count == null || count == 0) {
      return null;
    }
    int start = startOf(tick, windowNanos);
    DurationSum sum = DurationSum.ZERO;
    for (Series series : matching(selector, MetricInfo.Kind.HISTOGRAM)) {
      HistogramSeries histogram = (HistogramSeries) series;
      sum = sum.plus(histogram.sumAt(tick).minus(histogram.sumAt(start)));
    }
    return sum.seconds() / count;
  }

  /**
   * A quantile of all durations that the histograms recorded over a window, in seconds: at most 0.1
   * % above the exact one.
   *
   * @param quantile 0 to 1
   */
  public @Nullable Double quantileSeconds(
      double quantile, Selector selector, int tick, long windowNanos) {
    int start = startOf(tick, windowNanos);
    if (start >= tick) {
      return null;
    }
    BucketCounts counts =
        windows
            .computeIfAbsent(new Window(selector, windowNanos), window -> new HistogramWindow())
            .moveTo(start, tick, matching(selector, MetricInfo.Kind.HISTOGRAM));
    return counts.total() == 0 ? null : (double) counts.quantileNanos(quantile) / NANOS_PER_SECOND;
  }

  /** The last tick before a window, which does not reach into the warm-up. */
  private int startOf(int tick, long windowNanos) {
    long end = store.timeNanos(tick);
    int asked = windowNanos >= end ? -1 : store.tickAtOrBefore(end - windowNanos);
    int warm = measuredFromNanos <= 0 ? -1 : store.tickAtOrBefore(measuredFromNanos - 1) + 1;
    return Math.max(asked, warm);
  }

  private static long increase(CounterSeries counter, int start, int end) {
    return counter.totalAt(end) - counter.totalAt(start);
  }
}
