package dev.cascade.run.method;

import dev.cascade.engine.Engine;
import dev.cascade.engine.ProcessFault;
import dev.cascade.engine.RequestFault;
import dev.cascade.engine.check.ProgramFaults;
import dev.cascade.fault.Fault;
import dev.cascade.fault.Injector;
import dev.cascade.fault.ProgramFault;
import dev.cascade.fault.Target;
import dev.cascade.network.HostSet;
import dev.cascade.network.LinkFault;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.node.Slowdown;
import dev.cascade.run.Blueprint;
import dev.cascade.run.method.Quorums.Way;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies the effects of one step's fault to the stopped engine, and records how to undo them. */
final class Injection implements Injector {
  private final Engine engine;
  private final Blueprint blueprint;
  private final Targets targets;
  private final HostFaults hostFaults;
  private final Stoppages stoppages;
  private final Quorums quorums;
  private final String step;
  private final boolean ends;

  private final Footprint footprint;
  private final MessageInjection messages;
  private final List<Runnable> undos = new ArrayList<>();
  private ProgramFaults.@Nullable Begun programFault;

  Injection(
      Engine engine,
      Blueprint blueprint,
      Targets targets,
      HostFaults hostFaults,
      Stoppages stoppages,
      Quorums quorums,
      String step,
      boolean ends) {
    this.engine = engine;
    this.blueprint = blueprint;
    this.targets = targets;
    this.hostFaults = hostFaults;
    this.stoppages = stoppages;
    this.quorums = quorums;
    this.step = step;
    this.ends = ends;
    this.footprint = new Footprint(engine);
    this.messages = new MessageInjection(engine, targets, quorums, step, footprint);
  }

  Footprint footprint() {
    return footprint;
  }

  /** Undoes the effects, in the order in which they were applied. */
  void undo() {
    undos.forEach(Runnable::run);
  }

  // ---- hosts and processes

  @Override
  public void crash(Target target) {
    if (!targets.isWorkload(target)) {
      stop(
          target,
          Way.CRASH,
          host -> stoppages.crash(host.name(), targets.processOf(target), step, ends));
    } else if (ends) {
      keep(target, new ProcessFault.Kill());
    } else {
      footprint.addRunning(targets.processes(target, step)).forEach(engine::crashProcess);
    }
  }

  @Override
  public void restart(Target target) {
    if (targets.isWorkload(target)) {
      HostSet.Processes processes = targets.processes(target, step);
      List<Address> running = engine.running(processes);
      footprint.addRunningOrLater(processes, target); // a crash may keep them all down
      running.forEach(process -> stoppages.forget(process.host(), process.process()));
      running.forEach(engine::crashProcess); // their supervisor starts them again
      engine.spare(processes, new ProcessFault.Kill());
      engine.spare(processes, new ProcessFault.Freeze());
      return;
    }
    List<HostInfo> hosts = targets.all(target, step);
    String process = targets.processOf(target);
    for (HostInfo host : hosts) {
      if (stoppages.isRunning(host.name(), process)) {
        stoppages.stop(host.name(), process);
        footprint.add(host, process);
      } else if (targets.isCrashed(host, process)) {
        footprint.add(host, process);
      }
      stoppages.forget(host.name(), process);
    }
    for (HostInfo host : hosts) {
      if (stoppages.start(host.name(), process)) {
        footprint.add(host, process);
      }
    }
    spare(target, new ProcessFault.Kill(), new ProcessFault.Freeze());
    regain(target, Way.CRASH);
    regain(target, Way.PAUSE);
  }

  @Override
  public void pause(Target target) {
    if (targets.isWorkload(target)) {
      keep(target, new ProcessFault.Freeze());
      undos.add(stoppages::keepPauses);
    } else {
      stop(
          target, Way.PAUSE, host -> stoppages.pause(host.name(), targets.processOf(target), step));
    }
  }

  @Override
  public void resume(Target target) {
    spare(target, new ProcessFault.Freeze());
    if (targets.isWorkload(target)) {
      footprint
          .addRunning(targets.processes(target, step))
          .forEach(process -> stoppages.resume(process.host(), process.process()));
      return;
    }
    for (HostInfo host : targets.present(target, step)) {
      stoppages.resume(host.name(), targets.processOf(target));
      footprint.add(host, targets.processOf(target));
    }
    regain(target, Way.PAUSE);
  }

  @Override
  public void takeCores(Target target, double cores, double ratio) {
    if (targets.isOfHosts(target)) {
      onEach(
          target,
          host ->
              hostFaults.takenCores.add(host, step, cores + ratio * blueprint.spec(host).cores()));
    } else {
      keep(target, new ProcessFault.Stress(cores, ratio));
    }
  }

  @Override
  public void skewClocks(Target target, Duration offset) {
    onEach(target, host -> hostFaults.clockOffsets.add(host, step, offset));
  }

  @Override
  public void slowDisks(Target target, Duration latency) {
    onEach(target, host -> hostFaults.diskLatencies.add(host, step, latency));
  }

