package dev.cascade.study.audit.execution;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.analysis.harm.Judge;
import dev.cascade.analysis.harm.MessageCounts;
import dev.cascade.analysis.limit.SaturationSearch;
import dev.cascade.analysis.series.RequestOutcome;
import dev.cascade.metrics.CounterSeries;
import dev.cascade.metrics.HistogramSeries;
import dev.cascade.metrics.MetricIndex;
import dev.cascade.metrics.Selector;
import dev.cascade.metrics.Series;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.node.MetricInfo.Role;
import dev.cascade.property.Result;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.RunResult;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.ChainLink;
import dev.cascade.run.result.Episode;
import dev.cascade.run.result.Fact;
import dev.cascade.run.result.LoadRequests.Latency;
import dev.cascade.run.result.Resource;
import dev.cascade.scenario.graph.SystemGraph;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.system.Flow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The little that an audit keeps of a run.
 *
 * @param problem why the run shows nothing; null if it was whole and its faults reached something
 * @param endedEarly whether a limit or a defect ended the run, so that its result is unknown
 * @param queues the messages of each queue, broker and consumer
 * @param violated the names of the violated properties
 * @param saturated the parts that ran out of capacity in the worst episode, the earliest first
 * @param flooded the parts that ran out of capacity when the triggers ended, as a backlog arrived
 * @param chain the mechanism of the worst episode
 * @param mechanism its causal graph
 * @param callSeconds the 99th percentile of each call, by its caller's label and its name
 * @param events the first kinds of events after the triggers, each with its pod's or service's name
 */
