package dev.cascade.models.kubernetes;

import dev.cascade.models.kubernetes.PodContainer.Role;
import dev.cascade.models.program.ProgramPods;
import dev.cascade.node.Address;
import dev.cascade.node.Cause;
import dev.cascade.node.Env;
import dev.cascade.node.Exit;
import dev.cascade.node.Overflow;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WorkerPool;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * A pod on its node: starts, probes, restarts and stops its containers. It is a child of the
 * kubelet, like a pod worker in Kubernetes; its containers are processes of the host, which outlive
 * both.
 *
 * <pre>
 *   PENDING -> INIT -> STARTING -> RUNNING     INIT and STARTING only where configured
 *   INIT, STARTING, RUNNING -> BACK_OFF        the container exited
 *   STARTING, RUNNING -> STOPPING -> BACK_OFF  a probe failed
 *   BACK_OFF -> INIT, STARTING, RUNNING        the container starts again
 *   any -> TERMINATING -> REMOVING -> LEAVING  deleted; an eviction begins at REMOVING
 * </pre>
 *
 * <p>Sidecars restart on their own, without a change of this state. A deleted pod stays TERMINATING
 * until its {@link RealSidecar}s have ended too.
 */
final class PodActor extends AbstractBehavior<PodActor.Command> {
  /** Time allowed for the scheduler to bind the initial pods. */
  private static final Duration FIRST_PODS = Duration.ofMinutes(1);

  /** Serf's time to announce a leave, and memberlist's to spread it. */
  private static final Duration LEAVE_TIME = Duration.ofSeconds(10);

  /** Least time from the SIGTERM to the kill (minimumGracePeriodInSeconds, kuberuntime). */
  private static final Duration MINIMUM_GRACE = Duration.ofSeconds(2);

  /** A kubelet sets no limit to a postStart hook; this one is longer than any run needs. */
  private static final Duration HOOK_TIME_MAX = Duration.ofHours(1);

  /**
   * Mailbox slots for each container. The bound is structural: a container has at most an exit, a
   * few timers and a verdict of each probe under way.
   */
  private static final int SLOTS = 16;

  /** The way in which a pod came to its kubelet. */
  enum Origin {
    /** The API server assigned it. */
    ASSIGNED,
    /** An earlier kubelet started it, and its program still runs. */
    ADOPTED,
    /** The run begins with it running and ready. */
    WARM
  }

  private enum State {
    /** Its next container is about to start. */
    PENDING,
    /** An init container runs. */
    INIT,
    /** The program does its startup work, and does not listen yet. */
    STARTING,
    /** The program listens. */
    RUNNING,
    /** The program has failed a probe, and has its grace period to end. */
    STOPPING,
    /** The program or an init container has ended, and waits for its restart. */
    BACK_OFF,
    /** The pod is deleted, and the program has its grace period to end. */
    TERMINATING,
    /** The container daemon removes the containers. */
    REMOVING,
    /** Only agents are left, which tell their pool that they leave. */
    LEAVING
  }

  sealed interface Command {}

  /** Orders of the kubelet. */
  enum End implements Command {
    /** Ends the pod with its grace period. */
    DELETE,
    /** Ends the pod without one. */
    EVICT
  }

  /** A container's process has ended by itself or by a fault. */
  record Exited(int container, int run, Exit exit) implements Command {}

  /** An init container, or the program's startup work, has succeeded. */
  record Done(int container, int run) implements Command {}

  /** A prober's verdict has changed. */
  record Judged(int container, int round, Prober.Purpose purpose, boolean passes)
      implements Command {}

  /** The real program of a warm start has opened a port, or runs without one. */
  record Booted(int container, boolean hasPort) implements Command {}

  /** A step in the stop of one process of a sidecar is due. */
  record SidecarDue(int container, int run, RealSidecar.Step step) implements Command {}

  /** The timers of a mesh's proxy. */
  enum ProxyDue implements Command {
    PROBE,
    EXIT
  }

  private record StartDue(int container) implements Command {}

  /** The disk has done one of the flushes before a container's start. */
  private record Flushed(int container, int left) implements Command {}

  private record Created(int container, boolean isDone) implements Command {}

  private record Relisted(Exited exited) implements Command {}

