package dev.cascade.engine.parallel;

import dev.cascade.random.Hash64;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Maps hosts to shards and shards to JVMs, and holds the minimum latencies between shards. All JVMs
 * of a run have the same layout.
 */
public final class ShardLayout {
  /** Distance of an unreachable shard; half the range, so that adding a time cannot overflow. */
  public static final long NEVER = Long.MAX_VALUE / 2;

  private final int[] firstShards; // per JVM, followed by the total number of shards
  private final long[][] distances; // shortest path in nanoseconds, by sender and receiver
  private final HostTable placed;

  private ShardLayout(List<Integer> shardsOfMembers, long[][] distances, HostTable placed) {
    this.firstShards = new int[shardsOfMembers.size() + 1];
    for (int i = 0; i < shardsOfMembers.size(); i++) {
      firstShards[i + 1] = firstShards[i] + shardsOfMembers.get(i);
    }
    this.distances = distances;
    this.placed = placed;
  }

  /**
   * Hosts spread evenly by a hash of their names.
   *
   * @param shardsOfMembers number of shards of each JVM
   * @param latencyNanos minimum latency between any two hosts
   */
  public static ShardLayout even(List<Integer> shardsOfMembers, long latencyNanos) {
    int shards = shardsOfMembers.stream().mapToInt(Integer::intValue).sum();
    long[][] distances = new long[shards][shards];
    for (long[] row : distances) {
      Arrays.fill(row, latencyNanos);
    }
    return new ShardLayout(shardsOfMembers, distances, new HostTable(Map.of()));
  }

  /**
   * Creates a layout with an explicit shard for each host, valid until a host is added.
   *
   * @param shardsOfMembers number of shards of each JVM
   * @param latencies minimum latency between each pair of shards, in nanoseconds
   * @param shardOfHost shard index by host name
   */
  static ShardLayout chosen(
      List<Integer> shardsOfMembers, long[][] latencies, Map<String, Integer> shardOfHost) {
    return new ShardLayout(shardsOfMembers, shortestPaths(latencies), new HostTable(shardOfHost));
  }

  /** A message may be answered through a third shard that is nearer to both (Floyd, Warshall). */
  private static long[][] shortestPaths(long[][] latencies) {
    long[][] paths = new long[latencies.length][];
    Arrays.setAll(paths, i -> latencies[i].clone());
    for (int via = 0; via < paths.length; via++) {
      for (long[] from : paths) {
        for (int to = 0; to < paths.length; to++) {
          from[to] = Math.min(from[to], from[via] + paths[via][to]);
        }
      }
    }
    return paths;
  }

  /** Whether hosts were assigned to shards explicitly rather than by hash. */
  public boolean isChosen() {
    return !placed.isEmpty();
  }

  /** Number of shards in all JVMs. */
  public int shards() {
    return distances.length;
  }

  /** Number of JVMs. */
  public int members() {
    return firstShards.length - 1;
  }

  /** A JVM's first shard; its others follow. */
  public int firstShard(int member) {
    return firstShards[member];
  }

  /** Number of shards that a JVM runs. */
  public int shardsOf(int member) {
    return firstShards[member + 1] - firstShards[member];
  }

  /** The JVM that runs a shard. */
  public int memberOf(int shard) {
    int member = 0;
    while (firstShards[member + 1] <= shard) {
      member++;
    }
    return member;
  }

  /** The shard of a host, from the {@link Hash64} of its name. */
  public int shardOf(long hostKey) {
    int chosen = placed.get(hostKey);
    return chosen < 0 ? (int) Long.remainderUnsigned(hostKey, distances.length) : chosen;
  }

  /** Returns the minimum time for an event in one shard to affect another. */
  public long distanceNanos(int from, int to) {
    return distances[from][to];
  }

  /**
   * Predicts how this layout shares some work.
   *
   * @param work turn count of each host
   */
  public Prospect prospect(Map<String, Long> work) {
    long windowNanos = NEVER;
    for (int from = 0; from < shards(); from++) {
      for (int to = 0; to < shards(); to++) {
        windowNanos = from == to ? windowNanos : Math.min(windowNanos, distances[from][to]);
      }
    }
    long[] turns = new long[shards()];
    work.forEach((host, count) -> turns[shardOf(Hash64.of(host))] += count);
    double all = Math.max(1, Arrays.stream(turns).sum());
    return new Prospect(windowNanos, Arrays.stream(turns).max().orElseThrow() / all);
  }

  /** Shards by host keys, which are hashes already; asked for every message. */
  private static final class HostTable {
    private final long[] keys;
    private final int[] shards;

    HostTable(Map<String, Integer> shardOfHost) {
      int size = shardOfHost.isEmpty() ? 0 : 4 * Integer.highestOneBit(shardOfHost.size());
      keys = new long[size];
      shards = new int[size];
      Arrays.fill(shards, -1);
      shardOfHost.forEach((host, shard) -> put(Hash64.of(host), shard));
    }

    boolean isEmpty() {
      return keys.length == 0;
    }

    private void put(long key, int shard) {
      int place = place(key);
      keys[place] = key;
      shards[place] = shard;
    }

    int get(long key) {
      return keys.length == 0 ? -1 : shards[place(key)];
    }

    /** Returns a key's slot or insertion point. */
    private int place(long key) {
      int place = (int) key & (keys.length - 1);
      while (shards[place] >= 0 && keys[place] != key) {
        place = (place + 1) & (keys.length - 1);
      }
      return place;
    }
  }
}
