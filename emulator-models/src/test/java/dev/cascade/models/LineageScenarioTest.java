package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.census.Census;
import dev.cascade.engine.census.Sign;
import dev.cascade.node.ResourceMetrics;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The census has the causes that models know, and no others. */
class LineageScenarioTest {
  private static final String NONE = "none";
  private static final String STEP = "step";
  private static final String BOUND = "scheduler_pods_bound_total";

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "health-checks, 504 upstream-unhealthy balancer_no_healthy_upstream_total",
    "in-flight, 502 queue_messages_redelivered_total",
    "large-job, container-oom-killed reset queue_messages_redelivered_total container-oom-killed container_restarts_total",
    "long-batch, consumer_poll_interval_exceeded_total group-rebalance-started broker_records_refetched_total consumer_poll_interval_exceeded_total",
    "lease-demotion, primary-demoted database_queries_total read-only",
    "readiness, 504 pod-unready refused",
    "spoiled-pool, timed-out http_client_call_reactions_total http_client_call_spoiled_total"
  })
  void causesCrossStoredState(String name, String chain) throws IOException {
    assertChain(
        Emulation.of(OutageMechanismsScenarioTest.read("mechanisms/" + name)).run(),
        chain.split(" ", -1));
  }

  @Test
  void pauseThatEndsInAKillIsRecordedFromItsStart() {
    RunResult run =
        run(
            """
        duration: 20s
        topology:
          - {name: it, model: service, config: {threads: 1, queue: {capacity: 9}, endpoints: [{path: /}], levels: [{name: x, capacity: 10, perSecond: 1, pause: 1m}]}}
        method:
          - {name: kill, at: 15s, action: crash, target: it}
        """);

    assertThat(run.recording().journal())
        .extracting(entry -> entry.name())
        .containsSubsequence(ResourceMetrics.PAUSE_STARTED_EVENT, "kill")
        .contains(ResourceMetrics.PAUSED_EVENT);
    assertThat(rows(run, ResourceMetrics.PAUSES).get(0).bins().get(0).firstNanos())
        .isBetween(9_000_000_000L, 11_000_000_000L);
  }

  @Test
  void podsFollowTheirScalingButPeriodicJobsDoNot() {
    RunResult run =
        run(
            """
        duration: 40s
        topology:
          - name: cluster
            model: kubernetes
            replicas: 1
            config:
              warmStart: true
              node: {cores: 4, allocatableCores: 4}
              deployments:
                - {name: web, replicas: 1, cores: 1, server: {threads: 1, queue: {capacity: 9}, endpoints: [{path: /}], jobs: [{name: work, every: 2s, cpu: 1ms}]}}
        method:
          - {name: grow, at: 5s, action: scale, target: cluster/web, replicas: 6}
        """);

    assertThat(causes(run, BOUND)).containsExactly("deployment-scaled");
    assertThat(causes(run, "pod-unschedulable")).containsExactly("deployment-scaled");
    assertThat(rows(run, "pod-unschedulable").get(0).sign().detail())
        .isEqualTo("a pod of web is pending: no node has enough CPU");
    assertThat(causes(run, "service_jobs_started_total")).containsExactly(NONE);
  }

  @Test
  void eventsOfOneLoopShareTheirCause() {
    RunResult run =
        run(
            """
        duration: 10s
        topology:
          - {name: jobs, model: work-queue, config: {protocol: rabbitmq, maxLength: 1}}
        method:
          - {name: flood, at: 5s, action: poison, target: jobs, messages: 5}
        """);

    assertThat(causes(run, "queue_messages_rejected_total")).containsExactly(STEP);
  }

  @Test
  void daemonLagsBehindTheWorkThatItIsBusyWith() {
    RunResult run =
        run(
            """
        duration: 8m
        topology:
          - {name: kafka, model: broker, replicas: 1, config: {topics: [{name: logs, partitions: 1}]}}
          - name: cluster
            model: kubernetes
            replicas: 1
            config:
              node: {cores: 4, allocatableCores: 4, runtime: {readLine: 3ms}}
              deployments:
                - name: shop
                  replicas: 10
                  cores: 0.2
                  sidecars: [{shipper: {broker: kafka, topic: logs, preset: java-producer, lines: 40/s, flushInterval: 5s}}]
                  server: {threads: 2, queue: {capacity: 10}, endpoints: [{path: /}]}
        method:
          - {name: cut, at: 1m, action: partition, target: kafka, duration: 5m}
        """);

    assertChain(run, "shipper_reconnects_total", "container-daemon-late", "node-not-ready");
  }

  private static void assertChain(RunResult run, String... names) {
    for (int i = 1; i < names.length; i++) {
      assertThat(causes(run, names[i])).as("causes of %s", names[i]).contains(names[i - 1]);
    }
  }

  private static Set<String> causes(RunResult run, String name) {
    Map<Long, String> names = new TreeMap<>(Map.of(Census.NO_CAUSE, NONE));
    for (Census.Row row : run.recording().census().rows()) {
      names.put(row.sign().id(), name(row.sign()));
    }
    run.scenario().method().forEach(step -> names.put(Sign.ofStep(step.name()).id(), STEP));
    Set<String> causes = new TreeSet<>();
    for (Census.Row row : rows(run, name)) {
      assertThat(names).as("known causes, for %s", name).containsKey(row.cause());
      causes.add(names.get(row.cause()));
    }
    return causes;
  }

  private static List<Census.Row> rows(RunResult run, String name) {
    return run.recording().census().rows().stream()
        .filter(row -> name(row.sign()).equals(name))
        .toList();
  }

  private static String name(Sign sign) {
    return sign.what() == Sign.What.FAILED ? sign.detail() : sign.subject();
  }

  private static RunResult run(String spec) {
    String text =
        "apiVersion: cascade/v1alpha1\nkind: Scenario\nmetadata: {name: lineage}\nspec:\n"
            + spec.indent(2);
    return Emulation.of(
            new ScenarioReader(ModelCatalog.load())
                .read(new ScenarioSource("lineage", text), Overrides.NONE)
                .scenario())
        .run();
  }
}
