package dev.cascade.models.kubernetes;

import dev.cascade.models.kubernetes.ClusterView.Node;
import dev.cascade.node.Address;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.jspecify.annotations.Nullable;

/**
 * Stores desired and reported state, and notifies watchers. It makes no decisions: control loops
 * read and write its state, which a disk preserves across crashes, as etcd does.
 */
final class ApiServer extends AbstractBehavior<ApiServer.Command> {
  static final String PROCESS = "apiserver";

  /** The name under which the disk keeps all objects. */
  private static final String ETCD = "etcd";

  /** A small object of the API as JSON, or a call that names one: a guess. */
  static final int OBJECT_BYTES = 1_000;

  /** Messages to the API server. */
  sealed interface Command {}

  /** Messages from other processes. */
  sealed interface Wire extends Command, WireMessage {
    @Override
    default int sizeBytes() {
      return OBJECT_BYTES;
    }
  }

  /** A kubelet registers its node, once per kubelet process. */
  record RegisterNode(ClusterView.Machine machine) implements Wire {}

  /**
   * A kubelet's status report.
   *
   * @param number sequence number, increasing across kubelet restarts
   * @param problem why the node cannot run pods; null if it can
   * @param pods the node's pods, including terminating ones
   * @param readyPods the pods that pass their readiness probe
   */
  record NodeStatus(
      Address kubelet,
      long number,
      @Nullable String problem,
      List<String> pods,
      List<String> readyPods)
      implements Wire {
    @Override
    public int sizeBytes() {
      return 10 * OBJECT_BYTES; // a node's status lists its images, 10 kB and more: a guess
    }
  }

  /** Requests all services for a proxy and subscribes it to changes. */
  record WatchServices(Address proxy) implements Wire {}

  /** A control loop requests the full cluster state. */
  record GetCluster(ReplyTo replyTo) implements Wire, WireRequest {}

  record CreatePod(String deployment) implements Wire {}

  record DeletePod(String pod) implements Wire {}

  record BindPod(String pod, String node) implements Wire {}

  /** Deletes all pods of a node. */
  record EvictPods(String node) implements Wire {}

  /** Marks a node as lost because its reports timed out. */
  record LoseNode(String node, long lastReport) implements Wire {}

  record TaintNode(String node, ClusterView.Taint taint) implements Wire {}

  record UntaintNode(String node, ClusterView.Taint taint) implements Wire {}

  /** Deletes a node and its pods because its machine no longer exists. */
  record DeleteNode(String node) implements Wire {}

  /** Sets a deployment's replica count. */
  record ScaleDeployment(String deployment, int replicas) implements Wire {}

  /** An operator wants all pods of a deployment replaced. */
  record RollOutDeployment(String deployment) implements Wire {}

  private final Env<Command> env;

  private final ClusterState state;
  private final TreeSet<Address> watchers = new TreeSet<>();

  private final Map<String, List<Address>> told = new TreeMap<>();

  private ApiServer(Env<Command> env, List<DeploymentConfig> deployments) {
    super(env.context());
    this.env = env;
    this.state = new ClusterState(deployments);
    env.disk(Disk.Lifetime.MACHINE).read(ETCD, ClusterView.class).ifPresent(state::restore);
  }

  static ProcessSpec<Command> spec(List<DeploymentConfig> deployments) {
    return ProcessSpec.of(env -> new ApiServer(env, deployments));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(RegisterNode.class, this::onRegisterNode)
        .onMessage(NodeStatus.class, this::onNodeStatus)
        .onMessage(WatchServices.class, this::onWatchServices)
        .onMessage(GetCluster.class, this::onGetCluster)
        .onMessage(CreatePod.class, this::onCreatePod)
        .onMessage(DeletePod.class, this::onDeletePod)
        .onMessage(BindPod.class, this::onBindPod)
        .onMessage(EvictPods.class, this::onEvictPods)
        .onMessage(LoseNode.class, this::onLoseNode)
        .onMessage(TaintNode.class, this::onTaintNode)
        .onMessage(UntaintNode.class, this::onUntaintNode)
        .onMessage(DeleteNode.class, this::onDeleteNode)
        .onMessage(ScaleDeployment.class, this::onScaleDeployment)
        .onMessage(RollOutDeployment.class, this::onRollOutDeployment)
        .build();
  }

  private Behavior<Command> onRegisterNode(RegisterNode register) {
    state.register(register.machine());
    state.node(register.machine().name()).ifPresent(this::assign);
    return changed();
  }

