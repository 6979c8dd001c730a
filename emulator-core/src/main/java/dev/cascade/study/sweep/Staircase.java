package dev.cascade.study.sweep;

import dev.cascade.metrics.Readings;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.node.SteppedLoad;
import dev.cascade.property.Expression;
import dev.cascade.property.Judgement;
import dev.cascade.property.PropertySpec;
import dev.cascade.property.Result;
import dev.cascade.property.Vocabulary;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.study.StudyException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A load that goes up in steps and down again within one run, so that each level on the way down
 * begins in the state that the levels above have left: the hysteresis of the system. The method is
 * switched off; the load is the only cause.
 */
public final class Staircase {
  private final Scenario base;
  private final List<SweptValue> levels;
  private final Duration hold;
  private final List<TopologyEntry<?>> topology = new ArrayList<>();

  private Staircase(Scenario base, List<SweptValue> levels, Duration hold) {
    this.base = base;
    this.levels = levels;
    this.hold = hold;
  }

  /**
   * A staircase.
   *
   * @param scenarios the scenario at each level
   * @param hold how long each level lasts
   * @throws StudyException if the parameter is not the rate of loads and nothing else
   */
  static Staircase of(Levels varied, List<Scenario> scenarios, Duration hold) {
    Staircase staircase = new Staircase(scenarios.get(0), varied.all(), hold);
    boolean variesAny = false;
    for (TopologyEntry<?> entry : staircase.base.topology()) {
      boolean varies =
          scenarios.stream()
              .anyMatch(other -> !isSame(entry, other.entry(entry.name()).orElse(null)));
      try {
        staircase.topology.add(varies ? staircase.inSteps(entry, scenarios) : entry);
      } catch (IllegalArgumentException wrong) {
        throw notARate(varied, String.valueOf(wrong.getMessage()));
      }
      variesAny |= varies;
    }
    if (!variesAny) {
      throw notARate(varied, "no load");
    }
    return staircase;
  }

  private static boolean isSame(TopologyEntry<?> entry, @Nullable TopologyEntry<?> other) {
    return other != null
        && entry.config().equals(other.config())
        && entry.replicas() == other.replicas();
  }

  @SuppressWarnings("unchecked") // a model steps through its own type of configuration
  private <C> TopologyEntry<C> inSteps(TopologyEntry<C> entry, List<Scenario> scenarios) {
    List<C> steps = new ArrayList<>();
    Class<C> type = entry.model().configType();
    for (int step = 0; step < 2 * levels.size() - 1; step++) {
      TopologyEntry<?> there = scenarios.get(place(step)).entry(entry.name()).orElse(null);
      if (!(entry.model() instanceof SteppedLoad<?>)
          || there == null
          || !type.isInstance(there.config())
          || there.replicas() != entry.replicas()) {
        throw new IllegalArgumentException("(" + entry.name() + ")");
      }
      steps.add(type.cast(there.config()));
    }
    C config = ((SteppedLoad<C>) entry.model()).inSteps(entry.name(), steps, hold);
    return new TopologyEntry<>(
        entry.name(), entry.model(), config, entry.replicas(), entry.zones(), entry.labels());
  }

  private static StudyException notARate(Levels varied, String changed) {
    return new StudyException(
        ("With --down only the rate of a load can be varied, and (%s) is not one: it changes %s."
                + " Maybe load.NAME.rate?")
            .formatted(varied.path(), changed));
  }

  /** How long a run takes. */
  Duration duration() {
    return hold.multipliedBy(2L * levels.size() - 1);
  }

  /** Returns the scenario to run, with staged loads and steps that never fire. */
  Scenario scenario() {
    return base.staged(topology, duration(), never(base.method()), never(base.rollbacks()));
  }

  /**
   * Moves steps past the end of the run. They must stay because properties may refer to their
   * events.
   */
  private List<MethodStep> never(List<MethodStep> steps) {
    return steps.stream()
        .map(
            step ->
                new MethodStep(step.name(), new MethodStep.At(duration().plusDays(1)), step.deed()))
        .toList();
  }

  /** Which level a step has: up to the last, then down. */
  private int place(int step) {
    return step < levels.size() ? step : 2 * levels.size() - 2 - step;
  }

  /** A run's steps, up and down; the highest is in both. */
  public record Ways(List<RunOutcome> up, List<RunOutcome> down) {}

  /** Evaluates a run at the end of each level. */
  Ways look(RunResult result) {
    Vocabulary words = MetricVocabulary.vocabulary(result.scenario());
    List<RunOutcome> all = new ArrayList<>();
    for (int step = 0; step < 2 * levels.size() - 1; step++) {
      all.add(outcome(result, words, step));
    }
    List<RunOutcome> down = new ArrayList<>(all.subList(levels.size() - 1, all.size()));
    Collections.reverse(down);
    return new Ways(all.subList(0, levels.size()), down);
  }

  private RunOutcome outcome(RunResult result, Vocabulary words, int step) {
    SeriesStore store = result.recording().series();
    long end = hold.toNanos() * (step + 1);
    boolean reached = result.end().virtualTime().toNanos() >= end;
    int tick = store.tickAtOrBefore(end);
    // Expressions without their own window use the second half of the level.
    Readings readings = new Readings(store, end - hold.toNanos() / 2);
    Map<String, Result> properties = new LinkedHashMap<>();
    for (PropertySpec property : judged(result.scenario())) {
      properties.put(property.name(), judge(property, words, readings, tick));
    }
    Map<String, @Nullable Double> measurements = new LinkedHashMap<>();
    result
        .scenario()
        .measurements()
        .forEach(
            (name, text) ->
                measurements.put(
                    name, Expression.number(text, words).measureOrNull(readings, tick)));
    return new RunOutcome(
        result.scenario().timing().seed(),
        result.end().ending().word(),
        reached,
        properties,
        measurements,
        result.recording().traceHash());
  }

  /** Returns the properties that test a state; events cannot be attributed to a level. */
  public static List<PropertySpec> judged(Scenario scenario) {
    return scenario.properties().stream()
        .filter(property -> property.mode() != PropertySpec.Mode.SOMETIMES)
        .filter(property -> !property.expression().contains("event("))
        .toList();
  }

  private static Result judge(
      PropertySpec property, Vocabulary words, Readings readings, int tick) {
    boolean isNever = property.mode() == PropertySpec.Mode.NEVER;
    Judgement judgement =
        Expression.condition(property.expression(), words).judgeOrDoubt(readings, tick);
    return switch (isNever ? judgement.best() : judgement.worst()) {
      case TRUE -> isNever ? Result.VIOLATED : Result.HOLDS;
      case FALSE -> isNever ? Result.HOLDS : Result.VIOLATED;
      case UNKNOWN -> Result.UNKNOWN;
    };
  }

  /** Runs as points, one for each level. */
  List<Point> points(List<Ways> runs, boolean up) {
    List<Point> points = new ArrayList<>();
    for (int i = 0; i < levels.size(); i++) {
      int place = i;
      points.add(
          new Point(
              List.of(levels.get(i)),
              runs.stream().map(run -> (up ? run.up() : run.down()).get(place)).toList()));
    }
    return points;
  }
}