  private record Removed(boolean isDone) implements Command {}

  /** The postStart hook of a container has ended. */
  private record Prepared(int container, int run, boolean hasSucceeded, boolean isWarm)
      implements Command {}

  /** The request of the program's preStop hook has ended. */
  private record HookEnded(int run) implements Command {}

  /** A preStop hook goes on with another request. */
  record HookRedirected(PreStopRequest.Hook hook, PodCall next) implements Command {}

  /** A preStop hook was redirected to HTTPS at an open port. */
  record HookNeedsTls(int port) implements Command {}

  private enum Due implements Command {
    SIGTERM,
    READY,
    SIGKILL,
    REMOVAL,
    END
  }

  private final Env<Command> env;
  private final TimerScheduler<Command> timers;
  private final PodHost host;
  private final PodSpec spec;
  private final PodContainers containers;
  private final PodProbes probes;

  private final RealContainers real;
  private State state = State.PENDING;

  /** Whether its readyAfter has yet to pass. */
  private boolean isHeldBack;

  /** The probe that the program failed, while the pod is {@code STOPPING}. */
  private Prober.@Nullable Purpose failed;

  /** Calls to the daemon that create a container; the removal waits for them. */
  private int creating;

  /** The readiness that the kubelet was last told. */
  private boolean isReady;

  /** A kubelet looks at a deleted pod's containers only by its readiness probes. */
  private boolean wasUpAtDeletion;

  /** The start that waits until the pod's proxy is ready, or a native sidecar has started. */
  private @Nullable StartDue held;

  /** The sidecar whose first start has yet to be followed by that of the next container. */
  private @Nullable PodContainer uncontinued;

  /** When the grace period of the program ends. */
  private long graceEndNanos;

  /** When the proxy of a deleted pod exits; the pod lasts at least that long. */
  private long drainedNanos;

  /** The cause of the start, restart or removal that it works on, however often it has to try. */
  private Cause goal = Cause.NONE;

  private PodActor(
      Env<Command> env, TimerScheduler<Command> timers, PodHost host, PodSpec spec, Origin origin) {
    super(env.context());
    this.env = env;
    this.timers = timers;
    this.host = host;
    this.spec = spec;
    this.containers = new PodContainers(env, timers, host, spec);
    this.probes =
        new PodProbes(env, spec, containers.program(), ContainerSettings.of(spec.template()), host);
    this.real = new RealContainers(env, timers, host, spec, containers);
    switch (origin) {
      case ASSIGNED -> startAfter(containers.get(0), Duration.ZERO);
      case ADOPTED -> {
        containers.adopt().forEach(ended -> restart(ended, "exited"));
        state = State.RUNNING;
        probes.beginAsAdopted();
        real.sidecars().stream()
            .filter(RealSidecar::runs)
            .forEach(one -> one.probes.beginAsAdopted());
      }
      case WARM -> {
        containers.startAsBeforeTheRun();
        state = State.RUNNING;
        probes.beginAsPassing(false);
        real.sidecars().forEach(one -> one.probes.beginAsPassing(one.endsLast));
        real.sidecars().forEach(one -> prepare(one.container, true));
        prepare(containers.program(), true);
      }
    }
    updateReadiness();
  }

  static ProcessSpec<Command> spec(PodHost host, PodSpec spec, Origin origin) {
    return ProcessSpec.<Command>of(
            env -> Behaviors.withTimers(timers -> new PodActor(env, timers, host, spec, origin)))
        .mailbox(SLOTS * spec.allProcesses().size(), Overflow.DROP_NEWEST);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessageEquals(End.DELETE, this::onDelete)
        .onMessageEquals(End.EVICT, this::remove)
        .onMessage(Exited.class, this::onExited)
        .onMessage(Done.class, this::onDone)
        .onMessage(Judged.class, this::onJudged)
        .onMessage(Booted.class, this::onBooted)
        .onMessage(SidecarDue.class, this::onSidecarDue)
        .onMessage(Prepared.class, this::onPrepared)
        .onMessage(HookEnded.class, this::onHookEnded)
        .onMessage(HookRedirected.class, this::onHookRedirected)
        .onMessage(HookNeedsTls.class, this::onHookNeedsTls)
        .onMessage(ProxyDue.class, this::onProxyDue)
        .onMessage(StartDue.class, this::onStartDue)
        .onMessage(Flushed.class, this::onFlushed)
        .onMessage(Created.class, this::onCreated)
        .onMessage(Relisted.class, this::onRelisted)
        .onMessage(Removed.class, this::onRemoved)
        .onMessageEquals(Due.READY, this::onReadyDue)
        .onMessageEquals(Due.SIGTERM, this::onSigtermDue)
        .onMessageEquals(Due.SIGKILL, this::kill)
        .onMessageEquals(Due.REMOVAL, this::onRemovalDue)
        .onMessageEquals(Due.END, this::end)
        .build();
  }

