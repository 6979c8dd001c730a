package dev.cascade.models.balancer;

import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.analysis.capacity.CapacityPlan;
import dev.cascade.models.Scenarios;
import dev.cascade.models.world.Slow;
import dev.cascade.models.world.Specs;
import dev.cascade.run.Emulation;
import dev.cascade.run.result.Resource;
import dev.cascade.scenario.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Retries, counted failures, queues and timeouts of the three products. */
class PresetScenarioTest {
  private static final String KILL = "action: crash, target: app-2/server";
  private static final String FREEZE = "action: pause, target: app-2/server";
  private static final String UNPLUG = "action: crash, target: app-2";
  private static final String KILL_ALL = "action: crash, target: app/server";
  private static final String ERRORS =
      "action: error, target: app, path: /, share: 100%, status: 500";
  private static final String SLOW = "action: delay, target: app, latency: 3s";

  /** Three hosts of 100 ms get 10/s, evenly; a fault lasts from 10 s to 40 s: 300 requests. */
  private static Emulation start(String proxy, String fault) {
    return start(proxy, fault, "rate: 10/s, timeout: 9s");
  }

  private static Emulation start(String proxy, String fault, String load) {
    return Scenarios.start(
        """
        duration: 1m
        topology:
          - name: app
            model: service
            replicas: 3
            config: {threads: 200, queue: {capacity: 500}, keepAliveTimeout: 75s, endpoints: [{path: /, hold: 100ms}, {path: /up}]}
          - {name: proxy, model: balancer, config: {target: app, %s}}
        load:
          - {name: users, executor: constant-arrival-rate, arrivals: constant, target: proxy, path: /, %s}
        method: [%s]
        """
            .formatted(
                proxy,
                load,
                fault.isEmpty()
                    ? ""
                    : "{name: fault, at: 10s, duration: 30s, %s}".formatted(fault)));
  }

  private static double answered(Emulation run, int status) {
    return run.counter("balancer_requests_total{status=\"%d\"}".formatted(status));
  }

  private static String fault(String name) {
    return switch (name) {
      case "kill" -> KILL;
      case "freeze" -> FREEZE;
      case "unplug" -> UNPLUG;
      case "kill all" -> KILL_ALL;
      case "errors" -> ERRORS;
      default -> SLOW;
    };
  }

