package dev.cascade.run.method;

import dev.cascade.engine.Engine;
import dev.cascade.fault.Direction;
import dev.cascade.fault.Fault;
import dev.cascade.fault.Injector;
import dev.cascade.fault.Target;
import dev.cascade.network.HostSet;
import dev.cascade.network.LinkFault;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.run.Blueprint;
import dev.cascade.run.UnsupportedScenarioException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies the effects of one step's fault to the stopped engine, and records how to undo them. */
final class Injection implements Injector {
  /** Begins the names of all cuts, so that they can be mended together. */
  private static final String CUT = "cut:";

  private final Engine engine;
  private final Blueprint blueprint;
  private final Targets targets;
  private final HostFaults hostFaults;
  private final String step;

  private final Set<String> affectedHosts = new TreeSet<>();
  private final List<String> affectedLinks = new ArrayList<>();
  private final List<Runnable> undos = new ArrayList<>();
  private int linkFaults;

  Injection(
      Engine engine, Blueprint blueprint, Targets targets, HostFaults hostFaults, String step) {
    this.engine = engine;
    this.blueprint = blueprint;
    this.targets = targets;
    this.hostFaults = hostFaults;
    this.step = step;
  }

  /** The names of the affected hosts, processes and places, for the journal. */
  List<String> affected() {
    return Stream.concat(affectedHosts.stream(), affectedLinks.stream()).distinct().toList();
  }

  /** Undoes the effects, in the order in which they were applied. */
  void undo() {
    undos.forEach(Runnable::run);
  }

  // ---- hosts and processes

  @Override
  public void crash(Target target) {
    String process = target.process();
    onRunning(
        target,
        host -> {
          stop(host, process);
          return () -> start(host, process);
        });
  }

  @Override
  public void restart(Target target) {
    List<HostInfo> hosts = targets.all(target, step);
    String process = target.process();
    for (HostInfo host : hosts) {
      if (isRunning(host, process)) {
        stop(host, process);
        noteAffected(host, process);
      }
    }
    for (HostInfo host : hosts) {
      if (start(host, process)) {
        noteAffected(host, process);
      }
    }
  }

  @Override
  public void pause(Target target) {
    onRunning(
        target,
        host -> {
          setPaused(host, target.process(), true);
          return () -> setPaused(host, target.process(), false);
        });
  }

  @Override
  public void resume(Target target) {
    for (HostInfo host : targets.running(target, step)) {
      setPaused(host, target.process(), false);
      noteAffected(host, target.process());
    }
  }

  @Override
  public void takeCores(Target target, DoubleUnaryOperator taken) {
    onRunning(
        target,
        host ->
            hostFaults.takenCores.add(
                host, step, taken.applyAsDouble(blueprint.spec(host).cores())));
  }

  @Override
  public void skewClocks(Target target, Duration offset) {
    onRunning(target, host -> hostFaults.clockOffsets.add(host, step, offset));
  }

  @Override
  public void slowDisks(Target target, Duration latency) {
    onRunning(target, host -> hostFaults.diskLatencies.add(host, step, latency));
  }

  @Override
  public void narrowInterfaces(Target target, double bytesPerSecond) {
    onRunning(target, host -> hostFaults.bandwidths.add(host, step, bytesPerSecond));
  }

  /** Applies an effect, which returns its own undo, to each selected host. */
  private void onRunning(Target target, Function<HostInfo, Runnable> effect) {
    for (HostInfo host : targets.running(target, step)) {
      undos.add(effect.apply(host));
      noteAffected(host, target.process());
    }
  }

  private void noteAffected(HostInfo host, @Nullable String process) {
    affectedHosts.add(process == null ? host.name() : host.name() + "/" + process);
  }

  private boolean isRunning(HostInfo host, @Nullable String process) {
    return process == null
        ? engine.isUp(host.name())
        : engine.isRunning(Address.of(host.name(), process));
  }

  private void stop(HostInfo host, @Nullable String process) {
    if (process == null) {
      engine.crashHost(host.name());
    } else {
      engine.crashProcess(Address.of(host.name(), process));
    }
  }

  /** Returns false if there was no process to start. */
  private boolean start(HostInfo host, @Nullable String process) {
    if (process != null) {
      return engine.startProcess(Address.of(host.name(), process));
    }
    engine.bootHost(host.name());
    return true;
  }

  private void setPaused(HostInfo host, @Nullable String process, boolean paused) {
    if (process == null) {
      engine.pauseHost(host.name(), paused);
    } else {
      engine.pauseProcess(Address.of(host.name(), process), paused);
    }
  }

  // ---- links

  @Override
  public void impairLinks(Fault.OnLinks links, LinkFault.Effect effect) {
    boolean isCut = effect instanceof LinkFault.Reject || effect instanceof LinkFault.Swallow;
    String prefix = (isCut ? CUT : "") + step + "/";
    List<HostSet> side = targets.sets(links.target(), step);
    List<HostSet> others =
        links.against() == null ? notThese(side) : targets.sets(links.against(), step);
    for (HostSet one : side) {
      for (HostSet other : others) {
        if (links.direction() != Direction.TO) {
          engine.applyLinkFault(prefix + linkFaults++, new LinkFault(one, other, effect));
        }
        if (links.direction() != Direction.FROM) {
          engine.applyLinkFault(prefix + linkFaults++, new LinkFault(other, one, effect));
        }
      }
    }
    side.stream().map(HostSet::words).filter(words -> !words.isEmpty()).forEach(affectedLinks::add);
    undos.add(() -> engine.liftLinkFaults(prefix));
  }

  @Override
  public void mendCuts(@Nullable String cutStep) {
    engine.liftLinkFaults(cutStep == null ? CUT : CUT + cutStep + "/");
    affectedLinks.add(cutStep == null ? "every cut" : cutStep);
  }

  private static List<HostSet> notThese(List<HostSet> side) {
    if (side.size() == 1) {
      return List.of(new HostSet.Not(side.get(0)));
    }
    throw new UnsupportedScenarioException(
        "A link fault whose target has several zones needs an against. Maybe make it one step"
            + " for each zone?");
  }
}
