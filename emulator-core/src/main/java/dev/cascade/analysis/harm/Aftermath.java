package dev.cascade.analysis.harm;

import dev.cascade.analysis.series.DeedWords;
import dev.cascade.analysis.series.DoneStep;
import dev.cascade.analysis.series.RequestOutcome;
import dev.cascade.analysis.series.RunSeries;
import dev.cascade.analysis.series.Scaling;
import dev.cascade.analysis.series.Span;
import dev.cascade.analysis.series.StepReach;
import dev.cascade.metrics.Series;
import dev.cascade.node.Dependency;
import dev.cascade.node.Forecast;
import dev.cascade.node.MetricInfo.Role;
import dev.cascade.node.Reference;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.result.Episode;
import dev.cascade.run.result.Episode.End;
import dev.cascade.run.result.Episode.Sustainer;
import dev.cascade.run.result.Resource;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.scenario.graph.SystemGraph;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Measures what went on after the causes of an episode had ended, and what changed at its end. */
public final class Aftermath {
  /** Harm that outlasts its causes by this long has something that sustains it. */
  private static final long SUSTAINED_SECONDS = 15;

  /** Retries for each request above which they count as load. */
  private static final double RETRIES_MIN = 0.3;

  /** Rise in the share of misses above which a cache counts as cold. */
  private static final double MISSES_MIN = 0.1;

  /** Share of the usual rate below which the load counts as stopped. */
  private static final double STOPPED = 0.1;

  /** Share of an earlier rate below which the load counts as fallen. */
  private static final double FALLEN = 0.7;

  /** Share of the usual rate at which the load counts as back. */
  private static final double BACK = 0.9;

  /** Length of the periods over which rates are compared. */
  public static final long RATE_SECONDS = 15;

  /** An event counts as the last change if the harm ends within this time. */
  private static final long EVENT_SECONDS = 5;

  /** Probability above which a calm may be chance. */
  private static final double CHANCE = 0.01;

  /** With more kinds of events than this at the end, none is named. */
  private static final int EVENTS_TOLD = 3;

  private final RunSeries run;
  private final StepReach reach;
  private final Episode episode;
  private final Span span;
  private final Span calm;

  /**
   * Looks at an episode whose causes are as well known as they will be.
   *
   * @param calm a span before the harm; may be empty
   */
  public Aftermath(RunSeries run, StepReach reach, Episode episode, Span calm) {
    this.run = run;
    this.reach = reach;
    this.episode = episode;
    this.span = run.span(episode.from(), episode.to());
    this.calm = calm;
  }

  /**
   * The cause whose end left the episode without its causes; null if they act to its end. Of causes
   * that are all needed, that is the first to end; of alternatives or candidates, the last.
   */
  public @Nullable DoneStep lastCause() {
    List<DoneStep> causes =
        episode.causes().stream().map(name -> reach.step(name, episode.to())).toList();
    List<DoneStep> ended =
        causes.stream()
            .filter(step -> step.over() != null && isByTheEnd(step.over()))
            .sorted(Comparator.comparing(DoneStep::over))
            .toList();
    if (ended.isEmpty()) {
      return null;
    }
    if (episode.proved() && episode.needs() == Episode.Needs.ALL) {
      return ended.stream()
          .filter(step -> step.over() != null && step.over().compareTo(episode.from()) > 0)
          .findFirst()
          .orElse(ended.get(ended.size() - 1));
    }
    return episode.proved() && ended.size() < causes.size() ? null : ended.get(ended.size() - 1);
  }

  /** Whether a time lies before the end, or so soon after that chance explains the calm between. */
  private boolean isByTheEnd(Duration time) {
    if (time.compareTo(episode.to().plus(run.tickLength())) <= 0) {
      return true;
    }
    if (episode.loads().isEmpty()) {
      return false;
    }
    long served = run.requests(episode.loads()).ended(span.last(), run.tick(time));
    double failedShare = (double) episode.failed() / Math.max(1, episode.requests());
    return served <= 1
        || (episode.kind() != Episode.Kind.LATENCY
            && episode.lastFailure() == null
            && run.tick(time) - span.last() <= span.ticks() / 2
            && StrictMath.pow(1 - failedShare, (double) served) > CHANCE);
  }

