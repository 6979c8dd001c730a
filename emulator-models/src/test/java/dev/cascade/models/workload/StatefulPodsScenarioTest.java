package dev.cascade.models.workload;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.analysis.capacity.CapacityPlan;
import dev.cascade.models.Scenarios;
import dev.cascade.node.ResourceCheck.Fit;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.graph.SystemGraph;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Databases, brokers and queues keep their identities and their data in pods (issue 49). */
class StatefulPodsScenarioTest {
  private static final String SHOP =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: test}
      spec:
        duration: 100s
        topology:
          - name: k8s
            model: kubernetes
            replicas: 3
            config:
              deployments:
                - name: db
                  kind: StatefulSet
                  replicas: 2
                  onSigterm: finish
                  readiness: {type: tcp, period: 1s}
                  model: database
                  config: {queries: [{path: /put, write: true}, {path: /get}], replication: {failover: {}}}
                - name: kafka
                  kind: StatefulSet
                  replicas: 3
                  liveness: {type: tcp}
                  model: broker
                  config: {topics: [{name: t, partitions: 3, replicationFactor: 3}]}
                - {name: jobs, kind: StatefulSet, replicas: 1, liveness: {type: tcp}, model: work-queue, config: {protocol: rabbitmq}}
                - {name: idle, kind: StatefulSet, replicas: 1, model: work-queue, config: {protocol: rabbitmq}}
                - {name: mailer, replicas: 1, model: worker, config: {queue: jobs, threads: 2, onPoison: fail, calls: [{target: db/reader, path: /get}]}}
          - {name: billing, model: consumer, config: {broker: k8s/kafka, topic: t, onPoison: fail, autoOffsetReset: earliest}}
        load:
          - {name: writes, executor: constant-arrival-rate, target: k8s/db/writer, path: /put, rate: 1/s, timeout: 1s}
          - {name: records, executor: constant-arrival-rate, target: k8s/kafka, path: /t, rate: 1/s}
          - {name: mails, executor: constant-arrival-rate, target: k8s/jobs, path: /, rate: 1/s}
          - {name: unread, executor: constant-arrival-rate, target: k8s/idle, path: /, rate: 1/s}
        method:
          - {name: step, at: 30s, %s}
      """;
  private static final String WRITES =
      "database_queries_total{query=\"/put\", outcome=\"success\"}";

  private static Scenario read(String step, String... settings) {
    return new ScenarioReader(ModelCatalog.load())
        .read(new ScenarioSource("test.yaml", SHOP.formatted(step)), Overrides.set(settings))
        .scenario();
  }

  /** A lock that is given up moves at once; otherwise it lasts for up to 30 s. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "action: switchover, target: k8s/db | 3 | 45",
        "action: switchover, target: k8s/db | 1 | 45",
        "action: drain, target: k8s-1 | 3 | 45",
        "action: crash, target: k8s-1 | 3 | 75",
        "action: pause, target: k8s/db/writer | 3 | 75"
      })
  void writesMoveToTheOtherPod(String step, int nodes, int promotedBySeconds) {
    try (Emulation run = Emulation.of(read(step, "topology.k8s.replicas=" + nodes)).start()) {
      String second = "database_primary{process=\"pod-db-1\"}";
      assertThat(run.advanceTo(ofSeconds(29)).gauge(second)).isZero();
      assertThat(run.advanceTo(ofSeconds(promotedBySeconds)).gauge(second)).isEqualTo(1);
      double before = run.advanceTo(ofSeconds(85)).counter(WRITES);
      assertThat(run.advanceTo(ofSeconds(100)).counter(WRITES)).isGreaterThan(before);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "k8s/jobs | worker_jobs_failed_total",
        "k8s/kafka, topic: t | consumer_records_failed_total"
      })
  void poisonReachesTheReaders(String target, String failed) {
    try (Emulation run = Emulation.of(read("action: poison, target: " + target)).start()) {
      double before = run.advanceTo(ofSeconds(29)).counter(failed);
      assertThat(run.counter("worker_jobs_done_total")).isPositive();
      assertThat(run.advanceTo(ofSeconds(40)).counter(failed)).isGreaterThan(before);
    }
  }

  @ParameterizedTest
  @CsvSource({"idle, 3", "jobs, 1", "kafka, 3", "kafka, 1"})
  void aNewPodFindsItsOwnDataAndNoOther(String set, int nodes) {
    try (Emulation run =
        Emulation.of(read("action: rollout, target: k8s/" + set, "topology.k8s.replicas=" + nodes))
            .start()) {
      double records = run.advanceTo(ofSeconds(90)).counter("broker_records_in_total");
      run.advanceTo(ofSeconds(100));
      assertThat(run.counter("kubelet_pods_ended_total")).isPositive();
      assertThat(run.gauge("queue_messages_visible{queue=\"idle\"}"))
          .isEqualTo(run.counter("queue_messages_sent_total{queue=\"idle\"}"));
      assertThat(run.counter("worker_jobs_done_total"))
          .isLessThanOrEqualTo(run.counter("queue_messages_sent_total{queue=\"jobs\"}"));
      assertThat(run.counter("consumer_records_consumed_total"))
          .isPositive()
          .isGreaterThanOrEqualTo(records);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"action: pause, target: k8s/db", "action: scale, target: k8s/db, replicas: 0"})
  void plansAPhaseWithoutMembers(String step) {
    CapacityPlan plan =
        CapacityPlan.of(
            read(
                step,
                "topology.k8s.deployments.db.config.queries=[{path: /put, write: true, cpu: 1ms}, {path: /get}]"));
    assertThat(plan.worst()).anyMatch(row -> row.fit() == Fit.EXCEEDED);
  }

  @ParameterizedTest
  @CsvSource({"k8s/db/writer, 1", "k8s/kafka, 0", "k8s/jobs, 0"})
  void plansFaultsOfSetsButNotOfRoles(String target, int ignored) {
    assertThat(CapacityPlan.of(read("action: pause, target: " + target)).ignoredSteps())
        .hasSize(ignored);
  }

  @ParameterizedTest
  @ValueSource(strings = {"db", "kafka", "jobs"})
  void rejectsASetWithoutMembers(String set) {
    assertThatThrownBy(
            () ->
                read(
                    "action: pause, target: billing",
                    "topology.k8s.deployments." + set + ".replicas=0"))
        .hasMessageContaining("all the members");
  }

  @Test
  void addsNoNodeForAPodWhoseVolumeIsElsewhere() {
    String system =
        """
        duration: 2m
        topology:
          - {name: workers, model: scaling-group, replicas: 0, config: {cluster: k8s, min: 0, max: 3}}
          - name: k8s
            model: kubernetes
            config:
              autoscaler: {group: workers}
              deployments: [{name: jobs, kind: StatefulSet, replicas: 1, model: work-queue, config: {protocol: rabbitmq}}]
        method: [{name: drain, at: 10s, action: drain, target: k8s-1}]
        """;
    try (Emulation run = Scenarios.start(system)) {
      assertThat(run.advanceTo(ofSeconds(100)).counter("kubelet_pods_ended_total")).isEqualTo(1);
      assertThat(run.value("total('cluster_autoscaler_scaled_up_nodes_total')")).isZero();
    }
  }

  @Tag("incident")
  @Test
  void isTheSameRunOnSeveralShards() {
    Scenario shop = read("action: switchover, target: k8s/db", "duration=45s");
    RunResult one = Emulation.of(shop).options(RunOptions.DEFAULT.checked(true)).run();
    RunResult three = Emulation.of(shop).options(RunOptions.DEFAULT.checked(true).shards(3)).run();
    assertThat(one.end().failure()).isNull();
    assertThat(three.recording().traceHash()).isEqualTo(one.recording().traceHash());
    assertThat(SystemGraph.of(shop).calledBy("writes")).containsExactly("k8s/db");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "action: scale, target: k8s/kafka, replicas: 4 | partitions stay on their brokers",
        "action: poison, target: k8s/kafka, topic: u | The topic (u) does not exist",
        "action: switchover, target: k8s/jobs | offers none of that name",
        "action: rollout, target: k8s/db, set: {config.replication.failover.dnsTtl: 1m} | which a rollout of their pods cannot",
        "action: configure, target: k8s, set: {deployments.db.replicas: 3} | changes the number or place"
      })
  void rejectsStepsThatCannotWork(String step, String message) {
    assertThatThrownBy(() -> read(step)).hasMessageContaining(message);
  }
}
