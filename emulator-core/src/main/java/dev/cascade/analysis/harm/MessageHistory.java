package dev.cascade.analysis.harm;

import dev.cascade.analysis.series.DoneStep;
import dev.cascade.analysis.series.RunSeries;
import dev.cascade.analysis.series.Span;
import dev.cascade.metrics.Series;
import dev.cascade.node.Dependency;
import dev.cascade.node.MetricInfo.Role;
import dev.cascade.property.language.Literals;
import dev.cascade.run.result.Episode;
import dev.cascade.scenario.graph.SystemGraph;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The periods in which the messages of a queue, a broker or a consumer were late or lost. */
final class MessageHistory {
  private final RunSeries run;
  private final String node;
  private final List<String> consumers;

  /** By tick: the wait of the oldest message in seconds. */
  private final double[] waits;

  /** By tick: the number of waiting messages. */
  private final long[] waiting;

  /** By tick: the number of messages that became late. */
  private final long[] late;

  MessageHistory(RunSeries run, String node) {
    this.run = run;
    this.node = node;
    this.consumers = findConsumers();
    this.waits = new double[run.store().ticks()];
    this.waiting = new long[waits.length];
    this.late = new long[waits.length];
    // Messages are meant to stay in a queue that nothing reads, such as one for dead letters.
    if (!consumers.isEmpty()) {
      Map<String, List<Series>> lines = new TreeMap<>();
      for (Series one : series(Role.MESSAGES_WAITING)) {
        String line = one.key().label("topic") + " " + one.key().label("group");
        lines.computeIfAbsent(line, any -> new ArrayList<>()).add(one);
      }
      lines.values().forEach(this::addLine);
    }
  }

  /** One for each node that keeps or can lose messages. */
  static List<MessageHistory> of(RunSeries run) {
    Set<String> nodes = new TreeSet<>();
    for (Role role : List.of(Role.MESSAGES_ACCEPTED, Role.MESSAGES_LOST, Role.DEAD_LETTERS)) {
      nodes.addAll(run.byNode(role).keySet());
    }
    return nodes.stream().map(node -> new MessageHistory(run, node)).toList();
  }

  private List<Series> series(Role role) {
    return run.byNode(role).getOrDefault(node, List.of());
  }

  /** The graph has no direction of messages: callers that users' requests reach are producers. */
  private List<String> findConsumers() {
    Set<String> producers = run.pathOf(run.loads());
    return run.graph().edges().stream()
        .filter(edge -> edge.kind() == Dependency.Kind.CALLS && edge.to().equals(node))
        .map(SystemGraph.Edge::from)
        .filter(one -> !producers.contains(one))
        .filter(one -> !run.byNode(Role.MESSAGES_ACCEPTED).containsKey(one))
        .toList();
  }

  /** Takes the waiting messages for the latest arrivals, which gives the least possible waits. */
  private void addLine(List<Series> gauges) {
    String topic = gauges.get(0).key().label("topic");
    List<Series> accepted =
        series(Role.MESSAGES_ACCEPTED).stream()
            .filter(one -> Objects.equals(topic, one.key().label("topic")))
            .toList();
    int lateTicks = run.ticksIn(Judge.LATE.toSeconds());
    long[] arrived = new long[waits.length];
    int oldest = 0;
    for (int tick = 0; tick < waits.length; tick++) {
      arrived[tick] = RunSeries.increase(accepted, new Span(-1, tick));
      long count = Math.round(RunSeries.sum(gauges, tick));
      long left = arrived[tick] - count;
      while (oldest < tick && arrived[oldest] <= left) {
        oldest++;
      }
      waits[tick] = Math.max(waits[tick], run.seconds(new Span(oldest, tick)));
      waiting[tick] += count;
      int due = tick - lateTicks;
      if (due >= oldest) {
        late[tick] += Math.max(0, arrived[due] - Math.max(left, due == 0 ? 0 : arrived[due - 1]));
      }
    }
  }