  /** The part of the episode after its causes had ended; empty if they did not. */
  public Span tail() {
    DoneStep cause = lastCause();
    Duration over = cause == null ? null : cause.over();
    return over == null
        ? new Span(span.last(), span.last())
        : run.span(over.compareTo(episode.from()) > 0 ? over : episode.from(), episode.to());
  }

  /**
   * The signs of a feedback loop or a backlog after the causes had ended.
   *
   * @param isOverloaded whether some resource ran out in a span
   */
  public List<Sustainer> sustainers(Predicate<Span> isOverloaded) {
    Span tail = tail();
    if (episode.loads().isEmpty() || tail.ticks() < run.ticksIn(SUSTAINED_SECONDS)) {
      return List.of();
    }
    List<Sustainer> found = new ArrayList<>();
    if (isBreakerOpen(tail) && !isBreakerOpen(calm)) {
      found.add(Sustainer.OPEN_BREAKER);
    }
    if (!isOverloaded.test(tail)) {
      return found;
    }
    if (missShare(tail) > missShare(calm) + MISSES_MIN && calm.ticks() > 0) {
      found.add(Sustainer.COLD_CACHE);
    }
    if (retriesPerRequest(tail) > retriesPerRequest(calm) + RETRIES_MIN) {
      found.add(Sustainer.RETRIES);
    }
    if (found.isEmpty() && isDraining(tail) && scaledUp().isEmpty()) {
      found.add(Sustainer.BACKLOG);
    }
    return found;
  }

  private List<Series> onPath(Role role) {
    Set<String> path = run.pathOf(episode.origins());
    List<Series> found = new ArrayList<>();
    run.byNode(role).forEach((node, its) -> found.addAll(path.contains(node) ? its : List.of()));
    return found;
  }

  /** The counters of the calls on the path that an open circuit breaker rejected. */
  public List<Series> rejectedByBreaker() {
    return onPath(Role.CALLS).stream()
        .filter(one -> RequestOutcome.word(one.key()).equals("circuit-open"))
        .toList();
  }

  private boolean isBreakerOpen(Span period) {
    List<Series> refused = rejectedByBreaker();
    return RunSeries.share(
            period, tick -> RunSeries.increase(refused, new Span(tick - 1, tick)) > 0)
        >= 0.5;
  }

  public double missShare(Span period) {
    List<Series> lookups = onPath(Role.CACHE_LOOKUPS);
    List<Series> misses =
        lookups.stream().filter(one -> RequestOutcome.word(one.key()).equals("miss")).toList();
    return (double) RunSeries.increase(misses, period)
        / Math.max(1, RunSeries.increase(lookups, period));
  }

  public double retriesPerRequest(Span period) {
    long requests = run.requests(episode.loads()).ended(period.after(), period.last());
    long ofUsers = Math.max(0, RunSeries.increase(onPath(Role.USER_ATTEMPTS), period) - requests);
    return (double) (ofUsers + RunSeries.increase(onPath(Role.CALL_RETRIES), period))
        / Math.max(1, requests);
  }

  /** The gauges of the requests that wait or are being served on the path. */
  public List<Series> work() {
    List<Series> work = new ArrayList<>(onPath(Role.WORKER_QUEUE));
    work.addAll(onPath(Role.WORKERS_BUSY));
    return work;
  }

  /** Whether the work that waited at the start of a period had mostly been done at its end. */
  private boolean isDraining(Span period) {
    List<Series> work = work();
    // A backlog shrinks all along; a queue that stays full until the end has another cause.
    int middle = period.after() + period.ticks() / 2;
    return RunSeries.sum(work, period.after()) > 2 * RunSeries.sum(work, period.last())
        && RunSeries.mean(work, new Span(middle, period.last()))
            < FALLEN * RunSeries.mean(work, new Span(period.after(), middle));
  }

