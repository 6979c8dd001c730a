package dev.cascade.engine.remote;

import dev.cascade.engine.EngineSettings;
import dev.cascade.engine.Entry;
import dev.cascade.engine.EntryPlacement;
import dev.cascade.engine.parallel.Regions;
import dev.cascade.engine.parallel.ShardLayout;
import dev.cascade.network.Latencies;
import dev.cascade.node.HostInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The first message to each JVM of a run: all work out the same layout from it.
 *
 * @param shards number of shards of each JVM, the coordinator's first
 * @param spreadEvenly whether to spread hosts by hash, ignoring zones
 * @param work turn count of each host, if the run is replayed to rebalance them
 * @param launched hosts that steps add during the run, as far as known
 */
record Shares(
    List<Integer> shards, boolean spreadEvenly, Map<String, Long> work, List<HostInfo> launched) {
  ShardLayout layout(EngineSettings settings, List<Entry> entries) {
    if (settings.clock() == EngineSettings.Clock.REAL) {
      return ShardLayout.even(shards, ShardLayout.NEVER);
    }
    Latencies latencies = new Latencies(settings.network());
    if (spreadEvenly || shards.equals(List.of(1))) {
      return ShardLayout.even(shards, latencies.leastNanos());
    }
    List<HostInfo> hosts = new ArrayList<>();
    entries.forEach(entry -> entry.place().accept(new EntryPlacement(null, entry, hosts)));
    hosts.addAll(launched);
    return Regions.layout(shards, latencies, hosts, work);
  }
}
