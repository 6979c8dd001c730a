package dev.cascade.models.workload;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.models.Scenarios;
import dev.cascade.run.Emulation;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Logs and autoscaling have an effect on each model, on hosts and in pods (issue 49). */
class WorkloadCapabilitiesScenarioTest {
  /** At 10 requests a second, 80 ms of CPU are four times the autoscalers' target of 0.2 cores. */
  enum Program {
    SERVICE(
        "service",
        "threads: 1, queue: {capacity: 9}, endpoints: [{path: /, cpu: 80ms, calls: [{target: api}]}]",
        "",
        "/"),
    WORKER("worker", "queue: jobs, threads: 1, cpu: 80ms, calls: [{target: api}]", "jobs", "/"),
    CONSUMER(
        "consumer", "broker: kafka, topic: t, cpu: 80ms, calls: [{target: api}]", "kafka", "/t"),
    CACHE("cache", "threads: 1, getCpu: 80ms, origin: {call: {target: api}}", "", "/"),
    POOLER("pooler", "target: db, cpu: 80ms, poolSize: 1", "", "/"),
    BALANCER("balancer", "target: api, cpu: 80ms", "", "/"),
    DATABASE(
        "database", "maxConnections: 60, replication: {}, queries: [{path: /, hold: 1m}]", "", "/"),
    BROKER(
        "broker",
        "ioThreads: 1, requestCpu: 1s, queue: {capacity: 60}, topics: [{name: t, partitions: 1}]",
        "",
        "/t"),
    QUEUE("work-queue", "maxLength: 60", "", "/");

    final String model;
    final String config;
    final String source;
    final String path;

    Program(String model, String config, String source, String path) {
      this.model = model;
      this.config = config;
      this.source = source;
      this.path = path;
    }

    boolean keepsData() {
      return compareTo(DATABASE) >= 0;
    }

    String onHosts(String keys, String entries) {
      return system(
          "  - {name: it, model: %s, config: {%s%s}}\n%s".formatted(model, config, keys, entries),
          "it");
    }

    String inPods(String keys) {
      String access = source.isEmpty() ? ", nodePorts: [30080]" : "";
      return system(
          "  - {name: k8s, model: kubernetes, replicas: 2, config: {warmStart: true, deployments: [{name: it, replicas: 1, cores: 1, model: %s, config: {%s}%s%s}]}}"
              .formatted(model, config, keepsData() ? ", kind: StatefulSet" : access, keys),
          "k8s/it");
    }

    String autoscaled(String metric) {
      return onHosts(
          this == POOLER || keepsData() ? "" : ", cores: 1",
          "  - {name: scaler, model: autoscaler, config: {target: it, metric: %s, maxReplicas: 2, averageUtilization: 20, syncPeriod: 5s, startTime: 1s, downscaleStabilization: 10s}}"
              .formatted(metric));
    }

    private String system(String entries, String name) {
      return """
          duration: 2m
          topology:
            - {name: api, model: service, config: {threads: 9, queue: {capacity: 9}, endpoints: [{path: /}]}}
            - {name: db, model: database, config: {queries: [{path: /, hold: 1ms}]}}
            - {name: jobs, model: work-queue}
            - {name: kafka, model: broker, config: {topics: [{name: t, partitions: 2}]}}
            - {name: stream, model: kinesis, config: {shards: 1}}
          %s
          load:
            - {name: users, executor: constant-arrival-rate, target: %s, path: %s, rate: 10/s, keys: {count: 100000}}
          """
          .formatted(entries, source.isEmpty() ? name : source, path);
    }
  }

  private static final String LOGS = ", logs: {stream: stream}";
  private static final String HPA = ", hpa: {maxReplicas: 2, averageUtilization: 20}";

