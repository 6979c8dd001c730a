package dev.cascade.analysis;

import dev.cascade.engine.census.Census.Row;
import dev.cascade.engine.census.Sign;
import dev.cascade.engine.census.Sign.What;
import dev.cascade.metrics.Series;
import dev.cascade.node.Awaited;
import dev.cascade.node.Holder;
import dev.cascade.node.Occupancy;
import dev.cascade.node.ResourceMetrics;
import dev.cascade.run.result.ChainLink;
import dev.cascade.run.result.Fact.Evidence;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes one node of the causal graph for each limit, wait and state that samples or gauges show.
 */
final class SampledVertices {
  /** The reasons and sources that only gauges and samples show; the census has the others. */
  private static final List<String> SAMPLED =
      List.of(
          "start-up",
          "slow-work",
          ChainSources.OVERLAP,
          ChainSources.LONG_HOLD,
          "scaled-in",
          Scaling.LAG,
          "pending",
          "unconfigured",
          "stale-endpoints");

  private static final String USUAL = "also before";

  private final RunSeries run;
  private final Flows flows;
  private final Occupancies occupancies;
  private final Deviations deviations;
  private final Span calm;
  private final Window healthy;
  private final Map<List<String>, Vertex> known = new LinkedHashMap<>();
  private final Map<String, List<Series>> saturation = new TreeMap<>();

  SampledVertices(
      RunSeries run,
      Flows flows,
      Occupancies occupancies,
      Deviations deviations,
      Span calm,
      Window healthy) {
    this.run = run;
    this.flows = flows;
    this.occupancies = occupancies;
    this.deviations = deviations;
    this.calm = calm;
    this.healthy = healthy;
  }

  Collection<Vertex> all() {
    return known.values();
  }

  /** The node of a link that a search found for an effect at some time. */
  Vertex of(ChainLink link, ChainSearch search, Window time) {
    return known.computeIfAbsent(key(link), any -> vertex(link, search, time)).linkedTo(link);
  }

  /**
   * The CPU of an entry whose work names no holders, if it was full for much of an effect's time.
   */
  Optional<Vertex> saturated(Vertex effect, String entry) {
    List<Series> seconds =
        saturation.computeIfAbsent(entry, any -> run.named(ResourceMetrics.CPU_SATURATED, entry));
    IntPredicate isFull = tick -> RunSeries.increase(seconds, new Span(tick - 1, tick)) > 0;
    Span span =
        run.span(Duration.ofNanos(effect.onset()), Duration.ofNanos(effect.window.toNanos()));
    double share = RunSeries.increase(seconds, span) / Math.max(1, run.seconds(span));
    if (share < ChainSearch.FULL
        || !(isFull.test(Math.max(0, span.after()))
            || isFull.test(Math.min(span.last(), span.after() + 1)))) {
      return Optional.empty();
    }
    boolean isUsual =
        calm.ticks() > 0 && 2 * RunSeries.increase(seconds, calm) / run.seconds(calm) > share;
    int since = span.after();
    while (!isUsual && since > calm.last() && isFull.test(since)) {
      since--;
    }
    Window window = new Window(run.time(since).toNanos(), effect.window.toNanos());
    ChainLink link =
        new ChainLink(
            ChainLink.Kind.LIMIT,
            entry,
            Occupancy.Kind.CPU,
            null,
            null,
            List.of(new ChainLink.Held(entry, Holder.Kind.OTHER, "", 1)),
            null,
            null,
            null,
            entry + " is out of CPU");
    return Optional.of(
        known.computeIfAbsent(
            key(link),
            any -> {
              Vertex limit = new Vertex(Vertex.Sort.LIMIT, entry, "", window, List.of());
              limit.text =
                  occupancies
                      .of(new Awaited.Limit(entry, Occupancy.Kind.CPU, ""), span)
                      .map(use -> new LimitWords(occupancies, use, false, null).clause())
                      .orElse(link.sentence());
              limit.isUsual = isUsual;
              limit.isTimed = !isUsual;
              limit.figure =
                  isUsual ? USUAL : RunSeries.share(span, isFull) < 0.5 ? "at times" : "";
              return limit.linkedTo(link);
            }));
  }

  private static List<String> key(ChainLink link) {
    return Stream.of(
            link.kind(),
            link.node(),
            link.limit(),
            link.name(),
            link.limit() == Occupancy.Kind.THREADS ? link.target() : null,
            link.kind() == ChainLink.Kind.CALL ? link.target() : link.reason())
        .map(String::valueOf)
        .toList();
  }

  /** A level that slowed a node's work while a thing was full, at twice its peak in the calm. */
  Optional<Vertex> slowingLevel(Vertex limit) {
    Span span = run.span(Duration.ofNanos(limit.onset()), Duration.ofNanos(limit.window.toNanos()));
    for (Series slowed : run.named(ResourceMetrics.LEVEL_SLOWED, limit.node)) {
      String name = RunSeries.label(slowed, "level");
      List<Series> gauges =
          run.named(ResourceMetrics.LEVEL, limit.node).stream()
              .filter(one -> RunSeries.label(one, "level").equals(name))
              .toList();
      long usual = peak(gauges, calm);
      if (calm.ticks() > 0
          && RunSeries.increase(List.of(slowed), span) > 0
          && peak(gauges, span) > 2 * usual) {
        Vertex level = new Vertex(Vertex.Sort.CONDITION, limit.node, name, limit.window, List.of());
        level.text =
            "`%s` of %s grows, and slows its work".formatted(name, flows.label(limit.node));
        level.figure = Words.count(usual) + " → " + Words.count(peak(gauges, span));
        return Optional.of(known.computeIfAbsent(List.of(limit.node, name), any -> level));
      }
    }
    return Optional.empty();
  }