  /**
   * The last change before the end of the harm.
   *
   * @param endedIt for steps that were tried, whether the harm goes on without them
   */
  public End end(Map<String, Boolean> endedIt) {
    if (episode.lastsToEnd()) {
      return End.of(End.Reason.NONE);
    }
    List<End> changes = new ArrayList<>();
    DoneStep cause = lastCause();
    if (cause != null
        && cause.undone() != null
        && cause.undone().equals(cause.over())
        && (episode.proved() || isOnlyCandidateToEnd(cause))) {
      changes.add(new End(End.Reason.FAULT_ENDED, cause.name(), cause.undone(), null, false));
    }
    for (String name : episode.proved() ? episode.causes() : List.<String>of()) {
      // Of causes that began the harm together, one alone may keep it up.
      Duration undone = reach.step(name, episode.to()).undone();
      if (undone != null
          && undone.compareTo(episode.to()) <= 0
          && undone.plusSeconds(EVENT_SECONDS).compareTo(episode.to()) >= 0
          && undone.compareTo(episode.from()) > 0) {
        changes.add(new End(End.Reason.FAULT_ENDED, name, undone, null, false));
      }
    }
    for (DoneStep step : reach.near(episode.origins())) {
      boolean isDuring = step.at().compareTo(episode.from()) > 0 && isByTheEnd(step.at());
      // Without load, no request tells a later step from the one that stopped it.
      isDuring &=
          step.at().compareTo(episode.to().plusSeconds(EVENT_SECONDS)) <= 0
              || changes.stream().noneMatch(one -> one.kind() == End.Reason.STEP);
      boolean isProved = endedIt.getOrDefault(step.name(), false);
      if (isDuring && (isProved || (!step.isFault() && !endedIt.containsKey(step.name())))) {
        changes.add(new End(End.Reason.STEP, step.name(), step.at(), null, isProved));
      }
    }
    if (changes.stream().noneMatch(End::proved)) {
      scaledUp().ifPresent(changes::add);
    }
    End last =
        changes.stream().max(Comparator.comparing(End::proved).thenComparing(End::at)).orElse(null);
    Episode.LoadCut cut = loadCut();
    if (cut != null && isClearlyStopped(cut)) {
      return last != null && last.kind() == End.Reason.STEP
          ? new End(End.Reason.LOAD_STOPPED, last.name(), last.at(), null, last.proved())
          : End.of(End.Reason.LOAD_STOPPED);
    }
    if (last != null) {
      return last;
    }
    return hasLoadFallen()
        ? End.of(End.Reason.LOAD_FELL)
        : lastEvent().or(this::endOfWorsening).orElse(End.of(End.Reason.UNKNOWN));
  }

  /** Of several changes during the harm, the last may be harmless; only a trial can tell. */
  private boolean isOnlyCandidateToEnd(DoneStep cause) {
    List<String> names = new ArrayList<>();
    for (String name : episode.causes()) {
      Duration over = reach.step(name, episode.to()).over();
      if (over != null && over.compareTo(episode.from()) > 0 && isByTheEnd(over)) {
        names.add(name);
      }
    }
    return names.equals(List.of(cause.name())) && !hasLoadFallen();
  }

  /** The last end, during the harm, of a fault that made it worse. */
  private Optional<End> endOfWorsening() {
    List<End> ends = new ArrayList<>();
    for (String name : episode.worsenedBy()) {
      Duration undone = reach.step(name, episode.to()).undone();
      if (undone != null
          && undone.compareTo(episode.from()) > 0
          && undone.compareTo(episode.to()) <= 0) {
        ends.add(new End(End.Reason.FAULT_ENDED, name, undone, null, false));
      }
    }
    return ends.stream().max(Comparator.comparing(End::at));
  }

  /** Whether the share that is left would be that small with two deviations more requests. */
  private boolean isClearlyStopped(Episode.LoadCut cut) {
    double left = rate(afterwards()) * run.seconds(afterwards());
    return left == 0 || cut.shareLeft() * (1 + 2 / Math.sqrt(left)) < STOPPED;
  }

