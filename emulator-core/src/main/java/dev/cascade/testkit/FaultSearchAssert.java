package dev.cascade.testkit;

import static dev.cascade.study.explore.FaultShrinker.runOnce;

import dev.cascade.fault.FaultKind;
import dev.cascade.fault.FaultSpace;
import dev.cascade.fault.FaultSpaceCopy;
import dev.cascade.node.Invariant;
import dev.cascade.node.World;
import dev.cascade.run.Checks;
import dev.cascade.run.Design;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import dev.cascade.run.batch.Runner;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.Section;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.schedule.Schedule;
import dev.cascade.schedule.Strategy;
import dev.cascade.search.Plan;
import dev.cascade.study.explore.FaultShrinker;
import dev.cascade.study.explore.OutsideCheck;
import dev.cascade.study.explore.Search;
import dev.cascade.study.explore.SearchRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A search for faults under which a system fails. Beside the invariants that are given here, it
 * checks the scenario's properties, the assertions in its actors, and the operations that its
 * clients record. Nothing runs before an ending such as {@link #holdsFor} or {@link #holdsWith}.
 */
public final class FaultSearchAssert {
  /** Runs for shrinking: seconds for a small protocol. */
  private static final int SHRINK_RUNS = 1000;

  private final Emulation emulation;
  private final @Nullable Runner runner;
  private final List<Invariant> invariants = new ArrayList<>();
  private final FaultSpaceCopy space;
  private Schedule schedule;
  private boolean countsMessages;
  private @Nullable Integer shrinkRuns;
  private @Nullable Duration shrinkTime;
  private @Nullable Path folder;

  FaultSearchAssert(Emulation emulation, List<FaultKind> kinds, @Nullable Runner runner) {
    Scenario scenario = emulation.scenario();
    this.emulation = emulation;
    this.runner = runner;

    this.schedule = Objects.requireNonNullElse(scenario.timing().schedule(), Schedule.RANDOM);
    this.space = FaultSpaceCopy.of(Objects.requireNonNullElse(scenario.faults(), FaultSpace.of()));
    if (!kinds.isEmpty()) {
      space.kinds(kinds).draw(true);
    }
  }

  /**
   * Limits the hosts that are paused, crashed, killed or cut off at the same time; all by default.
   */
  public FaultSearchAssert atOnce(int hosts) {
    space.atOnce(hosts);
    return this;
  }

  /** Limits the faults of one run; 24 by default. */
  public FaultSearchAssert perRun(int faults) {
    space.perRun(faults);
    return this;
  }

  /** Sets the longest wait for progress after the last fault; 30 % of the run by default. */
  public FaultSearchAssert progressWithin(Duration bound) {
    space.progressWithin(bound);
    return this;
  }

  /**
   * Limits the time of each recorded operation, also during faults. The pauses and stalls of its
   * own client do not count.
   */
  public FaultSearchAssert operationsWithin(Duration limit) {
    space.operationsWithin(limit);
    return this;
  }

  /**
   * Lets operations stop succeeding: for clients that end, or a system that promises only safety.
   */
  public FaultSearchAssert withoutProgress() {
    space.progress(false);
    return this;
  }

  /** Also searches the order of concurrent messages, by {@code pct} of this depth; 3 is usual. */
  public FaultSearchAssert reordered(int depth) {
    schedule = new Schedule(Strategy.PCT, depth, 1, null);
    countsMessages = true;
    return this;
  }

  /** Sets a schedule as {@code --schedule} takes it, such as the one in a failure's message. */
  public FaultSearchAssert scheduled(String text) {
    schedule = Schedule.parse(text);
    countsMessages = false;
    return this;
  }

  /** Limits the runs for shrinking; 1000 by default, and 50 with JVM programs or Pekko nodes. */
  public FaultSearchAssert shrinkingIn(int runs) {
    shrinkRuns = runs;
    return this;
  }

  /**
   * Limits the time for shrinking, on the wall clock; by default to that of the search, if it has
   * one.
   */
  public FaultSearchAssert shrinkingFor(Duration time) {
    shrinkTime = time;
    return this;
  }

  /**
   * Keeps what the search has reached in a folder. The next one repeats the earlier failures, and
   * goes on from there.
   */
  public FaultSearchAssert keptIn(Path newFolder) {
    folder = newFolder;
    return this;
  }

  /** Adds a condition that must be true after each publish, and when a process ends. */
  public FaultSearchAssert always(String name, Predicate<World> condition) {
    return add(Invariant.always(name, condition));
  }

  /** Adds a condition that some run must meet, to show that the search reaches a case. */
  public FaultSearchAssert sometimes(String name, Predicate<World> condition) {
    return add(Invariant.sometimes(name, condition));
  }

  /** Adds a condition that, after the last fault, is false for {@link #progressWithin} at most. */
  public FaultSearchAssert eventually(String name, Predicate<World> condition) {
    return add(Invariant.eventually(name, condition));
  }

  /**
   * Adds a condition that must be true at the end of each run. The clients should stop before, when
   * {@code env.isEnding()}.
   */
  public FaultSearchAssert atEnd(String name, Predicate<World> condition) {
    return add(Invariant.atEnd(name, condition));
  }

  /** Adds ready-made conditions, such as those of {@code MessageCheck}. */
  public FaultSearchAssert checking(Invariant... checks) {
    List.of(checks).forEach(this::add);
    return this;
  }

  private FaultSearchAssert add(Invariant invariant) {
    if (invariants.stream().anyMatch(one -> one.name().equals(invariant.name()))) {
      throw new IllegalArgumentException(
          "Two invariants have one name (%s).".formatted(invariant.name()));
    }
    invariants.add(invariant);
    return this;
  }

  /**
   * Asserts that nothing is violated in this many runs, from the emulation's seed on, and that they
   * have tested each check. Prints what they covered.
   */
  public void holdsIn(int runs) {
    try (AssertedSearch search = execution(runs, null)) {
      requirePass(search);
    }
  }

  /**
   * As {@link #holdsIn}, for a time on the wall clock. It uses all cores, unless the runs share
   * state.
   */
  public void holdsFor(Duration time) {
    try (AssertedSearch search = execution(Integer.MAX_VALUE, Objects.requireNonNull(time))) {
      requirePass(search);
    }
  }

  private static void requirePass(AssertedSearch search) {
    Search.Outcome outcome = search.passing();
    System.out.println(
        SearchFailure.covered(
            Objects.requireNonNullElse(RunningTest.name(), "The search") + " holds", outcome));
    outcome
        .coverage()
        .runWithMishap()
        .ifPresent(run -> search.keep(run).forEach(System.out::println));
  }

  /** Returns the outcome of a search that holds, or throws. */
  Search.Outcome passing(int runs) {
    try (AssertedSearch search = execution(runs, null)) {
      return search.passing();
    }
  }

  /** Asserts that the search finds a violation in at most this many runs, as for a planted bug. */
  public Counterexample failsIn(int runs) {
    try (AssertedSearch search = execution(runs, null)) {
      return search.failing();
    }
  }

  /** As {@link #failsIn}, with the time and the cores of {@link #holdsFor}. */
  public Counterexample failsWithin(Duration time) {
    try (AssertedSearch search = execution(Integer.MAX_VALUE, Objects.requireNonNull(time))) {
      return search.failing();
    }
  }

  /**
   * Asserts that nothing is violated in one run: the regression test for what a search has found.
   *
   * @param faults steps in YAML, as the failure's message has them
   */
  public void holdsWith(long seed, String... faults) {
    new Warnings().printAll(passingWith(seed, faults));
  }

  /** Returns the warnings about real clocks and threads in a run that holds, or throws. */
  List<String> passingWith(long seed, String... faults) {
    Scenario scenario =
        prepared(FaultSpaceCopy.of(space.build()).draw(false).build())
            .with(DrawnSteps.adding(List.of(faults)))
            .scenario();
    Search search = new Search(scenario, schedule, List.of(), null);
    try (OutsideCheck outside = new OutsideCheck(search)) {
      RunResult run = runOnce(search.variant(new Plan(seed, List.of())));
      requireHolds(scenario, run, faults);
      return outside.warningsOf(run);
    }
  }

  private static void requireHolds(Scenario scenario, RunResult run, String... faults) {
    List<String> hits = SearchRun.hits(run, List.of());
    if (!hits.isEmpty()) {
      throw SearchFailure.of(
          new Counterexample(
              hits.get(0), 0, List.of(faults), AssertedSearch.violating(run, hits.get(0))));
    }
    List<String> rare =
        scenario.invariants().stream()
            .filter(one -> one.mode() == Invariant.Mode.SOMETIMES)
            .map(Invariant::name)
            .toList();
    if (run.verdict() == Verdict.INCONCLUSIVE
        || !run.findings().checks().with(Checks.Outcome.UNTESTED).stream()
            .allMatch(check -> rare.contains(check.name()))) {
      throw new FailedRun(run).failure("Expected all checks to hold, but the run is inconclusive.");
    }
    run.findings().properties().forEach(new Warnings()::printNotesOf);
    new Warnings().printWarningsOf(run);
    new Warnings().printDoubtsOf(run);
  }

  private Emulation prepared(FaultSpace faults) {
    Emulation checked =
        invariants.isEmpty()
            ? emulation
            : emulation.with(new TestInvariants(List.copyOf(invariants)).entry());
    return checked.with(ScenarioPatch.EMPTY.set(Section.SURVIVES.key, faults));
  }

  private AssertedSearch execution(int runs, @Nullable Duration time) {
    Scenario scenario = prepared(space.build()).scenario();
    Search search = new Search(scenario, schedule, List.of(), null);
    int usual =
        shrinkTime == null && Design.hasCostlyRuns(scenario)
            ? FaultShrinker.PROGRAM_RUNS
            : SHRINK_RUNS;
    return new AssertedSearch(
        countsMessages ? search.withMeasuredSteps(scenario.timing().seed()) : search,
        new AssertedSearch.Budget(runs, time),
        new AssertedSearch.Budget(
            Objects.requireNonNullElse(shrinkRuns, usual), shrinkTime == null ? time : shrinkTime),
        folder,
        runner);
  }
}
