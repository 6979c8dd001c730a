package dev.cascade.importer.metrics;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.fit.Durations;
import dev.cascade.importer.metrics.Ledger.Reason;
import dev.cascade.importer.metrics.Recording.Dropped;
import dev.cascade.importer.metrics.Recording.Period;
import dev.cascade.importer.metrics.Recording.Series;
import dev.cascade.importer.metrics.Recording.Source;
import dev.cascade.importer.metrics.Recording.Subject;
import dev.cascade.importer.metrics.Reporters.Name;
import dev.cascade.importer.metrics.Reporters.Reporter;
import dev.cascade.importer.trace.Operations;
import dev.cascade.scenario.config.Metric;
import dev.cascade.scenario.config.Metric.Meaning;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The series of one metric, added up by their subjects. */
final class Collected {
  /** Digits that are kept: far more than a rate has, and few enough for a small file. */
  private static final int DIGITS = 5;

  /** Nothing that a row can mean is larger; a gauge's "no limit" may be. */
  private static final double MAX_VALUE = 1e15;

  /** One subject's numbers. */
  final class Sums {
    private final double[] values = new double[hasRates() ? steps : 0];
    private final double[] failed = new double[row.means().isTimer() ? steps : 0];
    private final double[] seconds = new double[failed.length];
    private final List<Double> single = new ArrayList<>();
    private @Nullable Buckets quiet;
    private @Nullable Buckets busiest;

    /** Adds the rate of a timer's count, or of CPU time. */
    void rate(int step, double value, boolean isFailed) {
      values[step] += row.means().isTimer() ? value : value * row.scale();
      if (isFailed && row.means().isTimer()) {
        failed[step] += value;
      }
    }

    void time(int step, double value) {
      seconds[step] += value * row.scale();
    }

    private Sums plus(Sums other) {
      Arrays.setAll(values, step -> values[step] + other.values[step]);
      Arrays.setAll(failed, step -> failed[step] + other.failed[step]);
      Arrays.setAll(seconds, step -> seconds[step] + other.seconds[step]);
      single.addAll(other.single);
      quiet = Buckets.sum(quiet, other.quiet);
      busiest = Buckets.sum(busiest, other.busiest);
      return this;
    }

    /** Joins a second scrape by the higher rates, as either may have gaps. Returns the lower. */
    private double[] orHigher(Sums other) {
      double[] lower = new double[values.length];
      for (int step = 0; step < values.length; step++) {
        lower[step] = Math.min(values[step], other.values[step]);
        if (other.values[step] > values[step] && row.means().isTimer()) {
          failed[step] = other.failed[step];
          seconds[step] = other.seconds[step];
        }
        values[step] = Math.max(values[step], other.values[step]);
      }
      quiet = quiet == null ? other.quiet : quiet;
      busiest = busiest == null ? other.busiest : busiest;
      return lower;
    }

    /** Adds the value of a gauge. */
    void value(double value) {
      single.add(rounded(value * row.scale()));
    }

    /** Adds cumulative counts by their bounds in the metric's unit. */
    void buckets(boolean isQuiet, Map<Double, Double> upTo) {
      TreeMap<Double, Double> scaled = new TreeMap<>();
      upTo.forEach(
          (bound, count) ->
              scaled.put(
                  Double.isFinite(bound) ? rounded(bound * row.scale()) : bound, rounded(count)));
      if (isQuiet) {
        quiet = Buckets.sum(quiet, Buckets.of(scaled));
      } else {
        busiest = Buckets.sum(busiest, Buckets.of(scaled));
      }
    }
  }

  /** One subject's numbers as one scrape has them. */
  private record Scrape(String namespace, Set<String> processes, Set<String> ids, Sums sums) {
    /** Whether both count at the same time, and only addresses tell their processes apart. */
    boolean mayDouble(Scrape other) {
      return sharesNamespace(other)
          && !repeats(other)
          && !other.repeats(this)
          && Collections.disjoint(ids, other.ids)
          && IntStream.range(0, sums.values.length)
              .anyMatch(step -> sums.values[step] > 0 && other.sums.values[step] > 0);
    }

    /** Whether it has several addresses, and nothing shows that they are different processes. */
    boolean mayDoubleWithin() {
      return ids.isEmpty() && processes.size() > 1 && isAny(sums.values);
    }

    private boolean sharesNamespace(Scrape other) {
      return namespace.equals(other.namespace) || namespace.isEmpty() || other.namespace.isEmpty();
    }

    /** A few addresses can pass from one pod to another, so half of them must be the same. */
    boolean repeats(Scrape larger) {
      return sharesNamespace(larger)
          && 2 * processes.stream().filter(larger.processes::contains).count() >= processes.size();
    }
  }

  final Metric row;
  final String metric;

  private final int steps;
  private final Reporters reporters;

  /** The rows that read this metric with this meaning; a series counts for one row only. */
  private final List<Metric> rivals;

  private final Map<Reporter, Map<Subject, Sums>> read = new LinkedHashMap<>();
  private final Map<Reporter, Set<String>> processes = new LinkedHashMap<>();

