package dev.cascade.models.aws;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds a group's unhealthy instances from rounds of status checks.
 *
 * <p>These checks cross the network from one host, whereas EC2's run next to the machine. To avoid
 * mistaking a partition for dead machines, failures do not count in a round that most instances
 * miss, or in a zone whose several instances are all silent.
 */
final class StatusChecks {
  private final int failuresMax;

  private final Map<String, String> asked = new TreeMap<>();
  private final TreeSet<String> silent = new TreeSet<>();
  private final Map<String, Integer> failures = new TreeMap<>();

  /** An instance is unhealthy after {@code failuresMax} failed checks in a row. */
  StatusChecks(int failuresMax) {
    this.failuresMax = failuresMax;
  }

  /** An instance answered the check of this round. */
  void passed(String instance) {
    silent.remove(instance);
    failures.remove(instance);
  }

  /** Ends a round: the instances that are unhealthy now. */
  List<String> judge() {
    List<String> unhealthy = new ArrayList<>();
    if (asked.size() == 1 || 2 * silent.size() <= asked.size()) {
      for (String instance : silent) {
        if (!isZoneSilent(asked.getOrDefault(instance, ""))
            && failures.merge(instance, 1, Integer::sum) >= failuresMax) {
          unhealthy.add(instance);
        }
      }
    }
    return unhealthy;
  }

  private boolean isZoneSilent(String zone) {
    List<String> instances =
        asked.keySet().stream().filter(name -> zone.equals(asked.get(name))).toList();
    return instances.size() > 1 && silent.containsAll(instances);
  }

  /** Begins a round in which these instances are asked, each with its zone. */
  void begin(Map<String, String> zones) {
    asked.clear();
    asked.putAll(zones);
    silent.clear();
    silent.addAll(zones.keySet());
    failures.keySet().retainAll(zones.keySet());
  }
}
