package dev.cascade.models.kubernetes;

import static java.util.Objects.requireNonNull;

import dev.cascade.models.heartbeat.Heartbeats;
import dev.cascade.models.program.ProgramPods;
import dev.cascade.models.shipper.Shippers;
import dev.cascade.models.workload.Members;
import dev.cascade.node.Address;
import dev.cascade.node.Cause;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * A node's agent: gives each assigned pod a {@link PodActor}, evicts pods when memory or disk space
 * is short, and reports to the API server.
 */
final class Kubelet extends AbstractBehavior<Kubelet.Command> {
  static final String PROCESS = "kubelet";

  /**
   * The name under which the disk keeps the pods that were started, as a container runtime does.
   */
  private static final String CONTAINERS = "containers";

  /** Messages to the kubelet. */
  sealed interface Command {}

  /** Messages from the API server. */
  sealed interface Wire extends Command, WireMessage {}

  /**
   * All pods that this node should run.
   *
   * @param revision the cluster revision; older assignments are ignored
   */
  record AssignedPods(long revision, List<PodSpec> pods) implements Wire {
    @Override
    public int sizeBytes() {
      return ApiServer.OBJECT_BYTES * (1 + 3 * pods.size()); // 3 kB a pod: a guess
    }
  }

  /** Requests the pods' CPU use; answered by {@link PodUsage}. */
  record ReadUsage(ReplyTo replyTo) implements Wire, WireRequest {
    @Override
    public int sizeBytes() {
      return ApiServer.OBJECT_BYTES;
    }
  }

  /** A pod has become ready or unready. */
  record PodReadiness(String pod, String service, boolean isReady) implements Command {}

  /**
   * A pod has ended.
   *
   * @param progress how far its start got, as a metric label
   */
  record PodEnded(String pod, String progress, boolean hasListened) implements Command {}

  private enum StatusDue implements Command {
    INSTANCE
  }

  private enum MemoryCheckDue implements Command {
    INSTANCE
  }

  private enum DiskCheckDue implements Command {
    INSTANCE
  }

  private enum WriteDue implements Command {
    INSTANCE
  }

  private record Containers(List<PodSpec> pods) {}

  private record Child(PodSpec spec, ActorRef<PodActor.Command> actor) {}

  /**
   * The node that a kubelet manages.
   *
   * @param provider the machine's node group; null if there is none to query
   * @param registerAfter delay from the kubelet's start to its registration
   */
  record Node(
      NodeConfig config,
      Address apiServer,
      @Nullable Address provider,
      Duration registerAfter,
      Supplier<Cause> daemonLag) {}

  private final Env<Command> env;
  private final Node node;
  private final TimerScheduler<Command> timers;
  private final PodHost host;
  private final @Nullable MemoryPressure pressure;
  private final @Nullable StatusQueue updates; // only with a rate limit

  private final Map<String, Child> pods = new TreeMap<>();
  private final Set<String> ready = new TreeSet<>();
  private final Set<String> ending = new TreeSet<>();

  /** Evicted pods that the API server still assigns to this node. */
  private final Set<String> evicted = new TreeSet<>();

  private long revision = -1;
  private boolean isRegistered;
  private long reports;

  private Kubelet(
      Env<Command> env,
      Node node,
      PodPrograms programs,
      WarmNode warm,
      TimerScheduler<Command> timers) {
    super(env.context());
    Heartbeats.charge(env, StatusDue.class);
    this.env = env;
    this.node = node;
    this.timers = timers;
    NodeConfig config = node.config();
    long now = env.monotonicNanos();
    PodRuntime runtime =
        config.runtime() == null ? null : new PodRuntime(env, config, config.runtime());
    this.host =
        new PodHost(
            env, config, programs, runtime, new NodeDisk(env), env.random("pod-start"), now);
    this.pressure =
        config.memory() == null ? null : new MemoryPressure(config.allocatableMemoryBytes());
    this.updates = config.kubeApiQps() == null ? null : new StatusQueue(config.kubeApiQps());
    this.reports = now; // above the previous kubelet's report numbers
    timers.startTimerWithFixedDelay(
        StatusDue.INSTANCE, node.registerAfter(), config.statusInterval());
    if (pressure != null) {
      if (config.thrashing() != null) {
        env.control().thrashBeforeKilling(config.thrashing());
      }
      env.control().limitHostMemory(config.podMemoryLimitBytes());
      timers.startSingleTimer(MemoryCheckDue.INSTANCE, MemoryPressure.CHECK_INTERVAL);
    }
    if (config.diskSpace() != null) {
      timers.startSingleTimer(DiskCheckDue.INSTANCE, MemoryPressure.CHECK_INTERVAL);
    }
    if (config.ports() != null) {
      env.control().limitHostPorts(config.ports());
    }
    adopt();
    for (PodSpec pod : warm.at(now).pods()) {
      if (!pods.containsKey(pod.name())) {
        spawn(pod, PodActor.Origin.WARM);
      }
    }
    persist();
  }

