package dev.cascade.scenario;

import dev.cascade.node.RealClients;
import dev.cascade.node.Suggestion;
import dev.cascade.scenario.patch.ScenarioPatch;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A load whose requests come from real clients.
 *
 * @param target the entry or service that gets them
 */
public record Exposed(String load, String target) {

  /** The loads of a scenario that take real clients. */
  public static List<Exposed> of(Scenario scenario) {
    return scenario.topology().stream().flatMap(entry -> Stream.ofNullable(of(entry))).toList();
  }

  @SuppressWarnings("unchecked") // a model implements both interfaces for one configuration
  private static <C> @Nullable Exposed of(TopologyEntry<C> entry) {
    String target =
        entry.model() instanceof RealClients<?> clients
            ? ((RealClients<C>) clients).exposed(entry.config())
            : null;
    return target == null ? null : new Exposed(entry.name(), target);
  }

  /** Finds such a load by its own name or by its target. */
  public static Optional<Exposed> find(Scenario scenario, String name) {
    return of(scenario).stream()
        .filter(one -> one.load.equals(name) || one.target.equals(name))
        .findFirst();
  }

  /**
   * Returns the patch that adds the load {@code <target>-clients}; it is empty if the scenario has
   * a load for these clients.
   *
   * @throws IllegalArgumentException if the target does not exist or serves no requests
   */
  public static ScenarioPatch patch(Scenario scenario, String target) {
    if (find(scenario, target).isPresent()) {
      return ScenarioPatch.EMPTY;
    }
    List<String> serving =
        scenario.topology().stream()
            .flatMap(entry -> Scenario.askedAs(entry).stream())
            .filter(name -> !List.of().equals(scenario.surroundings().offer(name).paths()))
            .toList();
    if (!serving.contains(target)) {
      String hint = Suggestion.maybe(target, serving);
      throw new IllegalArgumentException(
          "The scenario has nothing named (%s) that serves requests.%s".formatted(target, hint));
    }
    Map<String, Object> load = new LinkedHashMap<>();
    load.put("name", freeName(scenario, target.replace('/', '-') + "-clients"));
    load.put("executor", "real-clients");
    load.put("target", target);
    return ScenarioPatch.EMPTY.add(Section.LOAD.key, load);
  }

  private static String freeName(Scenario scenario, String wanted) {
    return scenario.entry(wanted).isEmpty() ? wanted : freeName(scenario, "real-" + wanted);
  }
}
