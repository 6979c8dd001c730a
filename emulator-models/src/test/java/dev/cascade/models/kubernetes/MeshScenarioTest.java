package dev.cascade.models.kubernetes;

import static dev.cascade.models.kubernetes.Clusters.value;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.models.Scenarios;
import dev.cascade.property.Result;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Users ask web, which calls carts; each request passes three listeners of two sidecars. */
class MeshScenarioTest {
  private static final String WEB = "topology.cluster.deployments.web.";
  private static final String CARTS = "topology.cluster.deployments.carts.";
  private static final String PROXY = "sidecars.envoy.proxy.";
  private static final String FAILED = "total('http_client_requests_failed')";
  private static final String FAILING = "increase('http_client_requests_failed', '5s')";
  private static final int RATE = 20;

  private static Emulation start(String steps, String... settings) {
    return Scenarios.start(
        """
        duration: 5m
        topology:
          - {name: istiod, model: service, config: {threads: 9, queue: {capacity: 9}, endpoints: [{path: /, cpu: 10ms}]}}
          - {name: db, model: database, config: {maxConnections: 4, queries: [{path: /}]}}
          - name: cluster
            model: kubernetes
            replicas: 2
            config:
              warmStart: true
              services: [{name: both, deployments: [carts, plain], weights: {carts: 0, plain: 1}}]
              deployments:
                - name: web
                  replicas: 1
                  cores: 0.1
                  preStop: 3s
                  nodePorts: [30080]
                  sidecars: [{name: envoy, proxy: {cpu: 1ms, controlPlane: {target: istiod}}}]
                  server:
                    threads: 200
                    queue: {capacity: 9}
                    endpoints:
                      - {path: /, calls: [{target: carts, timeout: 1s}]}
                      - {path: /both, calls: [{target: both}]}
                      - {path: /db, calls: [{target: db, connectionPool: {maxConnections: 2, minIdle: 2, idleTimeout: 1h}}]}
                      - {path: /slow, hold: 8s}
                - name: carts
                  replicas: 2
                  cores: 0.1
                  preStop: 3s
                  sidecars: [{name: envoy, proxy: {cpu: 1ms, controlPlane: {target: istiod, scope: called}}}]
                  server: {threads: 9, queue: {capacity: 9}, endpoints: [{path: /}]}
                - {name: plain, replicas: 1, cores: 0.1, server: {threads: 9, queue: {capacity: 9}, endpoints: [{path: /}]}}
        load: [{name: users, executor: constant-arrival-rate, arrivals: constant, rate: 20/s, target: cluster/web, path: /, timeout: 10s}]
        method: [%s]
        """
            .formatted(steps),
        settings);
  }

  private static String step(int second, String action, String rest) {
    return "{name: %s-%d, at: %ds, action: %s, target: %s},"
        .formatted(action, second, second, action, rest);
  }

  private static double at(Emulation run, int second, String expression) {
    return value(run.advanceTo(ofSeconds(second)), expression);
  }

  private static double after(int second, String expression, String steps, String... settings) {
    try (Emulation run = start(steps, settings)) {
      return at(run, second, expression);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/db"})
  void inboundAndOutboundRequestsCostTheProxy(String path) {
    try (Emulation run = start("", "load.users.path=" + path)) {
      assertThat(
              at(
                  run,
                  10,
                  "rate('container_cpu_usage_nanoseconds_total{container=\"web.envoy\"}', '5s')"))
          .isCloseTo(2 * RATE * 1e6, withinPercentage(2));
      assertThat(value(run, FAILED)).isZero();
      assertThat(value(run, "sum(gauge('http_server_streams'))")).isEqualTo(3);
    }
  }

  @Test
  void lookupsGoPastTheProxy() {
    try (Emulation run =
        start(
            "",
            WEB
                + "server.endpoints=[{path: /, calls: [{target: carts, dns: {ttl: 1s, lookup: {server: plain}}}]}]")) {
      assertThat(at(run, 5, "total('http_server_requests_total{service=\"plain\"}')")).isPositive();
      assertThat(value(run, "total('balancer_requests_total{balancer=\"web.envoy.plain\"}')"))
          .isZero();
      assertThat(value(run, FAILED)).isZero();
    }
  }

  @Test
  void clusterWithoutWarmStartSettles() {
    assertThat(after(20, FAILING, "", "topology.cluster.warmStart=false")).isZero();
  }

  @Test
  void throttledProxyFailsAnIdleProgram() {
    assertThat(
            after(
                40,
                FAILING,
                "",
                CARTS + "sidecars.envoy.resources={limits: {cpu: 10m}}",
                CARTS + PROXY + "cpu=2ms"))
        .isCloseTo(5 * RATE, within(1.0));
  }

  @Tag("incident")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "resources={limits: {cpu: 60m}} | The CPU limit of web.envoy was reached",
        "proxy.maxConnections=1 | the pool `carts` of web.envoy.carts"
      })
  void answerNamesTheLimitOfAProxy(String setting, String words) {
    try (Emulation run =
        start(
            step(15, "change-rate", "users, rate: 100/s"),
            "duration=40s",
            CARTS + PROXY + "cpu=25ms",
            WEB + "sidecars.envoy." + setting)) {
      assertThat(AnswerSearch.of(run.runToEnd()).episodes().get(0).chain())
          .anyMatch(link -> link.sentence().contains(words));
    }
  }