  private Stream<PodProbes> allProbes() {
    return Stream.concat(Stream.of(probes), real.sidecars().stream().map(one -> one.probes));
  }

  // ---- starting

  private void startAfter(PodContainer container, Duration wait) {
    goal = env.cause();
    schedule(new StartDue(container.index()), wait.plus(host.startTime()));
  }

  private Behavior<Command> onStartDue(StartDue due) {
    int flushes = ranBeforeTheRun() ? 0 : host.disk().flushes(spec);
    return onFlushed(new Flushed(due.container(), flushes));
  }

  private Behavior<Command> onFlushed(Flushed flushed) {
    if (isEnding()) {
      return this;
    }
    if (flushed.left() == 0) {
      return create(new StartDue(flushed.container()));
    }
    ActorRef<Command> self = getContext().getSelf();
    host.disk().flush(spec, () -> self.tell(new Flushed(flushed.container(), flushed.left() - 1)));
    return this;
  }

  private Behavior<Command> create(StartDue due) {
    env.resume(goal);
    PodRuntime runtime = host.runtime();
    PodContainer container = containers.get(due.container());
    if (ranBeforeTheRun()) {
      containers.startAsBeforeTheRun();
      state = State.RUNNING;
      probes.begin();
    } else if (!host.disk().pull(spec)) {
      host.kubelet().event("image-pull-failed", "pod", spec.name());
      schedule(due, container.nextPull());
    } else if (runtime == null) {
      start(container);
    } else if (host.isHealthy()) {
      creating++;
      runtime.start(env, spec, container, isDone -> new Created(due.container(), isDone));
    } else {
      schedule(due, PodRuntime.UNHEALTHY_WAIT);
    }
    return updateReadiness();
  }

  /**
   * Whether this first start skips the daemon, the init containers and the startup work. Real
   * programs skip them only in a warm start.
   */
  private boolean ranBeforeTheRun() {
    return spec.isOld()
        && !spec.template().isReal()
        && !containers.hasListened()
        && env.monotonicNanos() < FIRST_PODS.toNanos();
  }

  private Behavior<Command> onCreated(Created created) {
    creating--;
    if (isEnding()) {
      return this; // the removal includes this container
    }
    if (created.isDone()) {
      start(containers.get(created.container()));
    } else {
      schedule(new StartDue(created.container()), PodRuntime.BACKOFF);
    }
    return updateReadiness();
  }

  private void start(PodContainer container) {
    switch (container.role()) {
      case INIT -> {
        state = State.INIT;
        containers.startInit(container);
      }
      case SIDECAR -> {
        containers.startSidecar(container);
        if (container.restarts() == 0) {
          uncontinued = container;
        }
        prepare(container, false);
      }
      case PROGRAM -> {
        StartupConfig startup = spec.template().startup();
        if (startup == null) {
          state = State.RUNNING;
          containers.startProgram();
        } else {
          state = State.STARTING;
          containers.startUp(startup);
        }
        prepare(container, false);
        Duration readyAfter = spec.template().extras().readyAfter();
        if (readyAfter != null && containers.program().restarts() == 0) {
          isHeldBack = true;
          schedule(Due.READY, readyAfter);
        }
      }
    }
  }

  /** Runs the postStart hook of a container that has just started, if it has one. */
  private void prepare(PodContainer container, boolean isWarm) {
    List<String> hook =
        container.role() == Role.PROGRAM
            ? spec.template().extras().postStart()
            : real.sidecarOf(container).map(one -> one.settings.postStart()).orElse(List.of());
    int run = container.run();
    if (!hook.isEmpty()) {
      new ContainerExec(container.process(), hook, HOOK_TIME_MAX, true)
          .run(env, passes -> new Prepared(container.index(), run, passes, isWarm));
    } else if (!isWarm) {
      goOnAfter(container);
    }
  }

