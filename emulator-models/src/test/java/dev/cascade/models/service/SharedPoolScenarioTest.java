package dev.cascade.models.service;

import static dev.cascade.scenario.Settings.withDefaults;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.engine.Entry;
import dev.cascade.models.call.Call;
import dev.cascade.models.call.CallCopy;
import dev.cascade.models.call.ConnectionPool;
import dev.cascade.models.call.ConnectionPoolCopy;
import dev.cascade.models.call.Hedging;
import dev.cascade.models.call.SharedPool;
import dev.cascade.models.http.Retries;
import dev.cascade.models.load.LoadConfig;
import dev.cascade.models.load.LoadModel;
import dev.cascade.models.world.Interval;
import dev.cascade.models.world.Slow;
import dev.cascade.models.world.TestWorld;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.QueueSpec;
import dev.cascade.random.DurationDistribution;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Calls that share a connection pool, and transactions that hold a connection of it. */
class SharedPoolScenarioTest {
  private static final int CONNECTIONS = 5;
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final DurationDistribution NOTHING = DurationDistribution.constant(Duration.ZERO);

  /** Network time of a call, 1 ms each way, beside its target's work. */
  private static final double ROUND_TRIP = 0.002;

  private static Endpoint calling(String path, Call... calls) {
    return new Endpoint(path, path, NOTHING, NOTHING, null).calls(calls);
  }

  private static Call call(String name, String target) {
    return CallCopy.of(Call.of(target, "/", MINUTE)).name(name).build();
  }

  private static ServiceConfig target(Duration mean) {
    DurationDistribution work = DurationDistribution.exponential(mean);
    return ServiceConfig.of(
        1000, QueueSpec.of(0), List.of(new Endpoint("/", "/", NOTHING, work, null)));
  }

  /** A service with a database (50 ms) and a bank (150 ms), and load on each of its endpoints. */
  private static TestWorld world(long seed, double perSecond, Endpoint... endpoints) {
    List<Entry> entries = new ArrayList<>();
    entries.add(
        TestWorld.entry(
            "shop",
            new ServiceModel(),
            ServiceConfig.of(1000, QueueSpec.of(0), List.of(endpoints)),
            1));
    entries.add(TestWorld.entry("database", new ServiceModel(), target(Duration.ofMillis(50)), 1));
    entries.add(TestWorld.entry("bank", new ServiceModel(), target(Duration.ofMillis(150)), 1));
    for (Endpoint endpoint : endpoints) {
      LoadConfig load =
          LoadConfig.atRate("shop", endpoint.path(), perSecond).patience(MINUTE, Retries.NONE);
      entries.add(
          TestWorld.entry("users" + endpoint.path().substring(1), new LoadModel(), load, 1));
    }
    return TestWorld.start(seed, entries.toArray(Entry[]::new));
  }

  /** Erlang B: the share of calls that find all connections busy, without queueing. */
  private static double erlangB(double load) {
    double loss = 1;
    for (int c = 1; c <= CONNECTIONS; c++) {
      loss = load * loss / (c + load * loss);
    }
    return loss;
  }

  /** Two Poisson streams that compete for one pool act as a single stream. */
  @Slow
  @Test
  void callsThatShareAPoolLoseWhatTheirLoadsTogetherLose() {
    ConnectionPool pool = ConnectionPool.withoutPending(CONNECTIONS).named("db");
    double[] losses = new double[12];
    for (int run = 0; run < losses.length; run++) {
      try (TestWorld world =
          world(
              run + 1L,
              40,
              calling("/read", call("read", "database").connectionPool(pool)),
              calling("/write", call("write", "database").connectionPool(pool)))) {
        world.runFor(Duration.ofMinutes(2));
        losses[run] =
            (double) world.count("http_client_calls_total", "outcome=\"overflow\"")
                / world.count("http_client_calls_total");
      }
    }
    Interval.of(losses).assertHolds(erlangB(2 * 40 * (0.05 + ROUND_TRIP)));
  }

