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
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The API server's objects and the operations that update them. */
final class ClusterState {
  private final Map<String, DeploymentConfig> deployments = new TreeMap<>();
  private final Map<String, Integer> replicas = new TreeMap<>();
  private final Map<String, Integer> created = new TreeMap<>();
  private final Map<String, Integer> rollouts = new TreeMap<>();
  private final Map<String, Node> nodes = new TreeMap<>();
  private final PodTable pods = new PodTable();
  private long revision;

  ClusterState(List<DeploymentConfig> deployments) {
    for (DeploymentConfig deployment : deployments) {
      this.deployments.put(deployment.name(), deployment);
      replicas.put(deployment.name(), deployment.replicas());
      created.put(deployment.name(), 0);
      rollouts.put(deployment.name(), 0);
    }
  }

  /** Restores the persisted state. */
  void restore(ClusterView kept) {
    revision = kept.revision();
    replicas.putAll(kept.replicas());
    created.putAll(kept.created());
    rollouts.putAll(kept.rollouts());
    kept.nodes().forEach(node -> nodes.put(node.name(), node));
    kept.pods().forEach(pods::put);
  }

  ClusterView view() {
    return new ClusterView(
        revision,
        new TreeMap<>(replicas),
        new TreeMap<>(created),
        new TreeMap<>(rollouts),
        List.copyOf(nodes.values()),
        pods.all());
  }

  long revision() {
    return revision;
  }

  List<DeploymentConfig> deployments() {
    return List.copyOf(deployments.values());
  }

  List<Node> nodes() {
    return List.copyOf(nodes.values());
  }

  /** Sets a deployment's replica count; false if there is no such deployment. */
  boolean scale(String deployment, int wanted) {
    if (!deployments.containsKey(deployment)) {
      return false;
    }
    replicas.put(deployment, wanted);
    revision++;
    return true;
  }

  /** Replaces all pods of a deployment from now on; false if there is none of that name. */
  boolean rollOut(String deployment) {
    if (!deployments.containsKey(deployment)) {
      return false;
    }
    rollouts.merge(deployment, 1, Integer::sum);
    revision++;
    return true;
  }

  void createPod(String deployment) {
    DeploymentConfig config = deployments.get(deployment);
    if (config != null) {
      int number = created.merge(deployment, 1, Integer::sum);
      String name = deployment + "-" + number;
      pods.put(
          new Pod(
              name,
              deployment,
              config.cores(),
              null,
              false,
              false,
              rollouts.getOrDefault(deployment, 0)));
      revision++;
    }
  }

  /** Deletes a pod: at once if it is pending, otherwise when its kubelet reports it gone. */
  void deletePod(String pod) {
    Pod known = pods.get(pod);
    if (known != null && known.isPending()) {
      pods.remove(known);
      revision++;
    } else if (known != null) {
      update(known, ClusterState::terminating);
    }
  }

  /** Deletes all pods of a node; false if none was left to delete. */
  boolean evictPods(String node) {
    long before = revision;
    updatePods(node, ClusterState::terminating);
    return revision != before;
  }

  /** Binds a pending pod to a schedulable node; false if the request is stale. */
  boolean bind(String pod, String node) {
    Pod known = pods.get(pod);
    Node target = nodes.get(node);
    if (known == null || !known.isPending() || target == null || !target.isSchedulable()) {
      return false;
    }
    pods.put(new Pod(pod, known.deployment(), known.cores(), node, false, false, known.rollout()));
    revision++;
    return true;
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
      if (!pod.terminating()) {
        boolean isReady = condition == Condition.READY && status.readyPods().contains(pod.name());
        update(pod, known -> withReady(known, isReady));
      } else if (!status.pods().contains(pod.name())) {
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

  /** Taints a node; ignores the unreachable taint if the node is ready again. */
  void taint(String node, Taint taint) {
    Node known = nodes.get(node);
    if (known != null && !(taint == Taint.UNREACHABLE && known.isReady())) {
      setTaint(known, taint, true);
    }
  }

  void untaint(String node, Taint taint) {
    Node known = nodes.get(node);
    if (known != null) {
      setTaint(known, taint, false);
    }
  }

  private void setTaint(Node node, Taint taint, boolean present) {
    EnumSet<Taint> taints = EnumSet.noneOf(Taint.class);
    taints.addAll(node.taints());
    if (present ? taints.add(taint) : taints.remove(taint)) {
      update(new Node(node.machine(), node.lastReport(), node.condition(), List.copyOf(taints)));
    }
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

  /** Whether pods call a service by its name. */
  boolean isCalled(String service) {
    return deployments.values().stream()
        .anyMatch(deployment -> !deployment.calledOf(List.of(service)).isEmpty());
  }

  /** Returns the addresses of a service's ready pods. */
  List<Address> endpoints(String service) {
    return pods.endpoints(service);
  }

  /** Number of pods that wait for a node. */
  int pendingPods() {
    return pods.pending();
  }

  /** Returns the pods that a node should run. */
  List<PodSpec> podsOn(String node) {
    List<PodSpec> specs = new ArrayList<>();
    for (Pod pod : pods.on(node)) {
      DeploymentConfig deployment = deployments.get(pod.deployment());
      if (!pod.terminating() && deployment != null) {
        specs.add(
            new PodSpec(
                pod.name(),
                PodSpec.number(pod.name()) <= deployment.replicas(),
                deployment,
                deployment.calledOf(deployments.keySet())));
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

  private static Pod withReady(Pod pod, boolean ready) {
    return new Pod(
        pod.name(),
        pod.deployment(),
        pod.cores(),
        pod.node(),
        ready,
        pod.terminating(),
        pod.rollout());
  }

  private static Pod terminating(Pod pod) {
    return new Pod(
        pod.name(), pod.deployment(), pod.cores(), pod.node(), false, true, pod.rollout());
  }
}
