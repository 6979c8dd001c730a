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
import dev.cascade.scenario.Settings;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Nodes whose pods share a container daemon, which needs CPU time of the node. */
class ContainerDaemonScenarioTest {
  private static final ServerConfig SERVER =
      new ServerConfig(
          2,
          QueueSpec.of(10),
          List.of(Endpoint.cpu("/", DurationDistribution.constant(Duration.ofMillis(1)))));

  private static final RuntimeConfig RUNTIME =
      new RuntimeConfig(
          4,
          Duration.ofMillis(650),
          Duration.ZERO,
          Duration.ofMillis(200),
          Duration.ofMillis(5),
          Duration.ofNanos(200_000),
          Duration.ofNanos(1_500_000),
          Duration.ofNanos(50_000),
          Duration.ofMinutes(2));

  private static final StartupConfig LONG_STARTUP =
      new StartupConfig(DurationDistribution.constant(Duration.ofMinutes(1)), 4);

  /** Makes a pod ready within 100 ms after its program listens. */
  private static final ProbeConfig LISTENS =
      Settings.of(ProbeConfig.class, "{type: tcp, period: 100ms}");

  /** Two pods for each node of two cores, of which there is room for four. */
  private static TestWorld world(int nodes, @Nullable StartupConfig startup) {
    DeploymentConfig web =
        withDefaults(DeploymentConfigCopy.builder())
            .name("web")
            .replicas(2 * nodes)
            .cores(0.5)
            .nodePorts(List.of())
            .externalTrafficPolicy(TrafficPolicy.CLUSTER)
            .server(SERVER)
            .readiness(startup == null ? null : LISTENS)
            .onSigterm(Sigterm.EXIT)
            .preStop(Duration.ZERO)
            .sidecars(List.of())
            .startup(startup)
            .rollingUpdate(RollingUpdate.DEFAULT)
            .build();
    ClusterConfig plain = ClusterConfig.of(List.of(web), null);
    ClusterConfig config =
        withDefaults(ClusterConfigCopy.builder())
            .deployments(plain.deployments())
            .control(plain.control())
            .scoring(plain.scoring())
            .node(NodeConfig.of(2, 2).with(RUNTIME))
            .build();
    return TestWorld.start(1, TestWorld.entry("cluster", new KubernetesModel(), config, nodes));
  }

  private static double endpoints(TestWorld world) {
    return world.gauge("kubernetes_service_endpoints", "service=\"web\"");
  }

  private static void scale(TestWorld world, int pods) {
    world
        .engine()
        .command(
            Address.of("cluster-control", ApiServer.PROCESS),
            new ApiServer.ScaleDeployment("web", pods),
            Duration.ZERO);
  }

  /**
   * Two more containers need 1.3 s of CPU time; the scheduler and the controller take two seconds.
   */
  @Test
  void containersStartAsFastAsTheirNodeHasCpuTime() {
    try (TestWorld world = world(1, null)) {
      world.runFor(Duration.ofSeconds(5));
      scale(world, 4);
      world.runFor(Duration.ofSeconds(5));
      assertThat(endpoints(world)).isEqualTo(4);
    }
    try (TestWorld world = world(1, null)) {
      world.runFor(Duration.ofSeconds(5));
      world.engine().stealCores("cluster-1", 1.9);
      scale(world, 4);
      world.runFor(Duration.ofSeconds(12));
      assertThat(endpoints(world)).isEqualTo(2);
      world.runFor(Duration.ofSeconds(8));
      assertThat(endpoints(world)).isEqualTo(4);
    }
  }

  @Test
  void podsOfTheStartHaveBeenRunningBefore() {
    try (TestWorld world = world(1, LONG_STARTUP)) {
      world.runFor(Duration.ofSeconds(3));
      assertThat(endpoints(world)).isEqualTo(2);
    }
  }

  /** Two programs that need a minute each, on two cores: on four threads each has one core. */
  @Test
  void aProgramIsReadyWhenItsStartupHasHadItsCpuTime() {
    try (TestWorld world = world(1, LONG_STARTUP)) {
      world.runFor(Duration.ofSeconds(5));
      scale(world, 4);
      world.runFor(Duration.ofSeconds(60));
      assertThat(endpoints(world)).isEqualTo(2);
      world.runFor(Duration.ofSeconds(5));
      assertThat(endpoints(world)).isEqualTo(4);
    }
  }

  /** Its work is lost: a minute from the kubelet's crash on, and not from the start. */
  @Test
  void aProgramStartsUpAnewAfterItsKubeletCrashed() {
    try (TestWorld world = world(1, LONG_STARTUP)) {
      world.runFor(Duration.ofSeconds(5));
      scale(world, 4);
      world.runFor(Duration.ofSeconds(30));
      Address kubelet = Address.of("cluster-1", Kubelet.PROCESS);
      world.engine().crashProcess(kubelet);
      world.engine().startProcess(kubelet);
      world.runFor(Duration.ofSeconds(50));
      assertThat(endpoints(world)).isEqualTo(2);
      world.runFor(Duration.ofSeconds(30));
      assertThat(endpoints(world)).isEqualTo(4);
    }
  }

  /**
   * The reboot kills all containers; each of two pods then needs its minute on a core of its own.
   */
  @Test
  void podsStartAnewAfterAReboot() {
    try (TestWorld world = world(1, LONG_STARTUP)) {
      world.runFor(Duration.ofMinutes(2));
      world.engine().crashHost("cluster-1");
      world.engine().bootHost("cluster-1");
      world.runFor(Duration.ofSeconds(50));
      assertThat(endpoints(world)).isZero();
      world.runFor(Duration.ofSeconds(40));
      assertThat(endpoints(world)).isEqualTo(2);
    }
  }

  @Test
  void aNodeWhoseDaemonHangsKeepsItsPodsRunningWhileOthersReplaceThem() {
    try (TestWorld world = world(3, null)) {
      world.runFor(Duration.ofSeconds(10));
      assertThat(endpoints(world)).isEqualTo(6);

      Address daemon = Address.of("cluster-1", ContainerDaemon.PROCESS);
      world.engine().pauseProcess(daemon, true);
      world.runFor(Duration.ofMinutes(1));
      assertThat(endpoints(world)).isEqualTo(4);

      world.runFor(Duration.ofMinutes(6));
      assertThat(endpoints(world)).as("replaced").isEqualTo(6);

      List<RecordedEvent> events = world.engine().takeEvents();
      assertThat(events)
          .filteredOn(event -> event.name().equals("node-not-ready"))
          .hasSize(1)
          .allMatch(event -> "container-runtime-down".equals(event.fields().get("reason")));
      assertThat(events).noneMatch(event -> event.name().equals("pod-stopped"));

      world.engine().pauseProcess(daemon, false);
      world.runFor(Duration.ofMinutes(1));
      assertThat(world.engine().takeEvents())
          .filteredOn(event -> event.name().equals("pod-stopped"))
          .as("killed once the daemon answers")
          .hasSize(2);
    }
  }
}
