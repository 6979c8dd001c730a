package dev.cascade.study.story;

import dev.cascade.engine.RunFailure;
import dev.cascade.engine.story.Attempt;
import dev.cascade.engine.story.Repeats;
import dev.cascade.engine.story.RunningStory;
import dev.cascade.engine.story.StoryPlan;
import dev.cascade.engine.story.StoryPlan.Mode;
import dev.cascade.node.HostInfo;
import dev.cascade.node.RollingRestart;
import dev.cascade.random.DurationText;
import dev.cascade.run.remote.RunPool;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.Timing;
import dev.cascade.study.explore.ClassSharing;
import dev.cascade.study.explore.SearchRun;
import dev.cascade.study.story.StoryRun.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The runs of one story. They share their classes; one repeat with fresh ones checks that, of the
 * first violation or else of the first run.
 */
final class StorySearch {
  /** The idle run outlasts the others by a fault and a restart; a guess. */
  private static final Duration IDLE_MARGIN = Duration.ofSeconds(70);

  private final StorySystem system;
  private final StoryTerms terms;
  private final Listener listener;
  private final BooleanSupplier isStopped;

  /** Null if its runs begin from zero. */
  private final @Nullable PreparedStart start;

  private final QuickStart quickStart;
  private final Map<Mode, StoryRun> listings = new EnumMap<>(Mode.class);
  private final List<Point> points = new ArrayList<>();
  private Supplier<Background> background = () -> Background.UNKNOWN;

  /** The run without a fault that has looked ahead. */
  private @Nullable StoryRun farRun;

  private volatile boolean sharesClasses = true;
  private volatile boolean isConfirmed;
  private boolean hasRepeatedViolation;
  private int changesOfStart;

  /** Hears of a search, from any of its threads. */
  interface Listener {
    Listener NONE = new Listener() {};

    default void warn(String warning) {}

    /** Takes news that explain a wait. */
    default void tell(String news) {}

    /** Tells the emulated time of a run. */
    default void onTick(String run, long timeNanos) {}
  }

  StorySearch(StorySystem system, StoryTerms terms, Listener listener, BooleanSupplier isStopped) {
    this(system, terms, listener, isStopped, null);
  }

  private StorySearch(
      StorySystem system,
      StoryTerms terms,
      Listener listener,
      BooleanSupplier isStopped,
      @Nullable PreparedStart start) {
    this.start = start;
    this.quickStart = new QuickStart(this, listener);
    this.system = system;
    this.terms = terms;
    this.listener = listener;
    this.isStopped = isStopped;
  }

  /**
   * Makes the runs without a fault. Returns the one that does not hold, or else the first.
   *
   * @param isParallel whether two of them may boot at once
   */
  StoryRun list(boolean isParallel) {
    StoryRun first = listOnce(isParallel);
    Optional<String> difference =
        points.isEmpty() && first.outcome() != Outcome.SKIPPED
            ? differenceWithFresh(first)
            : Optional.empty();
    if (difference.isEmpty()) {
      return first;
    }
    listener.warn(
        "The story begins again with fresh classes, which are slower. " + difference.get());
    sharesClasses = false;
    return listOnce(isParallel);
  }

  private StoryRun listOnce(boolean isParallel) {
    listings.clear();
    points.clear();
    StoryPlan idlePlan =
        planOf(Mode.IDLE).resting(RunningStory.REST.plus(terms.lookAhead()).plus(IDLE_MARGIN));
    CompletableFuture<StoryRun> idleRun = begin(idlePlan, isParallel);
    CompletableFuture<Background> ofIdle =
        idleRun.handle(
            (run, failed) -> failed == null ? run.watch.background() : Background.UNKNOWN);
    BooleanSupplier isInVain =
        () ->
            idleRun.isDone()
                && (idleRun.isCompletedExceptionally()
                    || idleRun.join().outcome() != Outcome.HOLDS);
    background = ofIdle::join;
    StoryRun far =
        isInVain.getAsBoolean()
            ? null
            : run(planOf(Mode.AS_WRITTEN).lookingAhead(terms.lookAhead()), isInVain);
    Background idleOnly = ofIdle.join();
    StoryRun idle = PointQueue.valueOf(idleRun).orElseThrow();
    if (far == null || idle.outcome() != Outcome.HOLDS) {
      return idle;
    }
    changesOfStart = idle.watch.changesOfStart();
    farRun = far;
    if (far.outcome() != Outcome.HOLDS && !hasWaitedLonger(far)) {
      return far;
    }
    Optional<String> failure = StoryMistakes.inAttempts(far.story());
    if (far.outcome() == Outcome.HOLDS && failure.isPresent()) {
      return far.inconclusive(failure.get());
    }
    Background whole = idleOnly.with(far.watch.late().lasting(far.story()));
    background = () -> whole;

    Duration rest = restFor(far.need);
    StoryRun first = run(planOf(Mode.AS_WRITTEN).resting(rest));
    StoryRun last = listed(first, () -> StoryMistakes.in(first, terms));
    if (last.outcome() == Outcome.HOLDS && first.story().hasPair()) {
      StoryRun swapped = run(planOf(Mode.SWAPPED).resting(rest));
      last = listed(swapped, () -> StoryMistakes.inSwapped(swapped, first));
    }
    if (last.outcome() != Outcome.HOLDS) {
      points.clear();
      return last;
    }
    return selectOnly().map(first::inconclusive).orElse(first);
  }

