package dev.cascade.testkit;

import dev.cascade.engine.agent.SharedState;
import dev.cascade.engine.check.ProgramModel;
import dev.cascade.random.DurationText;
import dev.cascade.run.Design;
import dev.cascade.run.RunResult;
import dev.cascade.run.WallClock;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.remote.RunPool;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.study.explore.CheckedSearch;
import dev.cascade.study.explore.Coverage;
import dev.cascade.study.explore.FaultShrinker;
import dev.cascade.study.explore.Repeatability;
import dev.cascade.study.explore.Search;
import dev.cascade.study.explore.SearchFile;
import dev.cascade.study.explore.SearchRun;
import dev.cascade.study.explore.SearchVerdict;
import dev.cascade.text.Wrapping;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs the search of one assertion within its budgets, checks it, and shrinks what it finds. */
final class AssertedSearch implements AutoCloseable {
  /**
   * A limit on runs.
   *
   * @param time on the wall clock; null for any
   */
  record Budget(int runs, @Nullable Duration time) {
    Budget {
      if (time != null && (time.isNegative() || time.isZero())) {
        throw new IllegalArgumentException(
            "The time (%s) must be longer than zero.".formatted(time));
      }
    }

    /** Starts the clock, and returns the test for its end. */
    BooleanSupplier start() {
      WallClock clock = new WallClock();
      return () -> time != null && clock.elapsed().compareTo(time) >= 0;
    }
  }

  private final Warnings warnings = new Warnings();
  private final SearchProgress progress =
      new SearchProgress(new WallClock()::elapsed, System.out::println);
  private final CheckedSearch search;
  private final Scenario scenario;
  private final Budget budget;
  private final Budget shrinking;
  private final @Nullable Path folder;
  private Runner runner;
  private final boolean ownsRunner;

  /** The time for repeats with other clocks, which begins when the runs end. */
  private BooleanSupplier isCheckOver = () -> false;

  private BooleanSupplier isShrinkingOver = () -> false;
  private int shrinkRuns;

  AssertedSearch(
      Search plain,
      Budget budget,
      Budget shrinking,
      @Nullable Path folder,
      @Nullable Runner given) {
    if (budget.runs() < 1) {
      throw new IllegalArgumentException("At least one run is needed, not " + budget.runs() + ".");
    }
    this.search = new CheckedSearch(plain, this::warn).shrinkingBy(this::shrinker);
    this.scenario = plain.scenario();
    this.budget = budget;
    this.shrinking = shrinking;
    this.folder = folder;
    this.ownsRunner =
        given == null && (budget.time() != null || (budget.runs() > 2 && isWorthCores(scenario)));
    this.runner = given != null ? given : Runner.inCallingThread();
  }

  /** The lines that parallel runs print would be mixed in the test's consumer. */
  private static boolean isWorthCores(Scenario scenario) {
    return Design.runsPrograms(scenario)
        && scenario.topology().stream().noneMatch(AssertedSearch::showsLines);
  }

  private static <C> boolean showsLines(TopologyEntry<C> entry) {
    return entry.model() instanceof ProgramModel<C> model && model.showsLines(entry.config());
  }

  /** The first run has initialized the test's classes, whose fields can now be read. */
  private Runner afterFirstRun() {
    runner.close();
    runner = onFreeCores(scenario).listener(warnings);
    return runner;
  }

  private static Runner onFreeCores(Scenario scenario) {
    Optional<String> shared = sharedStateOf(scenario);
    if (shared.isPresent()) {
      Wrapping.ofLines(
              "The search uses one thread, as its runs share %s. If no run changes that, put .on(Runner.onAllCores()) before under()."
                  .formatted(shared.get()))
          .forEach(System.out::println);
      return Runner.inCallingThread();
    }
    return Runner.on(RunPool.here(fittingThreads(scenario)));
  }

  /** The runs of real programs that can be made at once. */
  static int threadsFor(Scenario scenario) {
    return isWorthCores(scenario) && sharedStateOf(scenario).isEmpty()
        ? fittingThreads(scenario)
        : 1;
  }

  /** Names what its runs share, so that they cannot be made at once or elsewhere. */
  static Optional<String> sharedStateOf(Scenario scenario) {
    boolean isIsolated =
        Design.ownEntries(scenario).isEmpty()
            && Design.runsPrograms(scenario)
            && scenario.topology().stream()
                .allMatch(entry -> Design.runsProgram(entry) || !entry.model().hasCostlyRuns());
    return new SharedState(scenario.topology()).find(isIsolated);
  }

  private static int fittingThreads(Scenario scenario) {
    int cores = Runtime.getRuntime().availableProcessors();
    return Design.hasCostlyRuns(scenario) ? Math.min(cores, RunPool.costlyRunsInHeap()) : cores;
  }

  private void warn(String warning) {
    warnings.printAll(List.of(warning));
  }

  /** Returns the outcome of a search that holds, or throws. */
  Search.Outcome passing() {
    Search.Outcome outcome = run(false);
    SearchVerdict verdict = search.judge(outcome);
    if (verdict.kind() == SearchVerdict.Kind.VIOLATED) {
      throw SearchFailure.of(shrunk(outcome, verdict));
    }
    requireRepeat(verdict);
    requireNoGap(outcome, verdict);
    return outcome;
  }

