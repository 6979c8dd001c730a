package dev.cascade.models.service;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.models.Scenarios;
import dev.cascade.node.Demand;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.graph.SystemGraph;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests, scheduled jobs, messages and records run the same handlers (issue 49). */
class HandlerScenarioTest {
  private static final String SPEC =
      """
      duration: 30s
      topology:
        - {name: db, model: database, config: {queries: [{path: /row, hold: 10ms}, {path: /slow, hold: 1h}]}}
        - {name: jobs, model: work-queue, config: {maxReceives: 1, visibilityTimeout: 2s, deadLetterQueue: dead}}
        - {name: dead, model: work-queue}
        - {name: kafka, model: broker, replicas: 3, config: {topics: [{name: orders, partitions: 3}]}}
        - {name: app, model: %s}
      %s
      load:
        - {name: users, executor: constant-arrival-rate, target: %s, path: /orders/new, rate: 2/s}
      method:
        - {name: close, at: 20s, action: change-rate, target: users, rate: 0/s}
      """;

  private static final String QUERY = "calls: [{target: db, path: /row}]";
  private static final String ENDPOINTS =
      "endpoints: [{path: /orders/other, hold: 1h}, {path: /orders/new, %s}]}";
  private static final String SERVER = "service, config: {threads: 2, queue: {capacity: 100}, ";

  /** The scheduled runs before the last sample, at 29 s: from 0.5 s to 28.5 s. */
  private static final int RUNS = 57;

  /** Each starts a handler twice a second. */
  enum Trigger {
    REQUEST("app", SERVER + ENDPOINTS),
    SCHEDULE(
        "app",
        SERVER
            + "endpoints: [{path: /orders/new}], jobs: [{name: report, every: 500ms, maxConcurrency: 2, inStep: true, %s}]}"),
    MESSAGE("jobs", "worker, config: {queue: jobs, threads: 2, " + ENDPOINTS),
    RECORD(
        "kafka",
        "consumer, config: {broker: kafka, topic: orders, autoOffsetReset: earliest, " + ENDPOINTS);

    private final String target;
    private final String entry;

    Trigger(String target, String entry) {
      this.target = target;
      this.entry = entry;
    }

    Emulation run(String handler, String... settings) {
      return runBeside("", handler, settings);
    }

    Emulation runBeside(String other, String handler, String... settings) {
      String spec =
          SPEC.formatted(entry.formatted(handler), other.isEmpty() ? "" : "  - " + other, target);
      return Scenarios.start(spec, settings).advanceTo(ofSeconds(29));
    }

    double starts(Emulation run) {
      return run.counter(
          this == SCHEDULE ? "service_jobs_started_total" : "http_client_attempts_total");
    }
  }

  private static double queries(Emulation run) {
    return run.counter("database_queries_total");
  }

  private static double expectedQueriesPerSecond(Emulation run) {
    return Demand.total(SystemGraph.of(run.scenario()).demandsOn("db"));
  }

  @ParameterizedTest
  @EnumSource
  void makesItsCallsAsTheGraphExpects(Trigger trigger) {
    try (Emulation run = trigger.run(QUERY)) {
      assertThat(queries(run)).isPositive().isEqualTo(trigger.starts(run));
      assertThat(expectedQueriesPerSecond(run)).isEqualTo(2);
    }
  }

  @ParameterizedTest
  @EnumSource
  void takesFromANamedLimit(Trigger trigger) {
    try (Emulation run = trigger.run("takes: [{name: quota, size: 5, refill: 1/h}], " + QUERY)) {
      assertThat(queries(run)).isEqualTo(5);
      assertThat(held(run, "limit=\"threads\",awaits=\"tokens\",awaits_name=\"quota\""))
          .isPositive();
    }
  }

  @ParameterizedTest
  @EnumSource
  void givesASharedLockBackAfterEachRun(Trigger trigger) {
    try (Emulation run =
        trigger.runBeside(
            "{name: lock, model: limit}",
            "takes: [{name: lock, scope: shared}], hold: 100ms, " + QUERY)) {
      assertThat(run.counter("limit_takes_total"))
          .isEqualTo(trigger.starts(run))
          .isEqualTo(queries(run));
      assertThat(SystemGraph.of(run.scenario()).calledBy("app")).contains("lock");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "REQUEST, endpoint, /orders/new",
    "SCHEDULE, job, report",
    "MESSAGE, message, /orders/new",
    "RECORD, message, /orders/new"
  })
  void reportsWhatItHoldsAndAwaits(Trigger trigger, String kind, String name) {
    try (Emulation run =
        trigger.run(
            "takes: [{name: mutex}], cpu: 1s, calls: [{target: db, path: /slow, timeout: none}]")) {
      String holder = "holder=\"%s\",holder_name=\"%s\",".formatted(kind, name);
      assertThat(held(run, holder + "limit=\"threads\",awaits_entry=\"db\"")).isPositive();
      assertThat(held(run, holder + "limit=\"lock\"")).isPositive();
      assertThat(held(run, holder + "limit=\"cpu\"")).isPositive();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "REQUEST, http_client_requests_failed",
    "SCHEDULE, service_jobs_skipped_total",
    "MESSAGE, worker_jobs_failed_total",
    "RECORD, consumer_records_failed_total"
  })
  void failsWithoutPermits(Trigger trigger, String failures) {
    try (Emulation run =
        trigger.run("takes: [{name: quota, size: 5, refill: 1/h, whenEmpty: fail}], " + QUERY)) {
      assertThat(queries(run)).isEqualTo(5);
      assertThat(run.counter(failures)).isGreaterThanOrEqualTo(trigger.starts(run) - 5);
    }
  }

