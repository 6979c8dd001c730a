package dev.cascade.models.consul;

import dev.cascade.models.gossip.Agents;
import dev.cascade.models.raft.Fields;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Nodes with their serfHealth check, and the services that are registered on them. */
final class Catalog {
  /** State of the serfHealth check, which the leader sets from gossip membership. */
  enum Health {
    /** Not set: the node was registered by its agent, or by hand. */
    UNCHECKED,
    /** The node lives. */
    PASSING,
    /** The node is considered dead, and none of its services is healthy. */
    CRITICAL
  }

  private static final class Node {
    Health health = Health.UNCHECKED;
    final TreeSet<String> services = new TreeSet<>();
  }

  private final Map<String, Node> nodes = new LinkedHashMap<>();

  /** Nodes by the services on them. */
  private final TreeMap<String, TreeSet<String>> instances = new TreeMap<>();

  /** Numbers of healthy instances, by service; 0 where all are gone. */
  private final TreeMap<String, Integer> healthy = new TreeMap<>();

  /** Services whose number of healthy instances may have changed since it was last reported. */
  private final TreeSet<String> unreported = new TreeSet<>();

  /** Log index of the last change of each service's instances or their health. */
  private final Map<String, Long> serviceIndexes = new LinkedHashMap<>();

  private long writeIndex = 1;
  private long nodesIndex = 1;
  private int critical;
  private int instanceCount;
  private long instanceChanges;

  int size() {
    return nodes.size();
  }

  /** Nodes whose serfHealth is critical. */
  int critical() {
    return critical;
  }

  /** Instances of all services, those on critical nodes included. */
  int instanceCount() {
    return instanceCount;
  }

  /** Grows whenever an instance is registered or removed, but not with a change of health. */
  long instanceChanges() {
    return instanceChanges;
  }

  /** Sets the log index of the writes that follow. */
  void writeAt(long index) {
    writeIndex = index;
  }

  /** Log index of a service's last change, its nodes' health included (ensureCheckTxn). */
  long indexOf(String service) {
    return serviceIndexes.getOrDefault(service, 1L);
  }

  /** Log index of the last change of any node or its health. */
  long nodesIndex() {
    return nodesIndex;
  }

  private Node ensureNode(String name) {
    if (!nodes.containsKey(name)) {
      nodesIndex = writeIndex;
    }
    return nodes.computeIfAbsent(name, unused -> new Node());
  }

  /** Healthy instances of each service, present or gone, that changed since the last call. */
  SortedMap<String, Integer> takeHealthyChanges() {
    SortedMap<String, Integer> changes = new TreeMap<>();
    unreported.forEach(service -> changes.put(service, healthy.getOrDefault(service, 0)));
    unreported.clear();
    return changes;
  }

  /** Registers a service on a node, and the node if it is new. */
  void register(String node, String service) {
    Node at = ensureNode(node);
    count(at, -1);
    if (at.services.add(service)) {
      instances.computeIfAbsent(service, name -> new TreeSet<>()).add(node);
      instanceCount++;
      instanceChanges++;
      serviceIndexes.put(service, writeIndex);
    }
    count(at, 1);
  }

  /** Sets a node's serfHealth, and registers the node if it is new. */
  void set(String node, Health health) {
    Node at = ensureNode(node);
    count(at, -1);
    at.health = health;
    nodesIndex = writeIndex;
    at.services.forEach(service -> serviceIndexes.put(service, writeIndex));
    count(at, 1);
  }

  /** Adds the members that failed before the run. Every server does so before it reads its log. */
  void addGiven(List<ConsulModelConfig.GivenFailed> groups) {
    int number = 0;
    for (ConsulModelConfig.GivenFailed group : groups) {
      for (int i = 0; i < group.count(); i++) {
        String node = Agents.givenName(++number);
        set(node, Health.CRITICAL);
        register(node, group.service());
      }
    }
  }

  /** Removes a service from a node. */
  void deregister(String node, String service) {
    Node at = nodes.get(node);
    if (at != null) {
      count(at, -1);
      at.services.remove(service);
      removeInstance(node, service);
      count(at, 1);
    }
  }

  /** Removes a node with its services. */
  void deregister(String node) {
    Node at = nodes.remove(node);
    if (at != null) {
      count(at, -1);
      nodesIndex = writeIndex;
      at.services.forEach(service -> removeInstance(node, service));
    }
  }

  private void removeInstance(String node, String service) {
    TreeSet<String> of = instances.get(service);
    if (of != null && of.remove(node)) {
      instanceCount--;
      instanceChanges++;
      serviceIndexes.put(service, writeIndex);
      if (of.isEmpty()) {
        instances.remove(service);
      }
    }
  }

  /** Adjusts the counters for a node: by -1 before a change and +1 after it. */
  private void count(Node node, int by) {
    if (node.health == Health.CRITICAL) {
      critical += by;
    } else {
      node.services.forEach(service -> healthy.merge(service, by, Integer::sum));
      unreported.addAll(node.services);
    }
  }

  /** A node's serfHealth; null if there is no such node. */
  @Nullable Health health(String node) {
    Node at = nodes.get(node);
    return at == null ? null : at.health;
  }

  /**
   * Nodes that have a serfHealth check: the critical ones, then the passing, each by name. That is
   * the order of the index "status" (ChecksInState, agent/consul/state/catalog.go).
   */
  List<String> checked() {
    return Stream.of(Health.CRITICAL, Health.PASSING)
        .flatMap(state -> nodes.keySet().stream().filter(node -> health(node) == state).sorted())
        .toList();
  }

  /** The services on a node. */
  SortedSet<String> servicesOf(String node) {
    Node at = nodes.get(node);
    return at == null
        ? Collections.emptySortedSet()
        : Collections.unmodifiableSortedSet(at.services);
  }

  /** The names of all services. */
  SortedSet<String> services() {
    return Collections.unmodifiableSortedSet(instances.navigableKeySet());
  }

  /** The nodes on which a service is registered. */
  SortedSet<String> nodesOf(String service) {
    TreeSet<String> of = instances.get(service);
    return of == null ? Collections.emptySortedSet() : Collections.unmodifiableSortedSet(of);
  }

  /** The nodes on which a service is registered, except critical ones. */
  List<String> healthyNodesOf(String service) {
    return nodesOf(service).stream().filter(node -> health(node) != Health.CRITICAL).toList();
  }

  /** The whole catalog as a text. */
  String snapshot() {
    List<String> fields = new ArrayList<>();
    nodes.forEach(
        (name, node) ->
            fields.add(
                Fields.join(name, node.health.name(), Fields.join(List.copyOf(node.services)))));
    return Fields.join(fields);
  }

  /** Restores the state from a {@link #snapshot}. */
  void restore(String state) {
    writeIndex++; // a snapshot has no indexes, but is ahead of this server's last write
    serviceIndexes.replaceAll((service, index) -> writeIndex);
    nodes.clear();
    instances.clear();
    healthy.replaceAll((service, number) -> 0);
    unreported.addAll(healthy.keySet());
    critical = 0;
    instanceCount = 0;
    for (String node : Fields.split(state)) {
      List<String> fields = Fields.split(node);
      set(fields.get(0), Health.valueOf(fields.get(1)));
      Fields.split(fields.get(2)).forEach(service -> register(fields.get(0), service));
    }
  }
}
