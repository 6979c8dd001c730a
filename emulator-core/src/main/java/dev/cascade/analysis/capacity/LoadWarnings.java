package dev.cascade.analysis.capacity;

import dev.cascade.node.Surroundings;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.scenario.graph.SystemGraph;
import java.util.List;
import java.util.stream.Stream;

/** The warnings of models that depend on the load, which is known only for a valid scenario. */
public final class LoadWarnings {
  private LoadWarnings() {}

  /** Returns the warnings at the peak rates of the scenario's loads. */
  public static List<String> of(Scenario scenario) {
    SystemGraph graph = SystemGraph.of(scenario);
    Surroundings others = scenario.surroundings();
    return scenario.topology().stream().flatMap(entry -> of(entry, graph, others)).toList();
  }

  private static <C> Stream<String> of(
      TopologyEntry<C> entry, SystemGraph graph, Surroundings others) {
    return Scenario.askedAs(entry).stream()
        .filter(name -> !graph.demandsOn(name).isEmpty())
        .map(
            name ->
                entry
                    .model()
                    .forecast()
                    .warnings(name, entry.config(), graph.demandsOn(name), others))
        .flatMap(List::stream);
  }
}
