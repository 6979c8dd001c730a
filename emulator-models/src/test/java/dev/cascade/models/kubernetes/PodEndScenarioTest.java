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
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How containers end, and how they come back. */
class PodEndScenarioTest {
  private static final ServerConfig SERVER =
      new ServerConfig(
          2,
          QueueSpec.of(10),
          List.of(Endpoint.cpu("/", DurationDistribution.constant(Duration.ofMillis(1)))));
  private static final Address POD = Address.of("cluster-1", "pod-web-1");

  private static TestWorld world(
      @Nullable ProbeConfig liveness, Sigterm onSigterm, Duration preStop) {
    return world(null, liveness, onSigterm, preStop);
  }

  private static TestWorld world(
      @Nullable ProbeConfig readiness,
      @Nullable ProbeConfig liveness,
      Sigterm onSigterm,
      Duration preStop) {
    DeploymentConfig web =
        withDefaults(DeploymentConfigCopy.builder())
            .name("web")
            .replicas(1)
            .cores(1)
            .nodePorts(List.of(30080))
            .externalTrafficPolicy(TrafficPolicy.CLUSTER)
            .server(SERVER)
            .readiness(readiness)
            .liveness(liveness)
            .onSigterm(onSigterm)
            .preStop(preStop)
            .sidecars(List.of())
            .rollingUpdate(RollingUpdate.DEFAULT)
            .build();
    ClusterConfig config = ClusterConfig.of(List.of(web), null);
    TestWorld world =
        TestWorld.start(1, TestWorld.entry("cluster", new KubernetesModel(), config, 1));
    world.runFor(Duration.ofSeconds(20));
    return world;
  }

  private static double secondsUntil(TestWorld world, String event, Duration most) {
    long begin = world.engine().nowNanos();
    world.engine().takeEvents();
    world.runFor(most);
    return world.engine().takeEvents().stream()
        .filter(one -> one.name().equals(event))
        .mapToLong(RecordedEvent::timeNanos)
        .mapToDouble(nanos -> (nanos - begin) / 1e9)
        .findFirst()
        .orElseThrow();
  }

  /** Proxies learn of it a second later: the errors of a careless roll-out. */
  @ParameterizedTest(name = "{0} with a hook of {1} s: {2} to {3} s")
  @CsvSource({
    "EXIT, 0, 0, 1.1",
    "EXIT, 5, 5, 6.1",
    "IGNORE, 0, 30, 31.1",
    "IGNORE, 5, 30, 31.1",
    "FINISH, 0, 0, 2.1",
    "FINISH, 5, 5, 7.1"
  })
  void aDeletedPodEndsWhenItsProgramDoes(Sigterm sigterm, int hook, double least, double most) {
    try (TestWorld world = world(null, sigterm, Duration.ofSeconds(hook))) {
      world
          .engine()
          .command(
              Address.of("cluster-control", ApiServer.PROCESS),
              new ApiServer.ScaleDeployment("web", 0),
              Duration.ZERO);

      assertThat(secondsUntil(world, "pod-stopped", Duration.ofSeconds(40)))
          .isBetween(least, most); // the controller polls once a second
    }
  }

  @Test
  void aContainerThatExitsIsStartedAtOnceThenAfterTenSeconds() {
    try (TestWorld world = world(null, Sigterm.EXIT, Duration.ZERO)) {
      world.engine().crashProcess(POD);
      assertThat(secondsUntil(world, "pod-ready", Duration.ofSeconds(20))).isBetween(5.0, 6.1);

      world.engine().crashProcess(POD);
      assertThat(secondsUntil(world, "pod-ready", Duration.ofSeconds(20))).isBetween(15.0, 16.1);
    }
  }

  /** The kubelet sees its end within a second; the period of 10 s plays no part. */
  @Test
  void aContainerThatRunsAgainIsProbedAtOnce() {
    try (TestWorld world = world(ProbeConfig.of("/"), null, Sigterm.EXIT, Duration.ZERO)) {
      world.engine().crashProcess(POD);

      assertThat(secondsUntil(world, "pod-ready", Duration.ofSeconds(20))).isBetween(5.0, 6.2);
    }
  }

  /** Three probes fail, 10 s apart; then the grace period passes. */
  @Test
  void aContainerThatHangsIsKilledAfterItsGracePeriod() {
    try (TestWorld world = world(ProbeConfig.of("/"), Sigterm.EXIT, Duration.ZERO)) {
      world.engine().pauseProcess(POD, true);

      assertThat(secondsUntil(world, "pod-restarted", Duration.ofSeconds(70)))
          .isBetween(20 + 30.0, 32 + 30.0);
    }
  }

  /** A kubelet has one probe under way at a time. */
  @Test
  void aProbeMayTakeLongerThanItsPeriod() {
    ProbeConfig slow =
        withDefaults(ProbeConfigCopy.builder())
            .path("/")
            .initialDelay(Duration.ZERO)
            .period(Duration.ofSeconds(1))
            .timeout(Duration.ofSeconds(4))
            .successThreshold(1)
            .failureThreshold(100)
            .build();
    try (TestWorld world = world(slow, Sigterm.EXIT, Duration.ZERO)) {
      world.engine().pauseProcess(POD, true);
      world.runFor(Duration.ofSeconds(41));

      assertThat(world.count("kubelet_probes_total", "result=\"failed\"")).isBetween(9L, 10L);
    }
  }
}
