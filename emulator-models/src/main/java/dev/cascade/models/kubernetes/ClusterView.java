package dev.cascade.models.kubernetes;

import dev.cascade.node.Address;
import dev.cascade.node.WireMessage;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the API server's state, read by control loops and stored on disk.
 *
 * @param revision grows with every change
 * @param deployments sorted by name
 * @param nodes in the order of their names
 * @param pods in the order of their creation
 */
@RecordBuilder
record ClusterView(
    long revision, Map<String, Deployment> deployments, List<Node> nodes, List<Pod> pods)
    implements WireMessage {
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
    TO_BE_DELETED,
    /** An operator has cordoned it. */
    UNSCHEDULABLE,
    /** Its kubelet is short of memory. */
    MEMORY_PRESSURE,
    /** Its kubelet is short of disk space. */
    DISK_PRESSURE
  }

  /**
   * A deployment as its controllers see it.
   *
   * @param replicas desired pod count
   * @param created number of pods ever created, used to number the next one
   * @param version number of the current pod template; pods of others are replaced
   * @param hasOnlyRestarts whether all versions have the same template
   */
  record Deployment(
      String name,
      WorkloadKind kind,
      int replicas,
      int created,
      int version,
      boolean hasOnlyRestarts,
      RollingUpdate rollingUpdate,
      int minReadySeconds,
      @Nullable DisruptionBudget budget,
      @Nullable HorizontalAutoscalerConfig hpa) {

    /** Whether a pod has been ready for the minReadySeconds. */
    boolean isAvailable(Pod pod, long nowNanos) {
      return pod.ready()
          && nowNanos - pod.readyChangedNanos() >= Duration.ofSeconds(minReadySeconds).toNanos();
    }
  }

  /**
   * A machine that joined the cluster.
   *
   * @param kubelet address of its kubelet
   * @param zone its zone; empty if it has none
   * @param group the scaling group that it belongs to
   * @param provider the {@link NodeGroup} to ask whether the machine still exists; null if none
   * @param cores total allocatable cores
   * @param memoryBytes total allocatable memory; {@link Requests#UNLIMITED} if it is not modeled
   */
  record Machine(
      Address kubelet,
      String zone,
      String group,
      @Nullable Address provider,
      double cores,
      long memoryBytes,
      Slots slots) {

    /** A machine whose memory is not modeled. */
    Machine(Address kubelet, String zone, String group, @Nullable Address provider, double cores) {
      this(kubelet, zone, group, provider, cores, Requests.UNLIMITED, Slots.UNLIMITED);
    }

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
    private static final List<Taint> ONLY_MEMORY_PRESSURE = List.of(Taint.MEMORY_PRESSURE);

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

    Requests allocatable() {
      return new Requests(machine.cores(), machine.memoryBytes(), machine.slots());
    }

    boolean isReady() {
      return condition == Condition.READY;
    }

    /** Whether new pods that request something may be bound to it. */
    boolean isSchedulable() {
      return isReady() && (taints.isEmpty() || taints.equals(ONLY_MEMORY_PRESSURE));
    }

    /** Whether a pod may be bound to it. All but BestEffort pods tolerate memory pressure. */
    boolean admits(Pod pod) {
      boolean isBestEffort = pod.requests().cores() == 0 && pod.requests().memoryBytes() == 0;
      return isSchedulable() && (taints.isEmpty() || !isBestEffort);
    }

    boolean isCordoned() {
      return taints.contains(Taint.UNSCHEDULABLE);
    }

    boolean isToBeDeleted() {
      return taints.contains(Taint.TO_BE_DELETED);
    }
  }

  /**
   * An active or terminating pod.
   *
   * @param version number of its template
   * @param isInitial whether it stands for a pod that existed before the run began
   * @param requests the sum over its containers
   * @param node the node it is bound to; null while pending
   * @param serving whether its kubelet says that it may be sent requests, also while it terminates
   * @param terminating whether it was deleted and its kubelet has not said that it is gone
   * @param boundNanos when it was bound, by the control plane's clock
   * @param readyChangedNanos when it last became ready or unready; at first, when it was bound
   */
  @RecordBuilder
  record Pod(
      String name,
      String deployment,
      int version,
      boolean isInitial,
      Requests requests,
      @Nullable String node,
      boolean serving,
      boolean terminating,
      long boundNanos,
      long readyChangedNanos) {

    /** Whether it serves, and has not been deleted. */
    boolean ready() {
      return serving && !terminating;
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

  /** Leaves out those of the named pods that wait for a node. */
  ClusterView withoutPending(Set<String> names) {
    return ClusterViewCopy.of(this)
        .pods(
            pods.stream().filter(pod -> !(pod.isPending() && names.contains(pod.name()))).toList())
        .build();
  }

  /** Pods that wait for a node. */
  List<Pod> pending() {
    return pods.stream().filter(Pod::isPending).toList();
  }

  /** Number of ready nodes. */
  int readyNodes() {
    return (int) nodes.stream().filter(Node::isReady).count();
  }

  /** Returns a node's unrequested resources; terminating pods still hold theirs. */
  Requests free(Node node) {
    Requests free = node.allocatable();
    for (Pod pod : pods) {
      if (node.name().equals(pod.node())) {
        free = free.minus(pod.requests());
      }
    }
    return free;
  }

  Optional<Node> node(@Nullable String name) {
    return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
  }

  /** The pods of a deployment, terminating ones too. */
  List<Pod> podsOf(String deployment) {
    return pods.stream().filter(pod -> pod.deployment().equals(deployment)).toList();
  }

  /**
   * Whether a pod's disruption budget allows its eviction. A pod that is not ready may go only
   * while the budget is met (the policy IfHealthyBudget;
   * pkg/registry/core/pod/storage/eviction.go).
   */
  boolean allowsEviction(Pod pod) {
    Deployment deployment = deployments.get(pod.deployment());
    if (deployment == null || deployment.budget() == null || pod.terminating()) {
      return true;
    }
    int required = deployment.budget().required(deployment.replicas());
    long healthy = podsOf(pod.deployment()).stream().filter(Pod::ready).count();
    return healthy > required || (!pod.ready() && healthy == required && required > 0);
  }

  /** Whether a node has pods that are not terminating. */
  boolean hasActivePods(String node) {
    for (Pod pod : pods) {
      if (!pod.terminating() && node.equals(pod.node())) {
        return true;
      }
    }
    return false;
  }

  /** The pods bound to a node. */
  List<Pod> podsOn(String node) {
    return pods.stream().filter(pod -> node.equals(pod.node())).toList();
  }
}
