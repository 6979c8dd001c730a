package dev.cascade.models.kubernetes;

import dev.cascade.node.Address;
import dev.cascade.node.WireMessage;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the API server's state, read by control loops and stored on disk.
 *
 * @param revision grows with every change
 * @param replicas desired pod count by deployment, sorted by name
 * @param created number of pods ever created by deployment, used to number the next one
 * @param rollouts rollout count by deployment; pods of earlier rollouts are replaced
 * @param nodes in the order of their names
 * @param pods in the order of their creation
 */
@RecordBuilder
record ClusterView(
    long revision,
    Map<String, Integer> replicas,
    Map<String, Integer> created,
    Map<String, Integer> rollouts,
    List<Node> nodes,
    List<Pod> pods)
    implements WireMessage {
  /** A cluster in which nothing was rolled out yet. */
  ClusterView(
      long revision,
      Map<String, Integer> replicas,
      Map<String, Integer> created,
      List<Node> nodes,
      List<Pod> pods) {
    this(revision, replicas, created, new TreeMap<>(), nodes, pods);
  }

  /** A pod or a node as JSON is some kilobytes, status included: a guess. */
  private static final int OBJECT_BYTES = 3_000;

  @Override
  public int sizeBytes() {
    return OBJECT_BYTES * (1 + nodes.size() + pods.size());
  }

  /** State of a node. */
  enum Condition {
    /** It registered, and never reported. */
    UNREPORTED,
    /** Its kubelet says that it can run pods. */
    READY,
    /** Its kubelet reports that it cannot run pods. */
    NOT_READY,
    /** Its reports have timed out. */
    UNKNOWN
  }

  /** Why a node gets no new pods. */
  enum Taint {
    /** It is lost; pods that were there tolerate this for a while. */
    UNREACHABLE,
    /** The autoscaler is removing its machine. */
    TO_BE_DELETED
  }

  /**
   * A machine that joined the cluster.
   *
   * @param kubelet address of its kubelet
   * @param zone its zone; empty if it has none
   * @param group the scaling group that it belongs to
   * @param provider the {@link NodeGroup} to ask whether the machine still exists; null if none
   * @param cores total allocatable cores
   */
  record Machine(
      Address kubelet, String zone, String group, @Nullable Address provider, double cores) {
    String name() {
      return kubelet.host();
    }
  }

  /**
   * A machine and its status.
   *
   * @param lastReport the number of its kubelet's last report, 0 if there was none
   */
  record Node(Machine machine, long lastReport, Condition condition, List<Taint> taints) {
    Node {
      taints = List.copyOf(taints);
    }

    String name() {
      return machine.name();
    }

    Address kubelet() {
      return machine.kubelet();
    }

    String zone() {
      return machine.zone();
    }

    String group() {
      return machine.group();
    }

    double cores() {
      return machine.cores();
    }

    boolean isReady() {
      return condition == Condition.READY;
    }

    /** Whether new pods may be bound to it. */
    boolean isSchedulable() {
      return isReady() && taints.isEmpty();
    }

    boolean isToBeDeleted() {
      return taints.contains(Taint.TO_BE_DELETED);
    }
  }

  /**
   * An active or terminating pod.
   *
   * @param cores its CPU request
   * @param node the node it is bound to; null while pending
   * @param ready whether its kubelet says that it may be sent requests
   * @param terminating whether it was deleted and its kubelet has not said that it is gone
   * @param rollout number of the rollout that created it
   */
  record Pod(
      String name,
      String deployment,
      double cores,
      @Nullable String node,
      boolean ready,
      boolean terminating,
      int rollout) {
    /** A pod that was there before any rollout. */
    Pod(
        String name,
        String deployment,
        double cores,
        @Nullable String node,
        boolean ready,
        boolean terminating) {
      this(name, deployment, cores, node, ready, terminating, 0);
    }

    boolean isPending() {
      return node == null;
    }

    /** Where it listens, once it is bound. */
    Optional<Address> address() {
      return Optional.ofNullable(node).map(host -> Address.of(host, Kubelet.process(name)));
    }
  }

  /**
   * Returns a copy without the nodes that are tainted for deletion or that the group no longer
   * lists.
   */
  ClusterView withoutLeaving(String group, NodeGroup.Description description) {
    List<Node> staying =
        nodes.stream()
            .filter(node -> !node.isToBeDeleted())
            .filter(
                node ->
                    !node.group().equals(group) || description.instances().contains(node.name()))
            .toList();
    return ClusterViewCopy.of(this).nodes(staying).build();
  }

  /** Pods that wait for a node. */
  List<Pod> pending() {
    return pods.stream().filter(Pod::isPending).toList();
  }

  /** Number of ready nodes. */
  int readyNodes() {
    return (int) nodes.stream().filter(Node::isReady).count();
  }

  /** Returns a node's unrequested cores; terminating pods still hold theirs. */
  double freeCores(Node node) {
    double free = node.cores();
    for (Pod pod : pods) {
      if (node.name().equals(pod.node())) {
        free -= pod.cores();
      }
    }
    return free;
  }

  /** Whether a node has pods that are not terminating. */
  boolean hasActivePods(String node) {
    return podsOn(node).stream().anyMatch(pod -> !pod.terminating());
  }

  /** The pods bound to a node. */
  List<Pod> podsOn(String node) {
    return pods.stream().filter(pod -> node.equals(pod.node())).toList();
  }
}
