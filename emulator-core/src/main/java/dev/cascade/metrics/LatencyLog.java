package dev.cascade.metrics;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;

/**
 * Writes {@code latency.hlog}, HdrHistogram's interval log, which its plotters read: nanoseconds,
 * with the series as tag. Encoding time depends on an interval's value range, not its sample count,
 * so a series has at most {@value #INTERVALS} intervals, each at least a second long.
 */
public final class LatencyLog {
  /** More would not be seen in a plot; 200 intervals of 100 series take about a second to write. */
  static final int INTERVALS = 200;

  private static final double NANOS_PER_MILLI = 1e6;

  private final SeriesStore store;
  private final HistogramLogWriter log;

  /** The interval being written. Reused, because allocating its counts is the main cost. */
  private final Histogram counts = new Histogram(DurationBuckets.SIGNIFICANT_DIGITS);

  private LatencyLog(SeriesStore store, HistogramLogWriter log) {
    this.store = store;
    this.log = log;
  }

  /**
   * Writes all histograms, by time, then series: HdrHistogram's tools take the first interval for
   * the earliest, and pass over those before it.
   *
   * @throws UncheckedIOException if it cannot be written
   */
  public static void write(SeriesStore store, OutputStream out) {
    PrintStream stream = new PrintStream(out, false, StandardCharsets.UTF_8);
    HistogramLogWriter log = new HistogramLogWriter(stream);
    log.outputLogFormatVersion();
    // Like outputStartTime, but without the date, which depends on the machine's time zone.
    log.outputComment("[StartTime: 0.000 (seconds since epoch), start of the run]");
    log.outputComment("[Cascade: virtual time since the start of the run; durations in ns]");
    log.outputLegend();
    new LatencyLog(store, log).write();
    stream.flush();
    if (stream.checkError()) {
      throw new UncheckedIOException(reasonOf(out));
    }
  }

  /** Recovers the exception that PrintStream swallowed by flushing the underlying stream again. */
  private static IOException reasonOf(OutputStream out) {
    try {
      out.flush();
      return new IOException("the latencies could not be written");
    } catch (IOException reason) {
      return reason;
    }
  }

  private void write() {
    UnaryOperator<String> shown = store.shownLabels();
    List<Intervals> all = new ArrayList<>();
    for (Series series : store.series()) {
      if (series instanceof HistogramSeries histogram) {
        all.add(new Intervals(histogram, tag(histogram.key(), shown)));
      }
    }
    long interval = intervalNanos();
    for (long number = 0; all.stream().anyMatch(Intervals::hasNext); number++) {
      for (Intervals series : all) {
        series.write(number, interval);
      }
    }
  }

  /** One series, interval by interval. */
  private final class Intervals {
    private final HistogramSeries series;
    private final String tag;
    private int change;

    Intervals(HistogramSeries series, String tag) {
      this.series = series;
      this.tag = tag;
    }

    boolean hasNext() {
      return change < series.changes();
    }

    /** Writes the interval of this number if there was anything in it. */
    void write(long number, long interval) {
      if (!hasNext() || numberOf(change, interval) != number) {
        return;
      }
      counts.reset();
      for (; hasNext() && numberOf(change, interval) == number; change++) {
        series.forEachBucket(
            change,
            (index, count) -> counts.recordValueWithCount(DurationBuckets.lowest(index), count));
      }
      counts.setTag(tag);
      double start = (double) (number * interval) / 1e9;
      log.outputIntervalHistogram(start, start + (double) interval / 1e9, counts, NANOS_PER_MILLI);
    }

    /** The interval in which a change's tick ends; a boundary belongs to the earlier interval. */
    private long numberOf(int place, long interval) {
      return Math.max(0, store.timeNanos(series.tickOf(place)) - 1) / interval;
    }
  }

  /** The interval length, in whole seconds because log readers see only milliseconds. */
  private long intervalNanos() {
    long second = Duration.ofSeconds(1).toNanos();
    long run = store.timeNanos(store.ticks() - 1);
    long seconds = (run + INTERVALS * second - 1) / (INTERVALS * second);
    return Math.max(1, seconds) * second;
  }

  /** The series' tag, without commas or whitespace, which the log reader treats as separators. */
  private static String tag(SeriesKey key, UnaryOperator<String> shown) {
    String labels = MetricsCsv.labels(key, shown);
    String text = labels.isEmpty() ? key.name() : key.name() + "{" + labels + "}";
    return text.replaceAll("[,\\s]", "_");
  }
}
