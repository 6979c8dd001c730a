package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioProblem;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What users try first gets a message that names the cause and a way out (issue 31). */
class HintsTest {

  private static final String GOOD =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: hints}
      spec:
        duration: 1m
        topology:
          - {name: db, model: database, config: {queries: [{name: q, path: /q}]}}
          - {name: kafka, model: broker, config: {topics: [{name: logs}]}}
          - {name: agents, model: gossip}
          - {name: pages, model: cache, config: {origin: {call: {target: shop, path: /page}}}}
          - name: shop
            model: service
            config:
              threads: 2
              queue: {capacity: 2}
              endpoints:
                - path: /page
                  calls:
                    - {target: kafka, path: /logs}
                    - target: db
                      path: /q
                      connectionPool: {maxConnections: 5}
          - name: cluster
            model: kubernetes
            config:
              deployments: [{name: web, replicas: 1, cores: 0.5, server: {threads: 1, queue: {capacity: 1}, endpoints: [{path: /}]}}]
        load: [{name: users, executor: constant-arrival-rate, target: pages, path: /, rate: 5/s}]
        method: [{name: hit, at: 5s, action: crash, target: cluster}]
        thresholds: {http_client_request_duration_seconds: ["p(95)<500ms"]}
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "path: /logs} | path: /logs, connectionPool: {idleTimeout: 1m}} | 19:63: The idleTimeout needs a target of the model (service, balancer, kubernetes, database, pooler, cache, work-queue, jvm), but (kafka)",
        "target: cluster} | target: cluster/wbe} | Maybe the workload \"cluster/web\", or one of its processes, such as \"cluster/pod-web-1\"?",
        "target: cluster} | target: wbe} | Maybe \"cluster/web\"?",
        "target: cluster} | target: cluster/schedulr} | Maybe \"scheduler\"?",
        "crash, target: cluster} | clock, offset: 1s, target: web} | (cluster/web) is a workload, but the fault (clock) affects whole hosts. Maybe \"cluster\"?",
        "crash, target: cluster} | disk, latency: 1s, target: cluster/pod-web-1} | names a process, but the fault (disk) affects whole hosts. Maybe \"cluster\"?",
        "crash, target: cluster} | latency, latency: 1s, path: /, target: web} | Maybe the action \"delay\"",
        "target: cluster} | target: cluster/control} | Maybe the host \"cluster-control\"?",
        "action: crash | action: evacuate | uncordon. Faults: bandwidth, clock,",
        "crash, target: cluster} | drain, target: 'zone:a'} | Maybe target: {name: ENTRY, zones: [a]}?",
        "action: crash | action: confgure | Maybe \"configure\"?",
        "cores: 0.5 | cores: 0.5, memory: 1Gi | Maybe resources: {limits: {memory: 256Mi}} for a limit",
        "cores: 0.5 | resources: {limits: {ephemeral-storage: 1Gi}} | Only cpu and memory are emulated.",
        "config: {origin | config: {memory: 1Gi, origin | maxMemory",
        "config: {queries | config: {cores: 0.4, queries | must be a whole number, not (0.4). Maybe resources: {limits: {cpu: 0.4}}?",
        "model: gossip} | model: gossip, config: {cores: 0.4}} | must be a whole number, not (0.4). Maybe round up",
        "action: crash | action: scale, deployment: web, replicas: 3, over: 1m | needs both from and over",
        "crash, target: cluster} | send, target: users, count: 0} | The count (0) must be at least 1.",
      })
  void rejects(String good, String bad, String message) {
    assertThatThrownBy(() -> read(GOOD.replace(good, bad)))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "<500ms | <500 | so it means 500 seconds; k6 would read milliseconds. Maybe p(95)<500ms",
        "path: /logs | path: /log | so each such request fails. Maybe \"/logs\"?",
        "target: kafka | target: agents | The target (agents) serves no HTTP endpoints, so each such request fails.",
        "shop, path: /page | shop, path: /pag | so each such request fails. Maybe \"/page\"?",
      })
  void warnsInEveryRun(String good, String bad, String message) {
    ScenarioFile file = read(GOOD.replace(good, bad));

    assertThat(file.notices()).isEqualTo(file.warnings());
    assertThat(file.notices())
        .map(ScenarioProblem::message)
        .singleElement()
        .asString()
        .contains(message);
  }

  @Test
  void warnsOfMillicoresAsTheCpuTimeOfARequest() {
    ScenarioFile file = read(GOOD.replaceFirst("( +)- path: /page", "$0\n$1  cpu: 500m"));

    assertThat(file.notices())
        .map(ScenarioProblem::message)
        .singleElement()
        .asString()
        .endsWith("means minutes, not millicores. Maybe 500ms?");
  }

  @Test
  void acceptsTheFileAsItIs() {
    assertThat(read(GOOD).warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"cluster/x, 1s", "cluster/web, 1x", "web, 1x", "'zone:a', 1x"})
  void reportsOneErrorForOneMistakeInAFault(String target, String latency) {
    String step = "latency, target: '%s', latency: %s}".formatted(target, latency);

    assertThatThrownBy(() -> read(GOOD.replace("crash, target: cluster}", step)))
        .isInstanceOfSatisfying(
            ScenarioException.class, wrong -> assertThat(wrong.problems()).hasSize(1));
  }

  @Test
  void warnsOfAnIneffectiveFaultThatAMitigationAdds() {
    String step = "{name: skew, at: 9s, action: clock, target: shop, offset: 1h}";
    ScenarioFile file =
        read(
            GOOD
                + "  mitigations: [{name: more, patch: [{op: add, path: method, value: %s}]}]"
                    .formatted(step));

    assertThat(file.warnings())
        .map(ScenarioProblem::message)
        .singleElement()
        .asString()
        .startsWith("With the mitigation (more), the fault (skew) cannot affect its target");
  }

  private static ScenarioFile read(String text) {
    return new ScenarioReader(ModelCatalog.load())
        .read(new ScenarioSource("hints.yaml", text), Overrides.NONE);
  }
}
