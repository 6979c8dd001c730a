package dev.cascade.models.kubernetes;

import dev.cascade.models.kubernetes.ClusterView.Pod;
import dev.cascade.node.Address;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The API server's pods, indexed by node and by service, so that a node's report costs as much as
 * that node has pods. All lists are in the order in which the pods were created.
 */
final class PodTable {
  private final Map<String, Row> byName = new LinkedHashMap<>();
  private final Index<Pod> byNode = new Index<>();
  private final Index<Address> readyByService = new Index<>();
  private @Nullable List<Pod> all; // cached until the next change
  private long created;
  private int pending;

  private record Row(long number, Pod pod) {}

  @Nullable Pod get(String name) {
    Row row = byName.get(name);
    return row == null ? null : row.pod();
  }

  /** Adds a pod, or replaces the one of its name. */
  void put(Pod pod) {
    Row before = byName.get(pod.name());
    if (before != null) {
      unindex(before);
    }
    long number = before == null ? created++ : before.number();
    byName.put(pod.name(), new Row(number, pod));
    all = null;
    if (pod.node() == null) {
      pending++;
    } else {
      byNode.changing(pod.node()).put(number, pod);
    }
    if (pod.ready()) {
      pod.address().ifPresent(at -> readyByService.changing(pod.deployment()).put(number, at));
    }
  }

  void remove(Pod pod) {
    Row row = byName.remove(pod.name());
    if (row != null) {
      unindex(row);
      all = null;
    }
  }

  private void unindex(Row row) {
    Pod pod = row.pod();
    if (pod.node() == null) {
      pending--;
    } else {
      byNode.changing(pod.node()).remove(row.number());
    }
    if (pod.ready()) {
      readyByService.changing(pod.deployment()).remove(row.number());
    }
  }

  List<Pod> all() {
    if (all == null) {
      all = byName.values().stream().map(Row::pod).toList();
    }
    return all;
  }

  List<Pod> on(String node) {
    return byNode.list(node);
  }

  /** Addresses of a service's pods that are ready. */
  List<Address> endpoints(String service) {
    return readyByService.list(service);
  }

  /** Number of pods that wait for a node. */
  int pending() {
    return pending;
  }

  /** Values by key and pod number; the list of a key is copied once after each change. */
  private static final class Index<T> {
    private final Map<String, Map<Long, T>> values = new LinkedHashMap<>();
    private final Map<String, List<T>> lists = new LinkedHashMap<>();

    Map<Long, T> changing(String key) {
      lists.remove(key);
      return of(key);
    }

    List<T> list(String key) {
      return lists.computeIfAbsent(key, absent -> List.copyOf(of(key).values()));
    }

    private Map<Long, T> of(String key) {
      return values.computeIfAbsent(key, absent -> new TreeMap<>());
    }
  }
}
