package dev.cascade.importer.metrics;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.draft.Words;
import dev.cascade.importer.metrics.Recording.Period;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.config.Metric;
import dev.cascade.scenario.config.Metric.Meaning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Records a system from Prometheus: one query for the names that exist, two for the rates of each
 * timer, then two for its buckets, and one for each other metric. Prometheus adds up the replicas,
 * and its rate and increase bridge the resets of counters.
 */
public final class Queries {
  /** The most points of a series that Prometheus returns (web/api/v1/api.go). */
  static final int MAX_POINTS = 11_000;

  /** The hours of a week. */
  private static final int USUAL_STEPS = 168;

  private static final int MAX_USUAL_STEPS = 1000;

  /** A rate needs two samples, and the default interval of scrapes is a minute. */
  private static final long MIN_USUAL_STEP = 120;

  private static final long HOUR = 3600;
  private static final int MIN_STEPS = 4;

  /** The numbers that are kept in all; some 150 MB. */
  private static final long MAX_NUMBERS = 6_000_000;

  /** Takes a value of a series. */
  private interface Point {
    void add(Collected.Sums sums, int step, double value, boolean isFailed);
  }

  private final Prometheus server;
  private final Reporters reporters;
  private final HttpApi api;
  private final Consumer<String> progress;
  private final long step;
  private final int steps;
  private final long until;
  private final Set<String> names = new TreeSet<>();
  private final List<Collected> collected = new ArrayList<>();
  private int asked;
  private int planned;

  private Queries(Prometheus server, Reporters reporters, Consumer<String> progress) {
    this.reporters = reporters;
    this.server = server;
    this.api = new HttpApi(server);
    this.progress = progress;
    long range = server.range().toSeconds();
    Duration given = server.step();
    this.step =
        given != null
            ? given.toSeconds()
            : Math.max(
                Math.max(MIN_USUAL_STEP, Math.min(HOUR, range / USUAL_STEPS)),
                range / MAX_USUAL_STEPS);
    if (step < 1 || range / step < MIN_STEPS || range / step > MAX_POINTS) {
      throw new ImportException(
          server.toString(),
          "The range (%s) must have %d to %d steps (%s). Maybe another --range or --step?",
          Shown.name(DurationText.format(server.range())),
          MIN_STEPS,
          MAX_POINTS,
          Shown.name(DurationText.format(given == null ? Duration.ofSeconds(step) : given)));
    }
    this.steps = (int) (range / step);
    this.until = server.until().getEpochSecond();
  }

  /**
   * Asks for all metrics of the table that exist.
   *
   * @param load gives the system's load in each step, from the rates alone
   * @throws ImportException if Prometheus fails, or has no requests in the range
   */
  public static Recording record(
      Prometheus server,
      List<Metric> rows,
      Reporters reporters,
      Function<Recording, double[]> load,
      Consumer<String> progress) {
    return new Queries(server, reporters, progress).record(rows, load);
  }

  private Recording record(List<Metric> rows, Function<Recording, double[]> loadOf) {
    findNames(rows);
    List<Collected> timers = collected.stream().filter(one -> one.row.means().isTimer()).toList();
    planned = collected.size() + timers.stream().mapToInt(timer -> hasBuckets(timer) ? 3 : 1).sum();
    timers.forEach(this::rates);
    timers.stream().filter(Collected::mayRepeat).forEach(this::findProcesses);
    Period all = new Period(0, steps);
    if (recording(all, all).series().isEmpty()) {
      throw noRequests(!timers.isEmpty());
    }
    double[] load = loadOf.apply(recording(all, all));
    Period busiest = Periods.busiest(load, step);
    Period quiet = Periods.quiet(load, busiest);
    for (Collected one : collected) {
      if (one.row.means() == Meaning.CPU) {
        range(one, sum(by(one), "rate", selector(one, "", step)), Collected.Sums::rate);
        if (one.mayRepeat()) {
          findProcesses(one);
        }
      } else if (!one.row.means().isTimer()) {
        value(one, busiest);
      } else if (hasBuckets(one)) {
        buckets(one, quiet, true);
        buckets(one, busiest, false);
      }
    }
    List<Collected> rates = collected.stream().filter(Collected::hasRates).toList();
    if (names.contains(Pages.START)) {
      findStarts(rates, busiest);
    }
    rates.stream().filter(Collected::hasUnknownProcesses).forEach(this::findProcesses);
    rates.forEach(Collected::findTwins);
    return recording(quiet, busiest);
  }

