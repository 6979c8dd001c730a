package dev.cascade.models.kubernetes;

import dev.cascade.models.consul.ClientAgents;
import dev.cascade.models.kubernetes.PodContainer.Role;
import dev.cascade.models.kubernetes.PodContainer.State;
import dev.cascade.models.program.ContainerStart;
import dev.cascade.models.program.ProgramPods;
import dev.cascade.node.Env;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/** The containers of one pod in their start order: init containers, sidecars, the program. */
final class PodContainers {
  private final Env<PodActor.Command> env;
  private final PodHost host;
  private final PodSpec pod;
  private final List<SidecarConfig> sidecars;
  private final int inits;
  private final List<PodContainer> all = new ArrayList<>();
  private final Optional<PodProxy> proxy;

  /** The real containers of a first pod that have opened no port yet. */
  private final Set<Integer> awaited = new TreeSet<>();

  /** Those whose programs may not begin yet. */
  private final Set<Integer> held = new TreeSet<>();

  /** Whether the program has ever listened. */
  private boolean hasListened;

  PodContainers(
      Env<PodActor.Command> env,
      TimerScheduler<PodActor.Command> timers,
      PodHost host,
      PodSpec pod) {
    this.env = env;
    this.host = host;
    this.pod = pod;
    this.sidecars = pod.sidecars();
    for (InitContainerConfig init : pod.template().initContainers()) {
      add(Role.INIT, init.name(), pod.process(init.name()));
    }
    this.inits = all.size();
    for (SidecarConfig sidecar : sidecars) {
      add(Role.SIDECAR, sidecar.containerName(), pod.process(sidecar.containerName()));
    }
    add(Role.PROGRAM, pod.service(), pod.process());
    this.proxy =
        pod.mesh()
            .map(
                mesh ->
                    new PodProxy(
                        env.control(),
                        timers,
                        mesh.proxy(),
                        all.get(inits + sidecars.indexOf(mesh.sidecar()))));
  }

  Optional<PodProxy> proxy() {
    return proxy;
  }

  private void add(Role role, String name, String process) {
    all.add(new PodContainer(env, host.config(), all.size(), role, name, process));
  }

  PodContainer get(int index) {
    return all.get(index);
  }

  PodContainer program() {
    return all.get(all.size() - 1);
  }

  List<PodContainer> sidecars() {
    return all.subList(inits, all.size() - 1);
  }

  SidecarConfig configOf(PodContainer sidecar) {
    return sidecars.get(sidecar.index() - inits);
  }

  /** Starts an init container, which tells the pod when it has succeeded. */
  void startInit(PodContainer init) {
    InitContainerConfig config = pod.template().initContainers().get(init.index());
    init.start(host.programs().init(pod, config, whenDone(init)));
  }

  /** Starts a sidecar, unless it has to wait for the program. */
  void startSidecar(PodContainer sidecar) {
    startSidecar(sidecar, false);
  }

  private void startSidecar(PodContainer sidecar, boolean ranBeforeTheRun) {
    if (configOf(sidecar).extras().config() != null) {
      startReal(sidecar, configOf(sidecar), ranBeforeTheRun);
    } else if (configOf(sidecar).waits() && !program().listens()) {
      sidecar.await();
    } else {
      sidecar.start(
          host.programs().sidecar(pod, configOf(sidecar), env.monotonicNanos(), ranBeforeTheRun));
      if (configOf(sidecar).extras().proxy() != null) {
        proxy.orElseThrow().started(ranBeforeTheRun);
      }
    }
  }

  /** Starts the program's startup work, which tells the pod when it is done. */
  void startUp(StartupConfig startup) {
    program()
        .start(pod.startupProcess(), host.programs().startup(pod, startup, whenDone(program())));
  }

  private Runnable whenDone(PodContainer container) {
    return () ->
        env.context().getSelf().tell(new PodActor.Done(container.index(), container.run()));
  }

  /** Starts the program, and the sidecars that wait for it. */
  void startProgram() {
    startProgram(false);
  }

