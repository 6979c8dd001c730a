package dev.cascade.search;

import dev.cascade.fault.FaultKind;
import dev.cascade.node.Reference;
import dev.cascade.scenario.DrawnFault;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The orders of a drawn rolling restart. Operators go by age or number, as do many elections, and a
 * shuffle of five hosts gives such an order only once in 60 times.
 */
enum RollingOrder {
  /** As a script that counts upwards, or any tool that repeats the order of its last rollout. */
  OLDEST_FIRST,
  /** As the first update of a StatefulSet, which counts downwards. */
  YOUNGEST_FIRST,
  /** As a tool that knows neither ages nor numbers. */
  SHUFFLED;

  /**
   * Puts shuffled hosts of one entry into this order.
   *
   * @param earlier the run's faults so far; a rolling restart is taken to reach all of its hosts
   */
  List<String> arrange(List<String> shuffled, List<DrawnFault> earlier) {
    if (this == SHUFFLED) {
      return shuffled;
    }
    List<String> starts =
        earlier.stream()
            .filter(fault -> startsHosts(fault.kind()))
            .sorted(Comparator.comparingLong(FaultLimits::endOf))
            .flatMap(fault -> fault.hosts().stream())
            .map(Reference::owner)
            .toList();
    List<String> order = new ArrayList<>(shuffled);
    order.sort(
        Comparator.<String>comparingInt(starts::lastIndexOf)
            .thenComparingInt(String::length) // node-9 precedes node-10
            .thenComparing(Comparator.naturalOrder()));
    if (this == YOUNGEST_FIRST) {
      Collections.reverse(order);
    }
    return order;
  }

  private static boolean startsHosts(FaultKind.Type kind) {
    return switch (kind) {
      case CRASH, KILL, ROLLING_RESTART, JOIN, FAILOVER -> true;
      case PAUSE,
          PARTITION,
          LOSS,
          DUPLICATE,
          LATENCY,
          CLOCK,
          DISK,
          THREAD_STALL,
          CONNECTION_RESET,
          CONNECTION_DROP,
          DNS_FAILURE ->
          false;
    };
  }
}
