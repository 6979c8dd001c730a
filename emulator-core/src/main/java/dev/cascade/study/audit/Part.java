package dev.cascade.study.audit;

import dev.cascade.node.Reference;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * An entry or a deployment: something that can fail by itself.
 *
 * @param name its name in the graph and as a fault's target
 * @param outer the entry or deployment, with its replicas
 * @param config the settings of its model
 */
record Part(String name, boolean isPod, int replicas, Setting outer, Setting config) {
  /** The name without that of a cluster. */
  String label() {
    return Objects.requireNonNullElse(Reference.service(name), name);
  }

  /** Its endpoints or queries. */
  List<Setting> operations() {
    return Stream.concat(
            config.get("endpoints").items().stream(), config.get("queries").items().stream())
        .toList();
  }

  boolean isCache() {
    return config.get("maxMemory").isAccepted();
  }

  boolean usesCpu() {
    return !config.get("endpoints").isAccepted()
        || operations().stream().anyMatch(operation -> operation.get("cpu").isGiven());
  }

  /** The cores that all its replicas may use: their limits, or else their requests or hosts. */
  double cores() {
    Setting resources = (isPod ? outer : config).get("resources");
    return replicas
        * Stream.of(
                resources.get("limits").get("cpu"),
                resources.get("requests").get("cpu"),
                (isPod ? outer : config).get("cores"))
            .mapToDouble(Setting::cores)
            .filter(cores -> cores > 0)
            .findFirst()
            .orElse(0);
  }
}