  /** From 5 s on the callees are down, and those without callees are full after 6 s. */
  @ParameterizedTest
  @EnumSource
  void logsFailuresToTheStream(Program program) {
    String faults =
        """
        method:
          - {name: no-api, at: 5s, action: crash, target: api/server}
          - {name: no-db, at: 5s, action: crash, target: db/database}
        """;
    for (String spec : List.of(program.onHosts(LOGS, ""), program.inPods(LOGS))) {
      try (Emulation run = Scenarios.start(spec + faults)) {
        assertThat(run.advanceTo(ofSeconds(4)).counter("log_lines_written_total")).isZero();
        assertThat(run.advanceTo(ofSeconds(15)).counter("log_lines_written_total{service=\"it\"}"))
            .isPositive();
        assertThat(run.counter("kinesis_incoming_records_total")).isPositive();
      }
    }
  }

  @Tag("incident")
  @ParameterizedTest
  @EnumSource
  void sharesTheWorkWithANewReplicaOrSaysWhyNot(Program program) {
    for (String spec : List.of(program.autoscaled("cpu"), program.inPods(HPA))) {
      if (program.keepsData()) {
        assertThatThrownBy(() -> Scenarios.start(spec).close())
            .hasMessageContaining("cannot scale")
            .hasMessageContaining("Maybe scale");
        continue;
      }
      try (Emulation run = Scenarios.start(spec).advanceTo(ofSeconds(80))) {
        assertThat(run.gauge("autoscaler_ready_replicas")).isEqualTo(2);
        assertThat(run.gauge("autoscaler_utilization")).isBetween(0.3, 0.5); // half of 0.8
      }
    }
  }

  @Test
  void scalesWorkersByThreadsAndRemovesThemAgain() {
    String quiet =
        "method: [{name: quiet, at: 30s, action: change-rate, target: users, rate: 1/s}]\n";
    try (Emulation run =
        Scenarios.start(
            Program.WORKER.autoscaled("threads").replace("cpu: 80ms", "hold: 80ms") + quiet)) {
      assertThat(run.advanceTo(ofSeconds(30)).gauge("autoscaler_ready_replicas")).isEqualTo(2);
      assertThat(run.gauge("autoscaler_utilization")).isBetween(0.3, 0.5);
      assertThat(run.advanceTo(ofSeconds(110)).gauge("autoscaler_ready_replicas")).isEqualTo(1);
      assertThat(run.counter("worker_jobs_repeated_total")).isZero();
    }
  }

  @Test
  void lookAsideClientsUseANewCacheServer() {
    String spec =
        Program.CACHE
            .autoscaled("cpu")
            .replace(", origin: {call: {target: api}}", "")
            .replace(
                "[{path: /}]",
                "[{path: /, calls: [{target: db, cache: {target: it, timeout: 1s}}]}]")
            .replace("target: it, path", "target: api, path");
    try (Emulation run = Scenarios.start(spec).advanceTo(ofSeconds(30))) {
      assertThat(run.gauge("cache_items{host=\"it-2\"}")).isPositive();
    }
  }

  @Test
  void rejectsAMetricThatNeverMoves() {
    assertThatThrownBy(() -> Scenarios.start(Program.BALANCER.autoscaled("threads")).close())
        .hasMessageContaining("has no pool of threads");
    assertThatThrownBy(
            () ->
                Scenarios.start(Program.POOLER.autoscaled("cpu").replace("cpu: 80ms", "cpu: 0s"))
                    .close())
        .hasMessageContaining("spends no CPU time");
  }

  @ParameterizedTest
  @EnumSource(names = {"SERVICE", "WORKER", "CACHE"})
  void measuresThreadsAfterTheProgramHasRestarted(Program program) {
    String crash =
        "method: [{name: kill, at: 1s, action: crash, target: it/%s, duration: 1s}]\n"
            .formatted(program == Program.SERVICE ? "server" : program.model);
    try (Emulation run = Scenarios.start(program.autoscaled("threads") + crash)) {
      assertThat(run.advanceTo(ofSeconds(40)).gauge("autoscaler_ready_replicas")).isEqualTo(2);
      assertThat(run.gauge("autoscaler_utilization")).isBetween(0.3, 0.5);
    }
  }
}
