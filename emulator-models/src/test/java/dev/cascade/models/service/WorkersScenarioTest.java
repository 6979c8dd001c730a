package dev.cascade.models.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.engine.RecordedEvent;
import dev.cascade.models.http.Connect;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.KeptRequest;
import dev.cascade.models.world.Slow;
import dev.cascade.models.world.Specs;
import dev.cascade.node.Address;
import dev.cascade.node.Demand;
import dev.cascade.node.Outcome;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.Utilization;
import dev.cascade.node.WorkerPool;
import dev.cascade.scenario.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Worker processes behind one queue, and their timeout. */
class WorkersScenarioTest {
  private static final String DATABASE =
      "- {name: db, model: database, config: {preset: innodb, maxConnections: 30, queries: [{name: q, path: /q, hold: 10ms}, {name: slow, path: /slow, hold: 100s}]}}\n";
  private static final String QUERY =
      "{name: %s, target: db, path: /%<s, timeout: none, connectionPool: {name: db, maxConnections: 4%s}}";
  private static final String KILLED = "service_workers_killed_total";

  private static String front(String keys, String endpoints) {
    return "- {name: front, model: service, config: {queue: {capacity: 100}, %s, endpoints: [%s]}}"
        .formatted(keys, endpoints);
  }

  private static String queries(String pool) {
    return "{path: /, calls: [%s]}, {path: /slow, calls: [%s]}"
        .formatted(QUERY.formatted("q", pool), QUERY.formatted("slow", pool));
  }

  private static Address worker(int number) {
    return Bench.FRONT.child("queue").child("worker-" + number);
  }

