package dev.cascade.models.kubernetes;

import dev.cascade.models.kubernetes.ClusterView.Condition;
import dev.cascade.models.kubernetes.ClusterView.Machine;
import dev.cascade.models.kubernetes.ClusterView.Node;
import dev.cascade.models.kubernetes.ClusterView.Pod;
import dev.cascade.models.kubernetes.ClusterView.Taint;
import dev.cascade.node.Address;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The API server's objects and the operations that update them. */
final class ClusterState {
  private final DeploymentTable deployments;
  private final LongSupplier clock;
  private final Map<String, Node> nodes = new TreeMap<>();
  private final PodTable pods;
  private long revision;

  /**
   * A cluster without nodes and pods.
   *
   * @param clock the control plane's monotonic clock, in nanoseconds
   */
  ClusterState(ClusterConfig config, LongSupplier clock) {
    this.deployments = new DeploymentTable(config);
    this.pods = new PodTable(deployments::entrance);
    this.clock = clock;
  }

  /** Restores the persisted state. */
  void restore(ClusterView kept) {
    revision = kept.revision();
    deployments.restoreCounts(kept.deployments());
    kept.nodes().forEach(node -> nodes.put(node.name(), node));
    kept.pods().forEach(pods::put);
  }

  ClusterView view() {
    return new ClusterView(revision, deployments.view(), List.copyOf(nodes.values()), pods.all());
  }

  long revision() {
    return revision;
  }

  DeploymentTable deployments() {
    return deployments;
  }

  /** Changes the settings or versions of deployments. */
  void edit(Consumer<DeploymentTable> edit) {
    edit.accept(deployments);
    revision++;
  }

  List<Node> nodes() {
    return List.copyOf(nodes.values());
  }

  /** Sets a deployment's replica count; false if there is no such deployment. */
  boolean scale(String deployment, int wanted) {
    if (!deployments.scale(deployment, wanted)) {
      return false;
    }
    revision++;
    return true;
  }

  /** The number of pods that a deployment should have. */
  int replicas(String deployment) {
    return deployments.replicas(deployment);
  }

  /**
   * Creates a pending pod, unless one has its name.
   *
   * @param ordinal the number in the name of a StatefulSet's pod; null for the next unused one
   */
  void createPod(String deployment, int version, @Nullable Integer ordinal) {
    createPod(deployment, version, ordinal, name -> {});
  }

  void createPod(
      String deployment, int version, @Nullable Integer ordinal, Consumer<String> whenCreated) {
    DeploymentHistory history = deployments.history(deployment);
    if (history == null || (ordinal != null && pods.get(deployment + "-" + ordinal) != null)) {
      return;
    }
    int count = deployments.countPod(deployment);
    DeploymentConfig template = history.template(version);
    String name = deployment + "-" + (ordinal == null ? count : ordinal);
    pods.put(
        ClusterViewPodCopy.builder()
            .name(name)
            .deployment(deployment)
            .version(version)
            .isInitial(count <= history.initialPods())
            .requests(NodeRoom.requests(template))
            .build());
    revision++;
    whenCreated.accept(name);
  }

  Optional<Pod> pod(String name) {
    return Optional.ofNullable(pods.get(name));
  }

  /** Deletes a pod: at once if it is pending, otherwise when its kubelet reports it gone. */
  void deletePod(String pod) {
    Pod known = pods.get(pod);
    if (known != null && known.isPending()) {
      pods.remove(known);
      revision++;
    } else if (known != null) {
      update(known, this::terminating);
    }
  }

  /** Deletes all pods of a node; false if none was left to delete. */
  boolean evictPods(String node) {
    long before = revision;
    updatePods(node, this::terminating);
    return revision != before;
  }

  /** Deletes those pods of a node whose disruption budgets allow it; returns the others. */
  List<Pod> evictWithinBudgets(String node) {
    List<Pod> refused = new ArrayList<>();
    for (Pod pod : pods.on(node)) {
      if (view().allowsEviction(pod)) {
        update(pod, this::terminating);
      } else {
        refused.add(pod);
      }
    }
    return refused;
  }

  /** Binds a pending pod to a schedulable node; false if the request is stale. */
  boolean bind(String pod, String node) {
    Pod known = pods.get(pod);
    Node target = nodes.get(node);
    if (known == null || !known.isPending() || target == null || !target.admits(known)) {
      return false;
    }
    long now = clock.getAsLong();
    pods.put(
        ClusterViewPodCopy.of(known).node(node).boundNanos(now).readyChangedNanos(now).build());
    revision++;
    return true;
  }

  /** Binds a pod that was ready before the run began. */
  void bindReady(String pod, String node) {
    bind(pod, node);
    update(Objects.requireNonNull(pods.get(pod)), bound -> withReady(bound, true));
  }

  /** Registers a machine that was ready before the run began. */
  void registerReady(Machine machine) {
    update(new Node(machine, 0, Condition.READY, List.of()));
  }