  /** The labels and metrics that identify a reporter's processes under any address. */
  private final Map<Reporter, Set<String>> ids = new LinkedHashMap<>();

  /** The reporters that label their requests with routes; the others may take whole URLs. */
  private final Set<Reporter> withRoutes = new LinkedHashSet<>();

  private long size;

  Collected(List<Metric> rows, Metric row, String metric, int steps, Reporters reporters) {
    this.row = row;
    this.metric = metric;
    this.steps = steps;
    this.reporters = reporters;
    this.rivals =
        rows.stream()
            .filter(one -> one.means() == row.means() && one.metrics().contains(metric))
            .toList();
  }

  /** The labels that tell the row and the reporter of a series. */
  NavigableSet<String> reporterLabels() {
    NavigableSet<String> labels = new TreeSet<>(Labels.SCRAPE);
    labels.addAll(row.namespace());
    // Pods come and go, so rates are grouped by their workloads.
    boolean isRate = row.means().isTimer() || row.means().isCounter();
    for (Metric one : rivals) {
      one.service()
          .forEach(label -> labels.add(isRate && label.equals("pod") ? Labels.WORKLOAD : label));
      if (rivals.size() > 1) {
        labels.addAll(one.where().keySet());
        labels.addAll(one.unless().keySet());
      }
    }
    return labels;
  }

  /** Whether a number can be a rate, a time or a limit; NaN and infinities cannot. */
  static boolean isUsable(double value) {
    return value >= 0 && value < MAX_VALUE;
  }

  /**
   * Whether this is the first row that selects a series, preferring those that name its service.
   */
  private boolean owns(Map<String, String> labels) {
    return rivals.size() == 1
        || rivals.stream()
            .filter(one -> Labels.isSelected(one, labels))
            .sorted(Comparator.comparing(one -> Labels.names(one, labels, "").isEmpty()))
            .findFirst()
            .orElse(row)
            .equals(row);
  }

  private Reporter reporter(Map<String, String> labels, String file) {
    return new Reporter(
        Labels.names(row, labels, file),
        Labels.first(row.namespace(), labels),
        Labels.SCRAPE.stream().map(label -> labels.getOrDefault(label, "")).toList());
  }

  /** Takes the start time of a process, if it reports this rate. */
  void addStart(Map<String, String> labels, String file, double seconds) {
    if (seconds > 0 && hasRates() && read.containsKey(reporter(labels, file))) {
      reporters.addStart(reporter(labels, file), labels, seconds);
      ids(reporter(labels, file)).add(Pages.START);
    }
  }

  /** The reporter of a series; remembers its process, if its labels have it. */
  Reporter register(Map<String, String> labels, String file) {
    Reporter reporter = reporter(labels, file);
    Labels.PROCESS.stream()
        .filter(labels::containsKey)
        .map(labels::get)
        .forEach(processes(reporter)::add);
    if (!Labels.first(List.of("pod", Labels.WORKLOAD), labels).isEmpty()) {
      ids(reporter).add("pod");
    }
    return reporter;
  }

  private Set<String> ids(Reporter reporter) {
    return ids.computeIfAbsent(reporter, any -> new TreeSet<>());
  }

  private Set<String> processes(Reporter reporter) {
    return processes.computeIfAbsent(reporter, any -> new TreeSet<>());
  }

  /** Those of a series; they count nowhere if another row reads it. */
  Sums of(Map<String, String> labels, String file) {
    if (!owns(labels)) {
      return new Sums();
    }
    Reporter reporter = register(labels, file);
    if (row.means().isTimer()) {
      reporters.addTimer(reporter);
    }
    if (Labels.hasTemplate(row, labels)) {
      withRoutes.add(reporter);
    }
    return read.computeIfAbsent(reporter, any -> new LinkedHashMap<>())
        .computeIfAbsent(
            Labels.subject(row, labels),
            any -> {
              size += row.means().isTimer() ? 3L * steps : row.means() == Meaning.CPU ? steps : 1;
              return new Sums();
            });
  }

  /** The numbers that are kept so far. */
  long size() {
    return size;
  }

  /** The scrapes of each subject, whose namespace is empty here. */
  private Map<Subject, Map<String, Scrape>> scrapes() {
    Map<Subject, Map<String, Scrape>> all = new TreeMap<>(Comparator.comparing(Subject::toString));
    read.forEach(
        (reporter, subjects) -> {
          Name name = reporters.name(reporter);
          String namespace = Labels.ifName(reporters.namespace(reporter, name));
          subjects.forEach(
              (subject, sums) -> {
                Scrape scrape =
                    all.computeIfAbsent(subject.at(name.service(), ""), any -> new TreeMap<>())
                        .computeIfAbsent(
                            namespace + reporter.scrape(),
                            any ->
                                new Scrape(
                                    namespace, new TreeSet<>(), new TreeSet<>(), new Sums()));
                scrape.processes().addAll(processes(reporter));
                scrape.ids().addAll(ids(reporter));
                scrape.sums().plus(sums);
              });
        });
    return all;
  }