  /** Repeats a run for its log, saves it, and returns the lines with its paths. */
  List<String> keep(SearchRun run) {
    return new FailedRun(search.repeat(run.plan()).withDrawnSteps()).keep();
  }

  /** Returns the violation of a search that fails, or throws. */
  Counterexample failing() {
    Search.Outcome outcome = run(true);
    if (outcome.tally().hits().isEmpty()) {
      throw new AssertionError(
          SearchFailure.covered("Expected a violation, but found none", outcome));
    }
    return shrunk(outcome, search.judge(outcome));
  }

  private Search.Outcome run(boolean expectsViolation) {
    Search.Outcome outcome =
        search.run(one -> attempt(one, expectsViolation), () -> isCheckOver.getAsBoolean());
    SearchRun failed = outcome.tally().failed();
    if (failed != null) {
      throw new FailedRun(Objects.requireNonNull(failed.failed()).withDrawnSteps())
          .failure("A run of the search failed.");
    }
    warnings.printAll(outcome.coverage().unused());
    if (budget.time() != null) {
      outcome
          .coverage()
          .note(
              new Coverage.Line(
                  "time",
                  "%s, on %s"
                      .formatted(
                          DurationText.format(budget.time()),
                          runner.size() == 1 ? "one thread" : runner.size() + " threads")));
    }
    return outcome;
  }

  private Search.Outcome attempt(Search one, boolean expectsViolation) {
    String name =
        Objects.requireNonNullElse(RunningTest.name(), "search") + " " + scenario.metadata().name();
    Search.Terms terms =
        new Search.Terms(
            scenario.timing().seed(),
            budget.runs(),
            1,
            budget.start(),
            folder == null ? null : new SearchFile(folder, name, this::warn));
    Search.Outcome outcome =
        runner.followedBy(
            warnings,
            on ->
                one.run(
                    on,
                    ownsRunner ? this::afterFirstRun : null,
                    terms,
                    tally -> progress.searched(tally.runs())));
    if (outcome.end() == Search.End.FOUND) {
      progress.found(outcome, expectsViolation);
    }
    if (budget.time() != null) {
      isCheckOver = new Budget(0, budget.time().dividedBy(5).plusNanos(1)).start();
    }
    return outcome;
  }

  private static void requireRepeat(SearchVerdict verdict) {
    if (verdict.repeatProblem() != null) {
      throw new AssertionError(String.join("\n", Wrapping.ofLines(verdict.repeatProblem())));
    }
  }

  private void requireNoGap(Search.Outcome outcome, SearchVerdict verdict) {
    List<String> gaps = new ArrayList<>(verdict.gaps());
    if (verdict.kind() == SearchVerdict.Kind.INTERRUPTED
        || (outcome.end() == Search.End.TIME && (budget.time() == null || runner.isOutOfTime()))) {
      gaps.add(
          budget.time() == null
              ? "The runner ended before all %d runs were done.".formatted(budget.runs())
              : "The runner ended before the time was over.");
    } else if (gaps.isEmpty() && verdict.kind() == SearchVerdict.Kind.INCONCLUSIVE) {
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

  private FaultShrinker shrinker(RunResult found, String name) {
    isShrinkingOver = shrinking.start();
    shrinkRuns = 0;
    return new FaultShrinker(
            runner,
            found,
            name,
            shrinking.runs(),
            runs -> {
              shrinkRuns = runs;
              progress.shrunk(runs);
            })
        .until(isShrinkingOver);
  }

  private Counterexample shrunk(Search.Outcome outcome, SearchVerdict verdict) {
    SearchRun hit = Objects.requireNonNull(verdict.run());
    String name = hit.hits().get(0);
    RunResult last =
        search.shrunk(
            hit,
            found -> {
              RunResult violating = violating(found, name);
              requireRepeat(verdict);
              return violating;
            });
    List<DrawnFault> faults = DrawnSteps.of(last.scenario());
    boolean isOutOfRuns = shrinkRuns >= shrinking.runs();
    if (shrinking.runs() > 0
        && !faults.isEmpty()
        && (isOutOfRuns || isShrinkingOver.getAsBoolean())) {
      Warnings.print(
          RunningTest.name(),
          "Shrinking stopped at its limit, so fewer or smaller faults may suffice. Maybe raise %s?"
              .formatted(
                  isOutOfRuns ? "shrinkingIn(%d)".formatted(shrinking.runs()) : "shrinkingFor"));
    }
    return new Counterexample(
        name,
        outcome.tally().runs(),
        faults.stream().map(DrawnFault::yaml).toList(),
        violating(last, name));
  }

  @Override
  public void close() {
    if (ownsRunner) {
      runner.close();
    }
  }

  /** Returns a run that has a violation to shrink and draw, or throws what is wrong with it. */
  static RunResult violating(RunResult run, String violated) {
    if (run.firstViolation(violated) == null && SearchRun.hits(run, List.of()).contains(violated)) {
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