  private Behavior<Command> onPrepared(Prepared prepared) {
    PodContainer container = containers.get(prepared.container());
    if (prepared.run() != container.run() || isEnding()) {
      return this;
    } else if (!prepared.hasSucceeded()) {
      restart(container, "post-start");
    } else if (!prepared.isWarm()) {
      goOnAfter(container);
    }
    return updateReadiness();
  }

  private void goOnAfter(PodContainer container) {
    if (container.role() == Role.PROGRAM) {
      probes.begin();
      return;
    }
    real.sidecarOf(container).ifPresent(sidecar -> sidecar.probes.begin());
    if (container.equals(uncontinued)) {
      uncontinued = null;
      startNext(container);
    }
  }

  /** Starts the containers that have waited for a sidecar, if they need not wait any more. */
  private void releaseAfter(RealSidecar sidecar) {
    real.releaseWarm();
    StartDue next = held;
    if (next != null
        && next.container() == sidecar.container.index() + 1
        && !sidecar.holdsOthers()) {
      held = null;
      onStartDue(next);
    }
  }

  private Behavior<Command> onBooted(Booted booted) {
    real.sidecarOf(containers.get(booted.container()))
        .map(one -> one.probes)
        .orElse(probes)
        .booted(booted.hasPort());
    return updateReadiness();
  }

  private void startNext(PodContainer sidecar) {
    StartDue next = new StartDue(sidecar.index() + 1);
    if (containers.proxy().filter(proxy -> proxy.holdsAfter(sidecar)).isPresent()
        || real.sidecarOf(sidecar).filter(RealSidecar::holdsOthers).isPresent()) {
      held = next;
    } else {
      onStartDue(next);
    }
  }

  private Behavior<Command> onProxyDue(ProxyDue due) {
    PodProxy proxy = containers.proxy().orElseThrow();
    if (due == ProxyDue.EXIT) {
      proxy.exit();
      return this;
    }
    proxy.probe();
    if (held != null && proxy.isReady()) {
      onStartDue(held);
      held = null;
    }
    return updateReadiness();
  }

  private Behavior<Command> onDone(Done done) {
    PodContainer container = containers.get(done.container());
    if (done.run() != container.run() || isEnding()) {
      return this;
    }
    if (container.role() == Role.SIDECAR) {
      container.complete();
      releaseAfter(real.sidecarOf(container).orElseThrow());
      return updateReadiness();
    } else if (container.role() == Role.INIT) {
      container.kill();
      state = State.PENDING;
      return onStartDue(new StartDue(container.index() + 1));
    }
    containers.startProgram();
    if (state == State.STARTING) {
      state = State.RUNNING;
    }
    return updateReadiness();
  }

  // ---- restarting

  private Behavior<Command> onExited(Exited exited) {
    long started = containers.get(exited.container()).startedNanos();
    schedule(new Relisted(exited), host.untilRelist(started));
    return this;
  }

  private Behavior<Command> onRelisted(Relisted relisted) {
    Exited exited = relisted.exited();
    PodContainer container = containers.get(exited.container());
    if (exited.run() != container.run()) {
      return this;
    }
    if (state == State.TERMINATING && !real.sidecars().isEmpty()) {
      container.kill();
      real.recordEndBeforeOthers(container);
      return real.endNext() ? this : remove();
    } else if (isEnding()) {
      return container.role() == Role.PROGRAM ? remove() : this;
    }
    restart(container, exited.exit() == Exit.OUT_OF_MEMORY ? "oom-killed" : "exited");
    return updateReadiness();
  }