  /**
   * One host's share of the fault's requests is 100. Some requests are open when a fault begins or
   * ends, hence the tolerance: those of one second, and for HAProxy's retries of three.
   */
  @Slow
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # proxy | fault | status | requests | tolerance
          preset: nginx | kill | 502 | 0 | 0
          preset: nginx, timeout: 1s | freeze | 504 | 0 | 0
          preset: nginx, connectTimeout: 1s | unplug | 504 | 0 | 0
          preset: nginx, maxFails: 0, retries: {max: 0} | kill | 502 | 100 | 2
          # three failures, then a trial after each 10.5 s
          preset: nginx, maxFails: 3, retries: {max: 0} | kill | 502 | 5 | 0
          preset: nginx, maxFails: 0, timeout: 1s, retries: {nonIdempotentPaths: [/]} | freeze | 504 | 97 | 2
          preset: nginx, maxFails: 0, connectTimeout: 1s, retries: {nonIdempotentPaths: [/]} | unplug | 504 | 0 | 1
          preset: nginx, maxFails: 0, timeout: 1s, retries: {within: 1s} | freeze | 504 | 97 | 2
          preset: nginx | errors | 500 | 300 | 2
          # 3 retries, 1 s apart, at the same host: those of the last 3 s succeed
          preset: haproxy | kill | 503 | 90 | 2
          preset: haproxy, retries: {redispatch: true} | kill | 503 | 0 | 0
          preset: haproxy, timeout: 1s | freeze | 504 | 97 | 2
          preset: haproxy, timeout: 1s, retries: {redispatch: true, retryOn: [timeout]} | freeze | 504 | 0 | 0
          # a check that only connects passes at a frozen host
          preset: haproxy, timeout: 1s, healthCheck: {} | freeze | 504 | 97 | 2
          # the third failed check comes after 4 to 6 s, and with timeouts of 2 s after 10 to 12 s
          preset: haproxy, healthCheck: {} | kill | 503 | 17 | 4
          preset: haproxy, timeout: 1s, healthCheck: {path: /up} | freeze | 504 | 37 | 4
          preset: haproxy, connectTimeout: 1s, retries: {max: 0} | unplug | 503 | 100 | 2
          preset: envoy | kill | 503 | 100 | 2
          preset: envoy, connectTimeout: 1s | unplug | 503 | 100 | 2
          preset: envoy, connectTimeout: 1s, upstreamIdleTimeout: 1m, timeout: 2s | unplug | 503 | 100 | 3
          preset: envoy, retries: {redispatch: true} | kill | 503 | 0 | 0
          # the timeout covers all tries, so that none follows it
          preset: envoy, timeout: 1s, retries: {redispatch: true} | freeze | 504 | 97 | 2
          preset: envoy, retries: {redispatch: true, perTryTimeout: 1s} | freeze | 504 | 0 | 0
          preset: envoy, retries: {maxConcurrent: 0} | kill | 503 | 100 | 2
          preset: envoy, healthCheck: {interval: 1s} | kill all | 503 | 300 | 3
          """)
  void answersAsItsProductDoes(
      String proxy, String fault, int status, int requests, double tolerance) {
    try (Emulation run = start(proxy, fault(fault)).advanceTo(ofSeconds(55))) {
      assertThat(answered(run, status)).isCloseTo(requests, within(tolerance));
    }
  }

  @Test
  void nginxMarksEveryHostAsFailedThatASlowRequestVisits() {
    try (Emulation run = start("preset: nginx, timeout: 1s", SLOW)) {
      run.advanceTo(ofSeconds(12));
      double asked = run.counter("balancer_upstream_requests_total");
      run.advanceTo(ofSeconds(20));

      assertThat(run.counter("balancer_upstream_requests_total")).isEqualTo(asked);
      assertThat(run.counter("balancer_no_healthy_upstream_total")).isGreaterThanOrEqualTo(80);
    }
  }

  @Test
  void theAnswerNamesAProxyWithoutLiveHosts() {
    try (Emulation run = start("preset: nginx, timeout: 1s", SLOW)) {
      assertThat(run.runToEnd()).runsOutOf(Resource.Kind.HEALTHY_HOSTS, "proxy");
    }
  }

  @Slow
  @ParameterizedTest
  @CsvSource({"nginx", "haproxy", "envoy"})
  void theAnswerNamesTheLimitOfConnections(String preset) {
    String proxy = "maxConnectionsPerHost: 3, preset: " + preset;
    try (Emulation run = start(proxy, SLOW, "rate: 20/s, timeout: 9s")) {
      assertThat(run.runToEnd()).runsOutOf(Resource.Kind.CONNECTIONS, "proxy");
    }
  }

  @Test
  void haproxyRedispatchesWithoutWaitingWhateverItsPolicy() {
    String proxy = "preset: haproxy, lbPolicy: least-request, retries: {redispatch: true}";
    try (Emulation run =
        start(proxy, KILL, "rate: 10/s, timeout: 500ms").advanceTo(ofSeconds(20))) {
      assertThat(run.counter("balancer_retries_total")).isPositive();
      assertThat(run.counter("http_client_requests_failed"))
          .as("open at the kill")
          .isLessThanOrEqualTo(1);
    }
  }

  /** The client leaves before the proxy's timeout, which therefore never marks a host. */
  @Test
  void nginxCountsNoFailureIfTheClientLeavesFirst() {
    try (Emulation run =
        start("preset: nginx, timeout: 3s", FREEZE, "rate: 10/s, timeout: 2s")
            .advanceTo(ofSeconds(55))) {
      assertThat(run.counter("balancer_ejections_total")).isZero();
      assertThat(answered(run, 499)).as("a third of 28 s").isCloseTo(93, within(2.0));
    }
  }

  /** Three connections of 101 ms serve 29.7/s of 40/s: 515 requests are too many in 50 s. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # proxy | status | requests that still wait
          preset: haproxy, queue: {timeout: 1s} | 503 | 40
          preset: haproxy, connectTimeout: 2s | 503 | 80
          preset: haproxy, queue: {capacity: 10} | 503 | 10
          preset: envoy, queue: {capacity: 10} | 503 | 10
          preset: envoy, timeout: 1s, queue: {timeout: 500ms} | 503 | 20
          queue: {timeout: 1s} | 503 | 40
          """)
  void turnsAwayWhatExceedsItsQueue(String proxy, int status, int waiting) {
    try (Emulation run =
        start("maxConnectionsPerHost: 1, " + proxy, "", "rate: 40/s, timeout: 9s")
            .advanceTo(ofSeconds(50))) {
      assertThat(answered(run, status)).isCloseTo(515 - waiting, within(5.0));
    }
  }

  /** Clients leave after 1 s. Without abortOnClose the queue grows by 10.3/s, and all are late. */
  @Test
  void haproxyServesTheRequestsOfClientsThatHaveLeft() {
    String proxy = "preset: haproxy, maxConnectionsPerHost: 1, queue: {timeout: none}";
    try (Emulation serving = start(proxy, "", "rate: 40/s, timeout: 1s").advanceTo(ofSeconds(50));
        Emulation aborting =
            start(proxy + ", abortOnClose: true", "", "rate: 40/s, timeout: 1s")
                .advanceTo(ofSeconds(50))) {
      assertThat(serving.gauge("balancer_queued_requests")).isCloseTo(515, within(5.0));
      assertThat(aborting.gauge("balancer_queued_requests")).isLessThanOrEqualTo(40);
    }
  }

  /** Requests of 3.1 s at 10/s need 31 connections. */
  @Test
  void aboveMaxConnectionsNginxFailsAndHaproxyAcceptsLater() {
    try (Emulation nginx =
            start("preset: nginx, maxConnections: 20", SLOW).advanceTo(ofSeconds(20));
        Emulation haproxy =
            start("preset: haproxy, maxConnections: 20", SLOW).advanceTo(ofSeconds(20))) {
      assertThat(answered(nginx, 500)).isPositive();
      assertThat(haproxy.counter("http_client_requests_failed")).isZero();
      assertThat(haproxy.gauge("balancer_upstream_requests_open")).isEqualTo(20);
    }
  }

  /** Checks pass, so that two of them bring a host back that five errors have marked. */
  @Test
  void haproxyObservesTheErrorsOfRequests() {
    String proxy =
        "preset: haproxy, healthCheck: {path: /up, observe: layer7, errorLimit: 5, onError: mark-down}";
    try (Emulation run = start(proxy, ERRORS).advanceTo(ofSeconds(20))) {
      assertThat(run.counter("balancer_no_healthy_upstream_total")).isPositive();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          preset: nginx, retries: {perTryTimeout: 1s} | the timeout limits each try
          preset: nginx, retries: {redispatch: false} | never retries at the same host
          preset: nginx, failTimeout: 1500ms | whole seconds
          failTimeout: 5s | no effect without maxFails
          healthCheck: {observe: layer4} | needs preset: haproxy
          retries: {retryOn: [circuit-open]} | never happens in a proxy
          """)
  void rejectsKeysWithoutEffect(String keys, String message) {
    assertThatThrownBy(() -> Settings.of(BalancerConfig.class, "{target: app, %s}".formatted(keys)))
        .hasMessageContaining(message);
  }

  @Test
  void aLaterPresetDecidesOmittedKeysOnly() {
    BalancerConfig plain = Settings.of(BalancerConfig.class, "{target: app, maxConnections: 1024}");
    BalancerConfig nginx = Settings.with(BalancerConfig.class, plain, "{preset: nginx}");

    assertThat(plain.timeout()).isEqualTo(ofSeconds(15));
    assertThat(nginx.timeout()).isEqualTo(ofSeconds(60));
    assertThat(nginx.maxConnections()).isEqualTo(1024);
  }

  private static final String BEFORE_PODS =
      """
      duration: 10s
      topology:
        - {name: cluster, model: kubernetes, replicas: 2, config: {deployments: [{name: web, replicas: 4, cores: 0.1, nodePorts: [30080], server: {threads: 50, queue: {capacity: 50}, endpoints: [{path: /, hold: 100ms}]}}]}}
        - {name: proxy, model: balancer, config: {target: cluster/web, %s}}
      load: [{name: users, executor: constant-arrival-rate, target: proxy, path: /, rate: 30/s, timeout: 1s}]
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          preset: nginx, lbPolicy: least-request, choiceCount: 3 | compares all hosts
          timeout: 1s, retries: {perTryTimeout: 1s} | all tries comes first
          selectionMethod: full-scan | only least-request
          preset: nginx, selectionMethod: n-choices | only least-request
          """)
  void warnsOfKeysThatOthersOverrule(String keys, String message) {
    assertThat(Specs.warnings(BEFORE_PODS.formatted(keys))).anyMatch(one -> one.contains(message));
  }

  /** Two nodes with one connection of 100 ms each serve 20/s, however many pods there are. */
  @Test
  void thePlanCountsTheConnectionsToEachNode() {
    try (Emulation run =
        Scenarios.start(BEFORE_PODS.formatted("preset: nginx, maxConnectionsPerHost: 1"))) {
      assertThat(CapacityPlan.of(run.scenario()).start())
          .filteredOn(row -> row.check().entry().equals("proxy"))
          .singleElement()
          .satisfies(row -> assertThat(row.check().capacityPerSecond()).isCloseTo(20, within(0.1)));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "selectionMethod: n-choices",
    "'lbPolicy: least-request, selectionMethod: full-scan'"
  })
  void acceptsASelectionMethodThatIsTheDefaultOrActs(String keys) {
    assertThat(Specs.warnings(BEFORE_PODS.formatted(keys)))
        .noneMatch(one -> one.contains("selectionMethod"));
  }

  @ParameterizedTest
  @CsvSource({"1, {}, 1", "5, {}, 5", "5, {max: 2}, 3", "2, {max: 4}, 2"})
  void thePlanCountsATryOfNginxAtEachHost(int hosts, String retries, int tries) {
    String spec =
        """
        duration: 10s
        topology:
          - {name: web, model: service, replicas: %d, config: {threads: 5, queue: {capacity: 5}, endpoints: [{path: /, hold: 10ms}]}}
          - {name: proxy, model: balancer, config: {target: web, preset: nginx, retries: %s}}
        load: [{name: users, executor: constant-arrival-rate, target: proxy, path: /, rate: 10/s, timeout: 1s}]
        """;
    assertThat(CapacityPlan.of(Specs.read(spec.formatted(hosts, retries)).scenario()).start())
        .filteredOn(row -> row.check().entry().equals("web"))
        .extracting(row -> row.check().demandPerSecondAtWorst())
        .containsExactly(10.0 * tries);
  }
}
