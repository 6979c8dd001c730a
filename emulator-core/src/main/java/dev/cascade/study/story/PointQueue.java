package dev.cascade.study.story;

import dev.cascade.engine.story.RunningStory;
import dev.cascade.engine.story.StoryPlan.Mode;
import dev.cascade.study.story.StoryRun.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives one thread the verdicts of points in their order, and keeps all cores busy with the next
 * ones while it waits. No verdict depends on the cores or the clock.
 */
final class PointQueue {
  private static final long POLL_MILLIS = 20;

  /** Failed runs for each thread that may wait for their turn, as each holds its programs' heap. */
  private static final int FAILURES_AHEAD = 2;

  private final StorySearch search;
  private final PointRuns runs;
  private final List<Point> wanted;
  private final Runnable onWait;
  private final Map<Point, Future<PointVerdict>> own = new LinkedHashMap<>();
  private final Map<Point, List<Point>> equals = new LinkedHashMap<>();
  private final Map<Point, Chain> chainOf = new LinkedHashMap<>();
  private final Map<Chain, Future<ChainRuns>> chainRuns = new LinkedHashMap<>();
  private final Map<Chain, ChainRuns> ended = new LinkedHashMap<>();
  private final Set<Point> likelyLinks = new LinkedHashSet<>();
  private final List<Future<?>> running = new ArrayList<>();

  /** Those that find out how long the others must settle; none unless all of them are wanted. */
  private List<Point> scouts;

  private boolean takesShortcuts;

  /** Null until the scouts are back. */
  private @Nullable List<Chain> chains;

  /** The time for which the others settle at first; null if each must look ahead itself. */
  private @Nullable Duration rest;

  private @Nullable Future<Optional<String>> confirmation;
  private boolean isPrepared;
  private boolean hasFailure;
  private int next;

  PointQueue(
      StorySearch search,
      PointRuns runs,
      List<Point> wanted,
      boolean takesShortcuts,
      Runnable onWait) {
    List<Point> allScouts = search.points().stream().filter(Point::looksAhead).toList();
    this.search = search;
    this.runs = runs;
    this.wanted = wanted;
    this.takesShortcuts = takesShortcuts;
    this.onWait = onWait;
    this.scouts = wanted.containsAll(allScouts) ? allScouts : List.of();
    if (takesShortcuts) {
      equals.putAll(EqualPoints.among(asWritten(), search.first().watch.proofs()));
      equals
          .entrySet()
          .removeIf(one -> one.getKey().looksAhead() && !scouts.containsAll(one.getValue()));
      chainsAmong(asWritten()).stream()
          .filter(one -> one.isInOneTry() || !search.terms().isRepeatable())
          .forEach(one -> likelyLinks.addAll(one.links()));
      isPrepared = search.quickStart().paysFor(wanted.size() - equals.size());
    }
  }

  private List<Point> asWritten() {
    return wanted.stream().filter(one -> one.mode() == Mode.AS_WRITTEN).toList();
  }

  /** Returns the verdict of a point, or throws what its run has thrown. */
  PointVerdict take(Point point) {
    int index = wanted.indexOf(point);
    if (index != next) { // a rerun of failed tests
      takesShortcuts = false;
      isPrepared = false;
      scouts = List.of();
      equals.clear();
    }
    next = index;
    PointVerdict judgement = await(() -> judgementOf(point));
    own.computeIfPresent(
        point, (any, run) -> CompletableFuture.completedFuture(judgement.withoutRun()));
    hasFailure |= judgement.outcome() != Outcome.HOLDS;
    next = index + 1;
    return judgement;
  }

  /** Whether a point has looked ahead at once. */
  boolean hasLookedAhead(Point point) {
    return own.containsKey(point) && (point.looksAhead() || rest == null);
  }

  /** Does a job on the next free core, while the points go on. */
  <T> T beside(Supplier<T> job) {
    Future<T> future = begun(runs.submitHere(job));
    return await(() -> valueOf(future));
  }