  private CompletableFuture<StoryRun> begin(StoryPlan plan, boolean isParallel) {
    if (!isParallel) {
      return CompletableFuture.completedFuture(run(plan));
    }
    try (RunPool pool = RunPool.here(1)) {
      return CompletableFuture.supplyAsync(
          () -> run(plan),
          job -> {
            var unused =
                pool.submitHere(
                    () -> {
                      job.run();
                      return plan;
                    });
          });
    }
  }

  private StoryPlan planOf(Mode mode) {
    return StoryPlan.of(mode, terms.firstStart() && mode != Mode.IDLE);
  }

  /** Whether its check has come later than in a run that does not look ahead. */
  private static boolean hasWaitedLonger(StoryRun far) {
    return !far.plan.ahead().isZero()
        && far.workAfterShortRest().isEmpty()
        && !far.need.had().isZero();
  }

  /** The time for which runs settle after one that has looked ahead. */
  static Duration restFor(LateWork.Need need) {
    Duration seen = Duration.ofSeconds(need.had().toSeconds());
    return Collections.max(List.of(RunningStory.REST, Collections.min(List.of(need.rest(), seen))));
  }

  /** Adds the points of a run, unless it has a mistake. */
  private StoryRun listed(StoryRun run, Supplier<Optional<String>> mistake) {
    StoryRun judged =
        run.outcome() == Outcome.HOLDS ? mistake.get().map(run::inconclusive).orElse(run) : run;
    if (judged.outcome() == Outcome.HOLDS) {
      Mode mode = run.plan.mode();
      listings.put(mode, run);
      points.addAll(
          StoryPoints.of(terms, mode, run.watch, host -> canRestart(host, run), points.size()));
    }
    return judged;
  }

  /** Whether the model of a host has a stop signal. */
  static boolean canRestart(HostInfo host, StoryRun run) {
    return run.result().scenario().topology().stream()
        .filter(entry -> entry.name().equals(host.entry()))
        .flatMap(entry -> entry.model().actions().stream())
        .anyMatch(RollingRestart.class::isInstance);
  }

  StoryRun first() {
    return listingOf(Mode.AS_WRITTEN);
  }

  StoryRun listingOf(Mode mode) {
    return Objects.requireNonNull(listings.get(mode));
  }

  StoryTerms terms() {
    return terms;
  }

  StoryRun farRun() {
    return Objects.requireNonNull(farRun);
  }

  /** Keeps the one point of a regression test, or says why there is none. */
  private Optional<String> selectOnly() {
    String only = terms.only();
    List<String> names = points.stream().map(Point::lastingName).toList();
    points.removeIf(one -> !only.isEmpty() && !one.isNamed(only));
    if (!points.isEmpty() || terms.hasNoPoints(first().story())) {
      return Optional.empty();
    } else if (names.isEmpty()) {
      return Optional.of(
          "None of the story's faults fits any of its steps. Maybe name more faults?");
    }
    List<String> alike = names.stream().filter(name -> StepNames.areAlike(name, only)).toList();
    return Optional.of(
        alike.isEmpty()
            ? "The step of its point (%s) never comes. It has these points:\n  %s"
                .formatted(only, String.join("\n  ", names))
            : "No point has its name (%s). Unless its step is gone, its name is now%s:\n  %s"
                .formatted(
                    only, alike.size() == 1 ? "" : " one of these", String.join("\n  ", alike)));
  }

  /** The points, in the order in which they should be tried; none unless {@link #list} holds. */
  List<Point> points() {
    return List.copyOf(points);
  }

  /** The runs that have listed the steps. */
  Map<Mode, StoryRun> listings() {
    return Collections.unmodifiableMap(listings);
  }

