package dev.cascade.models.kubernetes;

import dev.cascade.models.consul.ClientAgents;
import dev.cascade.models.logs.LogAgent;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.node.Address;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import dev.cascade.node.WorkerPool;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/** Runs the pods that the API server assigned to its node, probes them, and reports. */
final class Kubelet extends AbstractBehavior<Kubelet.Command> {
  static final String PROCESS = "kubelet";

  /** Time allowed for the scheduler to bind the initial pods. */
  private static final Duration FIRST_PODS = Duration.ofMinutes(1);

  /**
   * The name under which the disk keeps the pods that were started, as a container runtime does.
   */
  private static final String CONTAINERS = "containers";

  /** Serf's time to announce a leave, and memberlist's to spread it. */
  private static final Duration LEAVING = Duration.ofSeconds(10);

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

  private record StartDue(String pod, int attempt) implements Command {}

  private record StopDue(String pod) implements Command {}

  private record SigtermDue(String pod) implements Command {}

  private record KillDue(String pod, int attempt, String reason) implements Command {}

  /** A prober's verdict on a container has changed. */
  record Judged(String pod, int attempt, Prober.Purpose purpose, boolean passes)
      implements Command {}

  private record Created(StartDue due, boolean isDone) implements Command {}

  private record Started(StartDue due) implements Command {}

  private record Removed(StopDue due, boolean isDone) implements Command {}

  private record LeftDue(String pod) implements Command {}

  private enum StatusDue implements Command {
    INSTANCE
  }

  private enum RelistDue implements Command {
    INSTANCE
  }

  private record Containers(List<PodSpec> pods) {}

  private final Env<Command> env;
  private final NodeConfig config;
  private final Address apiServer;
  private final @Nullable Address provider;
  private final PodPrograms programs;
  private final TimerScheduler<Command> timers;
  private final RandomStream startTimes;
  private final @Nullable PodRuntime runtime;
  private final long bornNanos;
  private final PodProbes probes;

  private final Map<String, LocalPod> pods = new TreeMap<>();
  private long revision = -1;
  private boolean isRegistered;
  private long reports;

  private Kubelet(
      Env<Command> env,
      NodeConfig config,
      Address apiServer,
      @Nullable Address provider,
      PodPrograms programs,
      Duration registerAfter,
      TimerScheduler<Command> timers) {
    super(env.context());
    this.env = env;
    this.config = config;
    this.apiServer = apiServer;
    this.provider = provider;
    this.programs = programs;
    this.timers = timers;
    this.startTimes = env.random("pod-start");
    this.runtime = config.runtime() == null ? null : new PodRuntime(env, config, config.runtime());
    this.bornNanos = env.monotonicNanos();
    this.probes = new PodProbes(env, bornNanos);
    this.reports = bornNanos; // above the previous kubelet's report numbers
    timers.startTimerWithFixedDelay(StatusDue.INSTANCE, registerAfter, config.statusInterval());
    timers.startTimerWithFixedDelay(RelistDue.INSTANCE, config.relistInterval());
    adopt();
  }

  /**
   * A kubelet.
   *
   * @param provider the machine's node group; null if there is none to query
   * @param programs factory of the pods' processes
   * @param registerAfter delay from its start to its registration
   */
  static ProcessSpec<Command> spec(
      NodeConfig config,
      Address apiServer,
      @Nullable Address provider,
      PodPrograms programs,
      Duration registerAfter) {
    return ProcessSpec.of(
        env ->
            Behaviors.withTimers(
                timers ->
                    new Kubelet(
                        env, config, apiServer, provider, programs, registerAfter, timers)));
  }

  /** Returns a pod's process name on its node. */
  static String process(String pod) {
    return "pod-" + pod;
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(AssignedPods.class, this::onAssignedPods)
        .onMessage(ReadUsage.class, this::onReadUsage)
        .onMessage(StartDue.class, this::onStartDue)
        .onMessage(Created.class, this::onCreated)
        .onMessage(Started.class, this::onStarted)
        .onMessage(SigtermDue.class, this::onSigtermDue)
        .onMessage(StopDue.class, this::onStopDue)
        .onMessage(Removed.class, this::onRemoved)
        .onMessage(LeftDue.class, due -> end(due.pod()))
        .onMessage(KillDue.class, this::onKillDue)
        .onMessage(Judged.class, this::onJudged)
        .onMessage(StatusDue.class, this::onStatusDue)
        .onMessage(RelistDue.class, this::onRelistDue)
        .build();
  }

