package dev.cascade.study.explore;

import dev.cascade.engine.check.Usage;
import dev.cascade.fault.FaultKind;
import dev.cascade.fault.FaultSpace;
import dev.cascade.fault.FaultSpaceCopy;
import dev.cascade.run.Design;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.run.RunResultCopy;
import dev.cascade.run.Verdict;
import dev.cascade.run.batch.Batch;
import dev.cascade.run.batch.Evaluation;
import dev.cascade.run.batch.Finished;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.batch.Variant;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.DrawnFaultCopy;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Shrinks the drawn faults of a failing run: fewer, on fewer hosts, and shorter. All else stays,
 * and no fault is moved, so the result is within the limits that the system was said to survive.
 * With fewer replicas or other settings a correct protocol could fail, too.
 */
public final class FaultShrinker {
  /** The default budget with whole programs: five minutes for a broker that needs 6 s a run. */
  public static final int PROGRAM_RUNS = 50;

  /** Runs that new draws leave of the budget, for shrinking what they find. */
  private static final int RESERVE = 60;

  /** Halvings of a length: a factor of 256. */
  private static final int HALVINGS_MAX = 8;

  /**
   * New draws for each fault beyond two, where runs are costly; a guess at what a reader would wait
   * for.
   */
  private static final int COSTLY_DRAWS = 4;

  /** No fault is halved to less than this where runs are costly: it would read no better. */
  private static final Duration COSTLY_LENGTH_MIN = Duration.ofMillis(500);

  /** The least budget that can take higher counts back. */
  private static final int RUNS_FOR_MORE = 20;

  /** The count of stalls while others are removed: four times the most that is drawn. */
  private static final int MANY_THREADS = 64;

  /** The seeds and faults that have been run, at most one for each run of the budget. */
  private final Set<List<Object>> tried = new LinkedHashSet<>();

  private final Runner runner;
  private final String check;
  private final int budget;
  private final IntConsumer progress;
  private RunResult smallest;
  private BooleanSupplier isOutOfTime = () -> false;
  private int runs;
  private boolean sharesClasses;

  /** The smallest run with its recording, if there is one already. */
  private @Nullable RunResult whole;

  /**
   * Prepares the search.
   *
   * @param check the check or property that must stay violated
   * @param budget the maximum number of runs
   */
  public FaultShrinker(
      Runner runner, RunResult failing, String check, int budget, IntConsumer progress) {
    this.runner = runner;
    this.smallest = failing.withDrawnSteps();
    this.check = check;
    this.budget = budget;
    this.progress = progress;
  }

  /** Ends it early, once a condition is true. */
  public FaultShrinker until(BooleanSupplier condition) {
    isOutOfTime = condition;
    return this;
  }

  /** Returns the smallest failing run, perhaps without its recording. */
  public RunResult shrink() {
    RunResult failing = smallest;
    if (!faults().isEmpty() && !isOver() && ClassSharing.in(failing.scenario()).isPresent()) {
      whole = withSharedClasses(failing);
      if (whole != null) {
        return whole;
      }
      smallest = failing;
      tried.clear();
      runs = 0;
    }
    return reduce();
  }

  /**
   * Shrinks a run that had shared classes, and repeats the result with fresh ones. Returns that
   * repeat, or null if it differs.
   */
  public @Nullable RunResult shrinkAndConfirm() {
    sharesClasses = true;
    RunResult shared = faults().isEmpty() ? smallest : reduce();
    RunResult fresh = runOnce(shared.scenario());
    return isSame(shared, fresh) ? fresh : null;
  }

  private static boolean isSame(RunResult shared, RunResult fresh) {
    return ClassSharing.difference(shared, fresh).isEmpty();
  }

  /** Returns the smallest failing run with its recording. */
  public RunResult shrinkAndRepeat() {
    Scenario scenario = shrink().scenario();
    return whole != null ? whole : runOnce(scenario);
  }

  /** Returns null unless shared classes show the violation, and fresh ones confirm the result. */
  private @Nullable RunResult withSharedClasses(RunResult failing) {
    List<DrawnFault> given = faults();
    sharesClasses = true;
    RunResult shared = accept(given) ? reduce() : null;
    sharesClasses = false;
    if (shared == null) {
      return null;
    }
    RunResult fresh = faults().equals(given) ? failing : runOnce(shared.scenario());
    return isSame(shared, fresh) ? fresh : null;
  }

  /** Runs a scenario in this thread. */
  public static RunResult runOnce(Scenario scenario) {
    try (Emulation one = Emulation.of(scenario)) {
      return one.run();
    }
  }

  private RunResult reduce() {
    if (budget >= RUNS_FOR_MORE) {
      holdMore();
    }
    do {
      Halving.leaveOut(this::faults, some -> accept(without(faults(), some)), this::isOver);
    } while (faults().size() > 1 && drawFewer());
    for (int i = 0; i < faults().size(); i++) {
      weaken(i);
    }
    Halving.leaveOut(this::faults, some -> accept(without(faults(), some)), this::isOver);
    return smallest;
  }

  /** The number of runs so far. */
  public int runs() {
    return runs;
  }

  private List<DrawnFault> faults() {
    return DrawnSteps.of(smallest.scenario());
  }

