package dev.cascade.models.kubernetes;

import static dev.cascade.scenario.Settings.withDefaults;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.RecordedEvent;
import dev.cascade.models.service.Endpoint;
import dev.cascade.models.service.ServerConfig;
import dev.cascade.models.world.TestWorld;
import dev.cascade.node.Address;
import dev.cascade.node.QueueSpec;
import dev.cascade.random.DurationDistribution;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which pods are lost when machines stop responding. */
class NodeLossScenarioTest {
  private static final ServerConfig SERVER =
      new ServerConfig(
          2,
          QueueSpec.of(10),
          List.of(Endpoint.cpu("/", DurationDistribution.constant(Duration.ofMillis(1)))));

  /** A pod's start takes 5 s, its first probe up to 10 s. */
  private static final Duration STARTED = Duration.ofSeconds(20);

  /** 50 s of grace, checked every 5 s. */
  private static final Duration LOST = Duration.ofSeconds(60);

  private final List<RecordedEvent> events = new ArrayList<>();

  /** As many pods as nodes, of which each has room for two. */
  private static TestWorld world(int nodes) {
    DeploymentConfig web =
        withDefaults(DeploymentConfigCopy.builder())
            .name("web")
            .replicas(nodes)
            .cores(1)
            .nodePorts(List.of(30080))
            .externalTrafficPolicy(TrafficPolicy.CLUSTER)
            .server(SERVER)
            .readiness(ProbeConfig.of("/"))
            .build();
    ClusterConfig config = ClusterConfig.of(List.of(web), null);
    return TestWorld.start(1, TestWorld.entry("cluster", new KubernetesModel(), config, nodes));
  }

  private static double endpoints(TestWorld world) {
    return world.gauge("kubernetes_service_endpoints", "service=\"web\"");
  }

  private List<String> happened(TestWorld world, String name, String field) {
    events.addAll(world.engine().takeEvents());
    return events.stream()
        .filter(event -> event.name().equals(name))
        .map(event -> String.valueOf(event.fields().get(field)))
        .toList();
  }

  /** The node that runs a pod. */
  private String nodeOf(TestWorld world, String pod) {
    happened(world, "pod-ready", "pod");
    return events.stream()
        .filter(event -> event.name().equals("pod-ready") && pod.equals(event.fields().get("pod")))
        .map(RecordedEvent::host)
        .findFirst()
        .orElseThrow();
  }

  /** Seven minutes are more than the grace period and the pods' time together. */
  @Test
  void aControlPlaneThatWasAwayEvictsNobody() {
    try (TestWorld world = world(4)) {
      world.runFor(STARTED);

      world.engine().crashHost("cluster-control");
      world.runFor(Duration.ofMinutes(7));
      world.engine().bootHost("cluster-control");
      world.runFor(Duration.ofMinutes(10));

      assertThat(endpoints(world)).isEqualTo(4);
      assertThat(happened(world, "node-evicted", "node")).isEmpty();
      assertThat(happened(world, "pod-stopped", "pod")).isEmpty();
      assertThat(world.count("scheduler_pods_bound_total")).isEqualTo(4);
    }
  }

  @Test
  void aNodeThatComesBackBeforeItsPodsAreEvictedKeepsThem() {
    try (TestWorld world = world(3)) {
      world.runFor(STARTED);
      Address kubelet = Address.of("cluster-1", Kubelet.PROCESS);

      world.engine().crashProcess(kubelet);
      world.runFor(LOST);
      assertThat(endpoints(world)).isEqualTo(2);

      world.engine().startProcess(kubelet);
      world.runFor(Duration.ofMinutes(10));
      assertThat(endpoints(world)).isEqualTo(3);
      assertThat(happened(world, "node-evicted", "node")).isEmpty();
    }
  }

  /** The newest pods serve, the oldest is on a dead machine: it is the one that goes. */
  @Test
  void scalingDownKeepsThePodsThatServe() {
    try (TestWorld world = world(3)) {
      world.runFor(STARTED);

      world.engine().crashHost(nodeOf(world, "web-1"));
      world.runFor(LOST);
      world
          .engine()
          .command(
              Address.of("cluster-control", ApiServer.PROCESS),
              new ApiServer.ScaleDeployment("web", 2),
              Duration.ZERO);
      world.runFor(Duration.ofSeconds(40));

      assertThat(endpoints(world)).isEqualTo(2);
      assertThat(happened(world, "pod-stopped", "pod")).isEmpty();
    }
  }
}