  /** Pods outlive their kubelet: one that comes back finds them, and probes them anew. */
  private void adopt() {
    disk()
        .read(CONTAINERS, Containers.class)
        .ifPresent(
            containers -> {
              for (PodSpec spec : containers.pods()) {
                if (!env.control().isRunning(process(spec.name()))) {
                  kill(spec); // it is started anew, if wanted
                } else {
                  LocalPod pod = new LocalPod(spec, config, bornNanos);
                  pod.started = spec.sidecars().size();
                  pods.put(spec.name(), pod);
                  pod.attempt++;
                  began(pod);
                }
              }
            });
  }

  private Behavior<Command> onAssignedPods(AssignedPods assigned) {
    if (assigned.revision() < revision) {
      return this; // stale: a newer assignment arrived first
    }
    revision = assigned.revision();
    Map<String, PodSpec> wanted = new TreeMap<>();
    assigned.pods().forEach(spec -> wanted.put(spec.name(), spec));
    for (PodSpec spec : wanted.values()) {
      if (!pods.containsKey(spec.name())) {
        pods.put(spec.name(), new LocalPod(spec, config, env.monotonicNanos()));
        startAfter(spec.name(), Duration.ZERO);
      }
    }
    for (LocalPod pod : pods.values()) {
      if (!wanted.containsKey(pod.spec.name()) && !pod.stopping) {
        stop(pod);
      }
    }
    if (!isRegistered) {
      isRegistered = true;
      report();
    }
    return this;
  }

  private Behavior<Command> onReadUsage(ReadUsage read) {
    List<PodSpec> specs = pods.values().stream().map(pod -> pod.spec).toList();
    env.reply(read.replyTo(), PodUsage.of(specs, env));
    return this;
  }

  /**
   * Starts a container after a wait; it listens once it has booted. A shared daemon takes its own
   * time instead.
   */
  private void startAfter(String name, Duration wait) {
    LocalPod pod = pods.get(name);
    if (pod != null) {
      Duration boot =
          runtime == null
              ? Duration.ofNanos(config.podStart().sampleNanos(startTimes))
              : Duration.ZERO;
      timers.startSingleTimer(name, new StartDue(name, ++pod.attempt), wait.plus(boot));
    }
  }

  private void stop(LocalPod pod) {
    pod.stopping = true;
    probes.stop(pod);
    String name = pod.spec.name();
    DeploymentConfig template = pod.spec.template();
    timers.startSingleTimer(
        name,
        new StopDue(name),
        pod.running ? template.lifeAfterDeletion(config.podStop()) : Duration.ZERO);
    if (pod.running && template.onSigterm() == Sigterm.FINISH) {
      SigtermDue due = new SigtermDue(name);
      timers.startSingleTimer(due, due, template.preStop());
    }
  }

  /** Asks the program to finish its open requests; a later relist detects its exit. */
  private Behavior<Command> onSigtermDue(SigtermDue due) {
    LocalPod pod = pods.get(due.pod());
    if (pod != null && pod.spec.template().server() != null) {
      env.send(Address.of(env.host().name(), process(due.pod())), new WorkerPool.Finish());
    }
    return this;
  }

  private Behavior<Command> onStartDue(StartDue due) {
    LocalPod pod = pods.get(due.pod());
    if (pod == null || pod.stopping || pod.attempt != due.attempt()) {
      return this; // not wanted any more
    }
    if (runtime == null || isOld(pod)) {
      while (!pod.hasStarted()) {
        startNext(pod);
      }
      if (runtime != null) {
        runtime.adopt(pod);
      }
    } else if (runtime.problem() == null) {
      pod.starting = true;
      runtime.startNext(pod, isDone -> new Created(due, isDone));
    } else {
      timers.startSingleTimer(due.pod(), due, PodRuntime.UNHEALTHY_WAIT);
    }
    return this;
  }

  private Behavior<Command> onCreated(Created created) {
    StartDue due = created.due();
    LocalPod pod = pods.get(due.pod());
    if (pod == null) {
      return this;
    }
    pod.starting = false;
    if (pod.stopping || pod.attempt != due.attempt()) {
      return this; // stopping the pod removes the container
    }
    if (created.isDone()) {
      startNext(pod);
      return pod.hasStarted() ? this : onStartDue(due);
    }
    timers.startSingleTimer(due.pod(), due, PodRuntime.BACKOFF);
    return this;
  }

