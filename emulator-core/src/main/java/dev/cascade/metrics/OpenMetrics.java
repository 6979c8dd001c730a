package dev.cascade.metrics;

import dev.cascade.node.MetricInfo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes {@code metrics.om}: OpenMetrics text with timestamps, which {@code promtool tsdb
 * create-blocks-from openmetrics} puts into a Prometheus. A sample is written where a series
 * changed and at the tick before, so that steps stay steps, and now and then in between, so that no
 * query takes the series for stale. A gauge is its value at the end of the tick; histograms have
 * the bounds of OpenTelemetry and five below them, each exact to 0.1 %.
 *
 * <p>A metric with very many series repeats samples as seldom as Prometheus's look-back allows: its
 * gauges always, its counts far from a change. The value at each time remains.
 */
public final class OpenMetrics {
  /** OpenTelemetry's bounds for HTTP durations, and five shorter ones for calls within a rack. */
  private static final long[] BOUNDS_MICROS = {
    100,
    250,
    500,
    1_000,
    2_500,
    5_000,
    10_000,
    25_000,
    50_000,
    75_000,
    100_000,
    250_000,
    500_000,
    750_000,
    1_000_000,
    2_500_000,
    5_000_000,
    7_500_000,
    10_000_000
  };

  /** Half of a usual rate's window of one minute, as a rate needs two samples. */
  private static final Duration COUNTERS_AT_LEAST_EVERY = Duration.ofSeconds(30);

  /** Well within the five minutes that Prometheus looks back; there may be many gauges. */
  private static final Duration GAUGES_AT_LEAST_EVERY = Duration.ofMinutes(2);

  /**
   * Just within those five minutes, for a metric with more than {@link SeriesStore#CROWD} series.
   */
  private static final Duration CROWD_AT_LEAST_EVERY = Duration.ofMinutes(4);

  /**
   * Time around a change in which such a metric's counts are written as often as others. Prometheus
   * extrapolates a rate whose window has samples only in a part, and so overstates it.
   */
  private static final Duration NEAR_A_CHANGE = Duration.ofMinutes(5);

  private static final List<String> UNITS = List.of("seconds", "bytes", "ratio");

  private final SeriesStore store;
  private final Map<String, MetricInfo> infos = new LinkedHashMap<>();
  private final Instant start;
  private final TextBlocks out;
  private final UnaryOperator<String> shown;
  private final @Nullable String[] times; // by tick

  private OpenMetrics(SeriesStore store, List<MetricInfo> infos, Instant start, TextBlocks out) {
    this.store = store;
    this.start = start;
    this.out = out;
    this.shown = store.shownLabels();
    this.times = new @Nullable String[store.ticks()];
    infos.forEach(info -> this.infos.putIfAbsent(info.name(), info));
  }

  /**
   * Writes all series.
   *
   * @param infos metric declarations; undeclared metrics are written without help
   * @param start the calendar time of the start of the run
   */
  public static void write(
      SeriesStore store, List<MetricInfo> infos, Instant start, Appendable out) {
    write(store, Duration.ZERO, infos, start, out);
  }