  /** Waits for all chains. */
  List<ChainRuns> chains() {
    return await(
        () ->
            Optional.ofNullable(chains)
                .filter(all -> all.stream().allMatch(one -> runsOf(one).isPresent()))
                .map(all -> all.stream().map(one -> runsOf(one).orElseThrow()).toList()));
  }

  List<ChainRuns> endedChains() {
    return List.copyOf(ended.values());
  }

  /** See {@link StorySearch#confirm}. */
  Optional<String> confirm() {
    Future<Optional<String>> future = confirmation;
    return future == null ? beside(search::confirm) : await(() -> valueOf(future));
  }

  /** A guess at the share of the work that is done. */
  double doneShare() {
    double done = 0;
    double all = 0;
    for (int i = 0; i < wanted.size(); i++) {
      Point one = wanted.get(i);
      all += costOf(one);
      done += i < next || isJudged(one) ? costOf(one) : 0;
    }
    return done / all;
  }

  /** In plain runs. One that looks ahead is twice as long, and has a second one. */
  private double costOf(Point point) {
    if (own.containsKey(point) || !(equals.containsKey(point) || likelyLinks.contains(point))) {
      return point.looksAhead() || scouts.isEmpty() ? 3 : 1;
    }
    return equals.containsKey(point) ? 0 : point.looksAhead() ? 3 : 0.2;
  }