  private Behavior<Command> onJudged(Judged judged) {
    RealSidecar sidecar = real.sidecarOf(containers.get(judged.container())).orElse(null);
    if (sidecar != null) {
      sidecar.judged(judged, gracePeriod());
      releaseAfter(sidecar);
    } else if (probes.isFatal(judged) && state != State.STOPPING) {
      state = State.STOPPING;
      failed = judged.purpose();
      if (spec.template().isReal()) { // its exit and its resets come before the restart
        host.kubelet()
            .event(
                "pod-probe-fatal",
                "pod",
                spec.name(),
                "service",
                spec.service(),
                "probe",
                failed.word());
      }
      beginGracePeriod();
    } else {
      probes.record(judged);
    }
    return updateReadiness();
  }

  private void restart(PodContainer container, String cause) {
    String reason =
        container.role() == Role.PROGRAM && failed != null
            ? failed.word()
            : real.sidecarOf(container).flatMap(RealSidecar::ended).orElse(cause);
    host.kubelet()
        .metrics()
        .counter("kubelet_container_restarts_total", "service", spec.service(), "reason", reason)
        .increment();
    container.kill();
    host.kubelet()
        .event(
            "pod-restarted", "pod", spec.name(), "reason", reason, "container", container.name());

    if (container.role() != Role.SIDECAR) {
      state = State.BACK_OFF;
      failed = null;
      probes.stop();
      timers.cancel(Due.SIGTERM);
      timers.cancel(Due.SIGKILL);
    }
    startAfter(container, container.nextRestart());
  }

  // ---- stopping the program, after a failed probe or a deletion (kuberuntime: killContainer)

  private void beginGracePeriod() {
    String reason = state == State.STOPPING ? "probe" : "deleted";
    env.metrics()
        .counter(PodDocumentation.STOPS, "service", spec.service(), "reason", reason)
        .increment();
    Duration grace = gracePeriod();
    graceEndNanos = env.monotonicNanos() + grace.toNanos();
    PreStopRequest request = spec.template().extras().preStopRequest();
    if (request != null && !grace.isZero()) {
      request.send(
          env,
          spec,
          spec.process(),
          host.programs().addressOf(spec),
          grace,
          new HookEnded(containers.program().run()));
      return;
    }
    Duration hook = Collections.min(List.of(spec.template().preStop(), grace));
    schedule(Due.SIGTERM, hook);
    schedule(Due.SIGKILL, untilKill(grace, hook));
  }

  private Duration gracePeriod() {
    return spec.template().gracePeriod(host.config().podStop());
  }

  /** Returns the time until the SIGKILL, for a hook that ends after some time. */
  static Duration untilKill(Duration grace, Duration hook) {
    return Collections.max(List.of(grace, hook.plus(MINIMUM_GRACE)));
  }

  private Behavior<Command> onHookEnded(HookEnded ended) {
    boolean isCurrent = ended.run() == containers.program().run();
    if (state == State.TERMINATING || (state == State.STOPPING && isCurrent)) {
      schedule(
          Due.SIGKILL,
          untilKill(Duration.ofNanos(graceEndNanos - env.monotonicNanos()), Duration.ZERO));
      return isCurrent ? onSigtermDue() : this;
    }
    return this;
  }

  private Behavior<Command> onHookRedirected(HookRedirected redirected) {
    redirected.hook().send(env, redirected.next());
    return this;
  }

  private Behavior<Command> onHookNeedsTls(HookNeedsTls hook) {
    throw ProgramPods.refusal(
        "A preStop hook of (%s) is redirected to HTTPS at the port (%d), but hooks send only plain HTTP here. Maybe exempt its path from the redirect?"
            .formatted(spec.name(), hook.port()));
  }

  private Behavior<Command> onSidecarDue(SidecarDue due) {
    RealSidecar sidecar = real.sidecarOf(containers.get(due.container())).orElseThrow();
    if (due.run() != sidecar.container.run()) {
      return this;
    } else if (due.step() == RealSidecar.Step.HOOK_ENDED) {
      sidecar.hookEnded();
    } else if (!isEnding()) {
      real.recordKill(sidecar.container);
      restart(sidecar.container, "exited");
    }
    return updateReadiness();
  }