  /**
   * A kubelet.
   *
   * @param programs factory of the pods' processes
   * @param warm the pods that run already if it starts with the run
   */
  static ProcessSpec<Command> spec(Node node, PodPrograms programs, WarmNode warm) {
    return ProcessSpec.of(
        env -> Behaviors.withTimers(timers -> new Kubelet(env, node, programs, warm, timers)));
  }

  /** Returns a pod's process name on its node. */
  static String process(String pod) {
    return Members.POD + pod;
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(AssignedPods.class, this::onAssignedPods)
        .onMessage(ReadUsage.class, this::onReadUsage)
        .onMessage(PodReadiness.class, this::onPodReadiness)
        .onMessage(PodEnded.class, this::onPodEnded)
        .onMessage(StatusDue.class, this::onStatusDue)
        .onMessageEquals(WriteDue.INSTANCE, this::onWriteDue)
        .onMessage(MemoryCheckDue.class, this::onMemoryCheckDue)
        .onMessage(DiskCheckDue.class, this::onDiskCheckDue)
        .build();
  }

  /** Pods outlive their kubelet: one that comes back finds them, and probes them anew. */
  private void adopt() {
    for (PodSpec spec :
        disk().read(CONTAINERS, Containers.class).map(Containers::pods).orElse(List.of())) {
      if (env.control().isRunning(spec.process())) {
        spawn(spec, PodActor.Origin.ADOPTED);
      } else {
        spec.allProcesses().forEach(env.control()::kill); // it is started anew, if wanted
        if (spec.template().isReal()) {
          ProgramPods.close(env, spec.process());
        }
        host.disk().delete(spec);
      }
    }
  }

  private void spawn(PodSpec spec, PodActor.Origin origin) {
    pods.put(
        spec.name(), new Child(spec, env.spawn(spec.name(), PodActor.spec(host, spec, origin))));
    if (updates != null && origin == PodActor.Origin.WARM) {
      updates.assumeReady(spec.name());
    } else if (updates != null) {
      reportChange(spec.name());
    }
  }

  private Behavior<Command> onAssignedPods(AssignedPods assigned) {
    if (assigned.revision() < revision) {
      return this; // stale: a newer assignment arrived first
    }
    revision = assigned.revision();
    Map<String, PodSpec> wanted = new TreeMap<>();
    assigned.pods().forEach(spec -> wanted.put(spec.name(), spec));
    ProgramPods.deleteVolumes( // of the pods that were deleted while the node was down
        env,
        process ->
            Stream.concat(pods.keySet().stream(), wanted.keySet().stream())
                .noneMatch(name -> process(name).equals(process)));
    boolean hasForgotten = evicted.retainAll(wanted.keySet());
    int before = pods.size();
    for (PodSpec spec : wanted.values()) {
      if (evicted.contains(spec.name())) {
        // The first may be lost.
        env.send(node.apiServer(), new ApiServer.DeletePod(spec.name(), env.host().name()));
      } else if (!pods.containsKey(spec.name()) && getContext().getChild(spec.name()).isEmpty()) {
        spawn(spec, PodActor.Origin.ASSIGNED);
      }
    }
    if (pods.size() != before) {
      persist();
    }
    pods.forEach(
        (name, pod) -> {
          if (!wanted.containsKey(name) && ending.add(name)) {
            pod.actor().tell(PodActor.End.DELETE);
          }
        });
    if (!isRegistered || hasForgotten) {
      isRegistered = true;
      report();
    }
    return this;
  }

  private Behavior<Command> onReadUsage(ReadUsage read) {
    env.reply(read.replyTo(), PodUsage.of(specs(), env));
    return this;
  }

  private Behavior<Command> onPodReadiness(PodReadiness pod) {
    if (pod.isReady()) {
      ready.add(pod.pod());
      PodSpec spec = requireNonNull(pods.get(pod.pod())).spec();
      if (spec.template().isReal() && !spec.isOld() && !ending.contains(pod.pod())) {
        env.send(
            Address.of(node.apiServer().host(), DeploymentController.PROCESS),
            new DeploymentController.PodReady());
      }
    } else {
      ready.remove(pod.pod());
    }
    if (!ending.contains(pod.pod())) { // a deleted pod is not ready, although it may serve
      env.event(
          pod.isReady() ? "pod-ready" : "pod-unready", "pod", pod.pod(), "service", pod.service());
    }
    reportChange(pod.pod());
    return this;
  }

  private Behavior<Command> onPodEnded(PodEnded ended) {
    PodSpec spec = requireNonNull(pods.remove(ended.pod())).spec();
    ready.remove(ended.pod());
    ending.remove(ended.pod());
    host.disk().delete(spec);
    ProgramPods.deleteVolumes(env, spec.process()::equals);
    for (SidecarConfig sidecar : spec.sidecars()) {
      if (sidecar.shipper() != null) {
        Shippers.forget(disk(), spec.process(sidecar.containerName()));
      }
    }
    persist();
    env.metrics()
        .counter("kubelet_pods_ended_total", "service", spec.service(), "started", ended.progress())
        .increment();
    if (ended.hasListened()) {
      env.event("pod-stopped", "pod", ended.pod());
    }
    reportChange(ended.pod());
    return this;
  }

