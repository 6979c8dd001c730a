package dev.cascade.cli.report;

import dev.cascade.cli.report.Chart.Line;
import dev.cascade.metrics.MetricIndex;
import dev.cascade.metrics.Range;
import dev.cascade.metrics.Readings;
import dev.cascade.metrics.Selector;
import dev.cascade.metrics.SelectorException;
import dev.cascade.metrics.Series;
import dev.cascade.metrics.SeriesFile;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.metrics.SeveralSeriesException;
import dev.cascade.property.ExpressionException;
import dev.cascade.property.Vocabulary;
import dev.cascade.property.analysis.Measured;
import dev.cascade.property.analysis.Units;
import dev.cascade.run.result.PropertyReport;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds one chart per property: the checked value and its bound if the property compares a value
 * with a constant, otherwise the series that it names.
 */
final class JudgedCharts {
  private static final Pattern QUOTED = Pattern.compile("'([^']*)'|\"([^\"]*)\"");

  /** Evaluating costs some 10 µs: a second for all ticks of all properties at most. */
  private static final int EVALUATIONS_MAX = 100_000;

  private final SeriesStore store;
  private final Vocabulary vocabulary;
  private final MetricIndex metrics;
  private final Readings readings;
  private final Grid grid;
  private final Tracks tracks;
  private final ChartChoice choice;

  JudgedCharts(
      SeriesFile.Content series,
      double warmupSeconds,
      Grid grid,
      Tracks tracks,
      ChartChoice choice) {
    this.store = series.store();
    this.vocabulary = new Vocabulary(series.infos(), List.of());
    this.readings = new Readings(store, Math.round(warmupSeconds * 1e9));
    this.metrics = new MetricIndex(series.infos());
    this.grid = grid;
    this.tracks = tracks;
    this.choice = choice;
  }

  /** A property's rule in the words of its file. */
  static String rule(PropertyReport property) {
    return property.rule().entrySet().stream()
        .filter(part -> !part.getKey().equals("description"))
        .map(part -> part.getKey() + ": " + part.getValue())
        .collect(Collectors.joining(", "));
  }

  /** Returns the quoted strings of an expression. */
  static List<String> quoted(String expression) {
    return QUOTED
        .matcher(expression)
        .results()
        .map(found -> found.group(1) == null ? found.group(2) : found.group(1))
        .toList();
  }

  List<Chart> of(List<PropertyReport> properties) {
    List<Chart> charts = new ArrayList<>();
    int each = EVALUATIONS_MAX / Math.max(1, properties.size());
    for (PropertyReport property : properties) {
      Chart chart = measured(property, "measured", each >= store.ticks());
      if (chart == null) {
        chart = named(property);
      }
      if (chart != null) {
        charts.add(chart);
      }
    }
    return charts;
  }

  /** The chart of the number that a property judges; null if it judges none. */
  @Nullable Chart measured(PropertyReport property, String label, boolean everyTick) {
    String expression = property.expression();
    try {
      Measured measured = Measured.of(expression, vocabulary);
      if (measured == null || store.ticks() == 0) {
        return null;
      }
      String unit = MetricUnits.of(new Units(vocabulary).of(expression));
      String name = property.name();
      int track = tracks.add("", unit, columns(measured, everyTick));
      List<Line> lines = new ArrayList<>();
      lines.add(new Line(label, track, Sampler.VALUE, true));
      Double bound = measured.bound(readings);
      if (bound != null) {
        int limit = tracks.add("", unit, Sampler.columns(filled(bound)));
        lines.add(Line.bound(limit));
      }
      return new Chart(name, rule(property), unit, lines, name);
    } catch (ExpressionException | SeveralSeriesException notOfSeriesAlone) {
      return null; // it names events, which are on the timeline
    }
  }

  private Map<String, double[]> columns(Measured measured, boolean everyTick) {
    double[] values = filled(Double.NaN);
    double[] lows = filled(Double.POSITIVE_INFINITY);
    double[] highs = filled(Double.NEGATIVE_INFINITY);
    for (int point = 0; point < values.length; point++) {
      int first = everyTick ? grid.after(point) + 1 : grid.until(point);
      for (int tick = first; tick <= grid.until(point); tick++) {
        Range range = measured.at(readings, tick);
        if (range != null && Double.isFinite(range.min()) && Double.isFinite(range.max())) {
          values[point] = (range.min() + range.max()) / 2;
          lows[point] = Math.min(lows[point], range.min());
          highs[point] = Math.max(highs[point], range.max());
        }
      }
    }
    return Sampler.columns(values, lows, highs);
  }

  private double[] filled(double value) {
    double[] column = new double[grid.points()];
    Arrays.fill(column, value);
    return column;
  }

  /** The series that the property names first. */
  private @Nullable Chart named(PropertyReport property) {
    for (String text : quoted(property.expression())) {
      List<Series> chosen = chosen(text);
      if (!chosen.isEmpty()) {
        String name = property.name();
        return new Chart(
            name,
            rule(property),
            MetricUnits.of(metrics.of(chosen.get(0))),
            choice.lines(chosen, ChartChoice.subjectOf(chosen.get(0).key())),
            name);
      }
    }
    return null;
  }

  private List<Series> chosen(Selector selector) {
    return choice.family(selector.name()).stream()
        .filter(series -> selector.matches(series.key()))
        .toList();
  }

  private List<Series> chosen(String text) {
    try {
      Selector selector = Selector.parse(text);
      List<Series> chosen = chosen(selector);
      String counter = selector.name().replaceFirst("_total$", ""); // as Prometheus spells it
      return chosen.isEmpty() ? chosen(selector.named(counter)) : chosen;
    } catch (SelectorException other) {
      return List.of(); // a window or an event
    }
  }
}