  /**
   * Makes the runs of a point, and returns the one with its verdict. Several threads may call it at
   * once. The check that counts is the one right after its own last work: what expires later in
   * silence may hide a violation, or cause one.
   *
   * @param rest the time for which it settles at first; null to look ahead at once
   */
  StoryRun run(Point point, @Nullable Duration rest) {
    Duration time = Duration.ofNanos(point.trigger().timeNanos());
    StoryPlan plain = listingOf(point.mode()).plan;
    StoryRun near = rest == null ? null : run(plain.withFault(time, rest), point, sharesClasses);
    if (near != null
        && (terms.lookAhead().isZero()
            || (near.outcome() != Outcome.HOLDS && near.outcome() != Outcome.VIOLATED))) {
      return near;
    }
    if (start != null && near != null && near.outcome() != Outcome.HOLDS) {
      return near; // the run from zero decides
    }
    StoryRun far = near;
    if (far == null || far.outcome() != Outcome.HOLDS || !far.need.isMet()) {
      StoryPlan ahead = plain.withFault(time, Duration.ZERO).lookingAhead(terms.lookAhead());
      far = run(ahead, point, sharesClasses);
      if (!hasWaitedLonger(far) || !far.need.isMet()) {
        return far;
      }
    }
    Duration needed = restFor(far.need);
    StoryRun early =
        near != null && needed.equals(rest)
            ? near
            : run(plain.withFault(time, needed), point, sharesClasses);
    boolean holdsEarly = early.outcome() == Outcome.HOLDS;
    if (holdsEarly == (far.outcome() == Outcome.HOLDS)) {
      return early.needing(far.need);
    }
    return holdsEarly && farRun().outcome() == Outcome.HOLDS
        ? failingLate(far)
        : early.needing(far.need.endingOtherwiseLate());
  }

  /** Judges a point that fails only if its check comes long after the last work. */
  private static StoryRun failingLate(StoryRun far) {
    if (far.outcome() != Outcome.VIOLATED) {
      return far;
    }
    return far.inconclusive(
        """
        It holds after settling for %s, but fails after %s:
        %s
        No message shows why. A lock may have expired, or a job may have done it in a round that looks idle. If only the story's own token has expired, maybe get a new one after settle?"""
            .formatted(
                DurationText.format(restFor(far.need)),
                DurationText.format(Duration.ofSeconds(far.need.had().toSeconds())),
                SearchRun.evidence(far.result(), far.violated().orElseThrow())
                    .indent(2)
                    .stripTrailing()));
  }

  /**
   * Returns that run, or its inconclusive form if a repeat with fresh classes differs. If only
   * shared classes are refused, it returns the repeat, and later points have fresh classes too.
   */
  StoryRun checked(StoryRun run) {
    if (!mustRepeat(run)) {
      return run;
    }
    boolean isDistrusted = isDistrusted(run);
    StoryRun fresh = run(run.plan, run.point, false);
    String difference = differenceOf(run, fresh).orElse(null);
    if (difference == null) {
      hasRepeatedViolation |= run.outcome() == Outcome.VIOLATED;
      return run;
    } else if (!sharesClasses) {
      return isDistrusted ? fresh : run.inconclusive(sharingProblem(difference));
    } else if (run.outcome() != Outcome.REFUSED || confirm().isPresent()) {
      return run.inconclusive(sharingProblem(difference));
    }
    sharesClasses = false;
    listener.warn("The story goes on with fresh classes, which are slower. " + difference);
    return fresh;
  }

  /** Whether {@link #checked} makes a run. */
  boolean mustRepeat(StoryRun run) {
    return canRepeat(run)
        && (run.outcome() == Outcome.REFUSED
            || (run.outcome() == Outcome.VIOLATED && (!hasRepeatedViolation || isDistrusted(run))));
  }

  /** Whether it had begun before the change to fresh classes. */
  private boolean isDistrusted(StoryRun run) {
    return !sharesClasses && ClassSharing.in(run.result().scenario()).isEmpty();
  }

  /** Checks the sharing of classes unless a violation has, and says what is wrong with it. */
  Optional<String> confirm() {
    return isConfirmed
        ? Optional.empty()
        : differenceWithFresh(first()).map(StorySearch::sharingProblem);
  }

  private static String sharingProblem(String difference) {
    return difference
        + "\nMaybe give the programs classes(FRESH)? If that does not help, they read something from outside the emulation.";
  }

  private Optional<String> differenceWithFresh(StoryRun shared) {
    return canRepeat(shared)
        ? differenceOf(shared, run(shared.plan, shared.point, false))
        : Optional.empty();
  }

