package dev.cascade.study.explore;

import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.run.RunResultCopy;
import dev.cascade.run.UnsupportedScenarioException;
import dev.cascade.run.Verdict;
import dev.cascade.run.batch.Batch;
import dev.cascade.run.batch.Evaluation;
import dev.cascade.run.batch.Finished;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.batch.Variant;
import dev.cascade.run.diagram.FaultWords;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.Timing;
import dev.cascade.scenario.edit.ReducibleScenario;
import dev.cascade.schedule.Schedule;
import dev.cascade.schedule.ScheduleCounts;
import dev.cascade.schedule.Strategy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Shrinks a failing scenario: runs the candidates of a {@link ScenarioShrinker} within a budget.
 */
public final class RunShrinker implements ScenarioShrinker.Trial {
  private final Runner runner;
  private final ModelCatalog models;
  private final String property;
  private final Budget budget;

  private Schedule schedule = Schedule.RANDOM;
  private IntConsumer progress = runs -> {};
  private int runs;

  /**
   * Limits for shrinking, besides the runner's time limit.
   *
   * @param runs maximum number of runs
   * @param attempts seeds with which a candidate is tried until it fails
   */
  public record Budget(int runs, int attempts) {}

  /**
   * The smallest scenario that was found.
   *
   * @param text its file
   * @param gone descriptions of the removed or reduced parts
   * @param violation when its property is violated
   * @param runs number of runs used
   * @param isCutShort whether its runs or its time ran out, so that a smaller one may fail too
   * @param run its whole run; null if shrinking has not made that
   */
  public record Shrunk(
      String text,
      List<String> gone,
      Duration violation,
      int runs,
      boolean isCutShort,
      @Nullable RunResult run) {}

  /**
   * Prepares the search.
   *
   * @param property the property that must stay violated
   */
  public RunShrinker(Runner runner, ModelCatalog models, String property, Budget budget) {
    this.runner = runner;
    this.models = models;
    this.property = property;
    this.budget = budget;
  }

  /** Sets a listener that receives the number of runs so far, after each run. */
  public RunShrinker onProgress(IntConsumer listener) {
    progress = listener;
    return this;
  }

  /**
   * Shrinks a run.
   *
   * @param text the run's self-contained scenario file
   * @param violation when its property was violated
   */
  public Shrunk shrink(String text, Duration violation) {
    return shrink(text, violation, null);
  }

  /** The same, but it does not repeat a run whose result is known. */
  public Shrunk shrink(String text, Duration violation, @Nullable RunResult known) {
    ReducibleScenario before = ReducibleScenario.of(text);
    Scenario scenario = read(before);
    if (scenario.faults() != null) {
      return withFewerFaults(
          known == null
              ? Emulation.of(scenario).run()
              : RunResultCopy.of(known).scenario(scenario).build(),
          violation);
    }
    schedule = Objects.requireNonNullElse(scenario.timing().schedule(), Schedule.RANDOM);
    ScenarioShrinker.Failing smallest =
        new ScenarioShrinker(property, new ScenarioShrinker.Failing(before, violation), this)
            .shrink();
    ReducibleScenario after = smallest.scenario();
    return new Shrunk(
        after.text(), after.lessThan(before), smallest.violation(), runs, isOver(), null);
  }

  private Shrunk withFewerFaults(RunResult failing, Duration violation) {
    FaultShrinker shrinking = new FaultShrinker(runner, failing, property, budget.runs(), progress);
    RunResult smallest = shrinking.shrinkAndRepeat();
    runs = shrinking.runs();
    List<DrawnFault> left = DrawnSteps.of(smallest.scenario());
    List<String> words = new ArrayList<>();
    words.add("faults: %d → %d".formatted(DrawnSteps.of(failing.scenario()).size(), left.size()));
    FaultWords.ofDrawn(smallest).forEach(fault -> words.add("  " + fault));
    return new Shrunk(
        smallest.scenario().merged(),
        words,
        Objects.requireNonNullElse(smallest.firstViolation(property), violation),
        runs,
        isOver(),
        smallest);
  }

  private Scenario read(ReducibleScenario candidate) {
    return new ScenarioReader(models)
        .read(new ScenarioSource("the shrunk scenario", candidate.text()), Overrides.NONE)
        .scenario();
  }

  @Override
  public boolean isOver() {
    return runs >= budget.runs() || runner.isStopped() || runner.isOutOfTime();
  }

  @Override
  public ScenarioShrinker.@Nullable Failing of(ReducibleScenario candidate) {
    RunResult failing;
    try {
      failing = firstFailing(read(candidate));
    } catch (ScenarioException | UnsupportedScenarioException invalid) {
      return null; // the candidate refers to a removed part
    }
    Duration violation = failing == null ? null : failing.firstViolation(property);
    if (failing == null || violation == null) {
      return null;
    }
    ScheduleCounts counts = failing.recording().schedule();
    if (counts != null && schedule.strategy() != Strategy.RANDOM) {
      schedule = schedule.steps((int) Math.max(1, counts.messages()));
    }
    Timing timing = failing.scenario().timing();
    Schedule used = timing.schedule();
    boolean isPlain = used == null || used.strategy() == Strategy.RANDOM;
    return new ScenarioShrinker.Failing(
        candidate.chosen(timing.seed(), isPlain ? null : used), violation);
  }

  /** Tries the candidate with its own seed and schedule, then with the seeds 1, 2 and so on. */
  private @Nullable RunResult firstFailing(Scenario candidate) {
    Schedule own = Objects.requireNonNullElse(candidate.timing().schedule(), Schedule.RANDOM);
    Schedule others = schedule.strategy() == Strategy.RANDOM ? schedule : schedule.seed(null);
    Variant variant =
        new Variant(
            "a smaller scenario",
            attempt ->
                Emulation.of(
                    attempt == 0
                        ? candidate.schedule(own)
                        : candidate.seed(attempt).schedule(others)));
    List<Long> attempts = Runner.seeds(0, Math.min(budget.attempts(), budget.runs() - runs));
    try (Batch<Verdict> batch = runner.start(List.of(variant), attempts, Evaluation.VERDICT)) {
      for (Finished<Verdict> run : batch) {
        progress.accept(++runs);
        if (SearchRun.hits(run.result(), List.of(property)).contains(property)) {
          return run.result();
        }
      }
    }
    return null;
  }
}
