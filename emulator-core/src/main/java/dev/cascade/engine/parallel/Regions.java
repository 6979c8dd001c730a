package dev.cascade.engine.parallel;

import dev.cascade.network.Latencies;
import dev.cascade.node.HostInfo;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Puts the hosts of zones that are far apart into different shards: a window between two shards is
 * as long as the fastest link between them. Zones near each other form a region; a region has one
 * shard or more, by its number of hosts, and those of one JVM lie together.
 */
public final class Regions {
  /** A shard has too much work from this multiple of what it could have. */
  public static final double UNEVEN = 1.25;

  /** Above this number of hosts, a hash spreads them well enough and saves a lookup per message. */
  static final int DEALT_MAX = 10_000;

  /**
   * Zones are far apart if their links are this many times as slow as the fastest link. Windows
   * between them are then long enough that an even load matters more than their length.
   */
  private static final int FAR = 10;

  private final Latencies latencies;
  private final Map<String, Long> work;
  private final List<Region> regions = new ArrayList<>();

  /** Zones and their hosts. */
  private static final class Region {
    final List<HostInfo> hosts = new ArrayList<>();
    long work;
    int shards = 1;

    double hostsPerShard() {
      return (double) hosts.size() / shards;
    }
  }

  private record Pair(Region one, Region other, long apartNanos) {
    long work() {
      return one.work + other.work;
    }
  }

  private Regions(Latencies latencies, List<HostInfo> hosts, Map<String, Long> work) {
    this.latencies = latencies;
    this.work = work;
    Map<String, Region> byZone = new TreeMap<>();
    for (HostInfo host : hosts) {
      Region region = byZone.computeIfAbsent(host.zone(), zone -> new Region());
      region.hosts.add(host);
      region.work += workOf(host);
    }
    regions.addAll(byZone.values());
  }

  /**
   * Lays out a run's initial hosts. If no zones are far apart, hosts are assigned round-robin,
   * entry by entry, so that each shard has a part of every service.
   *
   * @param shardsOfMembers number of shards of each JVM
   * @param work turn count of each host, where known
   */
  public static ShardLayout layout(
      List<Integer> shardsOfMembers,
      Latencies latencies,
      List<HostInfo> hosts,
      Map<String, Long> work) {
    int shards = shardsOfMembers.stream().mapToInt(Integer::intValue).sum();
    if (hosts.isEmpty()) {
      return ShardLayout.even(shardsOfMembers, latencies.leastNanos());
    }
    if (!latencies.areEqual()) {
      Regions apart = new Regions(latencies, hosts, work);
      apart.merge(shards, apart.nearAndEven(shards));
      apart.split(shards);
      ShardLayout chosen = apart.layout(shardsOfMembers, shards);
      if (apart.regions.size() > 1 && isWider(chosen, latencies.leastNanos())) {
        return chosen;
      }
    }
    if (hosts.size() > DEALT_MAX) {
      return ShardLayout.even(shardsOfMembers, latencies.leastNanos());
    }
    Regions together = new Regions(latencies, hosts, work);
    together.merge(1, Comparator.comparingLong(Pair::apartNanos));
    together.split(shards);
    return together.layout(shardsOfMembers, shards);
  }

  /** Whether some window is longer: else an even spread shares the work better. */
  private static boolean isWider(ShardLayout chosen, long evenNanos) {
    for (int from = 0; from < chosen.shards(); from++) {
      for (int to = 0; to < chosen.shards(); to++) {
        if (from != to && chosen.distanceNanos(from, to) > evenNanos) {
          return true;
        }
      }
    }
    return false;
  }

  /** Merges regions until few enough are left, each time the first pair in an order. */
  private void merge(int regionsMax, Comparator<Pair> order) {
    while (regions.size() > regionsMax) {
      List<Pair> pairs = new ArrayList<>();
      for (int i = 0; i < regions.size(); i++) {
        for (Region other : regions.subList(i + 1, regions.size())) {
          pairs.add(new Pair(regions.get(i), other, apart(regions.get(i), other)));
        }
      }
      Pair first = Collections.min(pairs, order);
      first.one().hosts.addAll(first.other().hosts);
      first.one().work += first.other().work;
      regions.remove(first.other());
    }
  }

  /**
   * Orders pairs by their distance, except that distant ones with too much work for one shard come
   * last, the lightest first.
   */
  private Comparator<Pair> nearAndEven(int shards) {
    long farNanos = FAR * latencies.leastNanos();
    double workMax = UNEVEN * regions.stream().mapToLong(region -> region.work).sum() / shards;
    return Comparator.comparingDouble(
            (Pair pair) ->
                pair.apartNanos() < farNanos ? 0 : Math.max(workMax, (double) pair.work()))
        .thenComparingLong(Pair::apartNanos);
  }

  private long apart(Region one, Region other) {
    return Math.min(
        latencies.leastNanos(one.hosts, other.hosts), latencies.leastNanos(other.hosts, one.hosts));
  }

  /** Assigns each spare shard to the region with the most hosts per shard. */
  private void split(int shards) {
    for (int left = shards - regions.size(); left > 0; left--) {
      regions.stream()
          .max(Comparator.comparingDouble(Region::hostsPerShard))
          .orElseThrow()
          .shards++;
    }
  }

  /**
   * Returns the minimum latency; the global minimum for an empty shard, which may get hosts later.
   */
  private long leastNanos(List<HostInfo> from, List<HostInfo> to) {
    return from.isEmpty() || to.isEmpty() ? latencies.leastNanos() : latencies.leastNanos(from, to);
  }

  /** Returns a host's weight; unmeasured hosts weigh the same, so they are assigned round-robin. */
  private long workOf(HostInfo host) {
    return 1 + work.getOrDefault(host.name(), 0L);
  }

  private ShardLayout layout(List<Integer> shardsOfMembers, int shards) {
    Map<String, Integer> shardOfHost = new LinkedHashMap<>();
    List<List<HostInfo>> hostsOfShards = new ArrayList<>();
    for (Region region : regions) {
      int first = hostsOfShards.size();
      for (int i = 0; i < region.shards; i++) {
        hostsOfShards.add(new ArrayList<>());
      }
      region.hosts.sort(Comparator.comparingLong(host -> -workOf(host))); // stable
      long[] sums = new long[region.shards];
      for (HostInfo host : region.hosts) {
        int least = 0;
        for (int i = 1; i < sums.length; i++) {
          least = sums[i] < sums[least] ? i : least;
        }
        sums[least] += workOf(host);
        int shard = first + least;
        shardOfHost.put(host.name(), shard);
        hostsOfShards.get(shard).add(host);
      }
    }
    long[][] nanos = new long[shards][shards];
    for (int from = 0; from < shards; from++) {
      Arrays.fill(nanos[from], ShardLayout.NEVER);
      for (int to = 0; to < shards; to++) {
        if (from != to) {
          nanos[from][to] = leastNanos(hostsOfShards.get(from), hostsOfShards.get(to));
        }
      }
    }
    return ShardLayout.chosen(shardsOfMembers, nanos, shardOfHost);
  }
}
