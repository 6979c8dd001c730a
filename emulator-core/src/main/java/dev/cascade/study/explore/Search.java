package dev.cascade.study.explore;

import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import dev.cascade.run.batch.Batch;
import dev.cascade.run.batch.Evaluation;
import dev.cascade.run.batch.Finished;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.batch.Variant;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.schedule.Schedule;
import dev.cascade.schedule.ScheduleCounts;
import dev.cascade.schedule.Strategy;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A search over seeds or schedules for a run in which a property deviates or a check is violated.
 * The seed also draws the faults, if the scenario names their kinds.
 *
 * @param scenario the scenario to run
 * @param schedule the schedule of all runs, without a seed of its own
 * @param properties properties to find a violation of; empty for any deviation
 * @param seed the scenario's seed, if only that of the schedule varies; null if the scenario's does
 */
public record Search(
    Scenario scenario, Schedule schedule, List<String> properties, @Nullable Long seed) {

  public Search {
    properties = List.copyOf(properties);
  }

  /** How a search ended. */
  public enum End {
    /** Enough runs deviated. */
    FOUND,
    /** All runs are done. */
    RUNS,
    /** The runner's time limit has passed. */
    TIME,
    /** The runner was stopped. */
    INTERRUPTED,
    /** A run failed from a defect. */
    FAILED;

    /** The name used in output. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The result of a search.
   *
   * @param tally statistics over its runs
   * @param end why it ended
   * @param coverage its faults and checks
   */
  public record Outcome(Tally tally, End end, Coverage coverage) {}

  /** Returns the search with as many steps in its schedule as a pilot run has messages. */
  public Search withMeasuredSteps(long number) {
    Strategy strategy = schedule.strategy();
    Schedule pilot =
        strategy == Strategy.PCT
            ? new Schedule(strategy, 1, 1, null, schedule.scope())
            : Schedule.RANDOM.scope(schedule.scope());
    Scenario calm = scenario.drawsFaults() ? DrawnSteps.fixed(scenario, List.of()) : scenario;
    try (Emulation emulation = new Search(calm, pilot, properties, seed).emulation(number)) {
      ScheduleCounts counts = emulation.run().recording().schedule();
      long messages = counts == null ? 1 : Math.min(Integer.MAX_VALUE, counts.messages());
      return new Search(scenario, schedule.steps((int) Math.max(1, messages)), properties, seed);
    }
  }

  /** The scenario of one run; the number seeds the run, or only its schedule. */
  public Scenario variant(long number) {
    return seed == null
        ? scenario.seed(number).schedule(schedule)
        : scenario.seed(seed).schedule(schedule.seed(number));
  }

  /** A property that is not sought must not end a run before the sought one is violated. */
  private RunOptions options() {
    boolean seeksAll =
        properties.isEmpty()
            || scenario.properties().stream().allMatch(one -> properties.contains(one.name()));
    return RunOptions.DEFAULT.failFast(seeksAll);
  }

  /** Makes one of its runs again, in this thread. */
  public RunResult repeat(long number) {
    try (Emulation again = emulation(number)) {
      return again.run();
    }
  }

  private Emulation emulation(long number) {
    return Emulation.of(variant(number)).options(options());
  }

  /**
   * Runs until enough runs deviate or a limit is reached.
   *
   * @param numbers the seeds to try, in order
   * @param enough number of deviating runs that ends the search; 0 for no limit
   * @param progress receives the tally after each run
   */
  public Outcome run(Runner runner, List<Long> numbers, int enough, Consumer<Tally> progress) {
    Tally tally = new Tally(enough);
    Coverage coverage = new Coverage(scenario, properties);
    // Variants of one emulation share the text that other JVMs get.
    Emulation base = Emulation.of(scenario.schedule(schedule)).options(options());
    List<Variant> variants =
        List.of(new Variant(Scenario.BASE, seed == null ? base::withSeed : this::emulation));
    try (Batch<Verdict> batch = runner.start(variants, numbers, Evaluation.VERDICT)) {
      for (Finished<Verdict> run : batch) {
        Look look = Look.of(run.result(), run.seed(), properties);
        coverage.add(run.result(), look);
        if (!tally.add(look)) {
          return new Outcome(tally, tally.failed() == null ? End.FOUND : End.FAILED, coverage);
        }
        progress.accept(tally);
      }
    }
    if (runner.isStopped()) {
      return new Outcome(tally, End.INTERRUPTED, coverage);
    }
    return new Outcome(tally, tally.runs() < numbers.size() ? End.TIME : End.RUNS, coverage);
  }
}