  @Override
  public void fillDisks(Target target, long bytes, double usedRatio) {
    onEach(
        target,
        host -> {
          engine.fillDisk(host.name(), step, bytes, usedRatio);
          return () -> engine.fillDisk(host.name(), step, 0, 0);
        });
  }

  @Override
  public void makeRoom(Target target, long addedBytes, long deletedBytes) {
    onEach(
        target,
        host -> {
          engine.makeRoomOnDisk(host.name(), addedBytes, deletedBytes);
          return () -> {};
        });
  }

  @Override
  public void narrowInterfaces(Target target, double bytesPerSecond) {
    if (targets.isOfHosts(target)) {
      onEach(target, host -> hostFaults.bandwidths.add(host, step, bytesPerSecond));
    } else {
      undos.add(messages.narrowInterfaces(target, bytesPerSecond));
    }
  }

  /** Applies an effect, which returns its own undo, to each selected host. */
  private void onEach(Target target, Function<HostInfo, Runnable> effect) {
    for (HostInfo host : targets.present(target, step)) {
      undos.add(effect.apply(host));
      footprint.add(host, targets.processOf(target));
    }
  }

  // ---- workloads

  /** Applies an effect to processes until it is undone, also to those that start meanwhile. */
  private void keep(Target target, ProcessFault.Effect effect) {
    HostSet.Processes processes = targets.processes(target, step);
    if (footprint.addRunningOrLater(processes, target)) {
      footprint.await(step);
    }
    engine.applyFault(step, new ProcessFault(processes, effect));
    undos.add(() -> engine.liftFault(step));
  }

  /** Ends effects that earlier steps keep on the target's processes. */
  private void spare(Target target, ProcessFault.Effect... effects) {
    if (!targets.isOfHosts(target)) {
      HostSet.Processes processes = targets.processes(target, step);
      Stream.of(effects).forEach(effect -> engine.spare(processes, effect));
    }
  }

  // ---- quorums

  /** Crashes or pauses a target; of a quorum, a fault of zones takes only the members there. */
  private void stop(Target target, Way way, Function<HostInfo, Runnable> effect) {
    boolean ofZones = targets.isOfZones(target);
    for (HostInfo host : targets.present(target, step)) {
      if (!ofZones || !host.spansZones()) {
        undos.add(effect.apply(host));
        footprint.add(host, targets.processOf(target));
      }
    }
    if (ofZones) {
      Quorums.Taking taking = new Quorums.Taking(step, way, target.zones());
      undos.add(quorums.lose(targets.quorums(target), taking, effect, footprint));
    }
  }

  private void regain(Target target, Way way) {
    if (target.mode() == Target.Mode.ALL && targets.isOfHosts(target)) {
      quorums.regain(targets.quorums(target)::contains, target.zones(), way, any -> true);
    }
  }

  // ---- programs

  @Override
  public void impairPrograms(ProgramFault fault) {
    List<String> hosts = new ArrayList<>();
    for (HostInfo host : targets.present(fault.target(), step)) {
      hosts.add(host.name());
      footprint.add(host, null);
    }
    List<String> peers =
        fault.targets().size() < 2
            ? null
            : targets.present(fault.targets().get(1), step).stream().map(HostInfo::name).toList();
    ProgramFaults faults = engine.inspection().programFaults();
    ProgramFaults.Begun begun =
        fault instanceof ProgramFault.Outage outage
            ? faults.beginOutage(
                step, outage, hosts, engine.nowNanos() + outage.duration().toNanos(), null)
            : faults.begin(step, fault, hosts, peers);
    if (fault instanceof ProgramFault.Outage) {
      engine.inspection().meetOutages();
    } else if (fault instanceof ProgramFault.OnConnection one
        && one.moment() == ProgramFault.Moment.IDLE) {
      engine.inspection().breakIdleConnection(begun, fault instanceof ProgramFault.Drop);
    }
    footprint.await(step);
    programFault = begun;
    undos.add(() -> faults.end(begun));
  }

  /** Empty unless its fault waits for something of a program. */
  Optional<ProgramFaults.Begun> programFault() {
    return Optional.ofNullable(programFault);
  }

  // ---- requests and links

  @Override
  public void failRequests(Fault.Errors requests) {
    undos.add(
        messages.intercept(
            requests,
            new RequestFault.Fail(
                requests.status(),
                requests.headers(),
                Objects.requireNonNullElse(requests.body(), ""))));
  }

  @Override
  public void delayRequests(Fault.OnRequests requests, Duration time) {
    undos.add(messages.intercept(requests, new RequestFault.Hold(time)));
  }

  @Override
  public void slowRequests(Fault.OnRequests requests, Slowdown slowdown) {
    undos.add(messages.intercept(requests, new RequestFault.Slow(slowdown)));
  }

  @Override
  public void impairLinks(Fault.OnLinks links, LinkFault.Effect effect) {
    undos.add(messages.impair(links, effect));
  }

  @Override
  public void mendCuts(@Nullable String cutStep) {
    messages.mendCuts(cutStep);
  }
}
