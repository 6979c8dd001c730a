package dev.cascade.run.method;

import dev.cascade.engine.RequestFault;
import dev.cascade.fault.Fault;
import dev.cascade.fault.ProgramFault;
import dev.cascade.fault.Target;
import dev.cascade.network.HostSet;
import dev.cascade.node.Demand;
import dev.cascade.node.Dependency;
import dev.cascade.node.Surroundings;
import dev.cascade.scenario.FaultReach;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.graph.SystemGraph;
import dev.cascade.scenario.graph.Traffic;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the proxies and clusters at which a request already meets a fault of their servers. */
public final class RequestRouters {
  private final Scenario scenario;
  private final FaultReach reach;
  private @Nullable SystemGraph graph;

  public RequestRouters(Scenario scenario, FaultReach reach) {
    this.scenario = scenario;
    this.reach = reach;
  }

  /** Whether a request can meet a fault without reaching its target. */
  public boolean standBefore(Fault fault) {
    return !fault.repairs() && isWatched(fault) && watch(fault).routers() instanceof HostSet.Within;
  }

  /** An outage and a 503 stop a program's requests before these leave its host. */
  boolean isWatched(Fault fault) {
    return !(fault instanceof Fault.OnRequests
            || fault instanceof ProgramFault.Outage
            || fault instanceof ProgramFault.Unavailable)
        && fault.targets().stream().anyMatch(side -> !reach.paths(side).isEmpty());
  }

  /** Includes the target's proxies and cluster, which answer for it once they know it is down. */
  RequestFault.Watch watch(Fault fault) {
    if (graph == null) {
      graph = SystemGraph.of(scenario);
    }
    Target target = fault.targets().get(0);
    List<String> servers = reach.servers(target);
    List<String> served = reach.paths(target);
    Set<String> entries = new LinkedHashSet<>();
    Set<String> paths = new LinkedHashSet<>();
    for (SystemGraph.Edge edge : graph.edges()) {
      if (edge.kind() != Dependency.Kind.CALLS
          || !servers.contains(edge.to())
          || servers.contains(edge.from())) {
        continue;
      }
      List<String> passed = passedOn(graph, edge, served);
      if (!passed.isEmpty()) {
        entries.add(edge.from());
        paths.addAll(passed);
      }
      if (reach.workloadOf(target) != null) {
        entries.addAll(reach.entries(target));
        paths.addAll(served);
      }
    }
    if (fault instanceof Fault.OnLinks links && links.against() != null) {
      entries.retainAll(reach.servers(links.against()));
    }
    return new RequestFault.Watch(
        entries.isEmpty()
            ? new HostSet.Named(new TreeSet<>())
            : new HostSet.Within(List.copyOf(entries), List.of()),
        List.copyOf(paths));
  }

  /** The paths whose requests a caller passes along an edge. */
  private List<String> passedOn(SystemGraph system, SystemGraph.Edge edge, List<String> served) {
    Surroundings others = scenario.surroundings();
    SystemGraph.Node callee = system.node(edge.to());
    Predicate<String> isPassed =
        path ->
            scenario.topology().stream()
                .filter(entry -> entry.name().equals(edge.from()))
                .flatMap(
                    entry ->
                        new Traffic(new Demand(edge.from(), path, 1, 1), null)
                            .next(entry, others).stream())
                .map(Traffic::demand)
                .anyMatch(
                    next ->
                        next.path().equals(path)
                            && Objects.equals(system.node(next.target()), callee));
    return Stream.concat(served.stream(), edge.demands().stream().map(Demand::path))
        .distinct()
        .filter(isPassed)
        .toList();
  }
}
