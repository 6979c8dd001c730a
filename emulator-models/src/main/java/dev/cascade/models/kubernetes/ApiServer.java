package dev.cascade.models.kubernetes;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import dev.cascade.models.kubernetes.ClusterView.Node;
import dev.cascade.models.kubernetes.ClusterView.Pod;
import dev.cascade.models.kubernetes.ClusterView.Taint;
import dev.cascade.node.Address;
import dev.cascade.node.Cause;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.Site;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import dev.cascade.scenario.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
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

  private static final String ENDPOINTS = "endpoints";

  /** The name under which the disk keeps the deployments' settings, which seldom change. */
  private static final String MANIFESTS = "manifests";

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

  /**
   * Creates a pod of one version of a deployment.
   *
   * @param ordinal its number in a StatefulSet; null in a Deployment
   */
  record CreatePod(String deployment, int version, @Nullable Integer ordinal) implements Wire {}

  record DeletePod(String pod, @JsonInclude(Include.NON_NULL) @Nullable String evictingNode)
      implements Wire {
    DeletePod(String pod) {
      this(pod, null);
    }
  }

  /** The descheduler evicts a pod, if its disruption budget allows it. */
  record DeschedulePod(String pod) implements Wire {}

  record BindPod(String pod, String node) implements Wire {}

  /**
   * Deletes all pods of a node.
   *
   * @param withinBudgets whether it goes through the eviction API, which disruption budgets limit
   */
  record EvictPods(String node, boolean withinBudgets) implements Wire {}

  /** Marks a node as lost because its reports timed out. */
  record LoseNode(String node, long lastReport) implements Wire {}

  record TaintNode(String node, Taint taint) implements Wire {}

  record UntaintNode(String node, Taint taint) implements Wire {}

  /** Deletes a node and its pods because its machine no longer exists. */
  record DeleteNode(String node) implements Wire {}

  /** Sets a deployment's replica count. */
  record ScaleDeployment(String deployment, int replicas) implements Wire {}

  /**
   * An operator wants all pods of a deployment replaced.
   *
   * @param changes new values by their path, as YAML; null for a restart
   */
  record RollOutDeployment(String deployment, @Nullable String changes) implements Wire {
    /** Diagrams show this, and the changes may have a program's values. */
    @Override
    public String toString() {
      return "RollOutDeployment[deployment=%s, …]".formatted(deployment);
    }
  }

  /** An operator wants the previous pod template of a deployment. */
  record RollBackDeployment(String deployment) implements Wire {}

  /** An operator declares all deployments and services anew, as {@code kubectl apply} does. */
  record Apply(List<DeploymentConfig> deployments, List<SharedService> services) implements Wire {}

  /** An operator gives a service over several deployments other weights. */
  record ShiftTraffic(String service, Map<String, Integer> weights) implements Wire {}

  /** An operator's request, one of {@link Wire}, to an API server that has an {@link ApiFront}. */
  record ByOperator(WireMessage request) implements Wire {}

  /**
   * An informer's watch, which stays open unless its list is older than the API server's process.
   */
  record Watch(long listedNanos, ReplyTo replyTo) implements Wire, WireRequest {}

  /** The scheduler's note that no node fits a pod; it only loads an {@link ApiFront}. */
  record MarkUnschedulable(String pod) implements Wire {}

  /** The control loops have exited, which closes their connections to an {@link ApiFront}. */
  record LeaseLost() implements Wire {}

  /** The next step of a request of an {@link ApiClient}. */
  record Step(Runnable work) implements Command {}

  /** Steps of the hook that {@link ApiServerStart} runs. */
  enum Hook implements Command {
    DUE,
    ADMITTED,
    REFUSED
  }

  /** The deployments on disk, and the settings with which the control plane had booted. */
  private record Manifests(ClusterConfig booted, List<DeploymentHistory> histories) {
    /**
     * Whether the deployments of these settings count only if an {@link Apply} has brought them.
     */
    boolean takesOnlyByApply(ClusterConfig now) {
      return booted.canApplyByApiServer(now)
          && histories.stream().map(DeploymentHistory::declared).allMatch(now::canRollFrom);
    }
  }

  private final Env<Command> env;
  private final ClusterConfig booted;

  private final ClusterState state;
  private final ClusterCauses causes;
  private final ServiceWeights weights;
  private final Receive<Command> handlers;
  private @Nullable ApiFront front; // only with settings, and once the state is restored
  private final TreeSet<Address> watchers = new TreeSet<>();
  private final Map<String, KubeProxy.Service> told = new TreeMap<>();
  private final Map<String, List<String>> blocked = new TreeMap<>(); // pods by node, as reported

  private ApiServer(
      Env<Command> env,
      ClusterConfig config,
      @Nullable ClusterView warm,
      Site site,
      ClusterCauses causes) {
    super(env.context());
    this.env = env;
    this.causes = causes;
    Optional<Manifests> manifests = disk().read(MANIFESTS, Manifests.class);
    this.booted =
        manifests
            .filter(kept -> kept.takesOnlyByApply(config))
            .map(Manifests::booted)
            .orElse(config);
    this.state = new ClusterState(booted, env::monotonicNanos);
    this.weights = new ServiceWeights(env, booted.sharedServices());
    manifests.ifPresent(
        kept ->
            state.deployments().restoreHistories(kept.histories(), !kept.booted().equals(booted)));
    keepManifests();
    Optional<ClusterView> kept = disk().read(ETCD, ClusterView.class);
    if (kept.isPresent()) {
      state.restore(kept.get());
    } else if (warm != null) {
      state.restore(warm);
      changed();
    }
    this.handlers = handlers();
    if (config.apiServer() != null) {
      // A restart serves the endpoints that were last written, however old.
      publish(
          disk()
              .read(ENDPOINTS, KubeProxy.Services.class)
              .map(KubeProxy.Services::services)
              .orElseGet(() -> state.services(weights.services())));
      front = new ApiFront(env, config, site, state, this::store);
      told.values().forEach(front::published);
      keepEndpoints();
    }
  }

  /**
   * An API server.
   *
   * @param warm its first state; null for a cluster that starts empty
   */
  static ProcessSpec<Command> spec(
      ClusterConfig config, @Nullable ClusterView warm, Site site, ClusterCauses causes) {
    WebhookConfig webhook = config.webhook();
    return ProcessSpec.of(
        env -> {
          if (webhook != null && webhook.kubeSystem()) {
            Optional<ClusterView> kept =
                env.disk(Disk.Lifetime.MACHINE).read(ETCD, ClusterView.class);
            if (kept.isPresent()) {
              return new ApiServerStart(
                  env, webhook, kept.get(), () -> new ApiServer(env, config, warm, site, causes));
            }
          }
          return new ApiServer(env, config, warm, site, causes);
        });
  }

  @Override
  public Receive<Command> createReceive() {
    return front == null
        ? handlers
        : newReceiveBuilder()
            .onMessage(Wire.class, this::onWire)
            .onMessage(Step.class, this::onStep)
            .build();
  }

  private Behavior<Command> onWire(Wire message) {
    Objects.requireNonNull(front).accept(message);
    return this;
  }

  private Behavior<Command> onStep(Step step) {
    step.work().run();
    return this;
  }

  private void store(Wire message) {
    Behavior.interpretMessage(handlers, getContext(), message);
  }

  private Receive<Command> handlers() {
    return newReceiveBuilder()
        .onMessage(RegisterNode.class, this::onRegisterNode)
        .onMessage(NodeStatus.class, this::onNodeStatus)
        .onMessage(WatchServices.class, this::onWatchServices)
        .onMessage(GetCluster.class, this::onGetCluster)
        .onMessage(CreatePod.class, this::onCreatePod)
        .onMessage(DeletePod.class, this::onDeletePod)
        .onMessage(DeschedulePod.class, this::onDeschedulePod)
        .onMessage(BindPod.class, this::onBindPod)
        .onMessage(EvictPods.class, this::onEvictPods)
        .onMessage(LoseNode.class, this::onLoseNode)
        .onMessage(TaintNode.class, this::onTaintNode)
        .onMessage(UntaintNode.class, this::onUntaintNode)
        .onMessage(DeleteNode.class, this::onDeleteNode)
        .onMessage(ScaleDeployment.class, this::onScaleDeployment)
        .onMessage(RollOutDeployment.class, this::onRollOutDeployment)
        .onMessage(RollBackDeployment.class, this::onRollBackDeployment)
        .onMessage(Apply.class, this::onApply)
        .onMessage(ShiftTraffic.class, this::onShiftTraffic)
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
        causes.forgetNode(node.get().name());
        env.event("node-ready", "node", node.get().name(), "group", node.get().group());
      } else {
        env.event("node-not-ready", "node", node.get().name(), "reason", problem);
        causes.nodeUnready(node.get().name(), env.cause());
      }
    }
    // In answer to every status, so that an assignment that was lost is repaired by the next one.
    assign(node.get());
    return changed();
  }

  private Behavior<Command> onWatchServices(WatchServices watch) {
    watchers.add(watch.proxy());
    env.send(
        watch.proxy(),
        new KubeProxy.Services(
            state.revision(),
            front == null ? state.services(weights.services()) : List.copyOf(told.values())));
    return this;
  }

  private Behavior<Command> onGetCluster(GetCluster request) {
    env.reply(request.replyTo(), state.view());
    return this;
  }

  private Behavior<Command> onCreatePod(CreatePod create) {
    state.createPod(
        create.deployment(),
        create.version(),
        create.ordinal(),
        pod -> causes.created(pod, create.deployment()));
    return changed();
  }

  private Behavior<Command> onDeletePod(DeletePod delete) {
    Optional<Pod> deleted = state.pod(delete.pod());
    deleted.ifPresent(pod -> causes.lost(List.of(pod), env.cause()));
    deleted
        .filter(pod -> delete.evictingNode() == null && env.cause().equals(Cause.NONE))
        .filter(this::isOutdated)
        .ifPresent(pod -> env.resume(causes.ofRollout(pod.deployment())));
    state.deletePod(delete.pod());
    state.nodes().forEach(this::assign);
    return changed();
  }

  private boolean isOutdated(Pod pod) {
    ClusterView.Deployment deployment = state.deployments().view().get(pod.deployment());
    return deployment != null && deployment.version() != pod.version();
  }

  private Behavior<Command> onDeschedulePod(DeschedulePod evict) {
    ClusterView view = state.view();
    Pod pod =
        view.pods().stream().filter(one -> one.name().equals(evict.pod())).findFirst().orElse(null);
    if (pod == null || pod.terminating()) {
      return this;
    }
    if (!view.allowsEviction(pod)) {
      env.metrics()
          .counter("kubernetes_evictions_refused_total", "service", pod.deployment())
          .increment();
      return this;
    }
    env.event("pod-descheduled", "pod", pod.name(), "node", String.valueOf(pod.node()));
    return onDeletePod(new DeletePod(pod.name()));
  }

  private Behavior<Command> onBindPod(BindPod bind) {
    if (state.bind(bind.pod(), bind.node())) {
      if (front != null) {
        env.resume(causes.ofPod(bind.pod()));
        env.metrics().counter(Scheduler.BOUND).increment();
      }
      causes.forgetPod(bind.pod());
      state.node(bind.node()).ifPresent(this::assign);
    }
    return changed();
  }

  private Behavior<Command> onEvictPods(EvictPods evict) {
    long before = state.revision();
    List<Pod> evicted = new ArrayList<>(state.view().podsOn(evict.node()));
    List<Pod> refused = List.of();
    if (evict.withinBudgets()) {
      refused = state.evictWithinBudgets(evict.node());
      evicted.removeAll(refused);
      Cause drain = env.cause();
      reportRefusals(evict.node(), refused);
      env.resume(drain);
    } else {
      env.resume(causes.ofNode(evict.node()));
      state.evictPods(evict.node());
    }
    if (state.revision() != before) {
      if (refused.isEmpty()) {
        env.event(
            "node-evicted",
            "node",
            evict.node(),
            "reason",
            evict.withinBudgets() ? "drain" : "not-ready");
      }
      causes.lost(evicted, env.cause());
      state.node(evict.node()).ifPresent(this::assign);
    }
    return changed();
  }

  /** Counts each refusal; only the first one for a pod is an event. */
  private void reportRefusals(String node, List<Pod> refused) {
    List<String> known = blocked.getOrDefault(node, List.of());
    for (Pod pod : refused) {
      env.metrics()
          .counter("kubernetes_evictions_refused_total", "service", pod.deployment())
          .increment();
      if (!known.contains(pod.name())) {
        env.event("eviction-refused", "node", node, "pod", pod.name());
      }
    }
    blocked.put(node, refused.stream().map(Pod::name).toList());
  }

  private Behavior<Command> onLoseNode(LoseNode lose) {
    if (state.lose(lose.node(), lose.lastReport())) {
      env.event("node-lost", "node", lose.node());
      causes.nodeUnready(lose.node(), env.cause());
    }
    return changed();
  }

  private Behavior<Command> onTaintNode(TaintNode taint) {
    if (state.taint(taint.node(), taint.taint()) && taint.taint() == Taint.UNSCHEDULABLE) {
      env.event("node-cordoned", "node", taint.node());
    }
    return changed();
  }

  private Behavior<Command> onUntaintNode(UntaintNode untaint) {
    if (state.untaint(untaint.node(), untaint.taint()) && untaint.taint() == Taint.UNSCHEDULABLE) {
      env.event("node-uncordoned", "node", untaint.node());
    }
    return changed();
  }

  private Behavior<Command> onDeleteNode(DeleteNode delete) {
    List<Pod> pods = state.view().podsOn(delete.node());
    if (state.removeNode(delete.node())) {
      env.event("node-removed", "node", delete.node());
      causes.lost(pods, env.cause());
      causes.forgetNode(delete.node());
      blocked.remove(delete.node());
      watchers.removeIf(proxy -> proxy.host().equals(delete.node()));
    }
    return changed();
  }

  private Behavior<Command> onScaleDeployment(ScaleDeployment scale) {
    int before = state.replicas(scale.deployment());
    if (state.scale(scale.deployment(), scale.replicas())) {
      env.event(
          "deployment-scaled",
          "deployment",
          scale.deployment(),
          "replicas",
          Integer.toString(scale.replicas()),
          "direction",
          scale.replicas() == before ? "none" : scale.replicas() > before ? "up" : "down");
      if (scale.replicas() != before) {
        causes.edited(scale.deployment(), Math.max(0, scale.replicas() - before), env.cause());
      }
    }
    return changed();
  }

  private Behavior<Command> onRollOutDeployment(RollOutDeployment rollOut) {
    String changes = rollOut.changes();
    UnaryOperator<DeploymentHistory> change =
        changes == null
            ? DeploymentHistory::restarted
            : history ->
                history.changed(Settings.with(DeploymentConfig.class, history.live(), changes));
    return change("rollout-started", rollOut.deployment(), change);
  }

  private Behavior<Command> onRollBackDeployment(RollBackDeployment rollBack) {
    return change("rollback-started", rollBack.deployment(), DeploymentHistory::rolledBack);
  }

  private Behavior<Command> onApply(Apply apply) {
    weights.declare(apply.services());
    return edit("rollout-started", table -> apply.deployments().forEach(table::declare));
  }

  private Behavior<Command> onShiftTraffic(ShiftTraffic shift) {
    weights.shift(shift.service(), shift.weights());
    return changed();
  }

  /** Changes one deployment, or reports why not. */
  private Behavior<Command> change(
      String event, String deployment, UnaryOperator<DeploymentHistory> change) {
    DeploymentHistory before = state.deployments().history(deployment);
    String reason = "it changes nothing in " + deployment;
    try {
      DeploymentHistory after = before == null ? null : change.apply(before);
      if (after != null && !after.equals(before)) {
        return edit(event, table -> table.put(after));
      }
    } catch (IllegalArgumentException invalid) { // valid alone, but not after earlier rollouts
      reason = String.valueOf(invalid.getMessage());
    }
    env.event("operation-skipped", "reason", reason);
    return this;
  }

  /** Edits deployments, and records an event for each that gets another version. */
  private Behavior<Command> edit(String event, Consumer<DeploymentTable> edit) {
    Map<String, ClusterView.Deployment> before = state.deployments().view();
    state.edit(edit);
    Cause edited = env.cause();
    for (ClusterView.Deployment after : state.deployments().view().values()) {
      env.resume(edited);
      if (before.getOrDefault(after.name(), after).version() != after.version()) {
        env.event(event, "deployment", after.name());
        causes.edited(after.name(), after.replicas(), env.cause());
        causes.rolloutBegins(after.name(), env.cause());
      }
    }
    keepManifests();
    return changed();
  }

  private void keepManifests() {
    disk().write(MANIFESTS, new Manifests(booted, state.deployments().histories()));
  }

  private Disk disk() {
    return env.disk(Disk.Lifetime.MACHINE);
  }

  private void assign(Node node) {
    env.send(node.kubelet(), new Kubelet.AssignedPods(state.revision(), state.podsOn(node.name())));
  }

  /** Persists the state, and notifies watchers of services whose endpoints changed. */
  private Behavior<Command> changed() {
    ClusterView view = state.view();
    disk().write(ETCD, view);
    env.metrics().gauge("kubernetes_nodes_ready").set(view.readyNodes());
    env.metrics().gauge("kubernetes_pods_pending").set(state.pendingPods());
    if (front == null) {
      publishEndpoints();
    } else if (state.services(weights.services()).stream()
        .anyMatch(one -> !one.equals(told.get(one.name())))) {
      front.writeEndpoints(this::publishEndpoints);
    }
    return this;
  }

  private void publishEndpoints() {
    publish(state.services(weights.services()));
    if (front != null) {
      keepEndpoints();
    }
  }

  private void keepEndpoints() {
    disk().write(ENDPOINTS, new KubeProxy.Services(state.revision(), List.copyOf(told.values())));
  }

  private void publish(List<KubeProxy.Service> services) {
    List<KubeProxy.Service> changed = new ArrayList<>();
    for (KubeProxy.Service service : services) {
      if (!service.isSameAs(told.put(service.name(), service))) {
        changed.add(service);
        if (front != null) {
          front.published(service);
        }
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
  }
}
