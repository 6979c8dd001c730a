package dev.cascade.study.sweep;

import dev.cascade.analysis.harm.Tolls;
import dev.cascade.node.SteppedLoad;
import dev.cascade.property.PropertySpec;
import dev.cascade.random.DurationText;
import dev.cascade.run.Emulation;
import dev.cascade.run.batch.Evaluation;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.batch.Variant;
import dev.cascade.run.result.Toll;
import dev.cascade.scenario.Metadata;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.Timing;
import dev.cascade.study.StudyException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Does the runs of a {@link SweepPlan}: a grid, a search for edges, or a staircase. */
public final class Sweeper {
  /** Divides the scenario's duration to give the time per level; a guess at the settling time. */
  private static final int LEVEL_PART = 4;

  private final Emulation base;
  private final SweepPlan plan;
  private final String command;
  private final Scenario scenario;
  private final List<String> properties;

  private Consumer<Sweep> onRun = run -> {};
  private int planned;
  private int runs;

  /**
   * Prepares a sweep.
   *
   * @param base the emulation to vary, with its mitigations and options
   * @param command the command that repeats the sweep, for its files; may be empty
   * @throws StudyException if the scenario lacks what the plan names, or a Secret would be shown
   */
  public Sweeper(Emulation base, SweepPlan plan, String command) {
    this.base = base;
    this.plan = plan;
    this.command = command;
    this.scenario = scenario(plan.first());
    plan.varied().forEach(levels -> levels.requireNoSecret(base.file()));
    StudyException.requireKnown("measurement", plan.measures(), scenario.measurements().keySet());
    this.properties = properties();
  }

  private Scenario scenario(List<SweptValue> levels) {
    return variant(levels).emulation().apply(0).scenario();
  }

  private Variant variant(List<SweptValue> levels) {
    Variant variant = Variant.with(base, plan.settings(levels));
    String name =
        IntStream.range(0, levels.size())
            .mapToObj(i -> plan.varied().get(i).path() + "=" + levels.get(i))
            .collect(Collectors.joining(" "));
    return new Variant(name, variant.settings(), variant.emulation());
  }

  private List<String> properties() {
    List<String> all = scenario.properties().stream().map(PropertySpec::name).toList();
    StudyException.requireKnown("property", plan.properties(), all);
    List<String> asked = plan.properties().isEmpty() ? all : plan.properties();
    if (plan.down()) {
      List<String> states = Staircase.judged(scenario).stream().map(PropertySpec::name).toList();
      asked = asked.stream().filter(states::contains).toList();
    }
    boolean hasUsers =
        !plan.down()
            && scenario.topology().stream().anyMatch(entry -> entry.model() instanceof SteppedLoad);
    if (asked.isEmpty() && ((plan.measures().isEmpty() && !hasUsers) || plan.until() != null)) {
      throw new StudyException(
          "The scenario has no property to judge%s. Maybe --measure?%s"
              .formatted(
                  plan.down() ? " at a level" : "",
                  scenario.measurements().isEmpty()
                      ? ""
                      : " It has " + String.join(", ", scenario.measurements().keySet()) + "."));
    }
    return asked;
  }

  /** Sets a listener that receives each finished run as a sweep of that run alone. */
  public Sweeper onRun(Consumer<Sweep> listener) {
    onRun = listener;
    return this;
  }

  /** Does the runs; if the runner is stopped, the sweep has those that finished. */
  public Sweep run(Runner runner) {
    planned = 0;
    runs = 0;
    if (plan.down()) {
      return staircase(runner);
    }
    String until = plan.until();
    if (until == null) {
      return sweep(points(runner, plan.grid()), List.of(), 0, runner);
    }
    Levels levels = plan.varied().get(0);
    List<Point> points =
        new EdgeSearch(levels, until, new LinkedHashSet<>(properties))
            .points(some -> points(runner, some.stream().map(List::of).toList()));
    long gridRuns = levels.gridOf(finest(points, levels, until)) * plan.seeds().size();
    return sweep(points, List.of(), gridRuns, runner);
  }