  /** Whether a repeat would end at the same event. */
  private static boolean canRepeat(StoryRun run) {
    RunFailure failure = run.result().end().failure();
    return failure == null
        || (failure.kind() != RunFailure.Kind.MEMORY && failure.kind() != RunFailure.Kind.STUCK);
  }

  private Optional<String> differenceOf(StoryRun shared, StoryRun fresh) {
    Optional<String> difference = ClassSharing.difference(shared.result(), fresh.result());
    if (difference.isEmpty()) {
      isConfirmed = true;
    }
    return difference;
  }

  /** The way to begin runs from the disks of a first start. */
  QuickStart quickStart() {
    return quickStart;
  }

  /** Whether the first start changes so much that a later one may be quicker. */
  boolean canGainByPreparing(int changesMin) {
    return !terms.firstStart() && changesOfStart >= changesMin;
  }

  /** Starts and stops the system. */
  PreparedStart prepare() {
    Scenario idle = system.scenarioOf(planOf(Mode.IDLE).resting(RunningStory.PATIENCE), List.of());
    Timing timing = idle.timing();
    return PreparedStart.of(
        withClasses(
            DrawnSteps.seeded(idle, timing.seed() ^ 1, Objects.requireNonNull(timing.schedule())),
            sharesClasses),
        isStopped);
  }

  /** Returns the same story from a prepared start, after its runs without a fault. */
  StorySearch from(PreparedStart prepared) {
    StorySearch other = new StorySearch(system, terms, Listener.NONE, isStopped, prepared);
    other.sharesClasses = sharesClasses;
    var unused = other.listOnce(false);
    return other;
  }

  /** Makes the run of a chain. */
  StoryRun run(Chain chain, Duration rest) {
    StoryPlan plan = planOf(chain, rest, chain.isInOneTry() ? 1 : chain.faults(), Duration.ZERO);
    return run(plan, List.of(), null, new ChainWatch(chain, first()), sharesClasses, isStopped);
  }

  /**
   * Repeats the faults of a chain's run that has got stuck, as the steps of a scenario. Returns
   * that run if the attempt stays stuck after them, for the settling and for the time to look
   * ahead.
   */
  Optional<StoryRun> leakAfter(Chain chain, StoryRun stuck, Duration rest) {
    List<Point.Trigger> faults = Objects.requireNonNull(stuck.watch.chain()).triggers();
    Duration time = Collections.max(List.of(terms.lookAhead(), RunningStory.REST));
    StoryRun run =
        run(planOf(chain, rest, faults.size(), time), faults, null, null, sharesClasses, isStopped);
    List<Attempt> probes = run.story().repeater().probes();
    return Optional.of(run)
        .filter(any -> run.outcome() == Outcome.VIOLATED && !probes.isEmpty())
        .filter(any -> probes.getLast().isStuck() && run.sendsTheSame(probes.getLast()));
  }

  private StoryPlan planOf(Chain chain, Duration rest, int faults, Duration probeFor) {
    return first()
        .plan
        .withFault(Duration.ofNanos(chain.linkOf(0).trigger().timeNanos()), rest)
        .repeating(new Repeats(chain.attempt(), faults, probeFor));
  }

  private StoryRun run(StoryPlan plan) {
    return run(plan, null, sharesClasses);
  }

  private StoryRun run(StoryPlan plan, BooleanSupplier isInVain) {
    return run(
        plan,
        List.of(),
        null,
        null,
        sharesClasses,
        () -> isStopped.getAsBoolean() || isInVain.getAsBoolean());
  }

  private StoryRun run(StoryPlan plan, @Nullable Point point, boolean shares) {
    return run(
        plan, point == null ? List.of() : List.of(point.trigger()), point, null, shares, isStopped);
  }

  private StoryRun run(
      StoryPlan plan,
      List<Point.Trigger> faults,
      @Nullable Point point,
      @Nullable ChainWatch chain,
      boolean shares,
      BooleanSupplier stop) {
    boolean isIdle = plan.mode() == Mode.IDLE;
    String name = isIdle ? "the idle system" : "the story without a fault";
    return StoryRun.of(
        withClasses(system.scenarioOf(plan, faults), shares),
        plan,
        point,
        new StoryWatch(
            new StoryWatch.Setting(terms, isIdle ? null : background, start),
            chain,
            time -> listener.onTick(name, time)),
        stop);
  }

  private static Scenario withClasses(Scenario scenario, boolean shares) {
    return shares ? ClassSharing.in(scenario).orElse(scenario) : scenario;
  }
}
