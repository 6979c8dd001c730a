package dev.cascade.study.story;

import dev.cascade.engine.story.Attempt;
import dev.cascade.engine.story.Readings.Reading;
import dev.cascade.engine.story.Repeats;
import dev.cascade.engine.story.RunningStory;
import dev.cascade.engine.story.StoryPlan;
import dev.cascade.engine.story.StoryPlan.Mode;
import dev.cascade.node.HostInfo;
import dev.cascade.node.RollingRestart;
import dev.cascade.random.DurationText;
import dev.cascade.study.story.StoryRun.Outcome;
import dev.cascade.study.story.state.EndStates;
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
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which runs a story needs: those without a fault, and those of a point or a chain. */
final class StorySearch {
  /** The idle run outlasts the others by a fault and a restart; a guess. */
  private static final Duration IDLE_MARGIN = Duration.ofSeconds(70);

  private final StoryRunner runner;
  private final StoryTerms terms;
  private final Listener listener;
  private final QuickStart quickStart;
  private final Map<Mode, StoryRun> listings = new EnumMap<>(Mode.class);
  private final List<Point> points = new ArrayList<>();

  /** The run without a fault that has looked ahead. */
  private @Nullable StoryRun farRun;

  private @Nullable EndStates states;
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
    this(new StoryRunner(system, terms, listener, isStopped, null), terms, listener);
  }

  private StorySearch(StoryRunner runner, StoryTerms terms, Listener listener) {
    this.runner = runner;
    this.terms = terms;
    this.listener = listener;
    this.quickStart = new QuickStart(this, listener);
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
            ? runner.differenceWithFresh(first)
            : Optional.empty();
    if (difference.isEmpty()) {
      return first;
    }
    listener.warn(
        "The story begins again with fresh classes, which are slower. " + difference.get());
    runner.takeFreshClasses();
    return listOnce(isParallel);
  }

  private StoryRun listOnce(boolean isParallel) {
    listings.clear();
    points.clear();
    StoryPlan idlePlan =
        terms
            .planOf(Mode.IDLE)
            .resting(RunningStory.REST.plus(terms.lookAhead()).plus(IDLE_MARGIN));
    CompletableFuture<StoryRun> idleRun = StoryRunner.begin(() -> runner.run(idlePlan), isParallel);
    CompletableFuture<Background> ofIdle =
        idleRun.handle(
            (run, failed) -> failed == null ? run.watch.background() : Background.UNKNOWN);
    BooleanSupplier isInVain =
        () ->
            idleRun.isDone()
                && (idleRun.isCompletedExceptionally()
                    || idleRun.join().outcome() != Outcome.HOLDS);
    runner.compareWith(ofIdle::join);
    StoryRun far =
        isInVain.getAsBoolean()
            ? null
            : runner.run(terms.planOf(Mode.AS_WRITTEN).lookingAhead(terms.lookAhead()), isInVain);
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
    runner.compareWith(() -> whole);

    if (isParallel) {
      quickStart.prepareBeside(StoryPoints.stepsOf(far.watch, terms).size());
    }
    Duration rest = restFor(far.need);
    boolean learnsStates = terms.endStates() && !runner.isPrepared();
    StoryPlan variedPlan =
        terms.planOf(Mode.VARIED).resting(rest).with(StoryPlan.Extra.SENDS_LATER, false);
    CompletableFuture<Optional<StoryRun>> variedRun =
        StoryRunner.begin(
            () -> Optional.of(variedPlan).filter(_ -> learnsStates).map(runner::run),
            isParallel && learnsStates);
    Optional<Reading> start = far.commonStart();
    start.ifPresent(runner::startFrom);
    Function<Mode, StoryPlan> plain =
        mode ->
            terms.planOf(mode).resting(rest).with(StoryPlan.Extra.KNOWS_START, start.isPresent());
    StoryRun first = runner.run(plain.apply(Mode.AS_WRITTEN));
    var _ = variedRun.handle((_, _) -> true).join();
    StoryRun varied = PointQueue.valueOf(variedRun).orElseThrow().orElse(null);
    StoryRun last = listed(first, () -> StoryMistakes.in(first, terms));
    if (last.outcome() == Outcome.HOLDS && first.story().hasPair()) {
      StoryRun swapped = runner.run(plain.apply(Mode.SWAPPED));
      last = listed(swapped, () -> StoryMistakes.inSwapped(swapped, first));
    }
    if (last.outcome() == Outcome.HOLDS && varied != null) {
      last = withStates(idle, varied);
    }
    if (last.outcome() != Outcome.HOLDS) {
      points.clear();
      return last;
    }
    runner.reviewWith(new Reviewer(terms.approvals(), states));
    return selectOnly().map(first::inconclusive).orElse(first);
  }

  /** Learns the expected end states. Returns the first run, unless the story cannot have any. */
  private StoryRun withStates(StoryRun idle, StoryRun varied) {
    if (!EndStates.isRead(varied.story())
        || (varied.outcome() == Outcome.REFUSED)
        || StoryMistakes.inAttempts(varied.story()).isPresent()) {
      return varied.outcome() != Outcome.HOLDS
          ? varied
          : varied.inconclusive(StoryMistakes.inAttempts(varied.story()).orElseThrow());
    }
    EndStates found =
        new EndStates(
            new EndStates.Plain(
                idle.story(),
                first().story(),
                varied.story(),
                Stream.ofNullable(listings.get(Mode.SWAPPED)).map(StoryRun::story).toList(),
                Optional.of(farRun().story()).filter(EndStates::isRead),
                time ->
                    listings.values().stream()
                        .map(run -> runner.run(run.plan.resting(time)).story())
                        .filter(story -> StoryMistakes.inAttempts(story).isEmpty())
                        .toList()),
            terms.approvals(),
            host -> terms.names(host.replaceFirst("-\\d+$", ""), host));
    states = found;
    return StoryMistakes.inStates(found, first().story())
        .map(first()::inconclusive)
        .orElse(first());
  }

  /** Empty unless the story compares them. */
  Optional<EndStates> states() {
    return Optional.ofNullable(states);
  }

  /** The plan from which those of faults are made. A request without an effect is left out. */
  private StoryPlan plainPlanOf(Mode mode) {
    return listingOf(mode).plan.with(StoryPlan.Extra.SENDS_LATER, sendsLater());
  }

  /** Whether each point ends with a later request. */
  boolean sendsLater() {
    return states != null && states.laterRequestHasEffect();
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
    StoryPlan plain = plainPlanOf(point.mode());
    StoryRun near = rest == null ? null : runner.run(plain.withFault(time, rest), point);
    if (near != null
        && (terms.lookAhead().isZero()
            || (near.outcome() != Outcome.HOLDS && near.outcome() != Outcome.VIOLATED))) {
      return near;
    }
    if (runner.isPrepared() && near != null && near.outcome() != Outcome.HOLDS) {
      return near; // the run from zero decides
    }
    StoryRun far = near;
    if (far == null || far.outcome() != Outcome.HOLDS || !far.need.isMet()) {
      StoryPlan ahead = plain.withFault(time, Duration.ZERO).lookingAhead(terms.lookAhead());
      far = runner.run(ahead, point);
      if (!hasWaitedLonger(far) || !far.need.isMet()) {
        return far;
      }
    }
    Duration needed = restFor(far.need);
    if (needed.toSeconds() >= far.need.had().toSeconds()) { // that would be the same run
      return far;
    }
    StoryRun early =
        near != null && needed.equals(rest)
            ? near
            : runner.run(plain.withFault(time, needed), point);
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
                StoryFailure.causeOf(far).indent(2).stripTrailing()));
  }

  /** See {@link StoryRunner#checked}. */
  StoryRun checked(StoryRun run) {
    return runner.checked(run, first());
  }

  boolean mustRepeat(StoryRun run) {
    return runner.mustRepeat(run);
  }

  /** See {@link StoryRunner#confirm}. */
  Optional<String> confirm() {
    return runner.confirm(first());
  }

  /** Starts and stops the system. */
  PreparedStart prepare() {
    return runner.prepare(terms.planOf(Mode.IDLE).resting(RunningStory.PATIENCE));
  }

  /** The way to begin runs from the disks of a first start. */
  QuickStart quickStart() {
    return quickStart;
  }

  /** Whether the first start changes so much that a later one may be quicker. */
  boolean canGainByPreparing(int changesMin) {
    return !terms.firstStart() && changesOfStart >= changesMin;
  }

  /**
   * Returns the same story from a prepared start, after its runs without a fault. It expects the
   * end states from zero.
   */
  StorySearch from(PreparedStart prepared) {
    StorySearch other = new StorySearch(runner.from(prepared), terms, Listener.NONE);
    other.states = states;
    var unused = other.listOnce(false);
    return other;
  }

  /** Makes the run of a chain. */
  StoryRun run(Chain chain, Duration rest) {
    StoryPlan plan = planOf(chain, rest, chain.isInOneTry() ? 1 : chain.faults(), Duration.ZERO);
    return runner.run(plan, new ChainWatch(chain, first()));
  }

  /**
   * Repeats the faults of a chain's run that has got stuck, as the steps of a scenario. Returns
   * that run if the attempt stays stuck after them, for the settling and for the time to look
   * ahead.
   */
  Optional<StoryRun> leakAfter(Chain chain, StoryRun stuck, Duration rest) {
    List<Point.Trigger> faults = Objects.requireNonNull(stuck.watch.chain()).triggers();
    Duration time = Collections.max(List.of(terms.lookAhead(), RunningStory.REST));
    StoryPlan plan = planOf(chain, rest, faults.size(), time);
    StoryRun run = runner.run(plan, faults);
    List<Attempt> probes = run.story().repeater().probes();
    return Optional.of(run)
        .filter(any -> run.outcome() == Outcome.VIOLATED && !probes.isEmpty())
        .filter(any -> probes.getLast().isStuck() && run.sendsTheSame(probes.getLast()));
  }

  /**
   * Repeats a run of {@link #leakAfter} with a restart after its faults. Returns its last probe.
   */
  Optional<Attempt> probeAfterKill(StoryRun stuck, List<Point.Trigger> faults) {
    long atNanos =
        stuck.story().repeater().tries().getLast().endNanos() + RunningStory.DOWNTIME.toNanos();
    Stream<Point.Trigger> kills =
        faults.stream()
            .map(fault -> StoryPoints.killOf(Objects.requireNonNull(fault.before())))
            .distinct()
            .map(kill -> new Point.Trigger(kill, atNanos, null));
    StoryRun run = runner.run(stuck.plan, Stream.concat(faults.stream(), kills).toList());
    return run.story().repeater().probes().reversed().stream().findFirst();
  }

  private StoryPlan planOf(Chain chain, Duration rest, int faults, Duration probeFor) {
    return plainPlanOf(Mode.AS_WRITTEN)
        .with(StoryPlan.Extra.RESENDS, terms.isRepeatable() && chain.isInOneTry())
        .withFault(Duration.ofNanos(chain.linkOf(0).trigger().timeNanos()), rest)
        .repeating(
            new Repeats(
                chain.attempt(),
                faults,
                chain.links().size(),
                Chain.pauseAfter(chain.linkOf(0), first(), rest),
                probeFor));
  }
}
