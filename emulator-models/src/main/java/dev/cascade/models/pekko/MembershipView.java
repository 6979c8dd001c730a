package dev.cascade.models.pekko;

import dev.cascade.node.HostInfo;
import dev.cascade.node.World;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.pekko.cluster.MemberStatus;

/**
 * The cluster as one node sees it. Each node publishes it while its JVM runs.
 *
 * @param cluster the entry that formed the cluster
 * @param members the status of each member by its host, such as {@code Up}; empty before it has
 *     joined
 */
public record MembershipView(
    String cluster, String node, SortedMap<String, String> members, List<String> unreachable) {
  /** Whether all running nodes of a cluster see exactly each other, as Up and reachable. */
  static boolean converge(String cluster, World world) {
    List<MembershipView> views =
        world.current(MembershipView.class).stream()
            .filter(view -> view.cluster.equals(cluster))
            .toList();
    SortedMap<String, String> all = new TreeMap<>();
    views.forEach(view -> all.put(view.node, MemberStatus.up().toString()));
    return views.stream().allMatch(view -> view.members.equals(all) && view.unreachable.isEmpty());
  }

  /** Published by a node that should be no member: it has left for good, or has no cluster. */
  enum Outsider {
    INSTANCE
  }

  /** Whether a node is Up and reachable, for itself and for most of the members that run. */
  static boolean isMember(HostInfo host, World world) {
    if (world.byProcess(Outsider.class).keySet().stream()
        .anyMatch(one -> one.host().equals(host.name()))) {
      return true;
    }
    List<MembershipView> members =
        world.current(MembershipView.class).stream()
            .filter(view -> view.seesUp(view.node))
            .toList();
    for (MembershipView own : members) {
      if (own.node.equals(host.name())) {
        List<MembershipView> peers =
            members.stream().filter(view -> view.cluster.equals(own.cluster)).toList();
        return 2 * peers.stream().filter(view -> view.seesUp(own.node)).count() > peers.size();
      }
    }
    return false;
  }

  private boolean seesUp(String host) {
    return MemberStatus.up().toString().equals(members.get(host)) && !unreachable.contains(host);
  }

  @Override
  public String toString() {
    SortedMap<String, String> byStatus = new TreeMap<>();
    members.forEach(
        (host, status) ->
            byStatus.merge(
                unreachable.contains(host) ? status + " but unreachable" : status,
                host,
                (some, next) -> some + ", " + next));
    return members.isEmpty()
        ? "is in no cluster"
        : byStatus.entrySet().stream()
            .map(group -> group.getValue() + " " + group.getKey())
            .collect(Collectors.joining("; ", "sees ", ""));
  }
}
