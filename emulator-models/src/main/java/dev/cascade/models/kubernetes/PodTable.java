package dev.cascade.models.kubernetes;

import dev.cascade.models.kubernetes.ClusterView.Pod;
import dev.cascade.node.Address;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The API server's pods, indexed by node and by service, so that a node's report costs as much as
 * that node has pods. All lists are in the order in which the pods were created.
 */
final class PodTable {
  private final Map<String, Row> byName = new LinkedHashMap<>();
  private final Index<Pod> byNode = new Index<>();
  private final Index<Address> readyByService = new Index<>();
  private final Index<Address> terminatingByService = new Index<>();
  private final Numbered<Pod> all = new Numbered<>();
  private final BiFunction<Pod, Address, Address> entrance;
  private long created;
  private int pending;

  private record Row(long number, Pod pod) {}

  /** Creates an empty table; the function gives the endpoint for a pod and its program. */
  PodTable(BiFunction<Pod, Address, Address> entrance) {
    this.entrance = entrance;
  }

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
    all.put(number, pod);
    if (pod.node() == null) {
      pending++;
    } else {
      byNode.of(pod.node()).put(number, pod);
    }
    if (pod.serving()) {
      pod.address().ifPresent(at -> endpointsLike(pod).put(number, entrance.apply(pod, at)));
    }
  }

  void remove(Pod pod) {
    Row row = byName.remove(pod.name());
    if (row != null) {
      unindex(row);
      all.remove(row.number());
    }
  }

  private void unindex(Row row) {
    Pod pod = row.pod();
    if (pod.node() == null) {
      pending--;
    } else {
      byNode.of(pod.node()).remove(row.number());
    }
    if (pod.serving()) {
      endpointsLike(pod).remove(row.number());
    }
  }

  private Numbered<Address> endpointsLike(Pod pod) {
    return (pod.terminating() ? terminatingByService : readyByService).of(pod.deployment());
  }

  List<Pod> all() {
    return all.list();
  }

  List<Pod> on(String node) {
    return byNode.of(node).list();
  }

  /** Addresses of a service's pods that are ready. */
  List<Address> endpoints(String service) {
    return readyByService.of(service).list();
  }

  /** Addresses of a service's pods that have been deleted, and still serve. */
  List<Address> terminatingEndpoints(String service) {
    return terminatingByService.of(service).list();
  }

  /** Number of pods that wait for a node. */
  int pending() {
    return pending;
  }

  /** Values by key and pod number. */
  private static final class Index<T> {
    private final Map<String, Numbered<T>> values = new LinkedHashMap<>();

    Numbered<T> of(String key) {
      return values.computeIfAbsent(key, absent -> new Numbered<>());
    }
  }

  /** Values in the order of their pods' numbers; their list is copied once after each change. */
  private static final class Numbered<T> {
    private final List<Long> numbers = new ArrayList<>();
    private final List<T> values = new ArrayList<>();
    private @Nullable List<T> copy;

    void put(long number, T value) {
      int place = Collections.binarySearch(numbers, number);
      if (place >= 0) {
        values.set(place, value);
      } else {
        numbers.add(-place - 1, number);
        values.add(-place - 1, value);
      }
      copy = null;
    }

    void remove(long number) {
      int place = Collections.binarySearch(numbers, number);
      if (place >= 0) {
        numbers.remove(place);
        values.remove(place);
        copy = null;
      }
    }

    List<T> list() {
      if (copy == null) {
        copy = List.copyOf(values);
      }
      return copy;
    }
  }
}