  /**
   * A transaction of a query and a payment occupies its connection for both, and Erlang's formula
   * holds for any law of that time.
   */
  @Slow
  @Test
  void aTransactionHoldsItsConnectionDuringCallsThatDoNotUseIt() {
    ConnectionPool pool = ConnectionPool.withoutPending(CONNECTIONS).named("db");
    double[] losses = new double[12];
    for (int run = 0; run < losses.length; run++) {
      try (TestWorld world =
          world(
              run + 1L,
              20,
              calling("/buy", call("query", "database").connectionPool(pool), call("pay", "bank"))
                  .transaction("db"))) {
        world.runFor(Duration.ofMinutes(2));
        losses[run] =
            (double) world.count("connection_pool_transactions_refused_total")
                / world.count("http_client_requests_total");
      }
    }
    Interval.of(losses).assertHolds(erlangB(20 * (0.05 + 0.15 + 2 * ROUND_TRIP)));
  }

  @Slow
  @Test
  void waitingTransactionsAndCallsGetConnectionsInTurn() {
    ConnectionPool pool =
        withDefaults(ConnectionPoolCopy.builder())
            .maxConnections(CONNECTIONS)
            .maxPendingRequests(1000)
            .build()
            .named("db");
    try (TestWorld world =
        world(
            1,
            20,
            calling("/buy", call("query", "database").connectionPool(pool), call("pay", "bank"))
                .transaction("db"),
            calling("/read", call("read", "database").connectionPool(pool)))) {
      double most = 0;
      for (int second = 0; second < 600; second++) { // 5.2 connections would be needed
        world.runFor(Duration.ofSeconds(1));
        assertThat(world.gauge("connection_pool_in_use")).isLessThanOrEqualTo(CONNECTIONS);
        most = Math.max(most, world.gauge("connection_pool_pending"));
      }
      assertThat(most).isGreaterThan(10);
      assertThat(world.count("http_client_requests_total", "outcome=\"success\""))
          .isGreaterThan(10_000);
      assertThat(world.engine().messages().missing()).isZero();
    }
  }

  @Test
  void everyConnectionComesBack() {
    ConnectionPool pool =
        withDefaults(ConnectionPoolCopy.builder())
            .maxConnections(CONNECTIONS)
            .maxPendingRequests(2)
            .pendingTimeout(Duration.ofMillis(20))
            .build()
            .named("db");
    try (TestWorld world =
        world(
            1,
            20,
            calling("/buy", call("query", "database").connectionPool(pool), call("pay", "bank"))
                .transaction("db"))) {
      world.runFor(Duration.ofMinutes(5));
      assertThat(world.count("connection_pool_transactions_refused_total")).isPositive();
      assertThat(world.series().stream().map(series -> series.replaceAll("\\{.*", "")))
          .containsAll(SharedPool.metrics().stream().map(MetricInfo::name).toList());

      world.engine().crashHost("usersbuy-1");
      world.runFor(MINUTE);

      assertThat(world.gauge("connection_pool_in_use")).isZero();
      assertThat(world.gauge("connection_pool_pending")).isZero();
    }
  }

  @Test
  void mistakesAreToldWithTheirValues() {
    Call query = call("query", "database");
    ConnectionPool pool = ConnectionPool.withoutPending(5).named("db");

    assertThatThrownBy(() -> calling("/", query).transaction("db"))
        .hasMessageContaining("The transaction (db)");
    Call hedged = query.connectionPool(pool).hedging(new Hedging(2, Duration.ofSeconds(1)));
    assertThatThrownBy(() -> calling("/", hedged).transaction("db"))
        .hasMessageContaining("The call (query) uses the connection");
    Call other =
        call("other", "database").connectionPool(ConnectionPool.withoutPending(6).named("db"));
    List<Endpoint> endpoints = List.of(calling("/", query.connectionPool(pool), other));
    assertThatThrownBy(() -> ServiceConfig.of(1, QueueSpec.of(0), endpoints))
        .hasMessageContaining("The connectionPool (db) of the call other");
  }
}