  /** The events on the path that first occurred in the last seconds of the harm. */
  private Optional<End> lastEvent() {
    Set<String> path = run.pathOf(episode.origins());
    Duration earliest = episode.to().minusSeconds(EVENT_SECONDS);
    Set<String> seen = new TreeSet<>();
    List<End> found = new ArrayList<>();
    for (JournalEntry entry : run.result().recording().journal()) {
      Duration at = Duration.ofNanos(entry.timeNanos());

      SystemGraph.Node node = entry.kind() == JournalEntry.Kind.EVENT ? run.subjectOf(entry) : null;
      if (node != null
          && path.contains(node.name())
          && at.compareTo(episode.to()) <= 0
          && at.compareTo(episode.from()) >= 0
          && seen.add(entry.name())
          && at.compareTo(earliest) >= 0
          && earliest.compareTo(episode.from()) > 0) {
        found.add(new End(End.Reason.EVENT, node.name(), at, entry.name(), false));
      }
    }
    if (found.isEmpty() || found.size() > EVENTS_TOLD) {
      return Optional.empty();
    }
    End last = found.get(found.size() - 1);
    found.removeIf(one -> !Objects.equals(one.name(), last.name()));
    String names = found.stream().map(End::change).collect(Collectors.joining(", "));
    return Optional.of(new End(End.Reason.EVENT, last.name(), last.at(), names, false));
  }

  private double rate(Span period) {
    return run.requests(episode.loads()).ended(period.after(), period.last())
        / Math.max(1e-9, run.seconds(period));
  }

  private Span afterwards() {
    return run.span(episode.to(), episode.to().plusSeconds(RATE_SECONDS));
  }

  /** Whether far fewer requests were sent in a period than at a rate, beyond chance. */
  private boolean isFarBelow(double rate, Span period) {
    double expected = rate * run.seconds(period);
    return !episode.loads().isEmpty()
        && rate(period) < FALLEN * rate
        && (rate - rate(period)) * run.seconds(period) > 3 * Math.sqrt(expected);
  }

  private boolean hasLoadFallen() {
    Episode.LoadRise rise = episode.loadRise();
    // The rate in a second or two is mostly chance.
    int after = Math.min(span.after(), span.last() - run.ticksIn(RATE_SECONDS));
    Span during = new Span(Math.max(run.measured().after(), after), span.last());
    return (isFarBelow(rate(during), afterwards())
            && episode.loads().stream().anyMatch(load -> offersLess(load, during)))
        || (rise != null
            && offersLess(rise.load(), during)
            && afterwards().ticks() > 0
            && run.sent(rise.load(), afterwards()) / run.seconds(afterwards())
                < (rise.usualPerSecond() + rise.perSecond()) / 2);
  }

  /** Whether the scenario lowers a load. Counts also fall by chance, and when a herd has passed. */
  private boolean offersLess(String load, Span during) {
    List<Series> users = run.byNode(Role.VIRTUAL_USERS).getOrDefault(load, List.of());
    if (RunSeries.mean(users, during) > 0) {
      return RunSeries.mean(users, afterwards()) < BACK * RunSeries.mean(users, during);
    }
    return reach.steps().stream()
            .filter(
                step ->
                    step.places().contains(load)
                        && step.at().compareTo(episode.from()) > 0
                        && isByTheEnd(step.at()))
            .anyMatch(
                step ->
                    step.step().deed() instanceof MethodStep.Operate<?, ?> operate
                        && DeedWords.setsRate(operate))
        || run.result().scenario().topology().stream()
            .anyMatch(entry -> entry.name().equals(load) && hasOtherPeak(entry, during));
  }

  private <C> boolean hasOtherPeak(TopologyEntry<C> load, Span during) {
    Forecast<C> forecast = load.model().forecast();
    Function<Duration, C> peakFrom =
        from -> forecast.during(load.config(), List.of(), from, from.plusSeconds(RATE_SECONDS));
    // The last failure may precede the fall by chance.
    C later = peakFrom.apply(episode.to().plusSeconds(EVENT_SECONDS));
    return Stream.iterate(
            run.time(during.after()),
            from -> from.compareTo(episode.to()) < 0,
            from -> from.plusSeconds(RATE_SECONDS))
        .anyMatch(from -> !later.equals(peakFrom.apply(from)));
  }