  /** Registers a machine; a known node keeps its last report, condition and taints. */
  void register(Machine machine) {
    Node known = nodes.get(machine.name());
    update(
        known == null
            ? new Node(machine, 0, Condition.UNREPORTED, List.of())
            : new Node(machine, known.lastReport(), known.condition(), known.taints()));
  }

  Optional<Node> node(String name) {
    return Optional.ofNullable(nodes.get(name));
  }

  /**
   * Applies a kubelet's report, unless the node is unregistered or a later report arrived first.
   * Pods of an unready node are unready too.
   *
   * @return whether the node's condition changed
   */
  boolean heard(ApiServer.NodeStatus status) {
    String name = status.kubelet().host();
    Node before = nodes.get(name);
    if (before == null || status.number() <= before.lastReport()) {
      return false;
    }
    Condition condition = status.problem() == null ? Condition.READY : Condition.NOT_READY;
    nodes.put(name, new Node(before.machine(), status.number(), condition, before.taints()));
    boolean anyGone = false;
    for (Pod pod : pods.on(name)) {
      if (!pod.terminating() || status.pods().contains(pod.name())) {
        boolean isReady = condition == Condition.READY && status.readyPods().contains(pod.name());
        update(pod, known -> withReady(known, isReady));
      } else {
        pods.remove(pod);
        anyGone = true;
      }
    }
    boolean isOther = before.condition() != condition;
    if (anyGone || isOther) {
      revision++;
    }
    return isOther;
  }

  /**
   * Marks a silent node and its pods as not ready.
   *
   * @param lastReport the last report that the caller saw; a newer report voids the call
   */
  boolean lose(String node, long lastReport) {
    Node known = nodes.get(node);
    if (known == null
        || known.lastReport() != lastReport
        || known.condition() == Condition.UNKNOWN) {
      return false;
    }
    update(new Node(known.machine(), lastReport, Condition.UNKNOWN, known.taints()));
    updatePods(node, pod -> withReady(pod, false));
    return true;
  }

  /**
   * Taints a node; ignores the unreachable taint if the node is ready again.
   *
   * @return whether the node has changed
   */
  boolean taint(String node, Taint taint) {
    Node known = nodes.get(node);
    return known != null
        && !(taint == Taint.UNREACHABLE && known.isReady())
        && setTaint(known, taint, true);
  }

  /** Removes a taint; false if the node did not have it. */
  boolean untaint(String node, Taint taint) {
    Node known = nodes.get(node);
    return known != null && setTaint(known, taint, false);
  }

  private boolean setTaint(Node node, Taint taint, boolean present) {
    EnumSet<Taint> taints = EnumSet.noneOf(Taint.class);
    taints.addAll(node.taints());
    boolean changes = present ? taints.add(taint) : taints.remove(taint);
    if (changes) {
      update(new Node(node.machine(), node.lastReport(), node.condition(), List.copyOf(taints)));
    }
    return changes;
  }

  /** Forgets a node with all its pods; false if it is not known. */
  boolean removeNode(String node) {
    if (nodes.remove(node) == null) {
      return false;
    }
    pods.on(node).forEach(pods::remove);
    revision++;
    return true;
  }

  /** All services, as proxies need them. */
  List<KubeProxy.Service> services(List<SharedService> shared) {
    return new ClusterRoutes(deployments.live(), shared)
        .describe(deployments::isCalled, this::endpoints, pods::terminatingEndpoints);
  }

  /** Returns the addresses of a service's ready pods. */
  List<Address> endpoints(String service) {
    return pods.endpoints(service);
  }

  /** Number of nodes and pods. */
  int objects() {
    return nodes.size() + pods.all().size();
  }

  /** Number of pods that wait for a node. */
  int pendingPods() {
    return pods.pending();
  }

  /** Returns the pods that a node should run. */
  List<PodSpec> podsOn(String node) {
    List<PodSpec> specs = new ArrayList<>();
    for (Pod pod : pods.on(node)) {
      PodSpec spec = pod.terminating() ? null : deployments.spec(pod);
      if (spec != null) {
        specs.add(spec);
      }
    }
    return specs;
  }

  private void updatePods(String node, UnaryOperator<Pod> change) {
    pods.on(node).forEach(pod -> update(pod, change));
  }

  private void update(Pod pod, UnaryOperator<Pod> change) {
    Pod after = change.apply(pod);
    if (!after.equals(pod)) {
      pods.put(after);
      revision++;
    }
  }

  private void update(Node node) {
    if (!node.equals(nodes.put(node.name(), node))) {
      revision++;
    }
  }

  private Pod withReady(Pod pod, boolean ready) {
    return pod.serving() == ready
        ? pod
        : ClusterViewPodCopy.of(pod).serving(ready).readyChangedNanos(clock.getAsLong()).build();
  }

  private Pod terminating(Pod pod) {
    return ClusterViewPodCopy.of(pod).terminating(true).build();
  }
}
