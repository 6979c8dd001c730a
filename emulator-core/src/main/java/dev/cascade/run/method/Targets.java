package dev.cascade.run.method;

import dev.cascade.engine.Engine;
import dev.cascade.fault.Target;
import dev.cascade.network.HostSet;
import dev.cascade.node.HostInfo;
import dev.cascade.scenario.FaultReach;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Selects the hosts of a step. Candidates are sorted by name and each step draws from its own
 * random stream, so that the choice does not depend on shards.
 */
final class Targets {
  private final Engine engine;
  private final Stoppages stoppages;
  private final FaultReach reach;
  private final Map<String, Map<String, String>> labelsOfEntry = new TreeMap<>();

  Targets(Engine engine, Scenario scenario, Stoppages stoppages, FaultReach reach) {
    this.engine = engine;
    this.stoppages = stoppages;
    this.reach = reach;
    for (TopologyEntry<?> entry : scenario.topology()) {
      labelsOfEntry.put(entry.name(), entry.labels());
    }
  }

  /** Selects among all matching hosts. */
  List<HostInfo> all(Target target, String step) {
    return target.choose(matching(target), engine.random(step));
  }

  /**
   * Selects among the matching hosts that are up and, if the target names a process, run it. Those
   * that a step has crashed count too, if the target means all or none runs.
   */
  List<HostInfo> present(Target target, String step) {
    List<HostInfo> matching = matching(target);
    List<HostInfo> candidates = engine.running(matching, target.process());
    if (candidates.isEmpty() || target.mode() == Target.Mode.ALL) {
      Set<String> running = new TreeSet<>();
      candidates.forEach(host -> running.add(host.name()));
      candidates =
          matching.stream()
              .filter(host -> running.contains(host.name()) || isCrashed(host, target.process()))
              .toList();
    }
    return target.choose(candidates, engine.random(step));
  }

  /** Whether the host, or its process, would run but for a crash. */
  boolean isCrashed(HostInfo host, @Nullable String process) {
    return stoppages.isCrashed(host.name(), process)
        && (process == null
            || stoppages.hasCrashed(host.name(), process)
            || reach.boots(host, process));
  }

  private List<HostInfo> matching(Target target) {
    return engine.hosts().stream()
        .filter(host -> matches(target, host))
        .sorted(Comparator.comparing(HostInfo::name))
        .toList();
  }

  private boolean matches(Target target, HostInfo host) {
    return target.matches(host, labelsOfEntry.getOrDefault(host.entry(), new TreeMap<>()));
  }

  /**
   * The hosts of a target as the network knows them. Where all of an entry or a zone are meant,
   * those that come later are meant too.
   */
  List<HostSet> sets(Target target, String step) {
    String name = target.name();
    boolean wholesale = target.meansAll();
    if (wholesale && name == null) {
      List<HostSet> zones = new ArrayList<>();
      target.zones().forEach(zone -> zones.add(new HostSet.Zone(zone)));
      return zones.isEmpty() ? List.of(HostSet.ALL) : zones;
    }
    if (wholesale && name != null && target.zones().isEmpty() && labelsOfEntry.containsKey(name)) {
      return List.of(new HostSet.Entry(name));
    }
    TreeSet<String> names = new TreeSet<>();
    all(target, step).forEach(host -> names.add(host.name()));
    return List.of(new HostSet.Named(names));
  }
}
