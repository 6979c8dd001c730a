package dev.cascade.search;

import dev.cascade.engine.Engine;
import dev.cascade.fault.FaultKind;
import dev.cascade.node.HostInfo;
import dev.cascade.node.JoinHost;
import dev.cascade.random.RandomStream;
import dev.cascade.scenario.DrawableActions;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses the entry and keys of a join, a failover or a rolling restart. */
final class ActionChoice {
  /** Joins in one run: two can race, and more only make it slower. */
  private static final int JOINS_MAX = 2;

  /** Failovers in one run: two bring a name back, and each costs a copy of the files. */
  private static final int FAILOVERS_MAX = 2;

  /** The other rolling restarts are broken off. */
  private static final double ROLLS_TO_THE_END = 0.7;

  private final DrawableActions actions;
  private final Engine engine;
  private final FaultLimits limits;

  ActionChoice(Scenario scenario, Engine engine, FaultLimits limits) {
    this.actions = new DrawableActions(scenario);
    this.engine = engine;
    this.limits = limits;
  }

  /** Draws an action that begins now; null if the limits allow none. */
  @Nullable DrawnFault draw(
      RandomStream random, FaultMix mix, FaultKind kind, long lengthNanos, List<String> suspects) {
    List<HostInfo> free =
        engine.hosts().stream()
            .filter(host -> kind.mayHit(host) && actions.offers(host.entry(), kind.kind()))
            .toList();
    if (free.isEmpty()) {
      return null;
    }
    HostInfo first = Hosts.draw(random, free, suspects, mix);
    boolean isCued = !suspects.isEmpty();
    return switch (kind.kind()) {
      case JOIN -> join(first.entry(), isCued);
      case FAILOVER -> failover(kind, lengthNanos, first.entry(), isCued);
      default -> rollingRestart(random, kind, first, free, isCued);
    };
  }

  private @Nullable DrawnFault failover(
      FaultKind kind, long lengthNanos, String entry, boolean isCued) {
    long earlier = limits.drawn().stream().filter(fault -> fault.kind() == kind.kind()).count();
    return engine.successor(entry) == null
            || earlier == FAILOVERS_MAX
            || !limits.allowsAction(kind, engine.nowNanos(), entry)
        ? null
        : DrawnFault.failover(now(), Duration.ofNanos(lengthNanos), entry, isCued);
  }

  private @Nullable DrawnFault join(String entry, boolean isCued) {
    FailedHosts failures = limits.failures();
    if (failures.hostsOf(fault -> fault.kind() == FaultKind.Type.JOIN).size() == JOINS_MAX) {
      return null;
    }
    Set<String> taken =
        failures.hostsOf(fault -> fault.entry().equals(entry)); // some may not have booted yet
    taken.addAll(Hosts.names(Hosts.ofEntry(entry, engine.hosts())));
    return DrawnFault.join(now(), entry, JoinHost.nextNumber(taken.stream()), isCued);
  }

  private @Nullable DrawnFault rollingRestart(
      RandomStream random, FaultKind kind, HostInfo first, List<HostInfo> free, boolean isCued) {
    FaultPeriod period = limits.period();
    List<HostInfo> peers = Hosts.ofEntry(first.entry(), free);
    long most =
        Math.min(
            period.untilNanos() - now().plus(actions.downtime(first.entry())).toNanos(),
            kind.longest() == null ? period.lengthNanos() / 2 : kind.longest().toNanos());
    if (most <= 0 || !limits.allowsAction(kind, engine.nowNanos(), first.entry())) {
      return null;
    }
    List<String> shuffled =
        Stream.concat(Stream.of(first), Draws.some(random, peers, peers.size()).stream())
            .map(HostInfo::name)
            .distinct()
            .toList();
    List<String> order =
        random.pick(List.of(RollingOrder.values())).arrange(shuffled, limits.drawn());
    long within =
        random.chance(ROLLS_TO_THE_END) ? Draws.twoDigits(most) : Draws.time(random, most, 0);
    return DrawnFault.rollingRestart(now(), Duration.ofNanos(within), first.entry(), order, isCued);
  }

  private Duration now() {
    return Duration.ofNanos(engine.nowNanos());
  }
}
