package dev.cascade.study.audit.reduce;

import dev.cascade.node.Quantity;
import dev.cascade.node.Reference;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.system.Outline;
import dev.cascade.study.audit.system.Part;
import java.util.List;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/** Checks that a cluster's nodes have room for the pods that an experiment may add. */
final class SpareRoom {
  /** The share of the nodes that pods may request; a guess that allows for sidecars and gaps. */
  private static final double MAX_SHARE = 0.8;

  private SpareRoom() {}

  /** Whether all pods fit while these parts are rolled out at their most replicas. */
  static boolean isIn(Part cluster, Outline outline, Set<String> growing) {
    List<Part> deployments =
        outline.parts.values().stream()
            .filter(part -> part.isPod() && Reference.owner(part.name()).equals(cluster.name()))
            .toList();
    Setting node = cluster.config().get(Key.NODE);
    Setting allocatable = node.get(Key.ALLOCATABLE_CORES);
    Setting memory = node.get(Key.MEMORY);
    double cores = (allocatable.hasValue() ? allocatable : node.get(Key.CORES)).cores();
    double nodes = MAX_SHARE * cluster.replicas();
    return sum(deployments, growing, part -> 1)
            <= nodes * node.get(Key.MAX_PODS).number(Double.MAX_VALUE)
        && sum(deployments, growing, SpareRoom::cores) <= nodes * cores
        && (!memory.hasValue()
            || sum(deployments, growing, part -> bytes(requested(part, Key.MEMORY)))
                <= nodes * bytes(memory));
  }

  private static double sum(List<Part> parts, Set<String> growing, ToDoubleFunction<Part> each) {
    return parts.stream()
        .mapToDouble(
            part ->
                each.applyAsDouble(part)
                    * (growing.contains(part.name()) ? 2 * part.mostReplicas() : part.replicas()))
        .sum();
  }

  private static double cores(Part part) {
    return Math.max(requested(part, Key.CPU).cores(), part.outer().get(Key.CORES).cores());
  }

  /** An absent request equals its limit. */
  private static Setting requested(Part part, Key resource) {
    Setting resources = part.outer().get(Key.RESOURCES);
    Setting request = resources.get(Key.REQUESTS).get(resource);
    return request.isGiven() ? request : resources.get(Key.LIMITS).get(resource);
  }

  private static double bytes(Setting amount) {
    return amount.text().isEmpty() ? 0 : (double) Quantity.parse(amount.text()).bytes();
  }
}
