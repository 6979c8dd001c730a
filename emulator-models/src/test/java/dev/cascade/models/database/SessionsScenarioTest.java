package dev.cascade.models.database;

import static dev.cascade.models.world.Specs.failed;
import static dev.cascade.models.world.Specs.gaugeAt;
import static dev.cascade.models.world.Specs.start;
import static dev.cascade.models.world.Specs.warnings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.result.Resource;
import dev.cascade.testkit.EmulationAssertions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The slots that the pools of callers hold at a database. */
class SessionsScenarioTest {
  private static final String USED = "database_connections";
  private static final String CALL = "topology.app.endpoints.run.calls.db.";
  private static final String POOL = CALL + "connectionPool.";

  /** A burst at 5 s fills the pool, and takes 5 x 50 ms. */
  private static final String BURST =
      """
      duration: 60s
      topology:
        - {name: db, model: database, config: {maxConnections: 10, queries: [{name: q, path: /q, hold: 50ms}, {name: slow, path: /slow, hold: 20s}]}}
        - name: app
          model: service
          config:
            threads: 50
            queue: {capacity: 50}
            endpoints: [{name: run, path: /run, calls: [{target: db, path: /q, timeout: 2s, connectionPool: {maxConnections: 10}}]}]
      load:
        - {name: cron, executor: constant-arrival-rate, target: app, path: /run, rate: 0/s}
        - {name: logins, executor: constant-arrival-rate, arrivals: constant, target: db, path: /q, rate: 0/s}
      method:
        - {name: burst, at: 5s, action: send, target: cron, count: 50}
        - {name: fault, enabled: false, at: 10s, action: crash, target: app/server}
      """;

  @Test
  void idleConnectionsHoldTheirSlotsUntilTheIdleTimeout() {
    try (Emulation run = start(BURST, POOL + "idleTimeout=30s", "load.logins.rate=2/s")) {
      assertThat(gaugeAt(run, 34, "database_connections_idle")).isGreaterThanOrEqualTo(9);
      run.advanceTo(Duration.ofSeconds(60));
      assertThat(run.gauge("database_connections_idle")).isZero();
    }
  }

  /** 30 connections meet 10 slots, at a server that is frozen from 4 s on. */
  @ParameterizedTest
  @CsvSource({
    "topology.db.preset=innodb, true",
    "topology.db.preset=postgresql, false",
    "topology.db.listenBacklog=8, false"
  })
  void frozenServerWithABacklogRefusesNothing(String setting, boolean refuses) {
    try (Emulation run =
        start(
            BURST.replace(
                "action: crash, target: app/server", "action: pause, target: db/database"),
            setting,
            POOL + "maxConnections=30",
            POOL + "idleTimeout=1m",
            "method.fault.enabled=true",
            "method.fault.at=4s")) {
      assertThat(failed(run.advanceTo(Duration.ofSeconds(6)), "cron") > 0).isEqualTo(refuses);
    }
  }

  /** Ten queries of 20 s have all slots. Five more at 10 s fail long before any timeout. */
  @Test
  void fullServerWithABacklogStillRefuses() {
    try (Emulation run =
        start(
            BURST.replace("crash, target: app/server", "send, target: cron, count: 5"),
            "topology.db.listenBacklog=8",
            "method.burst.count=10",
            "method.fault.enabled=true",
            CALL + "path=/slow",
            CALL + "timeout=30s",
            CALL + "connectTimeout=5s",
            POOL + "maxConnections=30",
            POOL + "idleTimeout=1m")) {
      assertThat(failed(run.advanceTo(Duration.ofSeconds(11)), "cron")).isEqualTo(5);
    }
  }

  @Test
  void answerNamesConnectionsThatAreIdle() {
    try (Emulation run =
        start(BURST, POOL + "idleTimeout=10m", "load.logins.rate=2/s", "method.burst.at=20500ms")) {
      EmulationAssertions.assertThat(run.runToEnd()).runsOutOf(Resource.Kind.CONNECTIONS, "db");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "topology.db.cores=4, 0", // as released: a connection for each query
    "topology.db.preset=innodb, 10",
    "topology.db.preset=postgresql, 7" // 3 are reserved
  })
  void poolWithoutSettingsKeepsConnectionsOnlyToAPreset(String setting, int kept) {
    try (Emulation run = start(BURST, setting)) {
      assertThat(gaugeAt(run, 59, USED)).isEqualTo(kept);
    }
  }

