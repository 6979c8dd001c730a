package dev.cascade.analysis;

import dev.cascade.node.Demand;
import dev.cascade.node.Reference;
import dev.cascade.node.Surroundings;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.TopologyEntry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Estimates peak request rates between a scenario's entries from the configuration alone. */
final class Demands {
  /** Maximum call depth; cuts off cycles. */
  private static final int MAX_HOPS = 100;

  private Demands() {}

  /** Returns all demands by target, propagated hop by hop with cycles cut off. */
  static Map<String, List<Demand>> of(Scenario scenario) {
    Surroundings others = scenario.surroundings();
    Map<String, TopologyEntry<?>> entries = new LinkedHashMap<>();
    scenario.topology().forEach(entry -> entries.put(entry.name(), entry));
    Map<String, List<Demand>> asked = new LinkedHashMap<>();
    List<Demand> round =
        entries.values().stream().flatMap(entry -> begun(entry, others).stream()).toList();
    int most = scenario.topology().stream().mapToInt(entry -> Scenario.askedAs(entry).size()).sum();
    for (int hops = 0; hops < Math.min(most, MAX_HOPS) && !round.isEmpty(); hops++) {
      List<Demand> next = new ArrayList<>();
      for (Demand demand : round) {
        asked.computeIfAbsent(demand.target(), target -> new ArrayList<>()).add(demand);
        TopologyEntry<?> target = entries.get(Reference.owner(demand.target()));
        if (target != null) {
          next.addAll(onBehalf(target, demand));
        }
      }
      round = summed(next);
    }
    return asked;
  }

  /**
   * Merges demands by target and path; otherwise cycles with many calls would grow exponentially.
   */
  private static List<Demand> summed(List<Demand> demands) {
    Map<String, Demand> sums = new LinkedHashMap<>();
    for (Demand demand : demands) {
      sums.merge(demand.target() + demand.path(), demand, Demand::plus);
    }
    return List.copyOf(sums.values());
  }

  private static <C> List<Demand> onBehalf(TopologyEntry<C> entry, Demand demand) {
    return entry.model().demandsOnBehalf(entry.config(), demand);
  }

  /** Returns the demands that an entry generates without being called. */
  static <C> List<Demand> begun(TopologyEntry<C> entry, Surroundings others) {
    return entry.model().demands(entry.config(), entry.replicas(), others);
  }
}
