package dev.cascade.study.explore;

import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.batch.Runner;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.schedule.Schedule;
import dev.cascade.schedule.ScheduleCounts;
import dev.cascade.schedule.Strategy;
import dev.cascade.search.Plan;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
    /** Its time limit has passed. */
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
   * @param firstHit the brief result of the first deviating run; null without one
   */
  public record Outcome(Tally tally, End end, Coverage coverage, @Nullable RunResult firstHit) {}

  /**
   * Where a search begins and ends.
   *
   * @param runs the most new runs; those that a file asks for come on top
   * @param enough number of deviating runs that ends the search; 0 for no limit
   * @param isOutOfTime asked after each new run
   * @param file keeps the search; null for none
   */
  public record Terms(
      long firstSeed,
      int runs,
      int enough,
      BooleanSupplier isOutOfTime,
      @Nullable SearchFile file) {}

  /** Returns the search with as many steps in its schedule as a pilot run has messages. */
  public Search withMeasuredSteps(long number) {
    Strategy strategy = schedule.strategy();
    Schedule pilot =
        strategy == Strategy.PCT
            ? new Schedule(strategy, 1, 1, null, schedule.scope())
            : Schedule.RANDOM.scope(schedule.scope());
    Scenario calm = scenario.drawsFaults() ? DrawnSteps.fixed(scenario, List.of()) : scenario;
    try (Emulation emulation =
        new Search(calm, pilot, properties, seed).emulation(new Plan(number, List.of()))) {
      ScheduleCounts counts = emulation.run().recording().schedule();
      long messages = counts == null ? 1 : Math.min(Integer.MAX_VALUE, counts.messages());
      return new Search(scenario, schedule.steps((int) Math.max(1, messages)), properties, seed);
    }
  }

  /** The scenario of one run. */
  public Scenario variant(Plan plan) {
    return scenario.seed(seedOf(plan)).schedule(scheduleOf(plan));
  }

  /** The seed of one run's scenario. */
  public long seedOf(Plan plan) {
    return seed == null ? plan.seed() : seed;
  }

  /** The schedule of one run. */
  public Schedule scheduleOf(Plan plan) {
    Schedule seeded = seed == null ? schedule : schedule.seed(plan.seed());
    return plan.branches().isEmpty() ? seeded : seeded.branches(plan.branches());
  }

  /** A property that is not sought must not end a run before the sought one is violated. */
  RunOptions options() {
    boolean seeksAll =
        properties.isEmpty()
            || scenario.properties().stream().allMatch(one -> properties.contains(one.name()));
    return RunOptions.DEFAULT.failFast(seeksAll);
  }

  /** Makes one of its runs again, in this thread. */
  public RunResult repeat(Plan plan) {
    try (Emulation again = emulation(plan)) {
      return again.run();
    }
  }

  private Emulation emulation(Plan plan) {
    return Emulation.of(variant(plan)).options(options());
  }

  /**
   * Runs until enough runs deviate or a limit is reached.
   *
   * @param progress receives the tally after each run
   */
  public Outcome run(Runner runner, Terms terms, Consumer<Tally> progress) {
    return run(runner, null, terms, progress);
  }

  /** The same, with another runner after the first run, unless that is null. */
  public Outcome run(
      Runner runner, @Nullable Supplier<Runner> later, Terms terms, Consumer<Tally> progress) {
    return new SearchLoop(this, runner, later, terms, progress).run();
  }
}