  private void findStarts(List<Collected> rates, Period period) {
    Set<String> by = new TreeSet<>(Labels.PROCESS);
    rates.forEach(rate -> by.addAll(rate.reporterLabels()));
    String query =
        "max by (%s) (max_over_time(%s{%s}[%ss]))"
            .formatted(
                String.join(",", by), Pages.START, server.selector(), period.length() * step);
    api.get(
        "query",
        List.of("query", query, "time", time(period.to())),
        one -> rates.forEach(rate -> rate.addStart(labels(one), "", number(one.at("/value/1")))));
  }

  private Recording recording(Period quiet, Period busiest) {
    List<Recording.Series> series = new ArrayList<>();
    List<Recording.Dropped> dropped = new ArrayList<>();
    collected.forEach(one -> series.addAll(one.series(busiest, dropped)));
    return new Recording(
        Recording.VERSION,
        until,
        step,
        steps,
        true,
        quiet,
        busiest,
        api.warnings(),
        series,
        dropped,
        List.copyOf(reporters.twins));
  }

  private ImportException noRequests(boolean hasNames) {
    return new ImportException(
        server.toString(),
        "It has no %s. %s%s",
        hasNames ? "rates of requests in this range" : "known metric of requests in this range",
        hasNames
            ? "Maybe --selector matches nothing, or --step is shorter than two scrapes?"
            : "Maybe check --range, --selector and --tenant, or name your metrics with --stacks (docs/reference/import/metrics.md)?",
        Shown.name(api.warnings().isEmpty() ? "" : " It warns: " + api.warnings().get(0)));
  }

  private void findNames(List<Metric> rows) {
    progress.accept("asking Prometheus for its metrics");
    Set<String> wanted = new TreeSet<>(List.of(Pages.START));
    rows.forEach(row -> wanted.addAll(row.metrics()));
    String matcher =
        "{__name__=~\"(%s)(_count|_bucket)?\"%s}"
            .formatted(
                String.join("|", wanted),
                server.selector().isEmpty() ? "" : "," + server.selector());
    api.get(
        "label/__name__/values",
        List.of("match[]", matcher, "start", time(0), "end", time(steps)),
        name -> names.add(name.asText()));
    for (Metric row : rows) {
      for (String metric : row.metrics()) {
        if (names.contains(metric)
            || (row.means().isTimer() && names.contains(metric + "_count"))) {
          collected.add(new Collected(rows, row, metric, steps, reporters));
        }
      }
    }
  }

  /** A native histogram is one series under the plain name. */
  private boolean isNative(Collected timer) {
    return !names.contains(timer.metric + "_count");
  }

  private boolean hasBuckets(Collected timer) {
    return isNative(timer) || names.contains(timer.metric + "_bucket");
  }

  private void rates(Collected timer) {
    NavigableSet<String> withFailures = by(timer);
    withFailures.addAll(timer.row.failed().keySet());
    range(timer, rate(timer, withFailures, "count"), Collected.Sums::rate);
    range(
        timer, rate(timer, by(timer), "sum"), (sums, at, value, isFailed) -> sums.time(at, value));
  }

  private String rate(Collected timer, Collection<String> labels, String part) {
    return isNative(timer)
        ? "histogram_%s(%s)".formatted(part, sum(labels, "rate", selector(timer, "", step)))
        : sum(labels, "rate", selector(timer, "_" + part, step));
  }

  /** Asks for the processes of each scrape, if some may be scraped twice. */
  private void findProcesses(Collected one) {
    planned++;
    NavigableSet<String> labels = one.reporterLabels();
    labels.addAll(Labels.PROCESS);
    instant(
        one,
        sum(labels, "increase", selector(one, isNative(one) ? "" : "_count", steps * step)),
        new Period(0, steps),
        series -> one.register(labels(series), ""));
  }

  private static NavigableSet<String> by(Collected one) {
    NavigableSet<String> labels = one.reporterLabels();
    labels.addAll(Labels.of(one.row));
    return labels;
  }

  private static String sum(Collection<String> labels, String function, String selector) {
    String each = "%s(%s)".formatted(function, selector);
    if (labels.contains(Labels.WORKLOAD)) {
      each =
          "label_replace(%s,\"%s\",\"$1\",\"pod\",%s)"
              .formatted(each, Labels.WORKLOAD, new TextNode("(.*?)(" + Words.POD_SUFFIX + ")?"));
    }
    return "sum by (%s) (%s)".formatted(String.join(",", labels), each);
  }