  private Behavior<Command> onStatusDue(StatusDue due) {
    report();
    reportPressure();
    return this;
  }

  private void reportChange(String pod) {
    if (updates == null) {
      report();
      return;
    }
    updates.add(pod);
    if (!timers.isTimerActive(WriteDue.INSTANCE)) {
      timers.startSingleTimer(WriteDue.INSTANCE, Duration.ZERO);
    }
  }

  private Behavior<Command> onWriteDue() {
    Duration wait = requireNonNull(updates).write(pods.keySet(), ready, env.monotonicNanos());
    if (!wait.isZero()) {
      timers.startSingleTimer(WriteDue.INSTANCE, wait);
    }
    env.metrics().gauge("kubelet_pod_status_backlog").set(updates.waiting().size());
    report();
    return this;
  }

  private Behavior<Command> onMemoryCheckDue(MemoryCheckDue due) {
    List<MemoryPressure.Use> uses =
        notEvicted().stream().map(pod -> MemoryPressure.Use.of(pod, env.control())).toList();
    MemoryPressure.Use victim = requireNonNull(pressure).check(uses, env.monotonicNanos());
    if (victim != null) {
      env.event(
          "pod-evicted-for-memory",
          "pod",
          victim.pod(),
          "node",
          env.host().name(),
          "used",
          MemoryPressure.mebibytes(victim.usedBytes()),
          "request",
          MemoryPressure.mebibytes(victim.requestBytes()));
      evict(victim.pod());
    }
    timers.startSingleTimer(
        due, victim == null ? MemoryPressure.CHECK_INTERVAL : MemoryPressure.CLEANUP_POLL);
    return this;
  }

  private Behavior<Command> onDiskCheckDue(DiskCheckDue due) {
    if (pods.keySet().stream().anyMatch(evicted::contains)) { // its files are not deleted yet
      timers.startSingleTimer(due, MemoryPressure.CLEANUP_POLL);
      return this;
    }
    PodSpec victim = host.disk().check(specs());
    if (victim != null) {
      String used = MemoryPressure.mebibytes(host.disk().bytesOf(victim));
      env.event(
          "pod-evicted-for-disk", "pod", victim.name(), "node", env.host().name(), "used", used);
      evict(victim.name());
    } else if (host.disk().isUnderPressure()) {
      reportPressure();
    }
    timers.startSingleTimer(
        due, victim == null ? MemoryPressure.CHECK_INTERVAL : MemoryPressure.CLEANUP_POLL);
    return this;
  }

  private List<PodSpec> notEvicted() {
    return specs().stream().filter(pod -> !evicted.contains(pod.name())).toList();
  }

  private void evict(String name) {
    Child pod = requireNonNull(pods.get(name));
    env.metrics().counter("kubelet_evictions_total", "service", pod.spec().service()).increment();
    evicted.add(name);
    ending.add(name);
    pod.actor().tell(PodActor.End.EVICT);
    reportPressure();
    env.send(node.apiServer(), new ApiServer.DeletePod(name, env.host().name()));
  }

  private List<PodSpec> specs() {
    return pods.values().stream().map(Child::spec).toList();
  }

  private void persist() {
    disk().write(CONTAINERS, new Containers(specs()));
  }

  private Disk disk() {
    return env.disk(Disk.Lifetime.MACHINE);
  }

  /** Reports the node's status, or registers the node if that is still pending. */
  private void report() {
    if (!isRegistered) {
      env.send(
          node.apiServer(),
          new ApiServer.RegisterNode(
              new ClusterView.Machine(
                  env.self(),
                  env.host().zone(),
                  env.host().entry(),
                  node.provider(),
                  node.config().allocatableCores(),
                  node.config().allocatableMemoryBytes(),
                  node.config().slots())));
      return;
    }
    String problem = host.runtime() == null ? null : host.runtime().reportedProblem();
    if (problem != null) {
      env.resume(node.daemonLag().get());
    }
    env.send(
        node.apiServer(),
        new ApiServer.NodeStatus(
            env.self(),
            ++reports,
            problem,
            Stream.of(
                    pods.keySet(), evicted, updates == null ? List.<String>of() : updates.waiting())
                .flatMap(Collection::stream)
                .distinct()
                .toList(),
            updates == null ? List.copyOf(ready) : updates.ready()));
  }

  private void reportPressure() {
    if (pressure != null) {
      reportTaint(ClusterView.Taint.MEMORY_PRESSURE, pressure.holdsAt(env.monotonicNanos()));
    }
    if (node.config().diskSpace() != null) {
      reportTaint(ClusterView.Taint.DISK_PRESSURE, host.disk().isUnderPressure());
    }
  }

  private void reportTaint(ClusterView.Taint taint, boolean holds) {
    if (isRegistered) {
      String name = env.host().name();
      env.send(
          node.apiServer(),
          holds ? new ApiServer.TaintNode(name, taint) : new ApiServer.UntaintNode(name, taint));
    }
  }
}