  private Behavior<Command> onNodeStatus(NodeStatus status) {
    Optional<Node> node = state.node(status.kubelet().host());
    if (node.isEmpty()) {
      return this; // node deleted: its kubelet keeps running but does not register again
    }
    if (state.heard(status)) {
      String problem = status.problem();
      if (problem == null) {
        env.event("node-ready", "node", node.get().name(), "group", node.get().group());
      } else {
        env.event("node-not-ready", "node", node.get().name(), "reason", problem);
      }
    }
    // In answer to every status, so that an assignment that was lost is repaired by the next one.
    assign(node.get());
    return changed();
  }

  private Behavior<Command> onWatchServices(WatchServices watch) {
    watchers.add(watch.proxy());
    env.send(watch.proxy(), new KubeProxy.Services(state.revision(), allServices()));
    return this;
  }

  private Behavior<Command> onGetCluster(GetCluster request) {
    env.reply(request.replyTo(), state.view());
    return this;
  }

  private Behavior<Command> onCreatePod(CreatePod create) {
    state.createPod(create.deployment());
    return changed();
  }

  private Behavior<Command> onDeletePod(DeletePod delete) {
    state.deletePod(delete.pod());
    state.nodes().forEach(this::assign);
    return changed();
  }

  private Behavior<Command> onBindPod(BindPod bind) {
    if (state.bind(bind.pod(), bind.node())) {
      state.node(bind.node()).ifPresent(this::assign);
    }
    return changed();
  }

  private Behavior<Command> onEvictPods(EvictPods evict) {
    if (state.evictPods(evict.node())) {
      env.event("node-evicted", "node", evict.node());
      state.node(evict.node()).ifPresent(this::assign);
    }
    return changed();
  }

  private Behavior<Command> onLoseNode(LoseNode lose) {
    if (state.lose(lose.node(), lose.lastReport())) {
      env.event("node-lost", "node", lose.node());
    }
    return changed();
  }

  private Behavior<Command> onTaintNode(TaintNode taint) {
    state.taint(taint.node(), taint.taint());
    return changed();
  }

  private Behavior<Command> onUntaintNode(UntaintNode untaint) {
    state.untaint(untaint.node(), untaint.taint());
    return changed();
  }

  private Behavior<Command> onDeleteNode(DeleteNode delete) {
    if (state.removeNode(delete.node())) {
      env.event("node-removed", "node", delete.node());
      watchers.removeIf(proxy -> proxy.host().equals(delete.node()));
    }
    return changed();
  }

  private Behavior<Command> onScaleDeployment(ScaleDeployment scale) {
    if (state.scale(scale.deployment(), scale.replicas())) {
      env.event(
          "deployment-scaled",
          "deployment",
          scale.deployment(),
          "replicas",
          Integer.toString(scale.replicas()));
    }
    return changed();
  }

  private Behavior<Command> onRollOutDeployment(RollOutDeployment rollOut) {
    if (state.rollOut(rollOut.deployment())) {
      env.event("rollout-started", "deployment", rollOut.deployment());
    }
    return changed();
  }

  private void assign(Node node) {
    env.send(node.kubelet(), new Kubelet.AssignedPods(state.revision(), state.podsOn(node.name())));
  }

  /** Persists the state, and notifies watchers of services whose endpoints changed. */
  private Behavior<Command> changed() {
    ClusterView view = state.view();
    env.disk(Disk.Lifetime.MACHINE).write(ETCD, view);
    env.metrics().gauge("kubernetes_nodes_ready").set(view.readyNodes());
    env.metrics().gauge("kubernetes_pods_pending").set(state.pendingPods());
    List<KubeProxy.Service> changed = new ArrayList<>();
    for (KubeProxy.Service service : allServices()) {
      if (!service.endpoints().equals(told.put(service.name(), service.endpoints()))) {
        changed.add(service);
        env.metrics()
            .gauge("kubernetes_service_endpoints", "service", service.name())
            .set(service.endpoints().size());
      }
    }
    if (!changed.isEmpty()) {
      for (Address proxy : watchers) {
        env.send(proxy, new KubeProxy.Services(state.revision(), changed));
      }
    }
    return this;
  }

  private List<KubeProxy.Service> allServices() {
    List<KubeProxy.Service> services = new ArrayList<>();
    for (DeploymentConfig deployment : state.deployments()) {
      services.add(
          new KubeProxy.Service(
              deployment.name(),
              deployment.nodePorts(),
              state.isCalled(deployment.name()),
              deployment.externalTrafficPolicy(),
              state.endpoints(deployment.name())));
    }
    return services;
  }
}
