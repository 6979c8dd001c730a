package dev.cascade.models.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.http.Connect;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.KeptRequest;
import dev.cascade.node.Outcome;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WorkerPool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The server's side of connections that stay open: their age, HTTP/2, and shutdown. */
class ConnectionAgeScenarioTest {
  private static final String RETIRED = "http_server_connections_retired_total";
  private static final String OPEN = "http_server_connections";

  private final List<ReplyTo> connections = new ArrayList<>();

  private static Bench bench(String keys) {
    return new Bench(
        "- {name: front, model: service, config: {threads: 9, queue: {capacity: 1000}, %s endpoints: [{path: /}, {path: /slow, hold: 30s}]}}"
            .formatted(keys));
  }

  private int connect(Bench bench, boolean multiplexed) {
    return bench.send(
        id -> {
          connections.add(id);
          return new Connect(id, multiplexed);
        });
  }

  private int request(Bench bench, String path) {
    return bench.send(
        to -> new KeptRequest(new HttpRequest(path, to), connections.get(0), false, true));
  }

  /** Half of 400 uniform ages are below the mean, with a deviation of 10. */
  @Test
  void spreadsAgesOverTenPercentEachWay() {
    try (Bench bench = bench("maxConnectionAge: 100s,")) {
      for (int i = 0; i < 400; i++) {
        connect(bench, false);
      }
      bench.run(90);
      assertThat(bench.world.gauge(OPEN)).isEqualTo(400);
      bench.run(10);
      assertThat(bench.world.count(RETIRED)).isBetween(160L, 240L);
      bench.run(11);
      assertThat(bench.world.count(RETIRED)).isEqualTo(400);
      assertThat(bench.world.gauge(OPEN)).isZero();
    }
  }

  @Test
  void servesRequestsThatAreUnderWayOrCrossTheGoaway() {
    try (Bench bench = bench("maxConnectionAge: 10s,")) {
      int connection = connect(bench, true);
      bench.run(1);
      int underWay = request(bench, "/slow");
      bench.run(11);
      assertThat(bench.outcome(connection)).isInstanceOf(Outcome.Reply.class);

      int crossing = request(bench, "/");
      bench.run(20);
      int late = request(bench, "/");
      bench.run(1);

      assertThat(List.of(bench.status(underWay), bench.status(crossing))).containsOnly(200);
      assertThat(bench.outcome(late)).isInstanceOf(Outcome.Reset.class);
      assertThat(bench.world.count("http_server_requests_reset_total")).isEqualTo(1);
    }
  }

  @Test
  void countsAConnectionAsIdleOnlyAfterItsLastRequest() {
    try (Bench bench = bench("keepAliveTimeout: 5s,")) {
      connect(bench, true);
      bench.run(1);
      request(bench, "/slow");
      request(bench, "/");
      bench.run(34);
      assertThat(bench.world.gauge(OPEN)).isEqualTo(1);
      bench.run(2);
      assertThat(bench.world.gauge(OPEN)).isZero();
      assertThat(bench.world.count("http_server_connections_closed_total")).isEqualTo(1);
    }
  }

  @Test
  void keepsAMultiplexedConnectionWithoutASettingUntilShutdown() {
    try (Bench bench = bench("")) {
      connect(bench, true);
      bench.run(600);
      int underWay = request(bench, "/slow");
      bench.run(1);
      assertThat(bench.world.gauge(OPEN)).isEqualTo(1);

      bench.world.engine().command(Bench.FRONT, new WorkerPool.Finish(), Duration.ZERO);
      bench.run(1);
      assertThat(bench.world.count(RETIRED)).isEqualTo(1);
      bench.run(30);
      assertThat(bench.status(underWay)).isEqualTo(200);
    }
  }

  @Tag("incident")
  @Test
  void movesTheOnlyConnectionToOtherPodsWithoutAFailure() {
    assertThat(podsThatServed("keepAliveTimeout: 1h")).isEqualTo(1);
    // About 55 connections miss one of 4 pods with a probability of 4 × 0.75^55 = 5e-7.
    assertThat(podsThatServed("keepAliveTimeout: 1h, maxConnectionAge: 1s")).isEqualTo(4);
  }

  private static long podsThatServed(String keys) {
    String topology =
        """
        - name: cluster
          model: kubernetes
          replicas: 2
          config:
            deployments:
              - name: client
                replicas: 1
                cores: 0.1
                nodePorts: [30080]
                server:
                  threads: 5
                  queue: {capacity: 50}
                  endpoints: [{path: /, calls: [{target: backend, connectionPool: {maxConnections: 1, idleTimeout: 1h}}]}]
              - {name: backend, replicas: 4, cores: 0.1, server: {threads: 5, %s, queue: {capacity: 5}, endpoints: [{path: /, cpu: 1ms}]}}
        - {name: users, model: load, config: {executor: constant-arrival-rate, target: cluster/client, path: /, rate: 50/s}}
        """
            .formatted(keys);
    try (Bench bench = new Bench(topology)) {
      bench.run(20);
      long failedAtStart = bench.world.count("http_client_calls_failed");
      bench.run(60);

      assertThat(bench.world.count("http_client_calls_failed")).isEqualTo(failedAtStart);
      return bench.world.series().stream()
          .filter(name -> name.startsWith(OPEN + "{") && name.contains("backend"))
          .count();
    }
  }
}
