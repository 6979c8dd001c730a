package dev.cascade.testkit;

import static dev.cascade.study.explore.FaultShrinking.runOnce;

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
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.Section;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.schedule.Schedule;
import dev.cascade.schedule.Strategy;
import dev.cascade.study.explore.CheckedSearch;
import dev.cascade.study.explore.FaultShrinking;
import dev.cascade.study.explore.Look;
import dev.cascade.study.explore.OutsideCheck;
import dev.cascade.study.explore.Repeatability;
import dev.cascade.study.explore.Search;
import dev.cascade.study.explore.Tally;
import dev.cascade.text.Wrapping;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A search for faults under which a system fails. Beside the invariants that are given here, it
 * checks the scenario's properties, the assertions in its actors, and the operations that its
 * clients record. Nothing runs before {@link #holdsIn}, {@link #failsIn} or {@link #holdsWith}.
 */
public final class FaultSearchAssert {
  /** Runs for shrinking: seconds for a small protocol. */
  private static final int SHRINK_RUNS = 1000;

  private static final int RUNS_PER_LINE = 5;

  private final Emulation emulation;
  private final @Nullable Runner runner;
  private final List<Invariant> invariants = new ArrayList<>();
  private final FaultSpaceCopy space;
  private Schedule schedule;
  private boolean countsMessages;
  private int shrinkRuns;

  FaultSearchAssert(Emulation emulation, List<FaultKind> kinds, @Nullable Runner runner) {
    Scenario scenario = emulation.scenario();
    this.emulation = emulation;
    this.runner = runner;
    this.shrinkRuns = Design.runsPrograms(scenario) ? FaultShrinking.PROGRAM_RUNS : SHRINK_RUNS;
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

  /** Limits the runs for shrinking; 1000 by default, and 50 with JVM programs. */
  public FaultSearchAssert shrinkingIn(int runs) {
    shrinkRuns = runs;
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
    System.out.println(
        SearchFailure.covered(
            Objects.requireNonNullElse(RunningTest.name(), "The search") + " holds",
            passing(runs)));
  }

  /** Returns the outcome of a search that holds, or throws. */
  Search.Outcome passing(int runs) {
    CheckedSearch search = checkedSearch();
    Search.Outcome outcome = run(search, runs);
    if (!outcome.tally().hits().isEmpty()) {
      throw SearchFailure.of(shrunk(search, outcome));
    }
    Look first = outcome.tally().first();
    if (first != null) {
      requireRepeat(search, first, () -> search.repeat(first.seed()));
    }
    requireNoGap(outcome, runs);
    return outcome;
  }

  /** Asserts that the search finds a violation in at most this many runs, as for a planted bug. */
  public Counterexample failsIn(int runs) {
    CheckedSearch search = checkedSearch();
    Search.Outcome outcome = run(search, runs);
    if (outcome.tally().hits().isEmpty()) {
      throw new AssertionError(
          SearchFailure.covered("Expected a violation, but found none", outcome));
    }
    return shrunk(search, outcome);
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
      RunResult run = runOnce(search.variant(seed));
      new Warnings().printAll(OutsideCheck.isolationWarnings(run));
      requireHolds(scenario, run, faults);
      return outside.warningsOf(run);
    }
  }

  private static void requireHolds(Scenario scenario, RunResult run, String... faults) {
    List<String> hits = Look.hits(run, List.of());
    if (!hits.isEmpty()) {
      throw SearchFailure.of(
          new Counterexample(hits.get(0), 0, List.of(faults), violating(run, hits.get(0))));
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
    new Warnings().printAll(run.findings().checks().unused());
    new Warnings().printDoubtsOf(run);
  }

  private Emulation prepared(FaultSpace faults) {
    Emulation checked =
        invariants.isEmpty()
            ? emulation
            : emulation.with(new TestInvariants(List.copyOf(invariants)).entry());
    return checked.with(ScenarioPatch.EMPTY.set(Section.SURVIVES.key, faults));
  }

  private CheckedSearch checkedSearch() {
    Scenario scenario = prepared(space.build()).scenario();
    Search search = new Search(scenario, schedule, List.of(), null);
    return new CheckedSearch(
        countsMessages ? search.withMeasuredSteps(scenario.timing().seed()) : search,
        warning -> new Warnings().printAll(List.of(warning)));
  }

  private Search.Outcome run(CheckedSearch search, int runs) {
    if (runs < 1) {
      throw new IllegalArgumentException("At least one run is needed, not " + runs + ".");
    }
    List<Long> seeds = Runner.seeds(search.plain().scenario().timing().seed(), runs);
    Search.Outcome outcome =
        search.run(
            one -> {
              Search.Outcome made =
                  runner()
                      .followedBy(new Warnings(), on -> one.run(on, seeds, 1, this::printProgress));
              if (made.end() == Search.End.FOUND) {
                printProgress(made.tally());
              }
              return made;
            },
            () -> false);
    new Warnings().printAll(outcome.coverage().isolationWarnings());
    Look failed = outcome.tally().failed();
    if (failed != null) {
      throw new FailedRun(Objects.requireNonNull(failed.failed()).withDrawnSteps())
          .failure("A run of the search failed.");
    }
    new Warnings().printAll(outcome.coverage().unused());
    return outcome;
  }

  /** A search of whole programs takes minutes, and so does the repeat of a violation. */
  private void printProgress(Tally tally) {
    if (!Design.runsPrograms(emulation.scenario())) {
      return;
    }
    if (!tally.hits().isEmpty()) {
      Wrapping.ofLines(
              "Run %d violates \"%s\". The search now checks and shrinks it."
                  .formatted(tally.runs(), tally.hits().get(0).hits().get(0)))
          .forEach(System.out::println);
    } else if (tally.runs() % RUNS_PER_LINE == 0) {
      System.out.println("No violation in " + tally.runs() + " runs so far.");
    }
  }

  /** Behaviors and invariants may share the test's fields, so by default they run in its thread. */
  private Runner runner() {
    return runner != null ? runner : Runner.inCallingThread();
  }

  private static void requireRepeat(CheckedSearch search, Look first, Supplier<RunResult> repeat) {
    search
        .repeatProblem(first, repeat)
        .ifPresent(
            problem -> {
              throw new AssertionError(String.join("\n", Wrapping.ofLines(problem)));
            });
  }

  private static void requireNoGap(Search.Outcome outcome, int runs) {
    List<String> gaps = new ArrayList<>(outcome.coverage().gaps());
    if (outcome.tally().runs() < runs) {
      gaps.add("The runner ended before all %d runs were done.".formatted(runs));
    } else if (gaps.isEmpty() && outcome.tally().unjudged() == runs) {
      gaps.add(
          "Each run is inconclusive. Maybe see why with assertThat(emulation.run()).passes()?");
    }
    if (!gaps.isEmpty()) {
      throw new AssertionError(
          String.join("\n", Wrapping.ofLines(String.join("\n", gaps)))
              + "\n"
              + SearchFailure.covered("Nothing was violated", outcome));
    }
  }

  private Counterexample shrunk(CheckedSearch search, Search.Outcome outcome) {
    Look hit = outcome.tally().hits().get(0);
    String name = hit.hits().get(0);
    // A violated property ends a run of the search early, which changes its hash.
    boolean isWhole = search.plain().scenario().properties().isEmpty();
    RunResult found =
        violating(
            isWhole ? search.repeat(hit.seed()) : runOnce(search.plain().variant(hit.seed())),
            name);
    requireRepeat(search, hit, () -> isWhole ? found : search.repeat(hit.seed()));
    FaultShrinking shrinking = new FaultShrinking(runner(), found, name, shrinkRuns, runs -> {});
    RunResult last = shrinking.shrinkAndRepeat();
    Scenario smallest = last.scenario();
    if (shrinkRuns > 0 && shrinking.runs() >= shrinkRuns && !DrawnSteps.of(smallest).isEmpty()) {
      Warnings.print(
          RunningTest.name(),
          "Shrinking stopped at its limit, so fewer or smaller faults may suffice. Maybe raise shrinkingIn(%d)?"
              .formatted(shrinkRuns));
    }
    return new Counterexample(
        name,
        outcome.tally().runs(),
        DrawnSteps.of(smallest).stream().map(DrawnFault::yaml).toList(),
        violating(last, name));
  }

  /** Returns a run that has a violation to shrink and draw, or throws what is wrong with it. */
  private static RunResult violating(RunResult run, String violated) {
    if (run.firstViolation(violated) == null && Look.hits(run, List.of()).contains(violated)) {
      throw new FailedRun(run)
          .failure("\"%s\" is not as the scenario expects.".formatted(violated));
    }
    if (run.firstViolation(violated) == null) {
      throw new FailedRun(run)
          .failure(
              "\"%s\" was violated, but not when that run was repeated. %s"
                  .formatted(violated, Repeatability.CAUSES));
    }
    return run;
  }
}
