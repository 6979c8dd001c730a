package dev.cascade.run.method;

import dev.cascade.engine.Engine;
import dev.cascade.engine.RequestFault;
import dev.cascade.fault.Direction;
import dev.cascade.fault.Fault;
import dev.cascade.fault.Target;
import dev.cascade.network.HostSet;
import dev.cascade.network.LinkFault;
import dev.cascade.node.HostInfo;
import dev.cascade.run.method.Quorums.Way;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Applies one step's effects on links and requests. Each returns the action that undoes it. */
final class MessageInjection {
  /** Begins the names of all cuts, so that they can be mended together. */
  private static final String CUT = "cut:";

  private final Engine engine;
  private final Targets targets;
  private final Quorums quorums;
  private final String step;
  private final Footprint footprint;
  private int applied;

  MessageInjection(
      Engine engine, Targets targets, Quorums quorums, String step, Footprint footprint) {
    this.engine = engine;
    this.targets = targets;
    this.quorums = quorums;
    this.step = step;
    this.footprint = footprint;
  }

  Runnable intercept(Fault.OnRequests requests, RequestFault.Effect effect) {
    Target against = requests.against();
    HostSet callers = against == null ? new HostSet.All() : targets.set(against, step);
    HostSet servers = select(requests.target());
    Integer count = requests.count();
    engine.applyFault(
        step,
        new RequestFault(
            callers,
            servers,
            requests.path(),
            requests.share().value(),
            count == null ? Long.MAX_VALUE : count,
            effect));
    footprint.await(step);
    return () -> engine.liftFault(step);
  }

  /** Limits the sending rate of single processes. */
  Runnable narrowInterfaces(Target target, double bytesPerSecond) {
    LinkFault.Effect narrow = new LinkFault.NarrowInterface(bytesPerSecond);
    apply(step, new LinkFault(select(target), new HostSet.All(), narrow));
    return () -> engine.liftLinkFaults(step + "/");
  }

  Runnable impair(Fault.OnLinks links, LinkFault.Effect effect) {
    boolean isCut = effect instanceof LinkFault.Reject || effect instanceof LinkFault.Swallow;
    String name = (isCut ? CUT : "") + step;
    Target target = links.target();
    Target against = links.against();
    HostSet side = select(target);
    HostSet others = against == null ? new HostSet.Not(side) : targets.set(against, step);
    join(name, side, others, links.direction(), effect);
    for (HostInfo host : targets.quorums(target)) {
      if (side.contains(host) || Quorums.hasMembers(host, target.zones())) {
        footprint.addControlPlane(host, side.contains(host));
      }
    }
    if (!isCut || against != null || !targets.isOfZones(target)) {
      return () -> engine.liftLinkFaults(name + "/");
    }
    Runnable rejoin =
        quorums.lose(
            targets.quorums(target),
            new Quorums.Taking(step, Way.CUT, target.zones()),
            host -> side.contains(host) ? () -> {} : isolate(host, links.direction(), effect),
            footprint);
    return () -> {
      engine.liftLinkFaults(name + "/");
      rejoin.run();
    };
  }

  /** Cuts off a quorum whose majority several steps have taken between them. */
  private Runnable isolate(HostInfo host, Direction direction, LinkFault.Effect effect) {
    String name = CUT + step + "/" + host.name();
    HostSet alone = new HostSet.Named(new TreeSet<>(List.of(host.name())));
    join(name, alone, new HostSet.Not(alone), direction, effect);
    return () -> engine.liftLinkFaults(name + "/");
  }

  /** Mends the cuts of one step, or of all. */
  void mendCuts(@Nullable String cutStep) {
    engine.liftLinkFaults(cutStep == null ? CUT : CUT + cutStep + "/");
    quorums.regain(any -> true, List.of(), Way.CUT, cut -> cutStep == null || cutStep.equals(cut));
    footprint.addPlace(cutStep == null ? "every cut" : cutStep);
  }

  /** Selects a target, and notes it as affected. */
  private HostSet select(Target target) {
    HostSet side = targets.set(target, step);
    if (side instanceof HostSet.Processes processes) {
      footprint.addRunningOrLater(processes, target);
    } else {
      footprint.addPlace(side.words());
    }
    return side;
  }

  private void join(
      String name, HostSet side, HostSet others, Direction direction, LinkFault.Effect effect) {
    if (direction != Direction.TO) {
      apply(name, new LinkFault(side, others, effect));
    }
    if (direction != Direction.FROM) {
      apply(name, new LinkFault(others, side, effect));
    }
  }

  private void apply(String name, LinkFault fault) {
    engine.applyLinkFault(name + "/" + applied++, fault);
    footprint.addLinks(fault);
    if (fault.namesProcesses()) {
      footprint.await(name);
    }
  }
}
