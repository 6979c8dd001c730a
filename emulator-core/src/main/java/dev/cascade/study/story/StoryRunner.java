package dev.cascade.study.story;

import dev.cascade.engine.RunFailure;
import dev.cascade.engine.story.Readings.Reading;
import dev.cascade.engine.story.StoryPlan;
import dev.cascade.engine.story.StoryPlan.Mode;
import dev.cascade.run.remote.RunPool;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.Timing;
import dev.cascade.study.explore.ClassSharing;
import dev.cascade.study.story.StoryRun.Outcome;
import dev.cascade.study.story.StorySearch.Listener;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the runs of one story. They share their classes; a repeat with fresh ones checks that, of
 * the first violation or else of the first run.
 */
final class StoryRunner {
  private final StorySystem system;
  private final StoryTerms terms;
  private final Listener listener;
  private final BooleanSupplier isStopped;

  /** Null if its runs begin from zero. */
  private final @Nullable PreparedStart start;

  private volatile Supplier<Background> background = () -> Background.UNKNOWN;
  private volatile @Nullable Reviewer reviewer;
  private volatile @Nullable Reading knownStart;
  private volatile boolean sharesClasses = true;
  private volatile boolean isConfirmed;
  private volatile boolean hasRepeatedViolation;

  StoryRunner(
      StorySystem system,
      StoryTerms terms,
      Listener listener,
      BooleanSupplier isStopped,
      @Nullable PreparedStart start) {
    this.system = system;
    this.terms = terms;
    this.listener = listener;
    this.isStopped = isStopped;
    this.start = start;
  }

  /** Returns one whose runs begin from a prepared start. */
  StoryRunner from(PreparedStart prepared) {
    StoryRunner other = new StoryRunner(system, terms, Listener.NONE, isStopped, prepared);
    other.sharesClasses = sharesClasses;
    return other;
  }

  boolean isPrepared() {
    return start != null;
  }

  /** Sets what later runs take for idle work. They wait for it only when they need it. */
  void compareWith(Supplier<Background> idleWork) {
    background = idleWork;
  }

  /** Sets the stores before the first attempt, for the runs that do not read them. */
  void startFrom(Reading reading) {
    knownStart = reading;
  }

  /** Sets who judges the runs with faults. */
  void reviewWith(Reviewer next) {
    reviewer = next;
  }

  void takeFreshClasses() {
    sharesClasses = false;
  }

  /** Begins a run on a thread of its own, or makes it in this one. */
  static <T> CompletableFuture<T> begin(Supplier<T> run, boolean isParallel) {
    if (!isParallel) {
      return CompletableFuture.completedFuture(run.get());
    }
    try (RunPool pool = RunPool.here(1)) {
      return CompletableFuture.supplyAsync(
          run,
          job -> {
            var unused =
                pool.submitHere(
                    () -> {
                      job.run();
                      return job;
                    });
          });
    }
  }

  /** Starts and stops the system. */
  PreparedStart prepare(StoryPlan plan) {
    return PreparedStart.of(
        withClasses(reseeded(system.scenarioOf(plan, List.of()), 1), sharesClasses),
        terms,
        isStopped);
  }

  StoryRun run(StoryPlan plan) {
    return run(plan, null, sharesClasses);
  }

  StoryRun run(StoryPlan plan, Point point) {
    return run(plan, point, sharesClasses);
  }

  StoryRun run(StoryPlan plan, ChainWatch chain) {
    return run(plan, List.of(), null, chain, sharesClasses, isStopped);
  }

  StoryRun run(StoryPlan plan, List<Point.Trigger> faults) {
    return run(plan, faults, null, null, sharesClasses, isStopped);
  }

  StoryRun run(StoryPlan plan, BooleanSupplier isInVain) {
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
    Scenario scenario = system.scenarioOf(plan, faults);
    StoryRun run =
        StoryRun.of(
            withClasses(plan.mode() == Mode.VARIED ? reseeded(scenario, 2) : scenario, shares),
            plan,
            point,
            new StoryWatch(
                new StoryWatch.Setting(terms, isIdle ? null : background, start),
                chain,
                time -> listener.onTick(name, time)),
            stop);
    if (plan.has(StoryPlan.Extra.KNOWS_START)) {
      run.story().readings().takeStart(Objects.requireNonNull(knownStart));
    }
    Reviewer judge = reviewer;
    return judge == null || (point == null && chain == null) ? run : judge.review(run);
  }

  private static Scenario reseeded(Scenario scenario, long bits) {
    Timing timing = scenario.timing();
    return DrawnSteps.seeded(
        scenario, timing.seed() ^ bits, Objects.requireNonNull(timing.schedule()));
  }

  private static Scenario withClasses(Scenario scenario, boolean shares) {
    return shares ? ClassSharing.in(scenario).orElse(scenario) : scenario;
  }

  /**
   * Returns that run, or its inconclusive form if a repeat with fresh classes differs. If only
   * shared classes are refused, it returns the repeat, and later points have fresh classes too.
   */
  StoryRun checked(StoryRun run, StoryRun first) {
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
    } else if (run.outcome() != Outcome.REFUSED || confirm(first).isPresent()) {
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
  Optional<String> confirm(StoryRun first) {
    return isConfirmed
        ? Optional.empty()
        : differenceWithFresh(first).map(StoryRunner::sharingProblem);
  }

  private static String sharingProblem(String difference) {
    return difference
        + "\nMaybe give the programs classes(FRESH)? If that does not help, they read something from outside the emulation.";
  }

  Optional<String> differenceWithFresh(StoryRun shared) {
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
}