  @Test
  void poolOpensItsMinimumAndShrinksBackToIt() {
    try (Emulation run = start(BURST, POOL + "minIdle=3", POOL + "idleTimeout=20s")) {
      assertThat(gaugeAt(run, 4, USED)).isEqualTo(3);
      assertThat(gaugeAt(run, 10, USED)).isEqualTo(10);
      assertThat(gaugeAt(run, 27, USED)).isEqualTo(3);
      assertThat(failed(run, "cron")).isZero();
    }
  }

  @Test
  void refusedConnectionFailsACallUnlessThePoolConnectsInTheBackground() {
    String few = "topology.db.maxConnections=4";
    try (Emulation background = start(BURST, few, POOL + "minIdle=10");
        Emulation onDemand = start(BURST, few, POOL + "idleTimeout=1m")) {
      assertThat(failed(background.advanceTo(Duration.ofSeconds(10)), "cron")).isZero();
      // A refusal takes a round trip, far less than the four queries that got a slot.
      assertThat(failed(onDemand.advanceTo(Duration.ofSeconds(10)), "cron")).isEqualTo(46);
    }
  }

  @Slow
  @Test
  void endOfAProcessFreesItsSlots() {
    try (Emulation run = start(BURST, POOL + "minIdle=10", "method.fault.enabled=true")) {
      assertThat(gaugeAt(run, 9, USED)).isEqualTo(10);
      assertThat(gaugeAt(run, 11, USED)).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "topology.db.cores=4 | 59 | 10",
        "topology.db.idleSessionTimeout=30s | 34 | 0", // after the burst at 5 s
        "topology.db.tcpKeepalive={idle: 20s, interval: 5s, count: 2} | 34 | 0"
      })
  void lostMachineLeavesItsSessions(String setting, int stillOpenAt, int left) {
    try (Emulation run =
        start(
            BURST,
            setting,
            POOL + "minIdle=10",
            "method.fault.enabled=true",
            "method.fault.target=app-1")) {
      assertThat(gaugeAt(run, stillOpenAt, USED)).isEqualTo(10);
      assertThat(gaugeAt(run, stillOpenAt + (left == 0 ? 2 : 0), USED)).isEqualTo(left);
    }
  }

  @Test
  void keepaliveSparesALivingClient() {
    try (Emulation run =
        start(
            BURST,
            POOL + "idleTimeout=10m",
            "topology.db.tcpKeepalive={idle: 5s, interval: 1s, count: 2}")) {
      assertThat(gaugeAt(run, 59, USED)).isEqualTo(10);
    }
  }

  @Test
  void pausedDatabaseLeaksNoSlot() {
    try (Emulation run =
        start(
            BURST,
            POOL + "minIdle=10",
            "method.fault={name: fault, enabled: true, at: 4s, action: pause, target: db/database, duration: 10s}",
            "method.burst.at=6s")) {
      assertThat(gaugeAt(run, 30, "database_connections_idle")).isEqualTo(10);
      run.advanceTo(Duration.ofSeconds(40));
      assertThat(run.gauge(USED)).isEqualTo(10);
    }
  }

  /** One query of 20 s starts at 5 s; its client gives up at 7 s, and opens another connection. */
  @ParameterizedTest
  @CsvSource({
    "topology.db.cores=4, 25",
    "topology.db.clientConnectionCheckInterval=5s, 10",
    POOL + "cancelOnTimeout=true, 7"
  })
  void sessionOutlivesItsClient(String setting, int end) {
    try (Emulation run =
        start(
            BURST,
            setting,
            CALL + "path=/slow",
            POOL + "maxConnections=1",
            POOL + "minIdle=1",
            "method.burst.count=1")) {
      assertThat(gaugeAt(run, end - 1, USED)).isEqualTo(end > 7 ? 2 : 1);
      assertThat(gaugeAt(run, end + 1, USED)).isEqualTo(1);
    }
  }

