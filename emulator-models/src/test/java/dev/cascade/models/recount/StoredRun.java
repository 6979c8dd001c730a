package dev.cascade.models.recount;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.cascade.metrics.CounterSeries;
import dev.cascade.metrics.GaugeSeries;
import dev.cascade.metrics.HistogramSeries;
import dev.cascade.metrics.MetricIndex;
import dev.cascade.metrics.Series;
import dev.cascade.metrics.SeriesFile;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.node.MetricInfo.Role;
import dev.cascade.node.Phrase;
import dev.cascade.run.Emulation;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.RunResult;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.folder.RunFolderWriter;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.Results;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.graph.SystemGraph;
import dev.cascade.scenario.patch.ScenarioPatch;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.GZIPInputStream;

/** The files of a run's folder, with sums over their numbers. */
final class StoredRun {
  private static final ScenarioReader READER =
      new ScenarioReader(
          ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of()));

  final Scenario scenario;
  final Results results;
  final List<JournalEntry> journal;
  final List<Row> rows = new ArrayList<>();
  final Map<String, List<Phrase>> phrases;
  final MetricIndex metrics;
  final JsonNode spec;
  final Duration binLength;
  private final SeriesStore store;
  private final Path runs;
  private final Map<String, List<Series>> byName = new TreeMap<>();
  private final Map<List<String>, StoredRun> twins = new LinkedHashMap<>();

  /** Occurrences, with the time of the first and the sum of their durations. */
  record Bin(long firstNanos, long count, long micros) {}

  /** A line of {@code counts.jsonl.gz}. */
  record Row(JsonNode labels, List<Bin> bins) {
    String get(String label) {
      return labels.path(label).asText();
    }
  }

  private StoredRun(RunFolder folder, Path runs) throws IOException {
    this.runs = runs;
    scenario = folder.asRun(read(Files.readString(folder.scenarioFile())));
    spec = new YAMLMapper().readTree(folder.scenarioFile().toFile()).path("spec");
    phrases = MetricVocabulary.phrases(scenario);
    results = folder.results();
    journal = folder.journal();
    SeriesFile.Content content = folder.series();
    store = content.store();
    metrics = new MetricIndex(content.infos());
    for (Series series : store.series()) {
      byName.computeIfAbsent(series.key().name(), any -> new ArrayList<>()).add(series);
    }
    try (InputStream in =
        new GZIPInputStream(Files.newInputStream(folder.path().resolve("counts.jsonl.gz")))) {
      List<String> lines = new String(in.readAllBytes(), UTF_8).lines().toList();
      binLength = Duration.ofNanos(RunJson.MAPPER.readTree(lines.get(0)).path("binNanos").asLong());
      for (String line : lines.subList(1, lines.size())) {
        ObjectNode row = (ObjectNode) RunJson.MAPPER.readTree(line);
        List<Bin> bins = new ArrayList<>();
        for (JsonNode bin : row.remove("bins")) {
          bins.add(new Bin(bin.path(0).asLong(), bin.path(1).asLong(), bin.path(2).asLong()));
        }
        rows.add(new Row(row, bins));
      }
    }
  }

  static Scenario read(String yaml) {
    return READER.read(new ScenarioSource("scenario.yaml", yaml), Overrides.NONE).scenario();
  }

  /** Writes a run's folder, and reads it back. */
  static StoredRun of(RunResult result, Answer answer, Path runs) {
    RunFolderWriter writer = RunFolderWriter.begin(runs, result.scenario()).withTables(false);
    try {
      return new StoredRun(writer.finish(result, answer, ""), runs);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  Answer answer() {
    return Objects.requireNonNull(results.answer());
  }

  /** Runs the stored scenario without some steps. */
  StoredRun without(List<String> steps) {
    return steps.isEmpty() ? this : twins.computeIfAbsent(steps, this::runWithout);
  }

  private StoredRun runWithout(List<String> steps) {
    ScenarioPatch patch = ScenarioPatch.EMPTY;
    for (String step : steps) {
      boolean isRollback = scenario.rollbacks().stream().anyMatch(one -> one.name().equals(step));
      patch = patch.set((isRollback ? "rollbacks." : "method.") + step + ".enabled", false);
    }
    return of(
        Emulation.of(scenario).with(patch).withSeed(scenario.timing().seed()).run(),
        answer(),
        runs);
  }

  private SystemGraph graph() {
    return Objects.requireNonNull(results.graph());
  }

  boolean isWorkload(String label) {
    return graph().nodes().stream().anyMatch(node -> node.name().endsWith("/" + label));
  }

  /** Some nodes, and all that they call. */
  Set<String> calledBy(List<String> nodes) {
    Set<String> all = new TreeSet<>(nodes);
    nodes.forEach(node -> all.addAll(graph().calledBy(node)));
    return all;
  }

  Duration tick() {
    return scenario.timing().sampling();
  }

  Duration end() {
    return Duration.ofNanos(store.timeNanos(store.ticks() - 1));
  }

  /** The time after the warm-up. */
  Period measured() {
    long tick = tick().toNanos();
    return new Period(
        tick().multipliedBy((scenario.timing().warmup().toNanos() + tick - 1) / tick), end());
  }

  private int index(Duration time) {
    return store.tickAtOrBefore(time.toNanos());
  }

  /** A period for each sample. */
  List<Period> ticks(Period period) {
    List<Period> ticks = new ArrayList<>();
    for (int tick = index(period.from()) + 1; tick <= index(period.to()); tick++) {
      ticks.add(
          new Period(
              Duration.ofNanos(store.timeNanos(tick - 1)),
              Duration.ofNanos(store.timeNanos(tick))));
    }
    return ticks;
  }

  /** The ticks between two times, without those of the warm-up. */
  List<Period> measuredTicks(Duration from, Duration to) {
    return ticks(new Period(Collections.max(List.of(from, measured().from())), to));
  }

  /** The time of the last sample up to a time. */
  Duration tickAt(Duration time) {
    return tick().multipliedBy(time.dividedBy(tick()));
  }

  /** The journal's steps that reached something. */
  List<JournalEntry> steps() {
    return journal.stream()
        .filter(one -> one.kind() == JournalEntry.Kind.STEP && !one.fields().containsKey("note"))
        .toList();
  }

  /** The times of the journal's entries of one kind and name. */
  List<Duration> times(JournalEntry.Kind kind, String name) {
    return journal.stream()
        .filter(entry -> entry.kind() == kind && entry.name().equals(name))
        .map(entry -> Duration.ofNanos(entry.timeNanos()))
        .toList();
  }

  List<Series> series(String name, Map<String, String> labels) {
    List<Series> found = new ArrayList<>(byName.getOrDefault(name, List.of()));
    labels.forEach((key, value) -> found.removeIf(one -> !label(one, key).equals(value)));
    return found;
  }

  /** The series of a role that belong to some entries or workloads. */
  List<Series> series(Role role, Collection<String> nodes) {
    List<Series> found = new ArrayList<>();
    for (Series one : metrics.series(store, role)) {
      String owner = metrics.owner(one);
      if (nodes.stream().anyMatch(node -> node.equals(owner) || node.endsWith("/" + owner))) {
        found.add(one);
      }
    }
    return found;
  }

  static String label(Series series, String key) {
    return Objects.requireNonNullElse(series.key().label(key), "");
  }

  static Map<String, String> labels(Series series) {
    Map<String, String> labels = new TreeMap<>();
    series.key().labelKeys().forEach(key -> labels.put(key, label(series, key)));
    return labels;
  }

  /** The series whose outcome matches a regular expression. */
  static List<Series> withOutcome(List<Series> series, String outcomes) {
    return series.stream()
        .filter(one -> (label(one, "outcome") + label(one, "result")).matches(outcomes))
        .toList();
  }

  double increase(List<Series> counters, Period period) {
    long sum = 0;
    for (Series series : counters) {
      CounterSeries counter = (CounterSeries) series;
      sum += counter.totalAt(index(period.to())) - counter.totalAt(index(period.from()));
    }
    return (double) sum;
  }

  /** The values of the gauges that have one at a time. */
  DoubleSummaryStatistics levels(List<Series> gauges, Duration time) {
    int tick = index(time);
    return gauges.stream()
        .mapToDouble(one -> ((GaugeSeries) one).lastAt(tick))
        .filter(value -> !Double.isNaN(value))
        .summaryStatistics();
  }

  /** The least duration, in seconds, that a percentage of those in a period does not exceed. */
  double percentile(List<Series> histograms, int percent, Period period) {
    long allowed = countAbove(histograms, -1, period) * (100 - percent) / 100;
    long low = 0;
    long high = 2 * end().toNanos();
    while (low < high) {
      long middle = (low + high) / 2;
      if (countAbove(histograms, middle, period) > allowed) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low / 1e9;
  }

  private long countAbove(List<Series> histograms, long nanos, Period period) {
    long count = 0;
    for (Series one : histograms) {
      count += ((HistogramSeries) one).countAbove(nanos, index(period.from()), index(period.to()));
    }
    return count;
  }

  static List<Bin> bins(List<Row> rows) {
    return rows.stream().flatMap(row -> row.bins.stream()).toList();
  }

  static Bin sum(List<Bin> bins, Period period) {
    Bin sum = new Bin(Long.MAX_VALUE, 0, 0);
    for (Bin bin : bins) {
      if (period.contains(bin.firstNanos)) {
        sum =
            new Bin(
                Math.min(sum.firstNanos, bin.firstNanos),
                sum.count + bin.count,
                sum.micros + bin.micros);
      }
    }
    return sum;
  }
}
