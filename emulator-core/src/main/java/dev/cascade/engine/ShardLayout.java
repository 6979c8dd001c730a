package dev.cascade.engine;

import dev.cascade.random.Hash64;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Which shard runs which host, which JVM runs which shard, and how long a message takes from shard
 * to shard at least. All JVMs of a run have the same.
 */
final class ShardLayout {
  /** No message comes: half of what fits, so that a time can be added. */
  static final long NEVER = Long.MAX_VALUE / 2;

  private final int[] firstShards; // of each JVM, and behind them the number of shards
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
   * @param latencyNanos no message between two hosts is faster
   */
  static ShardLayout even(List<Integer> shardsOfMembers, long latencyNanos) {
    int shards = shardsOfMembers.stream().mapToInt(Integer::intValue).sum();
    long[][] distances = new long[shards][shards];
    for (long[] row : distances) {
      Arrays.fill(row, latencyNanos);
    }
    return new ShardLayout(shardsOfMembers, distances, new HostTable(Map.of()));
  }

  /**
   * Each host in a shard that was chosen for it. It holds while no host is added.
   *
   * @param shardsOfMembers number of shards of each JVM
   * @param latencies the smallest from each shard to each other, in nanoseconds
   * @param shardOfHost by name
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

  /** Whether hosts were put where messages between shards take long. */
  boolean isChosen() {
    return !placed.isEmpty();
  }

  /** Number of shards in all JVMs. */
  int shards() {
    return distances.length;
  }

  /** Number of JVMs. */
  int members() {
    return firstShards.length - 1;
  }

  /** A JVM's first shard; its others follow. */
  int firstShard(int member) {
    return firstShards[member];
  }

  /** Number of shards that a JVM runs. */
  int shardsOf(int member) {
    return firstShards[member + 1] - firstShards[member];
  }

  /** The JVM that runs a shard. */
  int memberOf(int shard) {
    int member = 0;
    while (firstShards[member + 1] <= shard) {
      member++;
    }
    return member;
  }

  /** The shard of a host, from the {@link Hash64} of its name. */
  int shardOf(long hostKey) {
    int chosen = placed.get(hostKey);
    return chosen < 0 ? (int) Long.remainderUnsigned(hostKey, distances.length) : chosen;
  }

  /** What happens in one shard takes so long, at least, to matter in another. */
  long distanceNanos(int from, int to) {
    return distances[from][to];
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

    /** Where a key is, or would be. */
    private int place(long key) {
      int place = (int) key & (keys.length - 1);
      while (shards[place] >= 0 && keys[place] != key) {
        place = (place + 1) & (keys.length - 1);
      }
      return place;
    }
  }
}