  /** Five transactions at once hold five connections, although their queries never overlap. */
  @Test
  void callsOfANamedPoolShareItsConnections() {
    String spec =
        """
        duration: 30s
        topology:
          - {name: db, model: database, config: {preset: postgresql, queries: [{path: /, hold: 1ms}]}}
          - {name: bank, model: service, config: {threads: 9, queue: {capacity: 9}, endpoints: [{path: /, hold: 4500ms}]}}
          - name: app
            model: service
            config:
              threads: 9
              queue: {capacity: 9}
              endpoints:
                - path: /
                  transaction: p
                  calls:
                    - {name: one, target: db, connectionPool: {name: p, maxConnections: 8}}
                    - {target: bank}
                    - {name: two, target: db, connectionPool: {name: p, maxConnections: 8}}
        load: [{name: users, executor: constant-arrival-rate, arrivals: constant, target: app, path: /, rate: 1/s}]
        """;
    try (Emulation run = start(spec)) {
      assertThat(gaugeAt(run, 29, USED)).isEqualTo(5);
    }
  }

  @Test
  void pooledQueriesTakeNoPortEach() {
    try (Emulation run =
        start(
            BURST,
            "topology.db.preset=innodb",
            "topology.app.ports={count: 12}",
            "load.cron.rate=20/s")) {
      assertThat(failed(run.advanceTo(Duration.ofSeconds(20)), "cron")).isZero();
    }
  }

  private static final String FAILOVER =
      """
      duration: 3m
      topology:
        - name: db
          model: database
          replicas: 2
          config: {replication: {failover: {}}, queries: [{path: /, hold: 5ms, write: true}, {path: /read, hold: 5ms}]}
        - name: app
          model: service
          config:
            threads: 9
            queue: {capacity: 9}
            endpoints: [{name: run, path: /, calls: [{name: db, target: db/writer, timeout: 1s, connectionPool: {maxConnections: 4, minIdle: 4}}]}]
      load: [{name: users, executor: constant-arrival-rate, arrivals: constant, target: app, path: /, rate: 0/s}]
      method:
        - {name: dies, at: 10s, action: crash, target: db-1}
        - {name: begin, at: 2m, action: change-rate, target: users, rate: 0.5/s, over: 0s}
      """;

  /** The name has long moved, but each idle connection still leads to the host without power. */
  @Test
  void connectionStaysWithItsHostOverAFailover() {
    try (Emulation run = start(FAILOVER, POOL + "minIdle=4")) {
      run.advanceTo(Duration.ofSeconds(179));
      assertThat(failed(run, "users")).isBetween(1.0, 4.0);
      assertThat(run.counter("database_queries_total{outcome=\"success\"}"))
          .isGreaterThanOrEqualTo(25);
    }
  }

  /** The old primary steps down behind a cut, and keeps running. */
  @Test
  void primaryThatStepsDownClosesItsConnections() {
    String cut =
        "method.dies={name: dies, at: 10s, action: partition, target: db-1, duration: 90s}";
    try (Emulation run = start(FAILOVER, cut)) {
      run.advanceTo(Duration.ofSeconds(179));
      assertThat(failed(run, "users")).isLessThanOrEqualTo(1);
      assertThat(run.gauge(USED + "{host=\"db-2\"}")).isEqualTo(4);
    }
  }

  private static final String CLUSTER =
      """
      duration: 3m
      topology:
        - name: cluster
          model: kubernetes
          replicas: 3
          config:
            warmStart: true
            deployments:
              - {name: db, replicas: 1, cores: 0.1, model: database, config: {preset: postgresql, maxConnections: 23, queries: [{path: /, hold: 5ms}]}}
              - name: web
                replicas: 4
                cores: 0.1
                nodePorts: [30080]
                rollingUpdate: {maxSurge: 2, maxUnavailable: 0}
                preStop: 3s # until no node sends requests to an ending pod
                minReadySeconds: 10 # old pods stay for this long beside the new ones
                server:
                  threads: 20
                  queue: {capacity: 20}
                  endpoints: [{name: page, path: /, cpu: 1ms, calls: [{target: db, timeout: 500ms, connectionPool: {maxConnections: 5, minIdle: 5}}]}]
      load: [{name: users, executor: constant-arrival-rate, target: cluster/web, path: /, rate: 0/s}]
      method:
        - {name: begin, at: 20s, action: change-rate, target: users, rate: 20/s, over: 0s}
        - {name: release, at: 30s, action: rollout, target: cluster/web}
      """;

  private static final String WEB = "topology.cluster.deployments.web.";
  private static final String WEB_POOL = WEB + "server.endpoints.page.calls.db.connectionPool.";

