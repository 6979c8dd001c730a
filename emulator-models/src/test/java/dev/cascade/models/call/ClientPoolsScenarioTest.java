package dev.cascade.models.call;

import static dev.cascade.models.world.Specs.failed;
import static dev.cascade.models.world.Specs.gaugeAt;
import static dev.cascade.models.world.Specs.start;
import static dev.cascade.models.world.Specs.warnings;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Emulation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The timeouts and pools of real clients, toward each kind of target. */
class ClientPoolsScenarioTest {
  private static final String CALL = "topology.app.endpoints.run.calls.ask.";
  private static final String POOL = CALL + "connectionPool.";
  private static final String SLOTS = "database_connections{database=\"db\"}";
  private static final String BUSY = "service_threads_busy{service=\"app\",path=\"/\"}";
  private static final String EXITS = "exited-on-broken-connection";

  /** A burst at 5 s fills the pool; a second one comes at 11 s, after the fault. */
  private static final String SPEC =
      """
      duration: 4m
      topology:
        - {name: db, model: database, config: {preset: postgresql, queries: [{path: /, hold: 50ms}]}}
        - {name: plain, model: database, config: {queries: [{path: /, hold: 50ms}]}}
        - {name: queued, model: database, config: {maxConnections: 2, queue: {capacity: 50}, queries: [{path: /, hold: 50ms}]}}
        - {name: pooled, model: database, config: {preset: postgresql, queue: {capacity: 50}, queries: [{path: /, hold: 50ms}]}}
        - {name: bouncer, model: pooler, config: {target: plain}}
        - {name: redis, model: cache}
        - {name: jobs, model: work-queue}
        - {name: closing, model: service, config: {threads: 20, queue: {capacity: 20}, endpoints: [{path: /, hold: 50ms}, {path: /slow, hold: 3s}]}}
        - {name: keeping, model: service, config: {threads: 20, queue: {capacity: 20}, keepAliveTimeout: 2s, endpoints: [{path: /, hold: 50ms}]}}
        - {name: proxy, model: balancer, config: {target: closing}}
        - name: app
          model: service
          config:
            threads: 20
            queue: {capacity: 20}
            endpoints: [{name: run, path: /, calls: [{name: ask, target: db, timeout: none, connectionPool: {name: a/b, maxConnections: 10}}]}]
      load: [{name: users, executor: constant-arrival-rate, target: app, path: /, rate: 0/s, timeout: 1h}]
      method:
        - {name: burst, at: 5s, action: send, target: users, count: 20}
        - {name: fault, enabled: false, at: 10s, action: crash, target: db/database}
        - {name: again, at: 11s, action: send, target: users, count: 20}
      """;

  private static Emulation withFault(String... settings) {
    List<String> all = new ArrayList<>(List.of("method.fault.enabled=true"));
    all.addAll(List.of(settings));
    return start(SPEC, all.toArray(String[]::new));
  }

  private static double calls(Emulation run, int second, String outcome) {
    return run.advanceTo(ofSeconds(second))
        .counter("http_client_calls_total{outcome=\"%s\"}".formatted(outcome));
  }