  private static double held(Emulation run, String labels) {
    return run.counter("occupancy_samples_total{entry=\"app\",measure=\"held\"," + labels + "}");
  }

  @Test
  void skipsRunsWhileEarlierOnesWaitForTheirCalls() {
    try (Emulation run =
        Trigger.SCHEDULE.run("calls: [{target: db, path: /slow, timeout: none}]")) {
      assertThat(Trigger.SCHEDULE.starts(run)).isEqualTo(2);
      assertThat(run.counter("service_jobs_skipped_total")).isEqualTo(RUNS - 2);
      assertThat(expectedQueriesPerSecond(run)).isBetween(2 / 3601.0, 2 / 3600.0);
    }
  }

  @Test
  void countsRunsWhoseCallFails() {
    try (Emulation run =
        Trigger.SCHEDULE.run("calls: [{target: db, path: /slow, timeout: 100ms}]")) {
      assertThat(run.counter("service_jobs_failed_total")).isEqualTo(RUNS);
    }
  }

  @Test
  void countsTheCallsOfAnEndpointThatAJobRuns() {
    try (Emulation run =
        Trigger.REQUEST.run(
            QUERY, "topology.app.config.jobs=[{name: report, every: 1s, path: /orders/new}]")) {
      assertThat(expectedQueriesPerSecond(run)).isEqualTo(2 + 1);
    }
  }

  @Test
  void aJobTakesTheConnectionThatRequestsNeed() {
    String pool = "connectionPool: {name: main, maxConnections: 1}";
    try (Emulation run =
        Trigger.REQUEST.run(
            "calls: [{target: db, path: /row, " + pool + "}]",
            "topology.app.config.jobs=[{name: report, every: 1ms, transaction: main, calls: [{name: report, target: db, path: /slow, timeout: none, "
                + pool
                + "}]}]")) {
      assertThat(run.counter("http_client_calls_failed")).isPositive();
      assertThat(queries(run)).isLessThanOrEqualTo(2); // the job's, and one request at the start
    }
  }

  @Test
  void aMessageKeepsItsPathThroughRetriesAndDeadLetters() {
    try (Emulation run =
        Trigger.MESSAGE.runBeside(
            "{name: rescue, model: worker, config: {queue: dead, threads: 1, "
                + ENDPOINTS.formatted(QUERY)
                + "}",
            "errorRate: 100%, " + QUERY,
            "topology.app.config.jobRetries={max: 1}")) {
      assertThat(queries(run)).isEqualTo(3 * Trigger.MESSAGE.starts(run));
    }
  }

  @ParameterizedTest
  @CsvSource({"MESSAGE, worker_jobs_failed_total", "RECORD, consumer_records_failed_total"})
  void failsWithoutAnEndpointForItsPath(Trigger trigger, String failures) {
    try (Emulation run = trigger.run(QUERY, "load.users.path=/orders/typo")) {
      assertThat(queries(run)).isZero();
      assertThat(run.counter(failures)).isPositive();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"kafka", "producer"})
  void aReplicatedRecordKeepsItsPathAndKey(String target) {
    try (Emulation run =
        Trigger.RECORD.runBeside(
            "{name: producer, model: producer, config: {broker: kafka, topic: orders}}\n  - {name: cache, model: cache}",
            // Without the hold, a record's look-up races with the fill of the one before.
            "hold: 10ms, calls: [{target: db, path: /row, cache: {target: cache, ttl: 1h}}]",
            "topology.kafka.config.topics.orders.replicationFactor=3",
            "load.users.keys={count: 3}",
            "load.users.target=" + target)) {
      assertThat(run.counter("consumer_records_consumed_total"))
          .isEqualTo(Trigger.RECORD.starts(run));
      assertThat(queries(run)).isEqualTo(3); // one miss for each key
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      MESSAGE | hold=1s                                        | endpoints replace cpu, hold, calls and takes
      MESSAGE | endpoints=[{path: /, maxConcurrency: 3}]       | exceeds the threads
      MESSAGE | endpoints=[{path: /, blocking: true}]          | keeps its thread anyway
      RECORD  | endpoints=[{path: /new}]                       | Maybe /orders/new?
      RECORD  | endpoints=[{path: /orders, maxConcurrency: 1}] | has one thread
      """)
  void rejectsSettingsWithoutEffect(Trigger trigger, String setting, String message) {
    assertThatThrownBy(() -> trigger.run(QUERY, "topology.app.config." + setting).close())
        .hasMessageContaining(message);
  }
}
