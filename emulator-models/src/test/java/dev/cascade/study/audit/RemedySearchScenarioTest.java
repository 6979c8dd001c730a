package dev.cascade.study.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Sampled;
import dev.cascade.models.world.Slow;
import dev.cascade.run.batch.Runner;
import dev.cascade.study.audit.result.Finding;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A remedy has all that it needs to work, and does not merely outlast the fault (issue 68). */
@Slow
class RemedySearchScenarioTest {
  private static Map<String, String> remedy(String id, String part, String spec) {
    try (Runner runner = Runner.onAllCores()) {
      List<Finding> findings =
          Audit.of(Company.read(Company.file(spec)))
              .only(List.of(part))
              .remedies(1)
              .run(runner)
              .findings();
      assertThat(findings).extracting(Finding::id).contains(id);
      Finding finding =
          findings.stream().filter(one -> one.id().equals(id)).findFirst().orElseThrow();
      assertThat(finding.remedies()).as(finding.remedyNote()).hasSize(1);
      return finding.remedies().get(0).settings();
    }
  }

  @Sampled
  @ParameterizedTest
  @CsvSource({"web, load.users", "tiles, topology.web.endpoints.map.calls.tiles"})
  void secondHostComesWithAWayAroundTheDeadOne(String part, String caller) {
    String spec =
        """
        topology:
          - {name: web, model: service, config: {threads: 900, queue: {capacity: 50}, endpoints: [{name: map, path: /, calls: [{target: tiles, timeout: 50s}]}]}}
          - {name: tiles, model: service, config: {threads: 900, queue: {capacity: 50}, endpoints: [{path: /, hold: 20ms}]}}
        load: [{name: users, executor: constant-arrival-rate, target: web, path: /, rate: 6/s, timeout: 9s}]
        """;

    assertThat(remedy("needed/" + part, part, spec))
        .containsOnlyKeys(
            "topology." + part + ".replicas",
            caller + ".connectTimeout",
            caller + ".outlierDetection");
  }

  @Test
  void jobThatHoldsAPoolGetsATimeout() {
    String spec =
        """
        configuration: {pool: {name: db, maxConnections: 4, pendingTimeout: 1s}}
        topology:
          - name: web
            model: service
            config:
              threads: 40
              queue: {capacity: 50}
              endpoints: [{path: /, calls: [{name: read, target: db, timeout: 2s, connectionPool: $(pool)}]}]
              jobs: [{name: export, every: 1s, maxConcurrency: 10, transaction: db, calls: [{name: next, target: db, timeout: 2s, connectionPool: $(pool)}, {name: put, target: archive, timeout: 30s}]}]
          - {name: db, model: database, config: {queries: [{path: /, cpu: 2ms}]}}
          - {name: archive, model: service, replicas: 2, config: {threads: 40, queue: {capacity: 50}, endpoints: [{path: /, hold: 40ms}]}}
        load: [{name: users, executor: constant-arrival-rate, target: web, path: /, rate: 4/s, timeout: 5s}]
        """;

    assertThat(remedy("spreads/web", "archive", spec))
        .containsOnlyKeys("topology.web.jobs.export.calls.put.timeout");
  }

  /** A probe that waits 5 s still kills a pod whose users would wait 20 s. */
  @Sampled
  @ParameterizedTest
  @CsvSource({"3s, 3, timeout", "20s, 3, type", "3s, 10, type"})
  void livenessProbeGetsNoPatienceThatOnlyPutsOffTheKill(
      String patience, int failures, String key) {
    String spec =
        """
        topology:
          - name: cluster
            model: kubernetes
            replicas: 1
            config:
              warmStart: true
              deployments:
                - name: web
                  replicas: 1
                  nodePorts: [30080]
                  preStop: 5s
                  readiness: {type: tcp, period: 2s}
                  startupProbe: {type: tcp, period: 2s, failureThreshold: 99}
                  liveness: {path: /live, period: 2s, failureThreshold: %d}
                  server: {startTime: 5s, threads: 99, queue: {capacity: 50}, endpoints: [{path: /}, {path: /live}]}
        load: [{name: users, executor: constant-arrival-rate, target: cluster/web, path: /, rate: 3/s, timeout: %s}]
        """
            .formatted(failures, patience);
    String probe = "topology.cluster.deployments.web.liveness.";

    assertThat(remedy("liveness/web", "web", spec))
        .containsKey(probe + key)
        .doesNotContainKey(probe + "failureThreshold");
  }
}
