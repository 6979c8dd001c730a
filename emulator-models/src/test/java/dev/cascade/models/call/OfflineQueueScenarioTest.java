package dev.cascade.models.call;

import static dev.cascade.models.world.Specs.failed;
import static dev.cascade.models.world.Specs.gaugeAt;
import static dev.cascade.models.world.Specs.start;
import static dev.cascade.models.world.Specs.warnings;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.run.Emulation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that wait while their client reconnects. Reconnect n comes after 25 n (n + 1) ms. */
class OfflineQueueScenarioTest {
  private static final String LENGTH = "offline_queue_length";
  private static final String RECONNECTS = "offline_queue_reconnects_total";
  private static final String DROPPED = "offline_queue_dropped_total";
  private static final String SUCCEEDED = "http_client_calls_total{outcome=\"success\"}";
  private static final String CALL = "topology.app.endpoints.read.calls.get.";
  private static final String POOL = CALL + "connectionPool.";

  private static final String POOL_KEYS =
      "name: store, offlineQueue: {reconnect: {base: 50ms, max: 2s, growth: linear, jitter: none}, maxReconnects: 20}";

  /** Ten commands a second, and a store that is down from 10 s to 15 s. */
  private static final String SHOP =
      """
      duration: 80s
      topology:
        - {name: store, model: cache}
        - {name: next, model: service, config: {threads: 1, queue: {capacity: 200}, endpoints: [{path: /, hold: 50ms}]}}
        - name: app
          model: service
          config:
            threads: 400
            queue: {capacity: 1}
            endpoints:
              - {name: read, path: /, calls: [{name: get, target: store, timeout: none, connectionPool: {%s}}]}
      load: [{name: users, executor: constant-arrival-rate, arrivals: constant, target: app, path: /, rate: 10/s, timeout: 1m}]
      method: [{name: fault, at: 10s, duration: 5s, action: crash, target: store/cache}]
      """
          .formatted(POOL_KEYS);

  private static final String SERVICE =
      "topology.store={name: store, model: service, config: {threads: 4, queue: {capacity: 99}, endpoints: [{path: /}]}}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"duration=80s | store/cache", SERVICE + " | store/server"})
  void commandsWaitUntilTheFirstReconnectAfterTheOutage(String store, String process) {
    try (Emulation run = start(SHOP, store, "method.fault.target=" + process)) {
      assertThat(gaugeAt(run, 9, LENGTH)).isZero();
      assertThat(gaugeAt(run, 15, LENGTH)).isBetween(49.0, 51.0);
      assertThat(gaugeAt(run, 16, LENGTH)).isZero();
      assertThat(run.counter(RECONNECTS)).isEqualTo(14); // the 13th is after 4.55 s
      assertThat(run.counter(SUCCEEDED)).isBetween(159.0, 161.0);
      assertThat(failed(run, "users")).isZero();
    }
  }

  /** 52 commands leave at 15.25 s; by 16 s the next service has done 15, and 7 more have come. */
  @Test
  void callsOfAPoolShareOneQueueAndFloodTheNextService() {
    String calls =
        "topology.app.endpoints.read.calls=[{name: a, target: store, timeout: none, connectionPool: {%1$s}}, {name: b, target: store, timeout: none, connectionPool: {%1$s}}, {target: next}]"
            .formatted(POOL_KEYS);
    try (Emulation run = start(SHOP, calls)) {
      assertThat(gaugeAt(run, 15, "service_queue_length{service=\"next\"}")).isZero();
      assertThat(gaugeAt(run, 16, "service_queue_length{service=\"next\"}")).isBetween(42.0, 46.0);
      assertThat(run.counter(RECONNECTS)).isEqualTo(14);
    }
  }

