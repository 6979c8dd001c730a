package dev.cascade.study.sweep;

import dev.cascade.fault.Target;
import dev.cascade.run.result.Toll;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.scenario.config.RecordWriter;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.TreeHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Tells the conditions of an experiment from the settings of its system. Less load, a weaker fault,
 * a shorter run or a laxer property does less harm, but is no better setting.
 */
final class Conditions {
  /** Keys of a load that say how its clients behave, not how much they ask for. */
  private static final List<String> CLIENT_SETTINGS = List.of("timeout", "retries", "pick", "dns");

  private final List<Point> points;

  /** Names of the entries that have sent requests as users. */
  private final Set<String> loads = new TreeSet<>();

  Conditions(List<Point> points) {
    this.points = points;
    for (Point point : points) {
      for (RunOutcome outcome : point.outcomes()) {
        Toll toll = outcome.toll();
        if (toll != null && toll.requests() > 0) {
          toll.loads().forEach(load -> loads.add(load.name()));
        }
      }
    }
  }

  boolean hasLoads() {
    return !loads.isEmpty();
  }

  /**
   * Whether the levels of a parameter differ in their conditions.
   *
   * @param scenarios gives the scenario at a level of each parameter
   */
  boolean areChangedBy(int parameter, Function<List<SweptValue>, Scenario> scenarios) {
    List<SweptValue> first = points.get(0).at();
    List<Object> original = of(scenarios.apply(first));
    return points.stream()
        .map(point -> point.at().get(parameter))
        .distinct()
        .skip(1)
        .anyMatch(
            level -> {
              List<SweptValue> at = new ArrayList<>(first);
              at.set(parameter, level);
              return !of(scenarios.apply(at)).equals(original);
            });
  }

  private List<Object> of(Scenario scenario) {
    return List.of(
        scenario.timing(),
        scenario.properties(),
        scenario.method().stream().filter(this::isCondition).map(Conditions::values).toList(),
        scenario.topology().stream()
            .filter(entry -> loads.contains(entry.name()))
            .map(Conditions::demand)
            .toList());
  }

  /** Faults and changes of a load are conditions; repairs and operators' actions are settings. */
  private boolean isCondition(MethodStep step) {
    if (step.deed() instanceof MethodStep.Inject inject) {
      return !inject.fault().repairs();
    }
    Target target = null;
    if (step.deed() instanceof MethodStep.Operate<?, ?> operate) {
      target = operate.target();
    } else if (step.deed() instanceof MethodStep.Configure configure) {
      target = configure.target();
    }
    return target != null && target.name() != null && loads.contains(target.name());
  }

  /** A step without its action's code, which is never equal to that of another scenario. */
  private static List<Object> values(MethodStep step) {
    return step.deed() instanceof MethodStep.Operate<?, ?> operate
        ? List.of(step.trigger(), operate.target(), operate.action().name(), operate.parameters())
        : List.of(step.trigger(), step.deed());
  }

  private static List<Object> demand(TopologyEntry<?> load) {
    List<Object> demand = new ArrayList<>(List.of(load.name(), load.replicas()));
    if (RecordWriter.write(load.config()) instanceof Tree.Mapping config) {
      config
          .entries()
          .forEach(
              (key, entry) -> {
                if (!CLIENT_SETTINGS.contains(key)) {
                  demand.add(key + "=" + TreeHash.of(entry.value()));
                }
              });
    }
    return demand;
  }
}
