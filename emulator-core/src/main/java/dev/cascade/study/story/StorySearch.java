package dev.cascade.study.story;

import dev.cascade.engine.RunFailure;
import dev.cascade.engine.story.RunningStory;
import dev.cascade.engine.story.StoryPlan;
import dev.cascade.engine.story.StoryPlan.Mode;
import dev.cascade.node.HostInfo;
import dev.cascade.node.RollingRestart;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.Scenario;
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
  private final Map<Mode, StoryRun> listings = new EnumMap<>(Mode.class);
  private final List<Point> points = new ArrayList<>();
  private Background background = Background.UNKNOWN;

  /** The run without a fault that has looked ahead. */
  private @Nullable StoryRun farRun;

  private volatile boolean sharesClasses = true;
  private volatile boolean isConfirmed;

  /** Hears of a search, from any of its threads. */
  interface Listener {
    Listener NONE = new Listener() {};

    default void warn(String warning) {}

    /** Tells the emulated time of a run. */
    default void onTick(String run, long timeNanos) {}
  }

  StorySearch(StorySystem system, StoryTerms terms, Listener listener, BooleanSupplier isStopped) {
    this.system = system;
    this.terms = terms;
    this.listener = listener;
    this.isStopped = isStopped;
  }

  /** Makes the runs without a fault. Returns the one that does not hold, or else the first. */
  StoryRun list() {
    StoryRun first = listOnce();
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
    return listOnce();
  }

  private StoryRun listOnce() {
    listings.clear();
    points.clear();
    background = Background.UNKNOWN;
    StoryRun idle =
        run(planOf(Mode.IDLE).resting(RunningStory.REST.plus(terms.lookAhead()).plus(IDLE_MARGIN)));
    if (idle.outcome() != Outcome.HOLDS) {
      return idle;
    }
    background = idle.watch.background();

    StoryRun far = run(planOf(Mode.AS_WRITTEN).lookingAhead(terms.lookAhead()));
    farRun = far;
    if (far.outcome() != Outcome.HOLDS && !hasWaitedLonger(far)) {
      return far;
    }
    Optional<String> failure = StoryMistakes.inAttempts(far.story());
    if (far.outcome() == Outcome.HOLDS && failure.isPresent()) {
      return far.inconclusive(failure.get());
    }
    background = background.with(far.watch.late().lasting(far.story()));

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
    // Such a run had begun before the change to fresh classes.
    boolean isDistrusted = !sharesClasses && ClassSharing.in(run.result().scenario()).isEmpty();
    boolean mustRepeat =
        run.outcome() == Outcome.REFUSED
            || (run.outcome() == Outcome.VIOLATED && (!isConfirmed || isDistrusted));
    if (!mustRepeat || !canRepeat(run)) {
      return run;
    }
    StoryRun fresh = run(run.plan, run.point, false);
    String difference = differenceOf(run, fresh).orElse(null);
    if (difference == null) {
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
    isConfirmed |= difference.isEmpty();
    return difference;
  }

  private StoryRun run(StoryPlan plan) {
    return run(plan, null, sharesClasses);
  }

  private StoryRun run(StoryPlan plan, @Nullable Point point, boolean shares) {
    Scenario scenario = system.scenarioOf(plan, point);
    boolean isIdle = plan.mode() == Mode.IDLE;
    String name =
        point != null
            ? "point " + point.number()
            : isIdle ? "the idle system" : "the story without a fault";
    return StoryRun.of(
        shares ? ClassSharing.in(scenario).orElse(scenario) : scenario,
        plan,
        point,
        new StoryWatch(terms, background, isIdle, time -> listener.onTick(name, time)),
        isStopped);
  }
}