  /** Reconnect 20 fails after 10.5 s, and 41 after another 32.5 s. */
  @Test
  void waitingCommandsFailAfterEachRoundOfReconnects() {
    try (Emulation run = start(SHOP, "method.fault.duration=1m")) {
      assertThat(run.advanceTo(ofSeconds(20)).counter(DROPPED)).isZero();
      assertThat(run.advanceTo(ofSeconds(21)).counter(DROPPED)).isBetween(104.0, 107.0);
      assertThat(run.advanceTo(ofSeconds(52)).counter(DROPPED)).isBetween(104.0, 107.0);
      assertThat(run.advanceTo(ofSeconds(54)).counter(DROPPED)).isBetween(429.0, 433.0);
      assertThat(failed(run, "users")).isEqualTo(run.counter(DROPPED));
    }
  }

  /** The 5.25 s bring 52 commands; 20 of them are younger than 2 s, or find room. */
  @ParameterizedTest
  @CsvSource({CALL + "timeout=2s, timeout", POOL + "offlineQueue.capacity=20, refused"})
  void timeoutAndCapacityLimitTheQueue(String limit, String outcome) {
    try (Emulation run = start(SHOP, limit)) {
      assertThat(gaugeAt(run, 14, LENGTH)).isBetween(19.0, 21.0);
      run.advanceTo(ofSeconds(17));
      assertThat(run.counter("http_client_calls_total{outcome=\"%s\"}".formatted(outcome)))
          .isBetween(31.0, 34.0);
    }
  }

  /** The client learns of the lost machine from the first reset after its reboot. */
  @Test
  void unansweredCommandsAreSentAgainAfterAReboot() {
    String slow = SERVICE.replace("path: /", "path: /, hold: 250ms");
    try (Emulation run = start(SHOP, slow, "method.fault.target=store-1")) {
      assertThat(gaugeAt(run, 14, LENGTH)).isZero();
      assertThat(gaugeAt(run, 40, "connection_pool_in_use")).isLessThanOrEqualTo(3);
      assertThat(run.counter(RECONNECTS)).isPositive();
      assertThat(failed(run, "users")).isZero();
    }
  }

  @Test
  void frozenServerKeepsItsConnection() {
    try (Emulation run = start(SHOP, "method.fault.action=pause")) {
      assertThat(gaugeAt(run, 14, "connection_pool_in_use")).isBetween(39.0, 41.0);
      assertThat(gaugeAt(run, 16, "connection_pool_in_use")).isLessThanOrEqualTo(1);
      assertThat(run.counter(RECONNECTS)).isZero();
    }
  }

  @Test
  void commandsWaitForTheRestartOfAPod() {
    try (Emulation run =
        start(
            SHOP,
            "topology.store={name: store, model: kubernetes, config: {warmStart: true, deployments: [{name: redis, replicas: 1, cores: 0.1, nodePorts: [30080], model: cache, config: {}}]}}",
            CALL + "target=store/redis",
            POOL + "name=store/redis",
            POOL + "offlineQueue.maxReconnects=1000",
            "method.fault={name: fault, at: 10s, duration: 3s, action: crash, target: store/redis}")) {
      assertThat(gaugeAt(run, 12, LENGTH)).isBetween(19.0, 21.0);
      assertThat(gaugeAt(run, 60, LENGTH)).isZero();
      assertThat(run.counter(SUCCEEDED)).isBetween(599.0, 601.0);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"idleTimeout=1s", "minIdle=1", "maxIdle=1", "protocol=grpc"})
  void rejectsKeysOfAPoolOfSeveralConnections(String key) {
    assertThatThrownBy(() -> warnings(SHOP, POOL + key))
        .hasMessageContaining("The %s has no effect with an offlineQueue", key.split("=")[0]);
  }

  @Test
  void rejectsADatabaseAsTheTarget() {
    String database =
        "topology.store={name: store, model: database, config: {queries: [{path: /}]}}";
    assertThatThrownBy(() -> warnings(SHOP, database, "method.fault.target=store"))
        .hasMessageContaining("carries one query at a time");
  }
}