  /** Twelve requests of 1 s are ahead of the one that is timed, on a host of 4 cores. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "threads: 1, workers: 3 | hold | 5",
        "threads: 2, workers: 3 | hold | 3",
        "threads: 1, workers: 2, style: async, maxInFlight: 3 | hold | 3",
        "threads: 6, workers: 2, coresPerWorker: 1 | cpu | 7",
        "threads: 12, coresPerWorker: 1 | cpu | 13",
        "threads: 1, workers: 1, style: async, maxInFlight: 12 | cpu | 13",
        "threads: 1, workers: 2, style: async, maxInFlight: 6 | cpu | 7"
      })
  void eachWorkerHasItsThreadsAndEventLoops(String keys, String cost, int seconds) {
    try (Bench bench = new Bench(front(keys, "{path: /, %s: 1s}".formatted(cost)))) {
      bench.send("/", 12);
      bench.world.runFor(Duration.ofMillis(10));

      assertThat(bench.ask("/")).isEqualTo("200 " + seconds + "s");
    }
  }

  @Test
  void asyncWorkerCannotUseTheCoreOfAnIdleOne() {
    String keys = "threads: 1, workers: 2, style: async";
    try (Bench bench = new Bench(front(keys, "{path: /, cpu: 1s}"))) {
      List<ReplyTo> id = connect(bench, true);
      for (int i = 0; i < 4; i++) {
        bench.send(to -> new KeptRequest(new HttpRequest("/", to), id.get(0), false, true));
      }
      bench.world.runFor(Duration.ofMillis(3900));

      assertThat(bench.world.gauge("service_threads_busy")).as("on one connection").isEqualTo(4);
      assertThat(bench.ask("/")).isEqualTo("200 1s");
    }
  }

  private static List<ReplyTo> connect(Bench bench, boolean multiplexed) {
    List<ReplyTo> id = new ArrayList<>();
    bench.send(
        to -> {
          id.add(to);
          return new Connect(to, multiplexed);
        });
    bench.run(1);
    return id;
  }

  @Test
  void idleWorkersTakeTurnsAndEachOpensItsOwnConnection() {
    try (Bench bench =
        Bench.withDatabase(DATABASE + front("threads: 1, workers: 3", queries("")))) {
      for (int asked = 1; asked <= 4; asked++) {
        assertThat(bench.ask("/")).isEqualTo("200 0s");
        assertThat(bench.world.gauge("database_connections")).isEqualTo(Math.min(asked, 3));
      }
    }
  }

  @Test
  void eachWorkerFillsItsOwnPool() {
    try (Bench bench =
        Bench.withDatabase(DATABASE + front("threads: 9, workers: 3", queries(", minIdle: 4")))) {
      bench.run(1);
      bench.send("/slow", 27);
      bench.run(1);

      assertThat(bench.world.gauge("database_connections")).isEqualTo(3 * 4);
      assertThat(bench.world.gauge("connection_pool_pending")).isEqualTo(3 * (9 - 4));
    }
  }

  @Test
  void validateCountsThePoolsOfAllWorkersAndReplicas() {
    String spec =
        "duration: 1s\ntopology:\n" + DATABASE + front("threads: 9, workers: 3", queries(""));

    assertThat(Specs.warnings(spec, "topology.front.replicas=2")).isEmpty();
    assertThat(Specs.warnings(spec, "topology.front.replicas=3"))
        .singleElement()
        .asString()
        .contains("may keep 36 connections open, and it takes 30");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "threads: 2 | hold: 100ms | 60",
        "threads: 1, style: async | cpu: 100ms | 30",
        "threads: 2, style: async | cpu: 100ms | 40", // the 4 cores
        "threads: 1, style: async | hold: 100ms, blocking: true | 30"
      })
  void capacityCountsAllWorkers(String keys, String cost, double perSecond) {
    ServerConfig server =
        Settings.of(
            ServerConfig.class,
            "{workers: 3, queue: {capacity: 1}, %s, endpoints: [{path: /, %s}]}"
                .formatted(keys, cost));
    List<Demand> half = List.of(new Demand("front", "/", perSecond / 2, perSecond / 2));

    assertThat(server.capacityPerSecond(4)).isEqualTo(perSecond);
    assertThat(Utilization.busiest(server.utilization(half, 1, 4, (target, path) -> 0)))
        .map(Utilization::share)
        .contains(0.5);
  }

  @Test
  void timeoutKillsOneWorkerWithItsRequestsAndConnections() {
    String keys = "threads: 2, workers: 2, workerTimeout: 5s, startTime: 3s";
    try (Bench bench = Bench.withDatabase(DATABASE + front(keys, queries(", minIdle: 4")))) {
      bench.run(1);
      int overdue = bench.send("/slow", 1);
      bench.run(3);
      int spared = bench.send("/slow", 1);
      bench.run(1);
      int neighbor = bench.send("/slow", 1);
      bench.world.runFor(Duration.ofMillis(1500));

      assertThat(List.of(bench.outcome(overdue), bench.outcome(neighbor)))
          .containsOnly(new Outcome.Reset());
      assertThat(bench.world.count(KILLED)).isEqualTo(1);
      assertThat(bench.world.engine().takeEvents())
          .filteredOn(event -> event.name().equals("worker-timed-out"))
          .map(RecordedEvent::fields)
          .map(fields -> fields.get("worker") + " " + fields.get("path"))
          .containsExactly("worker-1 /slow");
      assertThat(bench.world.gauge("database_connections_idle")).as("worker 2's").isEqualTo(3);
      assertThat(bench.world.gauge("service_threads_busy")).isEqualTo(1);

      bench.run(3);
      assertThat(bench.outcome(spared)).as("by its own timeout").isEqualTo(new Outcome.Reset());
      assertThat(bench.world.gauge("database_connections_idle")).as("the new 1's").isEqualTo(4);
    }
  }

  @Test
  void waitingRequestsOutliveAWorkerAndWaitForItsReplacement() {
    String keys = "threads: 1, workerTimeout: 5s, startTime: 2s";
    try (Bench bench = new Bench(front(keys, "{path: /, hold: 4s}, {path: /slow, hold: 1h}"))) {
      bench.send("/slow", 1);
      bench.run(1);

      assertThat(bench.ask("/")).isEqualTo("200 " + (4 + 2 + 4) + "s");
      assertThat(bench.ask("/")).isEqualTo("200 4s");
      assertThat(bench.world.count(KILLED)).as("waiting does not count").isEqualTo(1);
    }
  }

  @Test
  void killedWorkerFreesItsMemoryAndItsPlaceUnderTheLimit() {
    String keys =
        "threads: 1, workerTimeout: 2s, memory: {base: 1000B, perRequest: 100B, leakPerRequest: 10B}, concurrencyLimit: {algorithm: fixed, initialLimit: 1, minLimit: 1}";
    try (Bench bench =
        new Bench(front(keys, "{path: /}, {path: /slow, hold: 1h, extraMemory: 1B}"))) {
      bench.ask("/");
      bench.send("/slow", 1);
      bench.run(1);
      assertThat(bench.world.gauge("container_memory_working_set_bytes")).isEqualTo(1111);

      bench.run(2);
      assertThat(bench.world.gauge("container_memory_working_set_bytes")).isEqualTo(1000);
      assertThat(bench.ask("/")).isEqualTo("200 0s");
    }
  }

  @Test
  void killedWorkerClosesItsIdleConnections() {
    String keys = "threads: 2, workerTimeout: 2s, keepAliveTimeout: 1m";
    try (Bench bench = new Bench(front(keys, "{path: /}, {path: /slow, hold: 1h}"))) {
      List<ReplyTo> id = connect(bench, false);
      bench.send(to -> new KeptRequest(new HttpRequest("/", to), id.get(0), false));
      bench.send("/slow", 1);
      bench.run(1);
      assertThat(bench.world.gauge("http_server_connections")).isEqualTo(1);

      bench.run(2);
      assertThat(bench.world.gauge("http_server_connections")).isZero();
    }
  }

  @Test
  void workerThatAFaultKillsIsReplaced() {
    try (Bench bench = new Bench(front("threads: 1, workers: 2", "{path: /, hold: 2s}"))) {
      int request = bench.send("/", 1);
      bench.run(1);
      bench.world.engine().crashProcess(worker(1));
      bench.run(1);

      assertThat(bench.outcome(request)).isEqualTo(new Outcome.Reset());
      assertThat(bench.world.engine().isRunning(worker(1))).isTrue();
      assertThat(bench.world.count(KILLED)).isZero();
    }
  }

  @Slow
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6})
  void noThreadOrMemoryIsLostUnderRandomKillsAndPauses(int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    String keys =
        "threads: 2, workers: %d, workerTimeout: 2s, startTime: %ds, skipAbandoned: %b, idleConnectionHoldsThread: true, keepAliveTimeout: 1s, memory: {perRequest: 1kB}, style: %s"
            .formatted(1 + seed % 3, seed % 2, seed > 3, seed == 3 ? "async" : "threads");
    String endpoints = queries("") + ", {path: /own, cpu: 50ms, hold: 1s, extraMemory: 1kB}";
    String caller =
        "- {name: caller, model: service, config: {threads: 9, queue: {capacity: 99}, endpoints: [{path: /, calls: [{target: front, path: /own, timeout: 2s, connectionPool: {maxConnections: 9, idleTimeout: 3s}}]}]}}\n";
    try (Bench bench = Bench.withDatabase(DATABASE + caller + front(keys, endpoints))) {
      for (int step = 0; step < 100; step++) {
        switch (random.nextInt(10)) {
          case 0 -> bench.world.engine().crashProcess(worker(1));
          case 1, 2 -> bench.world.engine().pauseProcess(Bench.FRONT, random.nextInt(3) == 0);
          case 3 -> bench.send("/slow", 1);
          case 4, 5 -> bench.send(Duration.ofSeconds(1), to -> new HttpRequest("/", to));
          default -> bench.sendTo("caller-1", "/");
        }
        bench.world.runFor(Duration.ofMillis(random.nextInt(1000)));
      }
      bench.world.engine().pauseProcess(Bench.FRONT, false);
      bench.run(120);

      assertThat(bench.world.engine().requestsInHand().getOrDefault("front/server", 0L)).isZero();
      assertThat(bench.world.gauge("service_threads_busy")).isZero();
      assertThat(bench.world.gauge("container_memory_working_set_bytes")).isZero();
      assertThat(bench.ask("/own")).isEqualTo("200 1s");
    }
  }

  @Test
  void shutdownWaitsForAllWorkers() {
    try (Bench bench = new Bench(front("threads: 1, workers: 2", "{path: /, hold: 2s}"))) {
      int last = bench.send("/", 3);
      bench.run(1);
      bench.world.engine().command(Bench.FRONT, new WorkerPool.Finish(), Duration.ZERO);
      bench.run(4);

      assertThat(bench.status(last)).isEqualTo(200);
      assertThat(bench.world.engine().isRunning(Bench.FRONT)).isFalse();
    }
  }

  @Test
  void serverWithoutALimitMakesThreadsOnlyForRequestsInFlight() {
    String keys = "threads: 1, style: async, maxInFlight: 100000";
    try (Bench bench = new Bench(front(keys, "{path: /, hold: 1s}"))) {
      assertThat(bench.world.engine().isRunning(worker(1))).isFalse();
      bench.send("/", 3);
      bench.run(2);

      assertThat(bench.ask("/")).isEqualTo("200 1s");
      assertThat(bench.world.engine().isRunning(worker(3))).isTrue();
      assertThat(bench.world.engine().isRunning(worker(4))).isFalse();
      assertThat(bench.world.gauge("service_threads")).isEqualTo(100_000);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "threads: 1, workers: 0 | The workers (0) must range from 1 to 1000",
        "threads: 2147483647 | The workers (1) times their threads (2147483647)",
        "threads: 2000000, workers: 100 | The workers (100) times their threads (2000000)",
        "threads: 1, workerTimeout: 0s | The workerTimeout (0s) must be longer than zero",
        "threads: 1, warmUp: {duration: 1s, slowdown: 0.5} | The slowdown (0.5) of a warmUp",
        "threads: 1, warmUp: {duration: 0s, slowdown: 2} | The duration (0s) must be longer"
      })
  void rejectsImpossibleSettings(String keys, String message) {
    assertThatThrownBy(() -> new Bench(front(keys, "{path: /}"))).hasMessageContaining(message);
  }
}