  /** Writes all series with their ticks merged into steps; a step of zero keeps every tick. */
  public static void write(
      SeriesStore store, Duration step, List<MetricInfo> infos, Instant start, Appendable out) {
    try {
      TextBlocks text = new TextBlocks(out);
      new OpenMetrics(CoarseSeries.of(store, step), infos, start, text)
          .write(new OpenMetrics(store, infos, start, text));
      text.flush();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private void write(OpenMetrics everyTick) throws IOException {
    for (String name : store.names()) {
      boolean first = true;
      for (Series series : store.family(name)) {
        if (first) {
          header(name, series.kind());
          first = false;
        }
        if (livesOnlyBetweenTicks(series)) {
          everyTick.samples(Objects.requireNonNull(everyTick.store.find(series.key())));
        } else {
          samples(series);
        }
      }
    }
    out.append("# EOF\n");
  }

  private static boolean livesOnlyBetweenTicks(Series series) {
    return series instanceof GaugeSeries gauge
        && IntStream.range(0, gauge.changes())
            .allMatch(change -> Double.isNaN(gauge.lastOf(change)));
  }

  private void header(String name, MetricInfo.Kind kind) throws IOException {
    String family = kind == MetricInfo.Kind.COUNTER ? withoutTotal(name) : name;
    String type =
        switch (kind) {
          case COUNTER -> "counter";
          case GAUGE -> "gauge";
          case HISTOGRAM -> "histogram";
        };
    out.append("# TYPE ").append(family).append(' ').append(type).append('\n');
    for (String unit : UNITS) {
      if (family.endsWith("_" + unit)) {
        out.append("# UNIT ").append(family).append(' ').append(unit).append('\n');
      }
    }
    MetricInfo info = infos.get(name);
    if (info != null) {
      out.append("# HELP ").append(family).append(' ').append(escaped(info.help())).append('\n');
    }
  }

  private void samples(Series series) throws IOException {
    if (series instanceof CounterSeries counter) {
      String sample = withoutTotal(counter.key().name()) + "_total" + braces(counter.key());
      forTicks(series, tick -> line(sample, Long.toString(counter.totalAt(tick)), tick));
    } else if (series instanceof GaugeSeries gauge) {
      gauge(gauge);
    } else if (series instanceof HistogramSeries histogram) {
      histogram(histogram);
    }
  }

  /** Ends each life of a gauge with one NaN, or Prometheus would keep its value. */
  private void gauge(GaugeSeries gauge) throws IOException {
    String name = gauge.key().name() + braces(gauge.key());
    boolean isInCrowd = store.isInCrowd(gauge);
    for (int change = 0; change < gauge.changes(); change++) {
      int tick = gauge.tickOf(change);
      String value = NumberText.of(gauge.lastOf(change));
      boolean lives = !Double.isNaN(gauge.lastOf(change));
      if (lives || !gauge.beginsWith(change)) {
        line(name, value, tick);
      }
      if (lives) {
        int next = change + 1 < gauge.changes() ? gauge.tickOf(change + 1) : store.ticks();
        Sample same = later -> line(name, value, later);
        if (isInCrowd) {
          keepFresh(tick, next, same);
        } else {
          fill(tick, next - 1, GAUGES_AT_LEAST_EVERY, same);
        }
      }
    }
  }

  /** Repeats a sample only as often as keeps it from going stale before the next change. */
  private void keepFresh(int written, int next, Sample sample) throws IOException {
    int last = Math.min(next, store.ticks() - 1);
    for (int tick = latest(written, CROWD_AT_LEAST_EVERY);
        tick < last;
        tick = latest(tick, CROWD_AT_LEAST_EVERY)) {
      sample.at(tick);
    }
  }

  private void histogram(HistogramSeries histogram) throws IOException {
    String name = histogram.key().name();
    String labels = braces(histogram.key());
    String[] buckets = new String[BOUNDS_MICROS.length];
    Arrays.setAll(buckets, i -> name + "_bucket" + bound(histogram.key(), BOUNDS_MICROS[i]));
    String unbounded = name + "_bucket" + braces(histogram.key(), "le=\"+Inf\"");
    RunningCounts counts = new RunningCounts(histogram);
    forTicks(
        histogram,
        tick -> {
          counts.moveTo(tick);
          long below = 0;
          for (int i = 0; i < buckets.length; i++) {
            below += counts.inBound[i];
            line(buckets[i], Long.toString(below), tick);
          }
          String all = Long.toString(histogram.countAt(tick));
          line(unbounded, all, tick);
          line(name + "_count" + labels, all, tick);
          line(name + "_sum" + labels, histogram.sumAt(tick).text(), tick);
        });
  }

  /** A histogram's sample counts since the start, each under the smallest bound that covers it. */
  private static final class RunningCounts {
    /** The last bucket that ends at or below each bound. */
    private static final int[] LAST = new int[BOUNDS_MICROS.length];

    static {
      for (int i = 0; i < LAST.length; i++) {
        long nanos = BOUNDS_MICROS[i] * 1_000;
        int bucket = DurationBuckets.indexOf(nanos);
        LAST[i] = DurationBuckets.highest(bucket) <= nanos ? bucket : bucket - 1;
      }
    }

    private final HistogramSeries histogram;
    private final long[] inBound = new long[BOUNDS_MICROS.length + 1];
    private int changes;

    RunningCounts(HistogramSeries histogram) {
      this.histogram = histogram;
    }

    /** Adds the samples up to a tick, which must not precede the previous one. */
    void moveTo(int tick) {
      while (changes < histogram.changes() && histogram.tickOf(changes) <= tick) {
        histogram.forEachBucket(changes++, this::add);
      }
    }

    private void add(int bucket, long count) {
      int place = Arrays.binarySearch(LAST, bucket);
      inBound[place < 0 ? -place - 1 : place] += count;
    }
  }

  /** Writes one series' sample at a tick. */
  private interface Sample {
    void at(int tick) throws IOException;
  }

  /** Writes the samples of a counter or histogram. */
  private void forTicks(Series series, Sample sample) throws IOException {
    boolean isInCrowd = store.isInCrowd(series);
    int written = -1;
    for (int change = 0; change < series.changes(); change++) {
      int tick = series.tickOf(change);
      if (change == 0) {
        // Also write the tick before the first change: a rate needs the counter's initial 0.
        written = tick - 2;
      }
      fillCounts(written, tick - 1, isInCrowd, sample);
      sample.at(tick);
      written = tick;
    }
    fillCounts(written, store.ticks() - 1, isInCrowd, sample);
  }

  /** Fills a stretch in which a count stands still; in a crowd, its middle only thinly. */
  private void fillCounts(int written, int last, boolean isInCrowd, Sample sample)
      throws IOException {
    int calmFrom = latest(written, NEAR_A_CHANGE);
    int calmUntil = store.tickAtOrBefore(store.timeNanos(last) - NEAR_A_CHANGE.toNanos());
    if (isInCrowd && calmFrom < calmUntil) {
      fill(written, calmFrom, COUNTERS_AT_LEAST_EVERY, sample);
      fill(calmFrom, calmUntil, CROWD_AT_LEAST_EVERY, sample);
      fill(calmUntil, last, COUNTERS_AT_LEAST_EVERY, sample);
    } else {
      fill(written, last, COUNTERS_AT_LEAST_EVERY, sample);
    }
  }

  /** Writes the last tick of a stretch without changes, and some before it if it is long. */
  private void fill(int written, int last, Duration atLeastEvery, Sample sample)
      throws IOException {
    int previous = written;
    while (previous < last) {
      int tick = Math.min(last, latest(previous, atLeastEvery));
      if (tick >= 0) {
        sample.at(tick);
      }
      previous = tick;
    }
  }

  /** The last tick within a time after another; at least the next one. */
  private int latest(int after, Duration within) {
    return Math.max(after + 1, store.tickAtOrBefore(store.timeNanos(after) + within.toNanos()));
  }

  private void line(String sample, String value, int tick) throws IOException {
    out.append(sample).append(' ').append(value).append(' ').append(time(tick)).append('\n');
  }

  private String time(int tick) {
    String known = times[tick];
    if (known == null) {
      BigDecimal seconds =
          BigDecimal.valueOf(start.getEpochSecond())
              .add(BigDecimal.valueOf(start.getNano(), 9))
              .add(BigDecimal.valueOf(store.timeNanos(tick), 9));
      known = seconds.stripTrailingZeros().toPlainString();
      times[tick] = known;
    }
    return known;
  }

  private String bound(SeriesKey key, long micros) {
    // The canonical form of a bound has a point: 1.0, not 1.
    String text = NumberText.seconds(micros * 1_000);
    return braces(key, "le=\"" + (text.contains(".") ? text : text + ".0") + "\"");
  }

  private String braces(SeriesKey key, String... more) {
    String text = key.text(shown).substring(key.name().length());
    if (more.length == 0) {
      return text;
    }
    String inner = text.isEmpty() ? "" : text.substring(1, text.length() - 1) + ",";
    return "{" + inner + more[0] + "}";
  }

  private static String withoutTotal(String name) {
    return name.endsWith("_total") ? name.substring(0, name.length() - "_total".length()) : name;
  }

  private static String escaped(String help) {
    return help.replace("\\", "\\\\").replace("\n", "\\n").replace("\"", "\\\"");
  }
}