  /** Starts the next container of a pod; the last one is its program. */
  private void startNext(LocalPod pod) {
    String process = pod.spec.processes().get(pod.started);
    List<SidecarConfig> sidecars = pod.spec.sidecars();
    if (pod.started < sidecars.size()) {
      SidecarConfig sidecar = sidecars.get(pod.started);
      if (!sidecar.waits()) {
        env.control().start(process, programs.sidecar(sidecar));
      }
      pod.started++;
      keep();
    } else if (pod.spec.template().startup() != null && !isOld(pod)) {
      pod.startingUp = true;
      pod.startedNanos = env.monotonicNanos();
      StartDue due = new StartDue(pod.spec.name(), pod.attempt);
      ActorRef<Command> self = getContext().getSelf();
      env.control()
          .start(
              pod.spec.startupProcess(),
              Startup.spec(pod.spec.template().startup(), () -> self.tell(new Started(due))));
      probes.begin(pod);
      keep();
    } else {
      pod.startedNanos = env.monotonicNanos();
      startProgram(pod);
    }
  }

  /**
   * Whether the pod was running before the run began, so that its first start skips the daemon and
   * startup work.
   */
  private boolean isOld(LocalPod pod) {
    return pod.spec.isOld() && pod.attempt == 1 && env.monotonicNanos() < FIRST_PODS.toNanos();
  }

  private Behavior<Command> onStarted(Started started) {
    LocalPod pod = pods.get(started.due().pod());
    if (pod != null && !pod.stopping && pod.attempt == started.due().attempt()) {
      pod.startingUp = false;
      env.control().kill(pod.spec.startupProcess());
      startProgram(pod);
    }
    return this;
  }

  private void startProgram(LocalPod pod) {
    LogConfig logs = pod.spec.template().logs();
    if (logs != null && !env.control().isRunning(LogAgent.PROCESS)) {
      env.control().start(LogAgent.PROCESS, programs.logAgent(logs));
    }
    env.control().start(pod.process, programs.program(pod.spec));
    began(pod);
    keep();
  }

  /** Marks the program as listening, and starts its waiting sidecars and probes. */
  private void began(LocalPod pod) {
    pod.running = true;
    pod.hasListened = true;
    for (SidecarConfig sidecar : pod.spec.sidecars()) {
      String process = sidecar.process(pod.spec.name());
      if (sidecar.waits() && !env.control().isRunning(process)) {
        env.control().start(process, programs.sidecar(sidecar));
      }
    }
    if (pod.probers.isEmpty()) {
      probes.begin(pod);
    }
    readyUnlessProbed(pod);
  }

  private void readyUnlessProbed(LocalPod pod) {
    DeploymentConfig template = pod.spec.template();
    boolean hasStarted = template.startupProbe() == null || pod.isPastStartupProbe;
    if (template.readiness() == null && pod.running && hasStarted) {
      setReady(pod, true);
    }
  }

  private void keep() {
    List<PodSpec> started = new ArrayList<>();
    for (LocalPod pod : pods.values()) {
      if (pod.hasStarted() || pod.started > 0) {
        started.add(pod.spec);
      }
    }
    disk().write(CONTAINERS, new Containers(List.copyOf(started)));
  }

  private Disk disk() {
    return env.disk(Disk.Lifetime.MACHINE);
  }

  private Behavior<Command> onStopDue(StopDue due) {
    LocalPod pod = pods.get(due.pod());
    if (pod != null && pod.leaving) {
      return this; // it ends by itself
    }
    if (runtime == null || pod == null) {
      stopContainers(due.pod());
    } else if (runtime.problem() == null && !pod.starting) {
      runtime.stop(pod, isDone -> new Removed(due, isDone));
    } else {
      timers.startSingleTimer(due.pod(), due, PodRuntime.UNHEALTHY_WAIT);
    }
    return this;
  }

  private Behavior<Command> onRemoved(Removed removed) {
    LocalPod pod = pods.get(removed.due().pod());
    if (pod != null && pod.leaving) {
      return this; // an answer to an earlier call
    }
    if (removed.isDone()) {
      stopContainers(removed.due().pod());
    } else {
      timers.startSingleTimer(removed.due().pod(), removed.due(), PodRuntime.BACKOFF);
    }
    return this;
  }

  /** Ends a pod, but lets agents that leave their pool tell the others first. */
  private void stopContainers(String name) {
    LocalPod pod = pods.get(name);
    List<String> leaving =
        pod == null
            ? List.of()
            : pod.spec.sidecars().stream()
                .filter(SidecarConfig::leaves)
                .map(sidecar -> sidecar.process(name))
                .filter(env.control()::isRunning)
                .toList();
    if (pod == null || leaving.isEmpty()) {
      end(name);
      return;
    }
    pod.leaving = true;
    env.control().kill(runs(pod));
    leaving.forEach(agent -> ClientAgents.leave(env, agent));
    timers.startSingleTimer(name, new LeftDue(name), LEAVING);
  }