  private void startProgram(boolean ranBeforeTheRun) {
    host.programs().startLogAgent(pod, env.control());
    if (pod.template().isReal()) {
      startReal(program(), null, ranBeforeTheRun);
    } else {
      program().start(host.programs().program(pod, env.monotonicNanos(), ranBeforeTheRun));
    }
    hasListened = true;
    sidecars().stream().filter(sidecar -> sidecar.is(State.WAITING)).forEach(this::startSidecar);
  }

  private void startReal(
      PodContainer container, @Nullable SidecarConfig sidecar, boolean ranBeforeTheRun) {
    ActorRef<PodActor.Command> self = env.context().getSelf();
    ContainerStart.Age age = pod.isOld() ? ContainerStart.Age.RESTARTED : ContainerStart.Age.NEW;
    awaited.remove(container.index());
    held.remove(container.index());
    if (ranBeforeTheRun) {
      awaited.add(container.index());
      age = ContainerStart.Age.OLD;
      if (sidecars.subList(0, container.index() - inits).stream()
          .anyMatch(
              one ->
                  one.extras().runsOnce()
                      || (one.extras().endsLast() && one.extras().startupProbe() != null))) {
        held.add(container.index());
        age = ContainerStart.Age.HELD;
      }
    }
    Consumer<Boolean> onBoot =
        hasPort -> {
          if (awaited.remove(container.index())) {
            self.tell(new PodActor.Booted(container.index(), hasPort));
          }
        };
    host.programs().openNetwork(env, pod);
    container.start(host.programs().real(pod, sidecar, age, onBoot, whenDone(container)));
  }

  /** Lets the real program of a warm start begin; does nothing for any other. */
  void release(PodContainer container) {
    if (held.remove(container.index())) {
      ProgramPods.release(env, container.process());
    }
  }

  /** Starts the sidecars and the program at once, as they were before the run began. */
  void startAsBeforeTheRun() {
    host.disk().assumeImage(pod);
    sidecars().forEach(sidecar -> startSidecar(sidecar, true));
    startProgram(true);
    if (host.runtime() != null) {
      host.runtime().adopt(pod);
    }
  }

  /** Takes over the processes of an earlier kubelet, and returns the containers that have none. */
  List<PodContainer> adopt() {
    hasListened = true;
    List<PodContainer> ended = new ArrayList<>();
    for (PodContainer container : all.subList(inits, all.size())) {
      if (!container.adopt()) {
        if (container != program() && configOf(container).extras().runsOnce()) {
          container.complete();
        } else {
          ended.add(container);
        }
      } else if (pod.template().isReal()
          && (container == program() || configOf(container).extras().config() != null)) {
        ProgramPods.release(env, container.process()); // the earlier kubelet may have held it
      }
    }
    proxy.ifPresent(PodProxy::probe);
    return ended;
  }

  /**
   * Whether the containers of program and sidecars run, which a ready pod needs. Only a probe can
   * tell whether the program listens (UpdatePodStatus in prober/prober_manager.go).
   */
  boolean areUp() {
    return program().is(State.RUNNING)
        && proxy.map(PodProxy::isReady).orElse(true)
        && sidecars().stream()
            .allMatch(
                one ->
                    one.is(State.COMPLETED)
                        || ((one.is(State.RUNNING) || one.is(State.WAITING))
                            && !(one.restarts() > 0 && configOf(one).extras().runsOnce())));
  }

  /** Tells the agents that leave their pool to do so; false if there are none. */
  boolean leave() {
    List<PodContainer> leaving =
        sidecars().stream()
            .filter(one -> configOf(one).leaves() && env.control().isRunning(one.process()))
            .toList();
    leaving.forEach(agent -> ClientAgents.leave(env, agent.process()));
    return !leaving.isEmpty();
  }

  void killAll() {
    all.forEach(PodContainer::kill);
    if (pod.template().isReal()) {
      ProgramPods.close(env, pod.process());
    }
  }

  boolean hasListened() {
    return hasListened;
  }

  /** Returns how far the pod's start got, as a metric label. */
  String progress() {
    if (hasListened) {
      return "program";
    }
    return sidecars().stream().allMatch(one -> one.is(State.NEW)) ? "nothing" : "sidecars";
  }
}