  /** The load that was missing when the harm ended; null if it was as usual. */
  public Episode.@Nullable LoadCut loadCut() {
    double usual = calm.ticks() > 0 ? rate(calm) : rate(span);
    if (episode.lastsToEnd()
        || !isFarBelow(usual, afterwards())
        || !(rate(afterwards()) < STOPPED * usual || (calm.ticks() > 0 && wasRateSet()))) {
      return null;
    }
    double shareLeft = rate(afterwards()) / usual;
    int width = run.ticksIn(RATE_SECONDS);
    for (int after = span.last(); after + width <= run.measured().last(); after++) {
      // The first tick counts too, or a window would date the return before its requests.
      if (rate(new Span(after, after + width)) >= BACK * usual
          && rate(new Span(after, after + 1)) >= BACK * usual) {
        return new Episode.LoadCut(shareLeft, run.time(after));
      }
    }
    return new Episode.LoadCut(shareLeft, null);
  }

  /**
   * Whether an operator acted on a harmed load; one that falls by its own schedule keeps nobody
   * out.
   */
  private boolean wasRateSet() {
    return reach.near(episode.origins()).stream()
        .filter(step -> step.at().compareTo(episode.from()) >= 0 && isByTheEnd(step.at()))
        .anyMatch(
            step -> step.isWithin(new TreeSet<>(episode.loads()), run.graph()) && !step.isFault());
  }

  /** The last time in the episode at which a node on the path had more processes than ever. */
  private Optional<End> scaledUp() {
    Set<String> path = run.pathOf(episode.origins());
    Resource resource = episode.resource();
    List<End> found = new ArrayList<>();
    run.byNode(Role.WORKERS)
        .forEach(
            (node, pools) -> {
              boolean isShort =
                  resource != null
                      && (resource.entry().equals(node)
                          || resource.entry().equals(Reference.owner(node)));
              if (path.contains(node) && isShort) {
                scaledUp(node, pools).ifPresent(found::add);
              }
            });
    return found.stream().max(Comparator.comparing(End::at));
  }

  private Optional<End> scaledUp(String node, List<Series> pools) {
    long before = 0;
    for (int tick = Math.max(0, span.after() - span.ticks()); tick <= span.after(); tick++) {
      before = Math.max(before, processes(pools, tick));
    }
    if (new Scaling(run, node).cutBefore(span.after()).isPresent()) {
      before = processes(pools, span.after());
    }
    long most = before;
    int grownAt = -1;
    for (int tick = span.after() + 1; tick <= span.last(); tick++) {
      if (processes(pools, tick) > most) {
        most = processes(pools, tick);
        grownAt = tick;
      }
    }
    boolean isByStep =
        reach.steps().stream()
            .filter(step -> step.step().deed() instanceof MethodStep.Operate<?, ?>)
            .filter(step -> step.at().compareTo(episode.to()) < 0)
            .anyMatch(step -> step.isWithin(Set.of(Reference.owner(node)), run.graph()));
    if (grownAt < 0 || before == 0 || isByStep) {
      return Optional.empty();
    }
    String scaler =
        run.graph().edges().stream()
            .filter(edge -> edge.kind() == Dependency.Kind.CONTROLS && edge.to().equals(node))
            .map(SystemGraph.Edge::from)
            .findFirst()
            .orElse(Reference.owner(node));
    String change = "%s from %d to %d replicas".formatted(node, before, most);
    return Optional.of(
        new End(End.Reason.AUTOSCALER, scaler, run.time(grownAt - 1), change, false));
  }

  private static long processes(List<Series> pools, int tick) {
    return pools.stream().filter(pool -> RunSeries.sum(List.of(pool), tick) > 0).count();
  }
}