  @Test
  void endpointsGoStaleWithoutTheControlPlane() {
    try (Emulation run =
        start(
            step(5, "crash", "istiod, duration: 35s") + step(15, "delete-pods", "cluster/carts"))) {
      assertThat(at(run, 14, FAILED)).isZero();

      assertThat(at(run, 39, FAILING)).isCloseTo(5 * RATE, within(2.0));
      assertThat(value(run, "sum(gauge('sidecar_stale_services{service=\"web\"}'))"))
          .isEqualTo(2); // carts, both
      assertThat(value(run, "sum(gauge('kubernetes_service_endpoints{service=\"carts\"}'))"))
          .isZero();

      assertThat(at(run, 40 + 30 + 10, FAILING)).isZero(); // after the longest back-off
    }
  }

  @Test
  void proxyWithoutAConfigurationFailsCallsAfterItsInitialFetchTimeout() {
    String steps = step(5, "pause", "istiod, duration: 55s") + step(15, "rollout", "cluster/web");
    assertThat(after(59, FAILED, steps)).isZero();
    try (Emulation run = start(steps, WEB + PROXY + "controlPlane.initialFetchTimeout=15s")) {
      assertThat(at(run, 15 + 15, FAILED)).isZero();
      assertThat(at(run, 59, FAILING)).isCloseTo(5 * RATE, within(1.0));
      assertThat(at(run, 70, FAILING)).isZero();
    }
  }

  @Tag("incident")
  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void rolloutBehindAHungControlPlaneFailsUntilThatRestarts(long seed) throws IOException {
    String text;
    try (InputStream file = getClass().getResourceAsStream("/outages/hung-discovery.yaml")) {
      text = new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8);
    }
    RunResult base = Clusters.of(text).withSeed(seed).run();
    RunResult fixed = Clusters.of(text).withSeed(seed).withMitigation("restart").run();