  /** The periods of harm, in order. Losses belong together unless a calm and a step part them. */
  List<Span> periods(List<DoneStep> steps) {
    List<Span> delayed = new ArrayList<>();
    List<Span> harmed = new ArrayList<>();
    for (int tick = run.measured().after() + 1; tick < waits.length; tick++) {
      Span one = new Span(tick - 1, tick);
      if (isLateAt(tick)) {
        delayed.add(one);
      }
      if (lost(one) > 0) {
        int end = harmed.size() - 1;
        if (end >= 0 && !hasStep(steps, harmed.get(end).last(), tick)) {
          harmed.set(end, harmed.get(end).and(one));
        } else {
          harmed.add(one);
        }
      }
    }
    Span.joined(delayed, 0).stream().filter(this::isBacklog).forEach(harmed::add);
    harmed.sort(Comparator.comparing(Span::after));
    return Span.joined(harmed, run.ticksIn(Judge.BACKLOG.toSeconds()));
  }

  private boolean hasStep(List<DoneStep> steps, int from, int to) {
    return steps.stream().map(step -> run.tick(step.at())).anyMatch(at -> at >= from && at <= to);
  }

  /** Whether the calm after a period is too short to show that it is over. */
  boolean lastsToEnd(Span period) {
    int calm = run.measured().last() - period.last();
    long losses = ticks(period).filter(tick -> lost(new Span(tick - 1, tick)) > 0).count();
    // Three mean gaps pass without a loss in 1 case of 20.
    return calm == 0 || (losses > 1 && !isBacklog(period) && calm * losses < 3L * period.ticks());
  }

  boolean isLateAt(int tick) {
    return waits[tick] >= Judge.LATE.toSeconds();
  }

  boolean isBacklog(Span span) {
    return longestWait(span).compareTo(Judge.BACKLOG) >= 0;
  }

  Duration longestWait(Span span) {
    return Duration.ofSeconds((long) ticks(span).mapToDouble(tick -> waits[tick]).max().orElse(0));
  }

  /** The number of messages that were lost or became dead letters. */
  long lost(Span span) {
    return RunSeries.increase(series(Role.MESSAGES_LOST), span)
        + RunSeries.increase(series(Role.DEAD_LETTERS), span);
  }

  /** The number of messages that arrived for consumers. */
  long accepted(Span span) {
    return consumers.isEmpty() ? 0 : RunSeries.increase(series(Role.MESSAGES_ACCEPTED), span);
  }

  /** The messages of which losses are a share. A queue that nothing reads counts if it lost any. */
  long atRisk(Span span) {
    return lost(span) > 0
        ? RunSeries.increase(series(Role.MESSAGES_ACCEPTED), span)
        : accepted(span);
  }

  long late(Span span) {
    return ticks(span).mapToLong(tick -> late[tick]).sum();
  }

  String node() {
    return node;
  }

  boolean isQueue() {
    return !series(Role.MESSAGES_ACCEPTED).isEmpty();
  }

  /** An expression that holds with half of the run's losses or, without any, of its backlog. */
  String unharmed() {
    Span all = run.measured();
    boolean loses = lost(all) > 0;
    List<Series> read = new ArrayList<>(series(loses ? Role.MESSAGES_LOST : Role.MESSAGES_WAITING));
    if (loses) {
      read.addAll(series(Role.DEAD_LETTERS));
    }
    String sum =
        read.stream()
            .filter(one -> !loses || RunSeries.increase(List.of(one), all) > 0)
            .map(one -> Literals.of(run.metrics().ofSameOwner(one).toString()))
            .distinct()
            .map(
                selector -> "orElse(sum(%s(%s)), 0)".formatted(loses ? "total" : "gauge", selector))
            .collect(Collectors.joining(" + "));
    return sum + " <= " + (loses ? lost(all) : harmIn(all).mostWaiting()) / 2;
  }

  Episode.Messages harmIn(Span span) {
    return new Episode.Messages(
        node,
        consumers,
        lost(span),
        RunSeries.increase(series(Role.DEAD_LETTERS), span),
        isBacklog(span) ? late(span) : 0,
        ticks(span).mapToLong(tick -> waiting[tick]).max().orElse(0),
        longestWait(span));
  }

  private static IntStream ticks(Span span) {
    return IntStream.rangeClosed(span.after() + 1, span.last());
  }
}
