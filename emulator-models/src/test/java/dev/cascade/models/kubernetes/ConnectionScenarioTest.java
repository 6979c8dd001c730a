package dev.cascade.models.kubernetes;

import static dev.cascade.models.kubernetes.Clusters.value;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.engine.host.CpuUse;
import dev.cascade.models.Scenarios;
import dev.cascade.run.Emulation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A connection stays with its pod, unless the caller or a maximum age sees to another. */
class ConnectionScenarioTest {
  private static final String FAILED = "total('http_client_requests_failed')";
  private static final String OPENED = "total('kube_proxy_connections_total{service=\"api\"}')";

  /** One pod of web calls four of api, 20 times a second. */
  private static Emulation start(String call, String server, String steps) {
    return Scenarios.start(
        """
        duration: 10m
        topology:
          - name: cluster
            model: kubernetes
            replicas: 4
            config:
              warmStart: true
              deployments:
                - name: web
                  replicas: 1
                  cores: 0.1
                  nodePorts: [30080]
                  server:
                    threads: 100
                    queue: {capacity: 100}
                    endpoints: [{path: /, calls: [%s]}]
                - name: api
                  replicas: 4
                  cores: 0.1
                  readiness: {path: /ready, period: 1s}
                  server:
                    threads: 10
                    queue: {capacity: 10}
                    endpoints: [{path: /, cpu: 5ms}, {path: /other}, {path: /slow, hold: 200ms}, {path: /ready}]
                    %s
        load: [{name: users, executor: constant-arrival-rate, arrivals: constant, target: cluster/web, path: /, rate: 20/s}]
        method: [%s]
        """
            .formatted(call, server, steps));
  }

  /** Runs for 10 s, and returns the requests that each pod of api served in them, without zeros. */
  private static List<Long> served(Emulation run) {
    Map<String, CpuUse> before = run.cpuUse();
    Map<String, CpuUse> after = run.advanceBy(ofSeconds(10)).cpuUse();
    return after.keySet().stream() // each node has one pod of api, and nothing else takes CPU
        .map(node -> Math.round((after.get(node).usedNanos() - before.get(node).usedNanos()) / 5e6))
        .filter(count -> count > 0)
        .toList();
  }

  @Test
  void aConnectionForEachRequestReachesAllPods() {
    try (Emulation run = start("{target: api}", "", "").advanceTo(ofSeconds(20))) {
      assertThat(served(run)).hasSize(4);
    }
  }

  @Test
  void oneKeptConnectionReachesOnePod() {
    String call = "{target: api, connectionPool: {maxConnections: 1, idleTimeout: 1h}}";
    try (Emulation run = start(call, "keepAliveTimeout: 1h", "").advanceTo(ofSeconds(20))) {
      assertThat(served(run)).hasSize(1);
      assertThat(value(run, OPENED)).isEqualTo(1);
      assertThat(value(run, FAILED)).isZero();
    }
  }

  @Test
  void allGrpcCallsOfAProcessShareOneConnection() {
    String calls =
        "{target: api, path: /slow, connectionPool: {protocol: grpc}},"
            + " {name: other, target: api, path: /other, connectionPool: {protocol: grpc}}";
    try (Emulation run = start(calls, "", "").advanceTo(ofSeconds(20))) {
      assertThat(value(run, OPENED)).as("for 20/s x 200 ms = 4 calls at once").isEqualTo(1);
      assertThat(value(run, FAILED)).isZero();
    }
  }

  @Test
  void aConnectionStaysWhenPodsAreAddedOrNoLongerReady() {
    String steps =
        "{name: more, at: 5s, action: scale, target: cluster/api, replicas: 7},"
            + " {name: unready, at: 15s, action: error, target: cluster/api, path: /ready}";
    try (Emulation run =
        start("{target: api, connectionPool: {protocol: grpc}}", "", steps)
            .advanceTo(ofSeconds(40))) {
      assertThat(run.gauge("kubernetes_service_endpoints{service=\"api\"}")).isZero();
      assertThat(value(run, OPENED)).isEqualTo(1);
      assertThat(value(run, FAILED)).isZero();
    }
  }

  @Test
  void aConnectionOutlastsTimeouts() {
    String call = "{target: api, timeout: 100ms, connectionPool: {protocol: grpc}}";
    String slow =
        "{name: slow, at: 5s, duration: 5s, action: delay, target: cluster/api, path: /, latency: 1s}";
    try (Emulation run = start(call, "", slow).advanceTo(ofSeconds(20))) {
      assertThat(value(run, FAILED)).isBetween(5 * 20 - 2.0, 5 * 20 + 2.0);
      assertThat(value(run, OPENED)).isEqualTo(1);
    }
  }

  @Test
  void aSilentConnectionIsClosedAfterTheSilenceTimeout() {
    String call =
        "{target: api, timeout: 100ms, connectionPool: {protocol: grpc, silenceTimeout: 3s}}";
    String slow =
        "{name: slow, at: 5s, duration: 5s, action: delay, target: cluster/api, path: /, latency: 1s}";
    try (Emulation run = start(call, "", slow).advanceTo(ofSeconds(20))) {
      assertThat(value(run, OPENED)).as("5 s of silence hold one limit of 3 s").isEqualTo(2);
    }
  }