  @Tag("incident")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "db", "plain", "queued", "pooled", "bouncer", "redis", "jobs", "closing", "keeping", "proxy"
      })
  void poolsOfRealClientsWorkWithEachTarget(String target) {
    for (String keys :
        List.of(
            "minIdle: 10, pendingTimeout: 30s, idleTimeout: 10s",
            "maxIdle: 2, exitOnBrokenConnection: true")) {
      String pool = CALL + "connectionPool={name: a/b, maxConnections: 10, %s}".formatted(keys);
      try (Emulation run =
          start(SPEC, CALL + "target=" + target, CALL + "connectTimeout=1s", pool)) {
        assertThat(calls(run, 15, "success")).as(keys).isEqualTo(40);
      }
    }
  }

  @Test
  void warnsOfAProxysIdleTimeoutThatTheServerDefeats() {
    assertThat(warnings(SPEC, "topology.proxy.upstreamIdleTimeout=1h"))
        .anyMatch(text -> text.contains("The upstreamIdleTimeout has no effect"));
  }

  @Test
  void warnsOfAMinIdleThatHasNoEffect() {
    assertThat(warnings(SPEC, CALL + "target=closing", POOL + "minIdle=1"))
        .anyMatch(text -> text.contains("The minIdle has no effect"));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2, 10})
  void poolClosesIdleConnectionsBeyondMaxIdle(int maxIdle) {
    try (Emulation run = start(SPEC, POOL + "maxIdle=" + maxIdle)) {
      assertThat(gaugeAt(run, 6, SLOTS)).isEqualTo(maxIdle);
    }
  }

  @Test
  void transactionKeepsItsConnectionDespiteMaxIdle() {
    try (Emulation run =
        start(
            SPEC,
            "topology.app.endpoints.run.transaction=a/b",
            "topology.app.endpoints.run.calls=[{target: db, connectionPool: {name: a/b, maxIdle: 0}}, {target: closing, path: /slow}]")) {
      assertThat(gaugeAt(run, 7, SLOTS)).isEqualTo(20);
      assertThat(gaugeAt(run, 9, SLOTS)).isZero();
    }
  }

  /** With an idle timeout of 2 s the pool is empty when the database dies. */
  @ParameterizedTest
  @CsvSource({"db, 10s, 1", "db, 2s, 0", "plain, 10s, 1", "queued, 10s, 1"})
  void processExitsOnlyIfAnIdleConnectionBreaks(String target, String idleTimeout, int exits) {
    try (Emulation run =
        withFault(
            CALL + "target=" + target,
            "duration=30s",
            "method.fault.target=" + target + "/database",
            POOL + "exitOnBrokenConnection=true",
            POOL + "idleTimeout=" + idleTimeout)) {
      assertThat(run.runToEnd().recording().journal())
          .filteredOn(entry -> entry.name().equals(EXITS))
          .hasSize(exits);
    }
  }

  @Test
  void requestsHoldTheirThreadsForThePendingTimeoutWhileTheDatabaseIsDead() {
    try (Emulation run = withFault(POOL + "minIdle=10", POOL + "pendingTimeout=30s")) {
      assertThat(gaugeAt(run, 40, BUSY)).isEqualTo(20);
      assertThat(calls(run, 42, "overflow")).isEqualTo(20);
    }
  }

  @Test
  void frozenDatabaseKeepsTheThreadsThatHaveAConnection() {
    try (Emulation run =
        withFault("method.fault.action=pause", POOL + "minIdle=10", POOL + "pendingTimeout=30s")) {
      assertThat(gaugeAt(run, 40, BUSY)).isEqualTo(20);
      assertThat(gaugeAt(run, 42, BUSY)).isEqualTo(10);
    }
  }

  @Test
  void callWithoutTimeoutsOutwaitsAFrozenDatabase() {
    try (Emulation run =
        withFault(
            "method.fault.action=pause", "method.fault.duration=3m", CALL + "retries={max: 2}")) {
      assertThat(gaugeAt(run, 189, BUSY)).isEqualTo(20);
      assertThat(calls(run, 192, "success")).isEqualTo(40);
      assertThat(run.counter("http_client_call_retries_total")).isZero();
    }
  }

  /** Two rounds of ten calls, each of which has its own 2 s. */
  @Test
  void timeoutStartsAfterALongerPendingTimeout() {
    try (Emulation run =
        withFault("method.fault.action=pause", CALL + "timeout=2s", POOL + "pendingTimeout=30s")) {
      assertThat(calls(run, 14, "timeout")).isEqualTo(10);
      assertThat(calls(run, 16, "timeout")).isEqualTo(20);
    }
  }

  /** A dead machine makes no connection, and is asked twice; a frozen process makes one. */
  @ParameterizedTest
  @CsvSource({
    "crash, closing-1, maxConnections=20, 20",
    "crash, closing-1, idleTimeout=1s, 20",
    "pause, closing/server, maxConnections=20, 0"
  })
  void connectTimeoutEndsOnlyAHandshake(String fault, String target, String pool, int timeouts) {
    try (Emulation run =
        withFault(
            "method.fault.action=" + fault,
            "method.fault.target=" + target,
            CALL + "target=closing",
            CALL + "connectTimeout=2s",
            CALL + "retries={max: 1, retryOn: [connect-failure]}",
            POOL + "maxConnections=20",
            POOL + pool)) {
      assertThat(calls(run, 14, "timeout")).isZero();
      assertThat(calls(run, 16, "timeout")).isEqualTo(timeouts);
    }
  }

  /** The SYN of 13 s gets through, and the answer would take until 16 s. */
  @Test
  void timeoutIncludesASlowHandshake() {
    try (Emulation run =
        withFault(
            "method.fault.target=closing-1",
            "method.fault.duration=2500ms",
            CALL + "target=closing",
            CALL + "path=/slow",
            CALL + "timeout=3500ms",
            CALL + "connectTimeout=3s",
            POOL + "maxConnections=20")) {
      assertThat(calls(run, 14, "timeout")).isZero();
      assertThat(calls(run, 15, "timeout")).isEqualTo(20);
      assertThat(failed(run, "users")).isEqualTo(20);
    }
  }
}
