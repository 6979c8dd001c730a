package dev.cascade.run.method;

import dev.cascade.engine.Engine;
import dev.cascade.node.HostInfo;
import dev.cascade.node.World;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/** Finds the hosts that have failed and do not yet do their share, by their models' readiness. */
final class Recoveries {
  private final Engine engine;
  private final Map<String, BiPredicate<HostInfo, World>> byEntry = new TreeMap<>();
  private final Set<String> wereReady = new TreeSet<>();

  Recoveries(Scenario scenario, Engine engine) {
    this.engine = engine;
    for (TopologyEntry<?> entry : scenario.topology()) {
      entry.model().readiness().ifPresent(test -> byEntry.put(entry.name(), test));
    }
  }

  /**
   * The hosts that are not ready, without those that merely start for the first time.
   *
   * @param hit those that a fault has ever made fail
   */
  List<HostInfo> unready(Set<String> hit) {
    List<HostInfo> found = new ArrayList<>();
    byEntry.forEach(
        (entry, isReady) -> {
          for (HostInfo host : engine.hosts(entry)) {
            if (isReady.test(host, engine.inspection().world())) {
              wereReady.add(host.name());
            } else if (hit.contains(host.name()) || wereReady.contains(host.name())) {
              found.add(host);
            }
          }
        });
    return found;
  }
}
