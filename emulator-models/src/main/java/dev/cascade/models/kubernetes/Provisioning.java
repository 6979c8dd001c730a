package dev.cascade.models.kubernetes;

import dev.cascade.models.kubernetes.ClusterView.Condition;
import dev.cascade.models.kubernetes.ClusterView.Node;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The machines of a group that have not joined the cluster, and since when each is awaited. */
final class Provisioning {
  private final long maxNanos;

  private final Map<String, Long> awaitedSince = new TreeMap<>();

  /** Creates a tracker that waits up to {@code max} for each machine. */
  Provisioning(Duration max) {
    this.maxNanos = max.toNanos();
  }

  /** Compares the group's machines with the nodes that reported. */
  void look(ClusterView view, NodeGroup.Description description, long nowNanos) {
    List<String> joined =
        view.nodes().stream()
            .filter(node -> node.condition() != Condition.UNREPORTED)
            .map(Node::name)
            .toList();
    List<String> awaited =
        description.instances().stream().filter(machine -> !joined.contains(machine)).toList();
    awaitedSince.keySet().retainAll(awaited);
    awaited.forEach(machine -> awaitedSince.putIfAbsent(machine, nowNanos));
  }

  /** Machines that are still expected to join. */
  int upcoming(long nowNanos) {
    return awaitedSince.size() - overdue(nowNanos).size();
  }

  /** Returns the machines that did not join in time. */
  List<String> overdue(long nowNanos) {
    return awaitedSince.entrySet().stream()
        .filter(machine -> nowNanos - machine.getValue() > maxNanos)
        .map(Map.Entry::getKey)
        .toList();
  }
}
