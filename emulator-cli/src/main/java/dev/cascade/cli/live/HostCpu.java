package dev.cascade.cli.live;

import dev.cascade.engine.host.CpuUse;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The utilization of hosts' cores over the last window, from readings of their CPU time. */
final class HostCpu {
  private record Reading(long nanos, Map<String, CpuUse> hosts) {}

  /** Bounded by the readings in one window. */
  private final ArrayDeque<Reading> readings = new ArrayDeque<>();

  /** Adds a reading, and forgets those before the window that ends with it. */
  void add(long nanos, Map<String, CpuUse> hosts, long windowNanos) {
    while (readings.size() > 1 && readings.getFirst().nanos() < nanos - windowNanos) {
      readings.removeFirst();
    }
    readings.addLast(new Reading(nanos, hosts));
  }

  /** The busy share of some hosts' cores, 0 to 1; null if none was up throughout the window. */
  @Nullable Double busyShare(Collection<String> hosts) {
    if (readings.isEmpty()) {
      return null;
    }
    Reading first = readings.getFirst();
    Reading last = readings.getLast();
    long length = last.nanos() - first.nanos();
    double busy = 0;
    double cores = 0;
    for (String host : hosts) {
      CpuUse before = first.hosts().get(host);
      CpuUse now = last.hosts().get(host);
      if (length > 0 && before != null && now != null && now.usedNanos() >= before.usedNanos()) {
        double used = (now.usedNanos() - before.usedNanos()) / length;
        busy += Math.min(now.cores(), used + now.otherCores());
        cores += now.cores();
      }
    }
    return cores == 0 ? null : (Double) (busy / cores);
  }
}