  /** Whether a subject has several scrapes, so that their processes must be known. */
  boolean mayRepeat() {
    return scrapes().values().stream()
        .anyMatch(
            own ->
                own.values().stream()
                    .anyMatch(one -> own.values().stream().filter(one::repeats).count() > 1));
  }

  /** Whether its series are added up over time, so that a second scrape would double them. */
  boolean hasRates() {
    return row.means().isTimer() || row.means() == Meaning.CPU;
  }

  /** Whether nothing is known yet of the processes of some reporter. */
  boolean hasUnknownProcesses() {
    return read.keySet().stream().anyMatch(one -> ids(one).isEmpty() && processes(one).isEmpty());
  }

  /** Reports the services whose rates may count twice; the start times must be added first. */
  void findTwins() {
    for (var subject : scrapes().entrySet()) {
      var own = subject.getValue().values();
      if (!subject.getKey().service().isEmpty()
          && own.stream()
              .anyMatch(one -> one.mayDoubleWithin() || own.stream().anyMatch(one::mayDouble))) {
        reporters.twins.add(subject.getKey().service());
      }
    }
  }

  /** Adds up the scrapes of different processes, and counts those of the same ones once. */
  private Map<Subject, Sums> once(Period busiest, List<Dropped> dropped) {
    Map<Subject, Sums> sums = new TreeMap<>(Comparator.comparing(Subject::toString));
    for (var scrapes : scrapes().entrySet()) {
      Subject subject = scrapes.getKey();
      List<Scrape> largestFirst = new ArrayList<>(scrapes.getValue().values());
      largestFirst.sort(Comparator.comparingInt(one -> -one.processes().size()));
      List<Scrape> kept = new ArrayList<>();
      for (Scrape one : largestFirst) {
        Sums first = kept.stream().filter(one::repeats).map(Scrape::sums).findFirst().orElse(null);
        if (first == null || first.values.length == 0 || subject.service().isEmpty()) {
          kept.add(one);
          continue;
        }
        double twice = rounded(Periods.mean(first.orHigher(one.sums), busiest));
        if (row.means().isTimer()) {
          dropped.add(new Dropped(Reason.REPEATED, subject.service(), twice));
        }
      }
      kept.forEach(
          one -> sums.merge(subject.at(subject.service(), one.namespace), one.sums, Sums::plus));
    }
    return sums;
  }

  /** The series that are not all zero. Adds the requests that none of them has to the dropped. */
  List<Series> series(Period busiest, List<Dropped> dropped) {
    Meaning means = row.means();
    Source source =
        new Source(
            metric,
            means,
            row.outside(),
            row.toDatabase(),
            Objects.requireNonNullElse(row.stack(), ""));
    List<Series> series = new ArrayList<>();
    withoutValuesInPaths(once(busiest, dropped))
        .forEach(
            (subject, one) -> {
              boolean isNamed = !subject.service().isEmpty();
              if (means.isTimer() && isAny(one.values) && !(isNamed && isAny(one.seconds))) {
                dropped.add(
                    new Dropped(
                        isNamed ? Reason.UNTIMED : Reason.UNNAMED,
                        isNamed ? subject.service() + subject.path() : metric,
                        rounded(Periods.mean(one.values, busiest))));
              } else if (isNamed && (!one.single.isEmpty() || isAny(one.values))) {
                series.add(
                    new Series(
                        source,
                        subject,
                        one.single.isEmpty()
                            ? rounded(one.values)
                            : one.single.stream().sorted().toList(),
                        isAny(one.failed) ? rounded(one.failed) : List.of(),
                        means.isTimer() ? rounded(one.seconds) : List.of(),
                        one.quiet,
                        one.busiest));
              }
            });
    return series;
  }

  /** Joins the paths that differ in a segment with many values, and the rarest of too many. */
  private Map<Subject, Sums> withoutValuesInPaths(Map<Subject, Sums> sums) {
    Set<String> routed = new TreeSet<>();
    withRoutes.forEach(one -> routed.add(reporters.name(one).service()));
    Operations names = new Operations();
    Function<Subject, Operations.Name> name =
        one -> new Operations.Name("", one.path(), !routed.contains(one.service()));
    sums.forEach(
        (subject, one) ->
            names.count(
                subject.service() + " " + subject.target(),
                name.apply(subject),
                Arrays.stream(one.values).sum()));
    names.settle(new Draft());
    Map<Subject, Sums> joined = new TreeMap<>(Comparator.comparing(Subject::toString));
    sums.forEach(
        (one, own) ->
            joined
                .computeIfAbsent(
                    new Subject(
                        one.service(),
                        one.namespace(),
                        one.target(),
                        one.store(),
                        names.path(one.service() + " " + one.target(), name.apply(one)),
                        one.method(),
                        one.scope()),
                    any -> new Sums())
                .plus(own));
    return joined;
  }

  private static boolean isAny(double[] values) {
    return Arrays.stream(values).anyMatch(value -> value > 0);
  }

  private static List<Double> rounded(double[] values) {
    return Arrays.stream(values).map(Collected::rounded).boxed().toList();
  }

  private static double rounded(double value) {
    return Durations.rounded(value, DIGITS);
  }
}
