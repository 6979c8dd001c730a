package dev.cascade.models.kubernetes;

import static dev.cascade.scenario.Settings.withDefaults;

import dev.cascade.models.kubernetes.ClusterView.Machine;
import dev.cascade.models.kubernetes.ClusterView.Node;
import dev.cascade.models.service.Endpoint;
import dev.cascade.models.service.ServerConfig;
import dev.cascade.node.Address;
import dev.cascade.node.QueueSpec;
import dev.cascade.node.Rate;
import dev.cascade.random.DurationDistribution;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Nodes that report or not, one pod on each, and a controller that checks every 5 s: its rules
 * without actors and network.
 */
final class LifecycleBench {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();
  private static final ServerConfig SERVER =
      new ServerConfig(
          1,
          QueueSpec.of(1),
          List.of(Endpoint.cpu("/", DurationDistribution.constant(Duration.ofMillis(1)))));

  private final ClusterConfig.Control config;
  private final ClusterState state =
      new ClusterState(
          ClusterConfig.of(
              List.of(
                  withDefaults(DeploymentConfigCopy.builder())
                      .name("web")
                      .replicas(0)
                      .cores(1)
                      .nodePorts(List.of())
                      .externalTrafficPolicy(TrafficPolicy.CLUSTER)
                      .server(SERVER)
                      .build()),
              null),
          () -> 0);
  private final TreeSet<String> silent = new TreeSet<>();
  private final Map<String, String> pods = new TreeMap<>();

  /** Seconds at which nodes were lost, and at which they lost their pods. */
  final Map<String, Long> lost = new TreeMap<>();

  final Map<String, Long> evicted = new TreeMap<>();

  private NodeLifecycle lifecycle;
  private long second;

  LifecycleBench(Eviction.Mechanism by) {
    ClusterConfig.Control standard = ClusterConfig.Control.DEFAULT;
    Eviction eviction = Eviction.DEFAULT;
    config =
        new ClusterConfig.Control(
            standard.controllerInterval(),
            standard.schedulerInterval(),
            standard.podsPerSecond(),
            standard.nodeMonitorPeriod(),
            standard.nodeMonitorGracePeriod(),
            standard.nodeStartupGracePeriod(),
            standard.podEvictionTimeout(),
            new Eviction(
                by,
                new Rate(0.1),
                eviction.secondaryRate(),
                eviction.unhealthyZoneThreshold(),
                eviction.largeClusterSizeThreshold()),
            null);
    lifecycle = new NodeLifecycle(config);
  }

  /** Adds nodes {@code a-01}, {@code a-02} … to zone a. */
  LifecycleBench zone(String zone, int nodes) {
    for (int i = 1; i <= nodes; i++) {
      String name = "%s-%02d".formatted(zone, i);
      register(name, zone);
      report(name);
      state.createPod("web", 0, null);
      String pod = "web-" + (pods.size() + 1);
      state.bind(pod, name);
      pods.put(name, pod);
    }
    return this;
  }

  void register(String node, String zone) {
    state.register(new Machine(Address.of(node, Kubelet.PROCESS), zone, "", null, 2));
  }

  /** The first nodes of a zone fall silent. */
  void silence(String zone, int nodes) {
    state.nodes().stream()
        .filter(node -> node.zone().equals(zone))
        .limit(nodes)
        .forEach(node -> silent.add(node.name()));
  }

  void wake(String node) {
    silent.remove(node);
  }

  void wakeAll() {
    silent.clear();
  }

  /** Replaces the controller with one that has no state. */
  void restartController() {
    lifecycle = new NodeLifecycle(config);
  }

  /** Nodes report every 10 s; the controller checks them every 5 s and its queues every second. */
  void run(long seconds) {
    for (long end = second + seconds; second < end; second++) {
      if (second % 10 == 0) {
        for (Node node : state.nodes()) {
          if (!silent.contains(node.name()) && node.lastReport() > 0) {
            report(node.name());
          }
        }
      }
      if (second % 5 == 0) {
        lifecycle.monitor(state.view(), second * SECOND).forEach(this::apply);
      }
      lifecycle.evict(second * SECOND).forEach(this::apply);
    }
  }

  private void report(String node) {
    List<String> own = pods.containsKey(node) ? List.of(pods.get(node)) : List.of();
    state.heard(
        new ApiServer.NodeStatus(Address.of(node, Kubelet.PROCESS), second + 1, null, own, own));
  }

  private void apply(ApiServer.Wire order) {
    if (order instanceof ApiServer.LoseNode lose) {
      if (state.lose(lose.node(), lose.lastReport())) {
        lost.put(lose.node(), second);
      }
    } else if (order instanceof ApiServer.TaintNode taint) {
      state.taint(taint.node(), taint.taint());
    } else if (order instanceof ApiServer.UntaintNode untaint) {
      state.untaint(untaint.node(), untaint.taint());
    } else if (order instanceof ApiServer.EvictPods evict) {
      if (state.evictPods(evict.node())) {
        evicted.put(evict.node(), second);
      }
    } else {
      throw new AssertionError(order);
    }
  }

  /** Nodes with a taint. */
  List<String> tainted() {
    List<String> tainted = new ArrayList<>();
    for (Node node : state.nodes()) {
      if (!node.taints().isEmpty()) {
        tainted.add(node.name());
      }
    }
    return tainted;
  }
}
