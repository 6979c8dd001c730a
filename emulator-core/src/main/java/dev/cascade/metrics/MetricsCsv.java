package dev.cascade.metrics;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.UnaryOperator;

/**
 * Writes {@code metrics.csv}, for spreadsheets and data frames: one number a row, only where a
 * series changed. The fields are {@code total} of a counter; {@code min}, {@code max} and {@code
 * last} of a gauge; of a histogram {@code count} and {@code sum} (seconds) since the start, and
 * {@code p50}, {@code p95}, {@code p99} and {@code max} (seconds) of this tick alone. A gauge that
 * ended has the last value NaN. In a metric with more than {@link SeriesStore#CROWD} series, a
 * gauge's {@code min} and {@code max} are left out where they equal this or the previous {@code
 * last}.
 *
 * <p>Rows are in the order of the series, then of time. It does not hold the buckets: as rows they
 * would be the larger part of the file by far, as text they would spoil a column of numbers.
 */
public final class MetricsCsv {
  private final SeriesStore store;
  private final TextBlocks out;

  private MetricsCsv(SeriesStore store, TextBlocks out) {
    this.store = store;
    this.out = out;
  }

  /** Writes all series. */
  public static void write(SeriesStore store, Appendable out) {
    write(store, Duration.ZERO, out);
  }

  /** Writes all series with their ticks merged into steps; a step of zero keeps every tick. */
  public static void write(SeriesStore store, Duration step, Appendable out) {
    try {
      TextBlocks text = new TextBlocks(out);
      new MetricsCsv(CoarseSeries.of(store, step), text).write();
      text.flush();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private void write() throws IOException {
    out.append("time_seconds,name,labels,field,value\n");
    String[] times = new String[store.ticks()];
    Arrays.setAll(times, tick -> NumberText.seconds(store.timeNanos(tick)));
    UnaryOperator<String> shown = store.shownLabels();
    for (Series series : store.series()) {
      String columns =
          "," + quoted(series.key().name()) + "," + quoted(labels(series.key(), shown)) + ",";
      boolean isInCrowd = store.isInCrowd(series);
      for (int change = 0; change < series.changes(); change++) {
        int tick = series.tickOf(change);
        String row = times[tick] + columns;
        if (series instanceof CounterSeries counter) {
          line(row, "total", Long.toString(counter.totalOf(change)));
        } else if (series instanceof GaugeSeries gauge) {
          gauge(row, gauge, change, isInCrowd);
        } else if (series instanceof HistogramSeries histogram) {
          histogram(row, histogram, change, tick);
        }
      }
    }
  }

  private void gauge(String row, GaugeSeries gauge, int change, boolean isInCrowd)
      throws IOException {
    double before = gauge.lastOf(change - 1);
    double min = gauge.minOf(change, gauge.tickOf(change));
    double max = gauge.maxOf(change, gauge.tickOf(change));
    double last = gauge.lastOf(change);
    if (!isInCrowd || (min != before && min != last)) {
      line(row, "min", NumberText.of(min));
    }
    if (!isInCrowd || (max != before && max != last)) {
      line(row, "max", NumberText.of(max));
    }
    line(row, "last", NumberText.of(last));
  }

  private void histogram(String row, HistogramSeries histogram, int change, int tick)
      throws IOException {
    BucketDelta delta = histogram.delta(change);
    line(row, "count", Long.toString(histogram.countAt(tick)));
    line(row, "sum", histogram.sumAt(tick).text());
    line(row, "p50", NumberText.seconds(delta.quantileNanos(0.5)));
    line(row, "p95", NumberText.seconds(delta.quantileNanos(0.95)));
    line(row, "p99", NumberText.seconds(delta.quantileNanos(0.99)));
    line(row, "max", NumberText.seconds(delta.quantileNanos(1)));
  }

  private void line(String row, String field, String value) throws IOException {
    out.append(row).append(field).append(',').append(value).append('\n');
  }

  /** Formats labels as {@code a=x;b=y}, which usually needs no quoting. */
  static String labels(SeriesKey key, UnaryOperator<String> shown) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < key.labelCount(); i++) {
      text.append(i == 0 ? "" : ";")
          .append(key.labelKey(i))
          .append('=')
          .append(shown.apply(key.labelValue(i)));
    }
    return text.toString();
  }

  /** Quotes a field according to RFC 4180. */
  private static String quoted(String text) {
    boolean plain = text.chars().noneMatch(c -> c == ',' || c == '"' || c == '\n' || c == '\r');
    return plain ? text : '"' + text.replace("\"", "\"\"") + '"';
  }
}
