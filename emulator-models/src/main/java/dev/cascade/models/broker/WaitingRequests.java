package dev.cascade.models.broker;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Waiting requests, oldest first, indexed by number and by partition so that an append touches only
 * the requests for its partition.
 */
final class WaitingRequests<T> {
  private final Function<T, Collection<String>> partitions;
  private final TreeMap<Long, T> all = new TreeMap<>();
  private final TreeMap<String, TreeMap<Long, T>> byPartition = new TreeMap<>();

  /**
   * Creates an empty index.
   *
   * @param partitions returns the keys of the partitions that a request waits for, see {@link
   *     PartitionState#key}
   */
  WaitingRequests(Function<T, Collection<String>> partitions) {
    this.partitions = partitions;
  }

  void put(long number, T request) {
    all.put(number, request);
    for (String partition : partitions.apply(request)) {
      byPartition.computeIfAbsent(partition, key -> new TreeMap<>()).put(number, request);
    }
  }

  /** Takes a request out; null if it waits no longer. */
  @Nullable T remove(long number) {
    T request = all.remove(number);
    if (request != null) {
      for (String partition : partitions.apply(request)) {
        TreeMap<Long, T> others = byPartition.get(partition);
        if (others != null && others.remove(number) != null && others.isEmpty()) {
          byPartition.remove(partition);
        }
      }
    }
    return request;
  }

  /** Returns the oldest request that waits for a partition; null if none does. */
  Map.@Nullable Entry<Long, T> first(String partition) {
    TreeMap<Long, T> requests = byPartition.get(partition);
    return requests == null ? null : requests.firstEntry();
  }

  /** Returns a copy of the requests waiting for a partition, safe to iterate during removal. */
  List<Map.Entry<Long, T>> of(String partition) {
    TreeMap<Long, T> requests = byPartition.get(partition);
    return requests == null ? List.of() : copy(requests);
  }

  /** Returns a copy of all waiting requests, safe to iterate during removal. */
  List<Map.Entry<Long, T>> all() {
    return copy(all);
  }

  private static <T> List<Map.Entry<Long, T>> copy(Map<Long, T> requests) {
    // A tree may move another entry into the node of one that is taken out.
    return requests.entrySet().stream().map(Map.Entry::copyOf).toList();
  }
}
