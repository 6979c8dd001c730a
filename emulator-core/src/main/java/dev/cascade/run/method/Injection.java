package dev.cascade.run.method;

import dev.cascade.engine.Engine;
import dev.cascade.fault.Direction;
import dev.cascade.fault.Fault;
import dev.cascade.fault.Injector;
import dev.cascade.fault.Target;
import dev.cascade.network.HostSet;
import dev.cascade.network.LinkFault;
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
  private final Stoppages stoppages;
  private final String step;
  private final boolean ends;

  private final Set<String> affectedHosts = new TreeSet<>();
  private final List<String> affectedLinks = new ArrayList<>();
  private final List<Runnable> undos = new ArrayList<>();
  private final Set<String> affectedEntries = new TreeSet<>();
  private final List<LinkFault> linkFaults = new ArrayList<>();

  Injection(
      Engine engine,
      Blueprint blueprint,
      Targets targets,
      HostFaults hostFaults,
      Stoppages stoppages,
      String step,
      boolean ends) {
    this.engine = engine;
    this.blueprint = blueprint;
    this.targets = targets;
    this.hostFaults = hostFaults;
    this.stoppages = stoppages;
    this.step = step;
    this.ends = ends;
  }

  /** The names of the affected hosts, processes and places, for the journal. */
  List<String> affected() {
    return Stream.concat(affectedHosts.stream(), affectedLinks.stream()).distinct().toList();
  }

  /** The entries of the affected hosts. */
  Set<String> affectedEntries() {
    return affectedEntries;
  }

  /** Whether it has impaired links, but none between two hosts that exist now. */
  boolean lacksLinks() {
    List<HostInfo> hosts = engine.hosts();
    return !linkFaults.isEmpty() && linkFaults.stream().noneMatch(fault -> joins(fault, hosts));
  }

  private static boolean joins(LinkFault fault, List<HostInfo> hosts) {
    List<HostInfo> senders = hosts.stream().filter(fault.from()::contains).limit(2).toList();
    return hosts.stream()
        .filter(fault.to()::contains)
        .anyMatch(receiver -> senders.stream().anyMatch(sender -> !sender.equals(receiver)));
  }

  /** Undoes the effects, in the order in which they were applied. */
  void undo() {
    undos.forEach(Runnable::run);
  }

  // ---- hosts and processes

  @Override
  public void crash(Target target) {
    onEach(target, host -> stoppages.crash(host.name(), target.process(), step, ends));
  }

  @Override
  public void restart(Target target) {
    List<HostInfo> hosts = targets.all(target, step);
    String process = target.process();
    for (HostInfo host : hosts) {
      if (stoppages.isRunning(host.name(), process)) {
        stoppages.stop(host.name(), process);
        noteAffected(host, process);
      } else if (targets.isCrashed(host, process)) {
        noteAffected(host, process);
      }
      stoppages.forget(host.name(), process);
    }
    for (HostInfo host : hosts) {
      if (stoppages.start(host.name(), process)) {
        noteAffected(host, process);
      }
    }
  }

  @Override
  public void pause(Target target) {
    onEach(target, host -> stoppages.pause(host.name(), target.process(), step));
  }

  @Override
  public void resume(Target target) {
    for (HostInfo host : targets.present(target, step)) {
      stoppages.resume(host.name(), target.process());
      noteAffected(host, target.process());
    }
  }

  @Override
  public void takeCores(Target target, DoubleUnaryOperator taken) {
    onEach(
        target,
        host ->
            hostFaults.takenCores.add(
                host, step, taken.applyAsDouble(blueprint.spec(host).cores())));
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
  public void narrowInterfaces(Target target, double bytesPerSecond) {
    onEach(target, host -> hostFaults.bandwidths.add(host, step, bytesPerSecond));
  }

  /** Applies an effect, which returns its own undo, to each selected host. */
  private void onEach(Target target, Function<HostInfo, Runnable> effect) {
    for (HostInfo host : targets.present(target, step)) {
      undos.add(effect.apply(host));
      noteAffected(host, target.process());
    }
  }

  private void noteAffected(HostInfo host, @Nullable String process) {
    affectedHosts.add(process == null ? host.name() : host.name() + "/" + process);
    affectedEntries.add(host.entry());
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
          apply(prefix, new LinkFault(one, other, effect));
        }
        if (links.direction() != Direction.FROM) {
          apply(prefix, new LinkFault(other, one, effect));
        }
      }
    }
    side.stream().map(HostSet::words).filter(words -> !words.isEmpty()).forEach(affectedLinks::add);
    undos.add(() -> engine.liftLinkFaults(prefix));
  }

  private void apply(String prefix, LinkFault fault) {
    engine.applyLinkFault(prefix + linkFaults.size(), fault);
    linkFaults.add(fault);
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