  private Behavior<Command> onSigtermDue() {
    PodContainer program = containers.program();
    if (spec.template().isReal() && !program.is(PodContainer.State.RUNNING)) {
      return this; // it has exited during its hook, and sidecars are left
    } else if (spec.template().isReal() && program.listens()) {
      ProgramPods.terminate(env, program.process());
      return this;
    }
    Sigterm reaction = spec.template().onSigterm();
    if (reaction == Sigterm.IGNORE) {
      return this;
    }
    if (program.isPaused()) {
      schedule(Due.SIGTERM, host.config().relistInterval()); // the signal stays pending
      return this;
    }
    if (reaction == Sigterm.FINISH && program.listens() && spec.template().ingress() == null) {
      env.send(Address.of(env.host().name(), program.process()), new WorkerPool.Finish());
      return this;
    }
    return kill();
  }

  private Behavior<Command> kill() {
    if (state == State.TERMINATING) {
      real.recordKill(containers.program());
      real.sidecars().forEach(one -> real.recordKill(one.container));
      return remove();
    }
    if (host.isHealthy()) {
      real.recordKill(containers.program());
      restart(containers.program(), "exited");
    } else {
      schedule(Due.SIGKILL, PodRuntime.UNHEALTHY_WAIT);
    }
    return updateReadiness();
  }

  // ---- ending

  private Behavior<Command> onDelete() {
    if (isEnding()) {
      return this;
    }
    boolean runs = containers.program().is(PodContainer.State.RUNNING);
    if (!runs && real.sidecars().stream().noneMatch(RealSidecar::runs)) {
      return remove();
    }
    Duration grace = gracePeriod();
    if (!runs) {
      schedule(Due.SIGKILL, untilKill(grace, Duration.ZERO));
    } else if (state != State.STOPPING) { // otherwise its grace period has begun already
      beginGracePeriod();
    }
    real.beginStop(grace);
    containers
        .proxy()
        .ifPresent(proxy -> drainedNanos = env.monotonicNanos() + proxy.drain(grace).toNanos());
    state = State.TERMINATING;
    wasUpAtDeletion = containers.areUp();
    allProbes().forEach(PodProbes::stopLivenessAndStartup);
    return runs || real.endNext() ? this : remove();
  }

  private Behavior<Command> remove() {
    if (state == State.REMOVING || state == State.LEAVING) {
      return this;
    }
    state = State.REMOVING;
    goal = env.cause();
    allProbes().forEach(PodProbes::stop);
    timers.cancelAll();
    if (drainedNanos > env.monotonicNanos()) {
      containers.program().kill();
      schedule(Due.REMOVAL, Duration.ofNanos(drainedNanos - env.monotonicNanos()));
      return this;
    }
    return onRemovalDue();
  }

  private Behavior<Command> onRemovalDue() {
    env.resume(goal);
    PodRuntime runtime = host.runtime();
    if (runtime == null) {
      return leave();
    }
    if (host.isHealthy() && creating == 0) {
      runtime.stop(env, spec, Removed::new);
    } else {
      schedule(Due.REMOVAL, PodRuntime.UNHEALTHY_WAIT);
    }
    return this;
  }

  private Behavior<Command> onRemoved(Removed removed) {
    if (removed.isDone()) {
      return leave();
    }
    schedule(Due.REMOVAL, PodRuntime.BACKOFF);
    return this;
  }

  private Behavior<Command> leave() {
    containers.program().kill();
    if (!containers.leave()) {
      return end();
    }
    state = State.LEAVING;
    schedule(Due.END, LEAVE_TIME);
    return this;
  }

  private Behavior<Command> end() {
    containers.killAll();
    host.tell(new Kubelet.PodEnded(spec.name(), containers.progress(), containers.hasListened()));
    return Behaviors.stopped();
  }

  private boolean isEnding() {
    return state == State.TERMINATING || state == State.REMOVING || state == State.LEAVING;
  }

  private Behavior<Command> onReadyDue() {
    isHeldBack = false;
    return updateReadiness();
  }

  private Behavior<Command> updateReadiness() {
    boolean isUp = state == State.TERMINATING ? wasUpAtDeletion : containers.areUp();
    boolean now = isUp && allProbes().allMatch(PodProbes::pass) && !isHeldBack;
    if (now != isReady && (state == State.TERMINATING || !isEnding())) {
      isReady = now;
      host.tell(new Kubelet.PodReadiness(spec.name(), spec.service(), now));
    }
    return this;
  }

  private void schedule(Command message, Duration wait) {
    timers.startSingleTimer(message, message, wait);
  }
}