public record Observation(
    @Nullable String problem,
    boolean endedEarly,
    List<Counts> flows,
    List<MessageCounts> queues,
    List<String> violated,
    List<Answer.Saturation> saturated,
    List<Answer.Saturation> flooded,
    @Nullable Resource resource,
    List<ChainLink> chain,
    List<Fact> mechanism,
    List<Episode.Sustainer> sustainedBy,
    Map<String, Double> callSeconds,
    List<Event> events,
    PodEffects podEffects,
    Occasions occasions) {
  private static final int MAX_EVENTS = 20;

  /**
   * The requests of a flow that ended in each bucket from the start of the triggers.
   *
   * @param requests the selector of their counter, without its closing brace
   * @param durations the same for their histogram
   * @param usualLatency that of the undisturbed run
   * @param missing requests that hung or were never sent; they count among those that ended too
   */
  public record Counts(
      Flow flow,
      String requests,
      String durations,
      Latency usualLatency,
      List<Integer> ended,
      List<Integer> failed,
      List<Integer> slow,
      List<Integer> missing) {
    /** The duration from which a request counts as slow. */
    public double slowSeconds() {
      return Judge.slowSeconds(usualLatency);
    }

    /** A lower bound on the failed or slow requests of a bucket: a request may be both. */
    public int bad(int bucket) {
      return Math.max(failed.get(bucket), slow.get(bucket)) + missing.get(bucket);
    }

    /** The same for a run that ends after this many buckets at the latest. */
    Counts first(int buckets) {
      int end = Math.min(buckets, ended.size());
      return new Counts(
          flow,
          requests,
          durations,
          usualLatency,
          ended.subList(0, end),
          failed.subList(0, end),
          slow.subList(0, end),
          missing.subList(0, end));
    }

    /** Only the requests that did end: late in a long run, a load in stages may send fewer. */
    public Counts withoutMissing() {
      List<Integer> sent =
          IntStream.range(0, ended.size()).mapToObj(i -> ended.get(i) - missing.get(i)).toList();
      return new Counts(
          flow,
          requests,
          durations,
          usualLatency,
          sent,
          failed,
          slow,
          Collections.nCopies(sent.size(), 0));
    }

    public int total() {
      return ended.stream().mapToInt(count -> count).sum();
    }

    public double perSecond() {
      return (double) total() / Math.max(1, ended.size()) / Timetable.BUCKET;
    }

    public int failures() {
      return failed.stream().mapToInt(count -> count).sum();
    }

    public double badShare() {
      return (double) IntStream.range(0, ended.size()).map(this::bad).sum() / Math.max(1, total());
    }

    public double failedShare() {
      return (double) failures() / Math.max(1, total());
    }
  }

  static Observation failed(String problem) {
    return failed(problem, false);
  }

  private static Observation failed(String problem, boolean endedEarly) {
    return new Observation(
        problem,
        endedEarly,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        null,
        List.of(),
        List.of(),
        List.of(),
        Map.of(),
        List.of(),
        PodEffects.NONE,
        Occasions.NONE);
  }

  /**
   * Reduces a run.
   *
   * @param seconds the time for which its triggers last
   * @param usual the undisturbed run that says what is slow; null if this is that run
   */
  static Observation of(RunResult result, int start, int seconds, @Nullable Observation usual) {
    if (!result.end().ending().isWhole()) {
      return failed("the run ended by " + result.end().ending().word(), true);
    }
    if (!result.findings().missedSteps().isEmpty()) {
      return failed(result.findings().missedFaults().get(0).reason());
    }
    SeriesStore store = result.recording().series();
    MetricIndex metrics = new MetricIndex(result.recording().metrics());
    Map<Flow, List<Series>> byFlow = new TreeMap<>();
    for (Role role : List.of(Role.USER_REQUESTS, Role.USER_LATENCY)) {
      for (Series series : metrics.series(store, role)) {
        String path = series.key().label("path");
        if (path != null) {
          byFlow
              .computeIfAbsent(new Flow(metrics.owner(series), path), flow -> new ArrayList<>())
              .add(series);
        }
      }
    }
    List<Counts> flows = new ArrayList<>();
    byFlow.forEach(
        (flow, series) ->
            flows.add(count(flow, series, store, start, usual == null ? null : usual.of(flow))));
    Map<String, Double> calls = new TreeMap<>();
    for (Series series : metrics.series(store, Role.CALL_LATENCY)) {
      if (result.scenario().method().isEmpty() && series instanceof HistogramSeries durations) {
        calls.put(
            metrics.owner(series) + " " + series.key().label("call"),
            durations.quantileNanosAfter(0.99, tick(store, start)) / 1e9);
      }
    }
    Answer answer = AnswerSearch.of(result);
    Duration end = Duration.ofSeconds(start + seconds);
    Episode worst = answer.episodes().isEmpty() ? null : answer.episodes().get(0);
    return new Observation(
        null,
        false,
        flows,
        MessageCounts.of(result, Duration.ofSeconds(start), Duration.ofSeconds(Timetable.BUCKET)),
        result.findings().properties().stream()
            .filter(verdict -> verdict.result().result() == Result.VIOLATED)
            .map(PropertyVerdict::name)
            .toList(),
        answer.saturated(),
        seconds == 0 || worst == null
            ? List.of()
            : new SaturationSearch(store, metrics, result.scenario().timing().warmup().toNanos())
                .find(end.minusSeconds(1), end, SystemGraph.of(result.scenario())),
        worst == null ? null : worst.resource(),
        worst == null ? List.of() : worst.chain(),
        worst == null ? List.of() : worst.mechanism(),
        worst == null ? List.of() : worst.sustainedBy(),
        calls,
        events(result, start),
        PodEffects.of(result, metrics, start, seconds),
        Occasions.of(result, metrics));
  }

  public record Event(String name, String part) {}

  private static List<Event> events(RunResult result, int start) {
    return result.recording().journal().stream()
        .filter(
            entry ->
                entry.kind() == JournalEntry.Kind.EVENT
                    && entry.timeNanos() > Duration.ofSeconds(start).toNanos())
        .flatMap(
            entry ->
                Stream.ofNullable(entry.fields().getOrDefault("pod", entry.fields().get("service")))
                    .map(name -> new Event(entry.name(), PodEffects.deploymentOf(name))))
        .distinct()
        .limit(MAX_EVENTS)
        .toList();
  }

  private static int tick(SeriesStore store, int seconds) {
    return store.tickAtOrBefore(Duration.ofSeconds(seconds).toNanos());
  }

  private static Counts count(
      Flow flow, List<Series> series, SeriesStore store, int start, @Nullable Counts usual) {
    List<HistogramSeries> durations =
        series.stream()
            .filter(HistogramSeries.class::isInstance)
            .map(HistogramSeries.class::cast)
            .toList();
    List<CounterSeries> all =
        series.stream()
            .filter(CounterSeries.class::isInstance)
            .map(CounterSeries.class::cast)
            .toList();
    List<CounterSeries> failures =
        all.stream().filter(counter -> RequestOutcome.of(counter.key()).isFailure()).toList();
    DoubleUnaryOperator quantile =
        which ->
            durations.stream()
                .mapToDouble(one -> one.quantileNanosAfter(which, tick(store, start)) / 1e9)
                .max()
                .orElse(0);
    Latency latency =
        usual != null
            ? usual.usualLatency()
            : new Latency(
                quantile.applyAsDouble(0.5),
                quantile.applyAsDouble(0.95),
                quantile.applyAsDouble(0.99));
    Counts counts =
        new Counts(
            flow,
            selector(all, flow),
            selector(durations, flow),
            latency,
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>());
    long last = Duration.ofNanos(store.timeNanos(store.ticks() - 1)).toSeconds();
    for (int time = start; time + Timetable.BUCKET <= last; time += Timetable.BUCKET) {
      int after = tick(store, time);
      int until = tick(store, time + Timetable.BUCKET);
      counts
          .ended()
          .add((int) all.stream().mapToLong(one -> one.totalAt(until) - one.totalAt(after)).sum());
      counts
          .failed()
          .add(
              (int)
                  failures.stream()
                      .mapToLong(one -> one.totalAt(until) - one.totalAt(after))
                      .sum());
      counts.slow().add((int) Judge.slowRequests(durations, latency, after, until));
    }
    counts.missing().addAll(Collections.nCopies(counts.ended().size(), 0));
    if (usual != null) {
      addMissing(counts, usual);
    }
    return counts;
  }

  /**
   * Virtual users ask less of a system that hangs, so that few requests fail. Requests at a rate
   * end sooner or later, which keeps their total as usual.
   */
  private static void addMissing(Counts counts, Counts usual) {
    int buckets = usual.ended().size();
    double mean = (double) usual.total() / buckets;
    double expected = mean * counts.ended().size();
    int drift =
        Harm.sum(usual.ended(), 0, buckets / 2)
            - Harm.sum(usual.ended(), buckets - buckets / 2, buckets);
    boolean isSteady = Math.abs(drift) <= Judge.chance(usual.total());
    double chance = Judge.chance(expected * (1 + (double) counts.ended().size() / buckets));
    if (isSteady && expected - counts.total() > chance) {
      for (int bucket = 0; bucket < counts.ended().size(); bucket++) {
        int missing = (int) (mean - counts.ended().get(bucket));
        if (missing > Math.min(mean / 2, Judge.chance(mean))) {
          counts.missing().set(bucket, missing);
          counts.ended().set(bucket, counts.ended().get(bucket) + missing);
        }
      }
    }
  }

  private static String selector(List<? extends Series> series, Flow flow) {
    return series.isEmpty()
        ? ""
        : "%s{load=%s,path=%s"
            .formatted(
                series.get(0).key().name(),
                Selector.quoted(flow.load()),
                Selector.quoted(flow.path()));
  }

  /**
   * The flows of requests, then those of messages: lost ones count as failed, late ones as slow.
   */
  public List<Counts> all() {
    return Stream.concat(flows.stream(), queues.stream().map(Observation::ofMessages)).toList();
  }

  private static Counts ofMessages(MessageCounts queue) {
    return new Counts(
        Flow.ofMessages(queue.node()),
        "",
        "",
        new Latency(0, 0, 0),
        queue.accepted(),
        queue.lost(),
        queue.late(),
        Collections.nCopies(queue.accepted().size(), 0));
  }

  /** The counts of another system's flow, also if its load has another name here. */
  public @Nullable Counts like(Flow flow) {
    List<Counts> ofPath =
        all().stream().filter(counts -> counts.flow().path().equals(flow.path())).toList();
    return ofPath.size() == 1 ? ofPath.get(0) : of(flow);
  }

  public @Nullable Counts of(Flow flow) {
    return all().stream().filter(counts -> counts.flow().equals(flow)).findFirst().orElse(null);
  }
}