  /** 4 x 5 connections fit into 20, and 6 x 5 do not; 6 x 3 do. */
  @ParameterizedTest
  @CsvSource({"5, true", "3, false"})
  void surgeOfARolloutExceedsTheSlots(int size, boolean exceeds) {
    String[] pool = {WEB_POOL + "maxConnections=" + size, WEB_POOL + "minIdle=" + size};
    assertThat(
            warnings(CLUSTER, pool).stream().anyMatch(text -> text.contains("cluster/web: 6 x 5")))
        .isEqualTo(exceeds);
    try (Emulation run = start(CLUSTER, pool)) {
      assertThat(gaugeAt(run, 29, USED)).isEqualTo(4 * size);
      assertThat(failed(run, "users")).isZero();
      assertThat(gaugeAt(run, 179, USED)).isEqualTo(4 * size);
      assertThat(failed(run, "users") > 0).isEqualTo(exceeds);
    }
  }

  @Test
  void podThatRequiresAConnectionAtItsStartCrashes() {
    String restarts = "kubelet_container_restarts_total";
    try (Emulation run =
        start(
            CLUSTER,
            WEB_POOL + "requiredAtStart=true",
            "method.begin.enabled=false",
            "method.release.at=90s")) {
      assertThat(gaugeAt(run, 89, USED)).isEqualTo(20);
      double before = run.counter(restarts); // pods may have started before the database
      assertThat(run.advanceTo(Duration.ofSeconds(179)).counter(restarts)).isGreaterThan(before);
    }
  }

  /** The load asks for 20/s x 20 ms = 0.4 cores, four times the requests of the four pods. */
  @Slow
  @Test
  void autoscalerAddsPodsThatFindNoSlot() {
    String[] settings = {
      "method.release.enabled=false",
      WEB + "rollingUpdate={maxSurge: 0, maxUnavailable: 1}",
      WEB + "server.endpoints.page.cpu=20ms",
      WEB + "hpa={minReplicas: 4, maxReplicas: 8, averageUtilization: 50%}"
    };
    assertThat(warnings(CLUSTER, settings)).anyMatch(text -> text.contains("cluster/web: 8 x 5"));
    try (Emulation run = start(CLUSTER, settings)) {
      EmulationAssertions.assertThat(run.runToEnd())
          .runsOutOf(Resource.Kind.CONNECTIONS, "cluster/db");
    }
  }

  @Test
  void idleConnectionsHoldNoSlotBeforeAQueue() {
    try (Emulation run =
        start(
            BURST,
            POOL + "minIdle=10",
            "topology.db.maxConnections=4",
            "topology.db.queue={capacity: 6}")) {
      assertThat(gaugeAt(run, 10, USED)).isZero();
      assertThat(run.counter("database_queries_total{outcome=\"success\"}")).isEqualTo(50);
    }
  }

  @Test
  void refusesPoolsThatCannotWork() {
    assertThatThrownBy(() -> warnings(BURST, POOL + "minIdle=11"))
        .hasMessageContaining("The minIdle (11)");
    assertThatThrownBy(() -> warnings(BURST, POOL + "minIdle=1", CALL + "lbPolicy=round-robin"))
        .hasMessageContaining("cannot balance");
    assertThatThrownBy(() -> warnings(BURST, POOL + "protocol=grpc"))
        .hasMessageContaining("protocol");
  }

  /** Issue 47: four jobs at once, with a pool of one connection in each process. */
  @ParameterizedTest
  @CsvSource({"celery, 4", "sidekiq, 1"})
  void eachProcessOfAWorkerHasItsOwnPool(String preset, int connections) {
    String spec =
        """
        duration: 5s
        topology:
          - {name: db, model: database, config: {preset: postgresql, queries: [{path: /, hold: 10s}]}}
          - {name: jobs, model: work-queue, config: {}}
          - name: worker
            model: worker
            config: {queue: jobs, threads: 4, calls: [{target: db, preset: sqlalchemy, connectionPool: {maxConnections: 1}}]}
        load: [{name: users, executor: constant-arrival-rate, target: jobs, path: /, rate: 10/s, timeout: 1s}]
        """;
    try (Emulation run = start(spec, "topology.worker.preset=" + preset)) {
      assertThat(gaugeAt(run, 4, "database_connections")).isEqualTo(connections);
    }
  }
}