  @Test
  void aCallerReconnectsAfterItsPodIsReplaced() {
    String roll = "{name: roll, at: 5s, action: rollout, target: cluster/api}";
    try (Emulation run =
        start("{target: api, connectionPool: {protocol: grpc}}", "", roll)
            .advanceTo(ofSeconds(90))) {
      assertThat(value(run, OPENED)).isGreaterThan(1);
      assertThat(value(run, "success('/', '10s')")).isEqualTo(1);
    }
  }

  /**
   * The server's age has a jitter of 10 %, and a new connection waits up to 50 ms for a request.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "protocol: grpc, maxConnectionAge: 2s | ''",
        "protocol: grpc | maxConnectionAge: 2s",
        "maxConnections: 1, maxConnectionAge: 2s | keepAliveTimeout: 1h",
      })
  void aMaximumAgeRenewsConnectionsWithoutAFailure(String pool, String server) {
    try (Emulation run =
        start("{target: api, connectionPool: {%s}}".formatted(pool), server, "")
            .advanceTo(ofSeconds(60))) {
      assertThat(value(run, OPENED)).isBetween(60 / 2.25, 1 + 60 / 1.8);
      assertThat(value(run, FAILED)).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", connectionPool: {protocol: grpc}"})
  void aCallerThatBalancesAsksEachPodInTurn(String pool) {
    try (Emulation run =
        start("{target: api, lbPolicy: round-robin%s}".formatted(pool), "", "")
            .advanceTo(ofSeconds(20))) {
      assertThat(served(run)).hasSize(4).allSatisfy(count -> assertThat(count).isBetween(49L, 51L));
    }
  }

  @Test
  void outlierDetectionEjectsAFailingPodAndReadmitsIt() {
    String call = "{target: api, outlierDetection: {maxEjectionPercent: 50%}}";
    String fault =
        "{name: bad, at: 5s, duration: 20s, action: error, target: {name: cluster/api, mode: one}, path: /}";
    try (Emulation run = start(call, "", fault).advanceTo(ofSeconds(20))) {
      assertThat(value(run, FAILED)).as("consecutive5xx").isEqualTo(5);
      assertThat(run.counter("http_client_call_ejections_total")).isEqualTo(1);
      assertThat(served(run)).hasSize(3);

      run.advanceTo(ofSeconds(5 + 30 + 10)); // the ejection, and an interval
      assertThat(served(run)).hasSize(4);
    }
  }

  @Test
  void theDefaultLimitEjectsNoneOfFourPods() {
    String fault =
        "{name: bad, at: 5s, action: error, target: {name: cluster/api, mode: one}, path: /}";
    try (Emulation run =
        start("{target: api, outlierDetection: {}}", "", fault).advanceTo(ofSeconds(15))) {
      assertThat(run.counter("http_client_call_ejections_overflow_total"))
          .isEqualTo(Math.floor(value(run, FAILED) / 5))
          .isPositive();
    }
  }

  @Test
  void a429IsCountedAndEjectsNobody() {
    String call = "{target: api, outlierDetection: {consecutive5xx: 1, maxEjectionPercent: 100%}}";
    try (Emulation run = start(call, "rateLimit: {rate: 3/s}", "").advanceTo(ofSeconds(5))) {
      assertThat(run.counter("http_client_call_rate_limited_total"))
          .isPositive()
          .isEqualTo(run.counter("http_client_calls_total{outcome=\"error\"}"));
      assertThat(value(run, "total('http_client_call_ejections_total')")).isZero();
    }
  }

  @Test
  void aCallFailsAtOnceWhileAllPodsAreEjected() {
    String call = "{target: api, outlierDetection: {maxEjectionPercent: 100%}}";
    String fault = "{name: bad, at: 5s, duration: 5s, action: error, target: cluster/api, path: /}";
    try (Emulation run = start(call, "", fault).advanceTo(ofSeconds(20))) {
      assertThat(served(run)).isEmpty();
      assertThat(value(run, "total('http_client_call_no_healthy_upstream_total')"))
          .isEqualTo(value(run, FAILED) - 4 * 5);
    }
  }

  @Test
  void aCallWithoutATimeoutOutlastsTheDefault() {
    String call = "{target: api, timeout: %s, connectionPool: {maxConnections: 50}}";
    String slow =
        "{name: slow, at: 5s, duration: 3s, action: delay, target: cluster/api, path: /, latency: 20s}";
    try (Emulation limited = start(call.formatted("15s"), "", slow).advanceTo(ofSeconds(50))) {
      assertThat(value(limited, FAILED)).isGreaterThanOrEqualTo(50);
    }
    try (Emulation patient = start(call.formatted("none"), "", slow).advanceTo(ofSeconds(50))) {
      assertThat(value(patient, "total('http_client_calls_failed')")).isZero();
    }
  }

  @Test
  void warnsOfAnIdleTimeoutThatTheServerDefeats() {
    try (Emulation run = start("{target: api, connectionPool: {idleTimeout: 1h}}", "", "")) {
      assertThat(run.file().warnings())
          .singleElement()
          .asString()
          .contains("The idleTimeout has no effect", "keepAliveTimeout");
      assertThat(value(run.advanceTo(ofSeconds(5)), OPENED)).isBetween(99.0, 101.0);
    }
  }

  @Test
  void rejectsASilenceTimeoutWithHttp1() {
    assertThatThrownBy(() -> start("{target: api, connectionPool: {silenceTimeout: 1s}}", "", ""))
        .hasMessageContaining("has no effect with http1");
  }
}
