package dev.cascade.models.pekko;

import dev.cascade.node.Address;
import dev.cascade.node.ImmutableValue;
import dev.cascade.node.World;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import scala.collection.immutable.Set;
import scala.collection.immutable.Set$;

/**
 * The singletons, shard coordinators and entities that live on a node.
 *
 * @param changed the one that has started or stopped last
 */
@ImmutableValue
record LiveInstances(String cluster, String changed, Set<String> all) {
  static LiveInstances none(String cluster) {
    return new LiveInstances(cluster, "", Set$.MODULE$.empty());
  }

  LiveInstances started(String name) {
    return new LiveInstances(cluster, name, all.incl(name));
  }

  LiveInstances stopped(String name) {
    return new LiveInstances(cluster, name, all.excl(name));
  }

  /** Tested after each change, so only the latest of each node can be a second one. */
  static boolean areUnique(String cluster, World world) {
    List<LiveInstances> nodes =
        world.current(LiveInstances.class).stream()
            .filter(node -> node.cluster.equals(cluster))
            .toList();
    for (LiveInstances node : nodes) {
      if (nodes.stream().filter(other -> other.all.contains(node.changed)).count() > 1) {
        throw node.duplicated(world);
      }
    }
    return true;
  }

  private AssertionError duplicated(World world) {
    List<Address> nodes =
        world.byProcess(LiveInstances.class).entrySet().stream()
            .filter(
                node ->
                    node.getValue().cluster.equals(cluster)
                        && node.getValue().all.contains(changed))
            .map(Map.Entry::getKey)
            .toList();
    nodes.forEach(
        node -> world.blame(node, LiveInstances.class, start -> start.changed.equals(changed)));
    return new AssertionError(
        "The %s lives on %s."
            .formatted(
                changed, nodes.stream().map(Address::host).collect(Collectors.joining(" and "))));
  }

  @Override
  public String toString() {
    return changed + (all.contains(changed) ? " starts" : " stops");
  }
}
