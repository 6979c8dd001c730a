package dev.cascade.models.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.run.Emulation;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pods with an agent of Consul beside their program. */
class SidecarScenarioTest {
  private static final String SCENARIO =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: sidecars, title: Pods in a gossip pool}
      spec:
        duration: 10m
        topology:
          - {name: consul, model: consul, replicas: 3}
          - name: cluster
            model: kubernetes
            replicas: 2
            config:
              node: {cores: 2, allocatableCores: 2, runtime: %s}
              deployments:
                - name: shop
                  replicas: 6
                  cores: 0.5
                  sidecars: [{consul: consul, services: [shop/web]}]
                  server: {threads: 2, queue: {capacity: 10}, endpoints: [{name: page, path: /, cpu: 1ms}]}
        method:
          - {name: more, at: 1m, action: scale, target: cluster, deployment: shop, replicas: 8}
          - {name: scale, at: 2m, action: scale, target: cluster, deployment: shop, replicas: 2}
      """;

  private static Emulation start(String runtime) {
    return start(SCENARIO.formatted(runtime), 1);
  }

  private static Emulation start(String scenario, long seed) {
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    return Emulation.of(
            new ScenarioReader(models)
                .read(new ScenarioSource("sidecars.yaml", scenario), Overrides.set()),
            List.of(),
            seed)
        .start();
  }

  private static double value(Emulation run, String expression) {
    Double value = run.value(expression);
    return value == null ? 0 : value;
  }

  /** Two nodes of two cores, and half a core for each pod: all eight fit. */
  @Test
  void eachPodIsAMemberOfThePoolAndWhoIsKilledHasFailed() {
    try (Emulation run = start("{}")) {
      run.advanceTo(Duration.ofSeconds(110));
      assertThat(value(run, "max(gauge('gossip_members{entry=\"consul\"}'))")).isEqualTo(3 + 8);

      run.runToEnd();
      assertThat(value(run, "max(gauge('gossip_members{entry=\"consul\"}'))")).isEqualTo(3 + 2);
      assertThat(value(run, "sum(total('gossip_failures_total{entry=\"consul\"}'))"))
          .as("six members that died, at three servers")
          .isEqualTo(18);
    }
  }

  @Test
  void aSidecarWithAShareRunsInThatShareOfThePods() {
    String quarter = SCENARIO.formatted("{}").replace("[shop/web]", "[shop/web], share: 25%");
    try (Emulation run = start(quarter, 1)) {
      run.advanceTo(Duration.ofSeconds(110));

      assertThat(value(run, "max(gauge('gossip_members{entry=\"consul\"}'))")).isEqualTo(3 + 8 / 4);
      assertThat(value(run, "gauge('kubernetes_service_endpoints')")).isEqualTo(8);
    }
  }

  /**
   * Each new pod's image takes 25 s of a core. Beside three agents that always merge tables, the
   * daemon gets at most half a core, so that a pod created at 60 s cannot be ready before 110 s.
   */
  @Test
  void busyAgentsTakeTheCoresOfTheirNodeFromItsDaemon() {
    String agents =
        "sum(rate('container_cpu_usage_nanoseconds_total{container=\"shop.consul\"}', '30s'))";
    String quiet = SCENARIO.formatted("{pull: 25s}");
    // The metric counts work when it ends; with this discipline exchanges work in time slices.
    String slow = "{entryCpu: 1m, tcpTimeout: 1h, cpuDiscipline: first-come-first-served}";
    String busy = quiet.replace("[shop/web]", "[shop/web], gossip: " + slow);
    try (Emulation run = start(quiet, 1)) {
      run.advanceTo(Duration.ofSeconds(105));

      assertThat(value(run, "gauge('kubernetes_service_endpoints')")).isEqualTo(8);
      assertThat(value(run, agents) / 1e9).isStrictlyBetween(0.0, 0.1);
    }
    try (Emulation run = start(busy, 1)) {
      run.advanceTo(Duration.ofSeconds(105));

      assertThat(value(run, "gauge('kubernetes_service_endpoints')")).isEqualTo(6);
      assertThat(value(run, agents) / 1e9).as("cores, of four").isBetween(2.0, 4.0);
    }
  }

  /** The two new pods are deleted a minute later, with four of the old ones. */
  @Test
  void podsThatEndAreCountedByWhatHadStarted() {
    try (Emulation run = start("{pull: 90s}")) {
      run.runToEnd();

      assertThat(value(run, "total('kubelet_pods_ended_total{started=\"sidecars\"}')"))
          .isEqualTo(2);
      assertThat(value(run, "total('kubelet_pods_ended_total{started=\"program\"}')")).isEqualTo(4);
    }
  }

  /** The first call gives up after 20 s; the image is there at 25 s, before the back-off ends. */
  @Test
  void anImageIsFetchedOnceEvenIfTheKubeletGaveUpItsCall() {
    try (Emulation run = start("{pull: 25s, callTimeout: 20s}")) {
      run.advanceTo(Duration.ofSeconds(110));

      assertThat(value(run, "gauge('kubernetes_service_endpoints')")).isEqualTo(8);
    }
  }

  /** An agent runs and joins while the daemon has no time yet to start the program. */
  @Test
  void anAgentJoinsBeforeItsProgramStarts() {
    try (Emulation run = start("{start: 20s}")) {
      run.advanceTo(Duration.ofSeconds(90));

      assertThat(value(run, "max(gauge('gossip_members{entry=\"consul\"}'))")).isEqualTo(3 + 8);
      assertThat(value(run, "gauge('kubernetes_service_endpoints{service=\"shop\"}')"))
          .isEqualTo(6);
    }
  }

  /** The same with an agent that asks for its program first. */
  @Test
  void anAgentThatWaitsJoinsAfterItsProgramHasStarted() {
    String waits =
        SCENARIO.formatted("{start: 20s}").replace("[shop/web]", "[shop/web], waits: true");
    try (Emulation run = start(waits, 1)) {
      run.advanceTo(Duration.ofSeconds(90));

      assertThat(value(run, "gauge('kubernetes_service_endpoints{service=\"shop\"}')"))
          .isEqualTo(6);
      assertThat(value(run, "max(gauge('gossip_members{entry=\"consul\"}'))")).isEqualTo(3 + 6);

      run.advanceTo(Duration.ofSeconds(119));
      assertThat(value(run, "max(gauge('gossip_members{entry=\"consul\"}'))")).isEqualTo(3 + 8);
    }
  }

  @Test
  void anAgentThatLeavesIsTakenForDeadByNobody() {
    String leaves = SCENARIO.formatted("{}").replace("[shop/web]", "[shop/web], leaves: true");
    try (Emulation run = start(leaves, 1)) {
      run.runToEnd();

      assertThat(value(run, "max(gauge('gossip_members{entry=\"consul\"}'))")).isEqualTo(3 + 2);
      assertThat(value(run, "sum(total('gossip_failures_total{entry=\"consul\"}'))")).isZero();
      assertThat(value(run, "gauge('kubernetes_service_endpoints{service=\"shop\"}')"))
          .isEqualTo(2);
    }
  }

  /** Three shippers fetch 6,000 lines each, of 20 ms, through a daemon with one thread. */
  @Test
  void aDaemonThatReadsLongLogsDoesNotAnswerItsKubelet() {
    String logs =
        SCENARIO
            .formatted("{readLine: 20ms, threads: 1}")
            .replace(
                "{consul: consul, services: [shop/web]}",
                "{shipper: {broker: kafka, topic: logs, lines: 20/s}}")
            .replace(
                "{name: consul, model: consul, replicas: 3}",
                "{name: kafka, model: broker, config: {topics: [{name: logs, partitions: 1}]}}")
            .replace(
                "action: scale, target: cluster, deployment: shop, replicas: 8",
                "action: partition, target: kafka, duration: 5m");
    try (Emulation run = start(logs, 1)) {
      run.advanceTo(Duration.ofMinutes(6));
      assertThat(value(run, "gauge('kubernetes_nodes_ready')")).isEqualTo(2);
      run.advanceTo(Duration.ofMinutes(7));
      assertThat(value(run, "gauge('kubernetes_nodes_ready')")).isZero();
    }
  }

  @Test
  void aShipperOfATopicThatIsNotThereIsReported() {
    String wrong =
        SCENARIO
            .formatted("{}")
            .replace(
                "{consul: consul, services: [shop/web]}", "{shipper: {broker: kafka, topic: log}}")
            .replace(
                "{name: consul, model: consul, replicas: 3}",
                "{name: kafka, model: broker, config: {topics: [{name: logs, partitions: 1}]}}");
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());

    assertThatThrownBy(
            () ->
                new ScenarioReader(models)
                    .read(new ScenarioSource("s.yaml", wrong), Overrides.set()))
        .hasMessageContaining("The topic (log) does not exist in (kafka). Maybe");
  }
}