  private <T> T await(Supplier<Optional<T>> result) {
    try {
      while (true) {
        fill();
        Optional<T> found = result.get();
        if (found.isPresent()) {
          return found.get();
        }
        onWait.run();
        pause();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new CancellationException("The thread was interrupted while it waited for a point.");
    }
  }

  private void pause() throws InterruptedException {
    try {
      if (!running.isEmpty()) {
        running.getFirst().get(POLL_MILLIS, TimeUnit.MILLISECONDS);
      }
    } catch (TimeoutException | ExecutionException later) {
      // the next look meets both
    }
  }

  /** Begins jobs until one waits for a thread. */
  private void fill() {
    running.removeIf(Future::isDone);
    if (chains == null && scouts.stream().allMatch(this::isJudged)) {
      planAfterScouts();
    }
    adoptFollowers();
    List<Point> ahead = wanted.subList(next, wanted.size());
    if (!ahead.isEmpty()) {
      begin(ahead.getFirst());
      equals.getOrDefault(ahead.getFirst(), List.of()).forEach(this::begin);
    }
    for (Chain chain : chains == null ? List.<Chain>of() : chains) {
      if (!chainRuns.containsKey(chain) && (hasRoom() || isAwaited(chain, ahead))) {
        Duration time = Objects.requireNonNull(rest);
        chainRuns.put(
            chain, begun(runs.submitHere(() -> ChainRuns.of(chain, search, time, isPrepared))));
      }
    }
    int failures = 0;
    for (Point one : ahead) {
      failures += holdsRun(one) ? 1 : 0;
      if (!hasRoom() || failures >= FAILURES_AHEAD * runs.size()) {
        return;
      }
      begin(one);
    }
    boolean mayPass = takesShortcuts && next > 0 && chains != null && !hasFailure && failures == 0;
    if (confirmation == null && mayPass && hasRoom()) {
      confirmation = begun(runs.submitHere(search::confirm));
    }
  }

  /** A chain counts as over only once its followers have their links. */
  private void adoptFollowers() {
    chainRuns.forEach(
        (chain, job) -> {
          if (job.isDone() && !ended.containsKey(chain)) {
            ChainRuns all = valueOf(job).orElseThrow();
            ended.put(chain, all);
            all.followers().forEach(this::add);
          }
        });
  }

  private void add(Chain chain) {
    Objects.requireNonNull(chains).add(chain);
    chain.links().forEach(link -> chainOf.put(link, chain));
  }

  private boolean isAwaited(Chain chain, List<Point> ahead) {
    return !ahead.isEmpty() && chain.links().contains(ahead.getFirst());
  }

  private boolean hasRoom() {
    return running.size() < runs.jobsAtOnce();
  }

  private boolean holdsRun(Point point) {
    Future<PointVerdict> run = own.get(point);
    return run != null && run.state() == Future.State.SUCCESS && run.resultNow().run() != null;
  }

  private boolean isJudged(Point point) {
    Future<PointVerdict> run = own.get(point);
    return run == null ? judgementOf(point).isPresent() : run.state() == Future.State.SUCCESS;
  }

  /** A scout has had its run, so it is a link only to find leaks, and only if its attempt fails. */
  private void planAfterScouts() {
    LateWork.Need need =
        scouts.stream()
            .map(one -> judgementOf(one).orElseThrow().digest().need())
            .reduce(search.farRun().need, LateWork.Need::max);
    rest = !scouts.isEmpty() && need.isMet() ? StorySearch.restFor(need) : null;
    List<Point> candidates =
        asWritten().stream()
            .filter(one -> takesShortcuts && rest != null)
            .filter(one -> !one.looksAhead() || failsAndHolds(judgementOf(one).orElseThrow()))
            .toList();
    chains = new ArrayList<>();
    chainsAmong(candidates).forEach(this::add);
  }

  private List<Chain> chainsAmong(List<Point> points) {
    return Chain.among(
        points,
        search.first(),
        search.terms().delay(),
        Objects.requireNonNullElse(rest, RunningStory.REST));
  }

  /** A repeatable story hides the failure. */
  private boolean failsAndHolds(PointVerdict scout) {
    return scout.outcome() == Outcome.HOLDS
        && (search.terms().isRepeatable() || !scout.digest().isConfirmed());
  }

  private void begin(Point point) {
    if (mustRun(point)) {
      // The first point does not wait for the prepared start, as it is the likeliest to fail.
      boolean isQuick = isPrepared && point.number() > 1;
      own.put(point, begun(runs.submit(point, point.looksAhead() ? null : rest, isQuick)));
    }
  }

  private <T> Future<T> begun(Future<T> job) {
    running.add(job);
    return job;
  }

  /** Whether it is clear by now that a point needs a run of its own, and has none. */
  private boolean mustRun(Point point) {
    if (own.containsKey(point) || (chains == null && !point.looksAhead())) {
      return false;
    }
    Chain chain = chainOf.get(point);
    return equals.getOrDefault(point, List.of()).stream().allMatch(this::isJudged)
        && (chain == null || runsOf(chain).isPresent())
        && judgementOf(point).isEmpty();
  }

  private Optional<ChainRuns> runsOf(Chain chain) {
    return Optional.ofNullable(ended.get(chain));
  }

  private Optional<PointVerdict> judgementOf(Point point) {
    if (own.containsKey(point)) {
      return valueOf(own.get(point));
    } else if (chainOf.containsKey(point)) {
      return runsOf(chainOf.get(point)).map(all -> all.passes().get(point));
    }
    List<Point> others = equals.get(point);
    if (others == null) {
      return Optional.empty();
    }
    Point first = others.getFirst();
    Optional<String> lastCause = judgementOf(others.getLast()).map(PointVerdict::cause);
    return judgementOf(first)
        .filter(one -> lastCause.equals(Optional.of(one.cause())))
        .filter(
            one ->
                one.outcome() == Outcome.HOLDS
                    || (one.outcome() == Outcome.VIOLATED && first.number() < point.number()))
        .map(one -> one.takenFrom(first));
  }

  /** Returns nothing while it runs. */
  static <T> Optional<T> valueOf(Future<T> job) {
    if (job.state() != Future.State.FAILED) {
      return job.isDone() ? Optional.of(job.resultNow()) : Optional.empty();
    }
    throw switch (job.exceptionNow()) {
      case Error error -> throw error;
      case RuntimeException defect -> defect;
      case Throwable other -> new IllegalStateException(other);
    };
  }
}
