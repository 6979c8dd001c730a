package dev.cascade.network;

import dev.cascade.node.HostInfo;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/** The smallest latencies between groups of hosts, which no jitter and no fault undercuts. */
public final class Latencies {
  private final NetworkPlan plan;
  private final Network network;

  /** Creates the latency bounds of a network. */
  public Latencies(NetworkPlan plan) {
    this.plan = plan;
    this.network = new Network(plan);
  }

  /** Whether all links have the same minimum latency. */
  public boolean areEqual() {
    return plan.rules().stream()
        .allMatch(rule -> rule.profile().latencyMin().equals(plan.standard().latencyMin()));
  }

  /** Returns the minimum latency over all links between hosts. */
  public long leastNanos() {
    return plan.latencyMin().toNanos();
  }

  /** Returns the minimum latency from any host of one group to any host of another. */
  public long leastNanos(Collection<HostInfo> from, Collection<HostInfo> to) {
    long least = Long.MAX_VALUE / 2;
    Map<Integer, HostInfo> receivers = classes(to);
    for (HostInfo sender : classes(from).values()) {
      for (HostInfo receiver : receivers.values()) {
        least = Math.min(least, plan.profile(sender, receiver).latencyMin().toNanos());
      }
    }
    return least;
  }

  /** One host of each kind that rules tell apart. */
  private Map<Integer, HostInfo> classes(Collection<HostInfo> hosts) {
    Map<Integer, HostInfo> first = new TreeMap<>();
    for (HostInfo host : hosts) {
      first.putIfAbsent(network.end(host).linkClass(), host);
    }
    return first;
  }
}