    assertThat(base.property("recovers").result().result()).isEqualTo(Result.VIOLATED);
    assertThat(fixed.property("recovers").result().result()).isEqualTo(Result.HOLDS);
  }

  @Test
  void changeIsPushedToTheProxiesThatHaveItInScope() {
    try (Emulation run = start(step(5, "scale", "cluster/carts, replicas: 1"))) {
      assertThat(at(run, 15, "total('sidecar_pushes_total')")).isOne();
      assertThat(value(run, "total('http_server_requests_total{service=\"istiod\",path=\"/\"}')"))
          .isOne();
      assertThat(value(run, FAILED)).isZero();
    }
  }

  @Test
  void weightsChangeOnlyByAPush() {
    String served = "increase('http_server_requests_total{service=\"carts\"}', '5s')";
    try (Emulation run =
        start(
            step(5, "pause", "istiod, duration: 10s")
                + step(6, "shift-traffic", "cluster/both, weights: {carts: 1, plain: 0}"),
            "load.users.path=/both")) {
      assertThat(at(run, 14, served)).isZero();
      assertThat(at(run, 22, served)).isCloseTo(5 * RATE, within(1.0));
    }
  }

  @Test
  void callerRetriesAroundADeadProxy() {
    assertThat(after(20, FAILED, step(5, "crash", "cluster/pod-carts-1.envoy")))
        .isLessThanOrEqualTo(1);
    assertThat(after(20, FAILED, step(5, "crash", "cluster/carts.envoy"))).isGreaterThan(RATE);
  }

  @Test
  void pausedProxyFailsItsReadinessProbe() {
    assertThat(
            after(
                5 + 4 * 15 + 2,
                "sum(gauge('kubernetes_service_endpoints{service=\"carts\"}'))",
                step(5, "pause", "cluster/carts.envoy")))
        .isZero();
  }

  @Test
  void programThatStartsBeforeItsProxyCannotCall() {
    String rollout = step(5, "rollout", "cluster/web");
    String job =
        WEB + "server.jobs=[{name: load, every: 200ms, calls: [{name: first, target: db}]}]";
    String refused = "total('http_client_calls_total{outcome=\"refused\"}')";

    assertThat(after(20, refused, rollout, job)).isPositive();
    assertThat(after(20, refused, rollout, job, WEB + PROXY + "holdsProgram=true")).isZero();
  }

  @ParameterizedTest
  @CsvSource({"5s, true", "15s, false", "none, false"})
  void proxyThatExitsFirstCutsOpenRequests(String drainTime, boolean fails) {
    double failed =
        after(
            40,
            FAILED,
            step(10, "rollout", "cluster/web"),
            "load.users.path=/slow",
            WEB + "onSigterm=finish",
            WEB + "terminationGracePeriod=30s",
            WEB + PROXY + "drainTime=" + drainTime);

    assertThat(failed > 0).isEqualTo(fails);
  }

  @Test
  void endedPodsFreeTheirSessions() {
    String rollouts =
        step(5, "rollout", "cluster/web")
            + step(20, "rollout", "cluster/web")
            + step(35, "rollout", "cluster/web");

    assertThat(
            after(50, FAILED, rollouts, "load.users.path=/db", WEB + PROXY + "holdsProgram=true"))
        .isZero();
  }

  @Test
  void requestsConnectionsAndEndpointsTakeMemory() {
    double bytes =
        after(
            12,
            "sum(gauge('container_memory_working_set_bytes{container=\"web.envoy\"}'))",
            "",
            "load.users.path=/slow",
            WEB + "sidecars.envoy.memory={perRequest: 1MB}",
            WEB + PROXY + "memoryPerConnection=1MB",
            WEB + PROXY + "controlPlane.memoryPerEndpoint=10MB");

    // Each open request and each of the pool's two sessions has two connections.
    assertThat(bytes / 1e6).isCloseTo(8 * RATE * 3 + 2 * 2 + 7 * 10, within(5.0));
  }

  @Test
  void faultOfAPodHitsEachRequestOnce() {
    assertThat(
            after(
                10,
                "total('fault_requests_total')",
                step(5, "delay", "cluster/web, latency: 10ms")))
        .isCloseTo(5 * RATE, within(1.0));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "controlPlane.target=carts | without a proxy of its own",
        "controlPlane.target=istio | istiod",
        "controlPlane.pushPath=/x | not an endpoint",
        "queue={capacity: 1} | no effect without maxConnections"
      })
  void wrongSettingsAreRefused(String setting, String message) {
    assertThatThrownBy(() -> start("", WEB + PROXY + setting)).hasMessageContaining(message);
  }

  @Test
  void firstRequestsOfPooledConnectionsPassATunnel() {
    String calls =
        "server.endpoints=[{path: /, calls: [{target: istiod, connectionPool: {maxConnections: 8, idleTimeout: 10ms}}]}]";
    assertThat(after(5, FAILED, "", WEB + calls)).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "cluster/carts, Maybe target: carts?",
    "db/writer, goes past",
    "scaled, goes past",
    "carts,",
    "db,",
    "fixed/writer,"
  })
  void warnsOfCallsThatMissTheProxyOrItsSettings(String target, @Nullable String words) {
    String text =
        """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata: {name: test}
        spec:
          duration: 1m
          topology:
            - {name: scaled, model: service, config: &server {threads: 9, queue: {capacity: 9}, endpoints: [{path: /, cpu: 1ms}]}}
            - {name: scaler, model: autoscaler, config: {target: scaled, minReplicas: 1, maxReplicas: 3, averageUtilization: 60%%}}
            - {name: db, model: database, replicas: 2, config: {maxConnections: 20, queries: [{path: /}], replication: {failover: {}}}}
            - {name: fixed, model: database, replicas: 2, config: {maxConnections: 20, queries: [{path: /}], replication: {}}}
            - name: cluster
              model: kubernetes
              config:
                deployments:
                  - {name: carts, replicas: 1, nodePorts: [30081], server: *server}
                  - name: web
                    replicas: 1
                    sidecars: [{name: envoy, proxy: {}}]
                    server: {threads: 9, queue: {capacity: 9}, endpoints: [{path: /, calls: [{target: %s}]}]}
        """
            .formatted(target);
    try (Emulation run = Clusters.of(text)) {
      String warnings = run.file().warnings().toString();
      if (words == null) {
        assertThat(warnings).doesNotContain("its proxy");
      } else {
        assertThat(warnings).contains(words);
      }
    }
  }
}