  private Behavior<Command> end(String name) {
    LocalPod pod = pods.remove(name);
    if (pod != null) {
      kill(pod.spec);
      keep();
      env.metrics()
          .counter(
              "kubelet_pods_ended_total", "service", pod.spec.service(), "started", pod.progress())
          .increment();
      if (pod.running) {
        env.event("pod-stopped", "pod", name);
      }
    }
    report();
    return this;
  }

  private Behavior<Command> onJudged(Judged judged) {
    LocalPod pod = pods.get(judged.pod());
    if (pod == null || pod.attempt != judged.attempt() || pod.stopping) {
      return this; // about a container that is gone
    }
    if (judged.purpose() == Prober.Purpose.READINESS) {
      setReady(pod, judged.passes());
    } else if (!judged.passes() && !pod.killing) {
      // A program that hangs does not heed its SIGTERM, so the whole grace period passes.
      DeploymentConfig template = pod.spec.template();
      Duration wait =
          pod.startingUp
              ? template.lifeAfterDeletion(config.podStop())
              : template.gracePeriod(config.podStop());
      pod.killing = true;
      KillDue due = new KillDue(judged.pod(), judged.attempt(), judged.purpose().word());
      timers.startSingleTimer(due, due, wait);
    } else if (judged.passes() && judged.purpose() == Prober.Purpose.STARTUP) {
      pod.isPastStartupProbe = true;
      probes.started(pod);
      readyUnlessProbed(pod);
    }
    return this;
  }

  private Behavior<Command> onKillDue(KillDue due) {
    LocalPod pod = pods.get(due.pod());
    if (pod == null || !pod.hasStarted() || pod.stopping || pod.attempt != due.attempt()) {
      return this;
    }
    if (runtime != null && runtime.problem() != null) {
      timers.startSingleTimer(due, due, PodRuntime.UNHEALTHY_WAIT);
    } else {
      env.control().kill(runs(pod));
      restart(pod, due.reason());
    }
    return this;
  }

  private void kill(PodSpec pod) {
    pod.processes().forEach(env.control()::kill);
    env.control().kill(pod.startupProcess());
  }

  private void setReady(LocalPod pod, boolean ready) {
    if (pod.ready != ready) {
      pod.ready = ready;
      env.event(ready ? "pod-ready" : "pod-unready", "pod", pod.spec.name());
      report();
    }
  }

  private void restart(LocalPod pod, String reason) {
    env.event("pod-restarted", "pod", pod.spec.name(), "reason", reason);
    env.metrics()
        .counter(
            "kubelet_container_restarts_total", "service", pod.spec.service(), "reason", reason)
        .increment();
    probes.stop(pod);
    pod.startingUp = false;
    pod.isPastStartupProbe = false;
    pod.running = false;
    pod.killing = false;
    setReady(pod, false);
    startAfter(pod.spec.name(), pod.backoff.next(env.monotonicNanos()));
  }

  /** Returns the process that currently runs in a pod's main container. */
  private static String runs(LocalPod pod) {
    return pod.startingUp ? pod.spec.startupProcess() : pod.process;
  }

  private Behavior<Command> onStatusDue(StatusDue due) {
    report();
    return this;
  }

  private Behavior<Command> onRelistDue(RelistDue due) {
    for (LocalPod pod : pods.values()) {
      if (pod.hasStarted() && !pod.leaving && !env.control().isRunning(runs(pod))) {
        if (!pod.stopping) {
          restart(pod, "exited");
        } else if (pod.spec.template().onSigterm() == Sigterm.FINISH) {
          String name = pod.spec.name();
          timers.startSingleTimer(name, new StopDue(name), Duration.ZERO);
        }
      }
    }
    return this;
  }

  /** Reports the node's status, or registers the node if that is still pending. */
  private void report() {
    if (!isRegistered) {
      env.send(
          apiServer,
          new ApiServer.RegisterNode(
              new ClusterView.Machine(
                  env.self(),
                  env.host().zone(),
                  env.host().entry(),
                  provider,
                  config.allocatableCores())));
      return;
    }
    List<String> ready = new ArrayList<>();
    for (LocalPod pod : pods.values()) {
      if (pod.ready) {
        ready.add(pod.spec.name());
      }
    }
    env.send(
        apiServer,
        new ApiServer.NodeStatus(
            env.self(),
            ++reports,
            runtime == null ? null : runtime.reportedProblem(),
            List.copyOf(pods.keySet()),
            ready));
  }
}