  private static long peak(List<Series> gauges, Span span) {
    return IntStream.rangeClosed(span.after() + 1, span.last())
        .mapToLong(tick -> ChainReasons.greatest(gauges, tick))
        .reduce(0, Math::max);
  }

  static String clause(ChainLink link) {
    return Character.toLowerCase(link.sentence().charAt(0))
        + Words.clause(link.sentence()).substring(1);
  }

  static boolean isSampled(ChainLink link) {
    return SAMPLED.contains(link.name() != null ? link.name() : String.valueOf(link.reason()));
  }

  private Vertex vertex(ChainLink link, ChainSearch search, Window window) {
    String name = Objects.requireNonNullElse(link.name(), "");
    String node = flows.label(link.node());
    String target = flows.label(Objects.requireNonNullElse(link.target(), ""));
    if (link.kind() == ChainLink.Kind.LIMIT) {
      LimitWords words = search.wordsOf(link);
      Window full =
          new Window(
              Math.min(window.toNanos(), run.time(words.fullSince(calm.last())).toNanos()),
              window.toNanos());
      Vertex limit =
          new Vertex(
              Vertex.Sort.LIMIT,
              link.node(),
              name,
              words.isFullIn(calm) ? window : full,
              List.of());
      limit.firstNanos = Math.min(limit.onset(), run.time(words.firstFull(calm.last())).toNanos());
      limit.isUsual = words.isFullIn(calm);
      limit.isTimed = !limit.isUsual;
      limit.text = link.sentence().isEmpty() ? "" : words.clause();
      limit.figure = limit.isUsual ? USUAL : words.figure();
      words
          .firstWaiter(calm)
          .ifPresent(
              work -> {
                Vertex waiter =
                    new Vertex(Vertex.Sort.CONDITION, link.node(), work, limit.window, List.of());
                waiter.text =
                    "%s waits for a lock in %s, and later work queues behind it"
                        .formatted(work, node);
                limit.causedBy(waiter, Evidence.WAIT);
              });
      return limit;
    }
    if (link.kind() == ChainLink.Kind.CALL) {
      return call(
          link,
          "calls from %s to %s%s ".formatted(node, target, name.length() > 1 ? " " + name : ""),
          window);
    }
    Vertex.Sort sort =
        link.kind() == ChainLink.Kind.BYSTANDER ? Vertex.Sort.BYSTANDER : Vertex.Sort.CONDITION;
    Window time =
        search.onsetOf(link).map(at -> new Window(at.toNanos(), window.toNanos())).orElse(window);
    Vertex other = new Vertex(sort, link.node(), name, time, List.of());
    other.isTimed = search.onsetOf(link).isPresent();
    other.isExplained = name.equals(Scaling.LAG); // a setting, and no effect of a change
    other.text =
        switch (link.kind()) {
          case BYSTANDER ->
              "%s of %s waits too, although it never calls %s".formatted(name, node, target);
          case BACKLOG -> "";
          default -> !isSampled(link) ? "" : clause(link);
        };
    return other;
  }

  /** The engine does not see calls that fail within their caller, or are only slow. */
  private Vertex call(ChainLink link, String calls, Window window) {
    String path = Objects.requireNonNullElse(link.name(), "");
    Predicate<Sign> isMeant =
        sign ->
            flows.node(sign.at()).equals(link.node())
                && (path.isEmpty() || sign.subject().equals(path))
                && flows.servers(sign, window).stream()
                    .map(flows::node)
                    .anyMatch(
                        node ->
                            node.equals(link.target())
                                || (!path.isEmpty() && run.callees(link.node()).size() == 1));
    Double share = link.share();
    String reason = String.valueOf(link.reason());
    Optional<Vertex> seen =
        deviations.all().stream()
            .filter(one -> one.sort == Vertex.Sort.FAILURE && isMeant.test(one.sign()))
            .max(Comparator.comparing(one -> window.count(one.rows)));
    if (share != null && seen.isPresent()) {
      return seen.get();
    }
    Vertex call = new Vertex(Vertex.Sort.WAIT, link.node(), path, window, List.of());
    if (share != null) {
      call.text = link.sentence().isEmpty() ? "" : calls + Deviations.failure(reason);
      call.figure = Words.percent(share) + " fail";
      return call;
    }
    call.text = calls + "wait";
    if (reason.equals("no-timeout")) {
      call.text += " without a timeout" + occupancies.ifAssumed(link.node(), link.target());
    }
    List<Row> ended =
        flows.census().rows().stream()
            .filter(
                row ->
                    (row.sign().what() == What.ANSWERED || row.sign().what() == What.FAILED)
                        && isMeant.test(row.sign()))
            .toList();
    if (healthy.count(ended) > 0 && window.meanSeconds(ended) > healthy.meanSeconds(ended)) {
      call.figure =
          Words.seconds(healthy.meanSeconds(ended))
              + " → "
              + Words.seconds(window.meanSeconds(ended));
    }
    return call;
  }
}