  /** Runs levels with all seeds; levels without a run are omitted. */
  private List<Point> points(Runner runner, List<List<SweptValue>> grid) {
    // All levels are read before the first run, so that an invalid one fails early.
    List<Variant> variants = grid.stream().map(this::variant).toList();
    planned += variants.size() * plan.seeds().size();
    List<List<RunOutcome>> outcomes =
        runner.run(
            variants,
            plan.seeds(),
            Evaluation.of(Toll.class, (variant, result) -> Tolls.of(result)),
            run -> {
              RunOutcome outcome = RunOutcome.of(run.result(), run.value());
              finished(List.of(new Point(grid.get(run.index()), List.of(outcome))), List.of());
              return outcome;
            });
    return IntStream.range(0, grid.size())
        .filter(i -> !outcomes.get(i).isEmpty())
        .mapToObj(i -> new Point(grid.get(i), outcomes.get(i)))
        .toList();
  }

  /** Returns the width of the narrowest edge found, or the requested tolerance if there is none. */
  private double finest(List<Point> points, Levels levels, String until) {
    List<SweptValue> coarse = levels.coarse();
    return properties.stream()
        .flatMap(property -> Edge.of(points, property).stream())
        .mapToDouble(Edge::width)
        .min()
        .orElseGet(() -> levels.tolerance(until, coarse.get(coarse.size() - 1)));
  }

  private Sweep staircase(Runner runner) {
    Levels levels = plan.varied().get(0);
    Staircase staircase =
        Staircase.of(
            levels, levels.all().stream().map(level -> scenario(List.of(level))).toList(), hold());
    Emulation emulation = Emulation.of(staircase.scenario()).options(base.options());
    planned += plan.seeds().size();
    List<Staircase.Ways> ways =
        runner
            .run(
                List.of(Variant.of("up and down", emulation)),
                plan.seeds(),
                Evaluation.of(Staircase.Ways.class, (variant, result) -> staircase.look(result)),
                run -> {
                  List<Staircase.Ways> one = List.of(run.value());
                  finished(staircase.points(one, true), staircase.points(one, false));
                  return run.value();
                })
            .get(0);
    return ways.isEmpty()
        ? sweep(List.of(), List.of(), 0, runner)
        : sweep(staircase.points(ways, true), staircase.points(ways, false), 0, runner);
  }

  private Duration hold() {
    Timing timing = scenario.timing();
    Duration hold =
        Objects.requireNonNullElse(plan.hold(), timing.duration().dividedBy(LEVEL_PART));
    if (hold.compareTo(timing.sampling().multipliedBy(2)) < 0) {
      throw new StudyException(
          "The --hold (%s) must be at least two ticks (%s each)."
              .formatted(DurationText.format(hold), DurationText.format(timing.sampling())));
    }
    return hold;
  }

  private void finished(List<Point> points, List<Point> down) {
    runs++;
    onRun.accept(new Sweep(asked(0), points, down, 1, false, null));
  }

  private Sweep sweep(List<Point> points, List<Point> down, long gridRuns, Runner runner) {
    boolean isComplete = runs == planned && !runner.isStopped();
    return new Sweep(asked(gridRuns), points, down, runs, isComplete, best(points));
  }

  private @Nullable BestSetting best(List<Point> points) {
    Conditions conditions = new Conditions(points);
    if (points.size() < 2 || !conditions.hasLoads()) {
      return null;
    }
    List<Integer> settings =
        IntStream.range(0, plan.varied().size())
            .filter(parameter -> !conditions.areChangedBy(parameter, this::scenario))
            .boxed()
            .toList();
    return settings.isEmpty() ? null : BestSetting.of(points, settings, properties);
  }

  private Sweep.Asked asked(long gridRuns) {
    Metadata metadata = scenario.metadata();
    return new Sweep.Asked(
        metadata.name(),
        Objects.requireNonNullElse(metadata.title(), metadata.name()),
        command,
        plan.varied().stream().map(Levels::path).toList(),
        plan.seeds(),
        plan.measures(),
        properties,
        Objects.requireNonNullElse(plan.until(), ""),
        gridRuns);
  }
}