  /**
   * A fault may be needed only because it shifts the moment that a later one must hit. So this
   * searches other seeds, with fewer faults of the kinds that are left.
   */
  private boolean drawFewer() {
    Scenario scenario = smallest.scenario();
    FaultSpace space = Objects.requireNonNull(scenario.faults());
    List<FaultKind.Type> used = faults().stream().map(DrawnFault::kind).toList();
    FaultSpace fewer =
        FaultSpaceCopy.of(space)
            .kinds(space.kinds().stream().filter(kind -> used.contains(kind.kind())).toList())
            .perRun(used.size() - 1)
            .draw(true)
            .build();
    int count =
        (budget - RESERVE - runs) / (used.size() > 3 ? 1 : 4); // few are easy to read already
    if (Design.hasCostlyRuns(scenario)) {
      count = Math.min(count, COSTLY_DRAWS * (used.size() - 2));
    }
    return count > 0
        && fewer.drawsAny()
        && accept(
            DrawnSteps.drawing(scenario, fewer), Runner.seeds(scenario.timing().seed() + 1, count));
  }

  private void weaken(int index) {
    Supplier<DrawnFault> fault = () -> faults().get(index);
    Halving.leaveOut(
        () -> fault.get().hosts(),
        some ->
            some.size() < fault.get().hosts().size()
                && accept(
                    index,
                    DrawnFaultCopy.of(fault.get()).hosts(without(fault.get().hosts(), some))),
        this::isOver);
    Halving.leaveOut(
        () -> fault.get().against(),
        some ->
            some.size() < fault.get().against().size()
                && accept(
                    index,
                    DrawnFaultCopy.of(fault.get()).against(without(fault.get().against(), some))),
        this::isOver);
    holdFewer(index);
    boolean waits =
        fault.get().kind().isOfPrograms() && fault.get().kind() != FaultKind.Type.DNS_FAILURE;
    for (int i = 0; i < HALVINGS_MAX && !waits; i++) {
      Duration half = Duration.ofMillis(fault.get().length().toMillis() / 2);
      boolean isShort =
          Design.hasCostlyRuns(smallest.scenario())
              ? half.compareTo(COSTLY_LENGTH_MIN) < 0
              : half.isZero();
      if (isShort || !accept(index, DrawnFaultCopy.of(fault.get()).length(half))) {
        break;
      }
    }
  }

  /**
   * Removing one stall shifts the threads that race at another. With more threads to hold, that
   * race is likely to recur.
   */
  private void holdMore() {
    Predicate<DrawnFault> isStall = fault -> fault.kind() == FaultKind.Type.THREAD_STALL;
    boolean isLimited =
        Objects.requireNonNull(smallest.scenario().faults()).kinds().stream()
            .anyMatch(kind -> kind.kind() == FaultKind.Type.THREAD_STALL && kind.longest() != null);
    if (!isLimited && faults().stream().filter(isStall).count() > 1) {
      var unused =
          accept(
              faults().stream()
                  .map(
                      fault -> isStall.test(fault) ? withCount(fault, MANY_THREADS).build() : fault)
                  .toList());
    }
  }

  private static DrawnFaultCopy withCount(DrawnFault stall, int count) {
    return DrawnFaultCopy.of(stall)
        .aim(DrawnFault.Aim.at(Objects.requireNonNull(stall.aim().place()), count));
  }

  /** Bisects the count of a stall, so that its last thread is the one that matters. */
  private void holdFewer(int index) {
    int tooFew = 0;
    DrawnFault.Aim aim = faults().get(index).aim();
    for (int enough = aim.count(); enough - tooFew > 1; ) {
      int count = tooFew == 0 && enough == aim.count() ? 1 : (tooFew + enough) / 2;
      if (accept(index, withCount(faults().get(index), count))) {
        enough = count;
      } else {
        tooFew = count;
      }
    }
  }

  private static <T> List<T> without(List<T> all, List<T> some) {
    return all.stream().filter(one -> !some.contains(one)).toList();
  }

  private boolean accept(int index, DrawnFaultCopy weaker) {
    List<DrawnFault> faults = new ArrayList<>(faults());
    faults.set(index, weaker.build());
    return accept(faults);
  }

  private boolean accept(List<DrawnFault> faults) {
    Scenario scenario = smallest.scenario();
    return tried.add(List.of(scenario.timing().seed(), faults))
        && accept(DrawnSteps.fixed(scenario, faults), List.of(scenario.timing().seed()));
  }

  /** Keeps the first run of a candidate that fails. */
  private boolean accept(Scenario candidate, List<Long> seeds) {
    if (isOver()) {
      return false;
    }
    Variant variant =
        Variant.of(
            "fewer faults",
            Emulation.of(sharesClasses ? ClassSharing.in(candidate).orElseThrow() : candidate));
    try (Batch<Verdict> batch = runner.start(List.of(variant), seeds, Evaluation.VERDICT)) {
      for (Finished<Verdict> run : batch) {
        progress.accept(++runs);
        if (run.result().firstViolation(check) != null
            && SearchRun.of(run.result()).failed() == null
            && isWithinLimits(run.result())) {
          RunResult found = run.result();
          List<DrawnFault> faults =
              candidate.drawsFaults()
                  ? found.findings().checks().drawn()
                  : DrawnSteps.of(candidate);
          Scenario withAllKinds = DrawnSteps.fixed(smallest.scenario().seed(run.seed()), faults);
          smallest = RunResultCopy.of(found).scenario(withAllKinds).build();
          return true;
        }
        if (isOutOfTime.getAsBoolean()) {
          break;
        }
      }
    }
    return false;
  }

  private static boolean isWithinLimits(RunResult run) {
    return run.findings().checks().usage().stream()
        .noneMatch(one -> one.topic() == Usage.Topic.EXCESS);
  }

  private boolean isOver() {
    return isOutOfTime.getAsBoolean()
        || runs >= budget
        || runner.isStopped()
        || runner.isOutOfTime();
  }
}