  private String selector(Collected one, String suffix, long seconds) {
    StringJoiner matchers = new StringJoiner(",", one.metric + suffix + "{", "}[" + seconds + "s]");
    new TreeMap<>(one.row.where())
        .forEach((label, pattern) -> matchers.add(label + "=~" + new TextNode(pattern)));
    new TreeMap<>(one.row.unless())
        .forEach((label, pattern) -> matchers.add(label + "!~" + new TextNode(pattern)));
    return (server.selector().isEmpty() ? matchers : matchers.add(server.selector())).toString();
  }

  /** The time at which a step begins. */
  private String time(int index) {
    return Long.toString(until - (steps - index) * step);
  }

  private void range(Collected one, String query, Point point) {
    ask(
        one,
        "query_range",
        List.of("query", query, "start", time(1), "end", time(steps), "step", Long.toString(step)),
        series -> {
          Map<String, String> labels = labels(series);
          Collected.Sums sums = one.of(labels, "");
          boolean isFailed = Labels.isFailed(one.row, labels);
          for (JsonNode pair : series.path("values")) {
            // Some servers move the points to multiples of the step.
            long index =
                steps - 1 - (long) Math.floor((until - pair.path(0).asDouble()) / step + 1e-6);
            double value = number(pair.path(1));
            if (index >= 0 && index < steps && Collected.isUsable(value)) {
              point.add(sums, (int) index, value, isFailed);
            }
          }
        });
  }

  private void instant(Collected one, String query, Period period, Consumer<JsonNode> series) {
    ask(one, "query", List.of("query", query, "time", time(period.to())), series);
  }

  private void ask(Collected one, String path, List<String> parameters, Consumer<JsonNode> series) {
    progress.accept("query %d of %d: %s".formatted(++asked, planned, one.metric));
    long others = collected.stream().mapToLong(Collected::size).sum() - one.size();
    api.get(
        path,
        parameters,
        item -> {
          series.accept(item);
          if (others + one.size() > MAX_NUMBERS) {
            throw api.tooMuch();
          }
        });
  }

  private void value(Collected one, Period period) {
    String selector = selector(one, "", period.length() * step);
    instant(
        one,
        one.row.means().isCounter()
            ? sum(by(one), "increase", selector)
            : "max by (%s) (max_over_time(%s))".formatted(String.join(",", by(one)), selector),
        period,
        series -> {
          Collected.Sums sums = one.of(labels(series), "");
          double value = number(series.path("value").path(1));
          if (Collected.isUsable(value)) {
            sums.value(value);
          }
        });
  }

  private void buckets(Collected timer, Period period, boolean isQuiet) {
    NavigableSet<String> by = by(timer);
    by.add("le");
    Map<Map<String, String>, Map<Double, Double>> histograms = new LinkedHashMap<>();
    instant(
        timer,
        sum(
            by,
            "increase",
            selector(timer, isNative(timer) ? "" : "_bucket", period.length() * step)),
        period,
        series -> {
          Map<String, String> labels = labels(series);
          double bound = Pages.number(String.valueOf(labels.remove("le")));
          double count = number(series.path("value").path(1));
          Map<Double, Double> upTo = histograms.computeIfAbsent(labels, any -> new TreeMap<>());
          if (series.has("histogram")) {
            addNative(series.path("histogram").path(1), upTo);
          } else if (bound >= 0 && Collected.isUsable(count)) {
            upTo.merge(bound, count, Double::sum); // replicas may write 1 and 1.0
          }
        });
    histograms.forEach((labels, upTo) -> timer.of(labels, "").buckets(isQuiet, upTo));
  }

  /** Each bucket is a rule for its ends, both bounds and its own count; empty ones are left out. */
  private static void addNative(JsonNode histogram, Map<Double, Double> upTo) {
    double total = 0;
    for (JsonNode bucket : histogram.path("buckets")) {
      double count = number(bucket.path(3));
      if (Collected.isUsable(count) && number(bucket.path(2)) >= 0) {
        upTo.putIfAbsent(number(bucket.path(1)) > 0 ? number(bucket.path(1)) : 0, total);
        total += count;
        upTo.put(number(bucket.path(2)), total);
      }
    }
  }

  private static Map<String, String> labels(JsonNode series) {
    Map<String, String> labels = new TreeMap<>();
    series
        .path("metric")
        .properties()
        .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
    return labels;
  }

  private static double number(JsonNode text) {
    return Pages.number(text.asText());
  }
}
