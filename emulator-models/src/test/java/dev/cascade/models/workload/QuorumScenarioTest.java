package dev.cascade.models.workload;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.Scenarios;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A symmetric system survives the loss of any one of its three zones (issue 32). */
@Slow
class QuorumScenarioTest {
  private static final String SPEC =
      """
      duration: 110s
      topology:
        - {name: lb, model: balancer, config: {target: k8s/web, healthCheck: {path: /health}}}
        - name: k8s
          model: kubernetes
          replicas: 3
          zones: [a, b, c]
          config:
            deployments:
              - name: web
                replicas: 3
                cores: 0.5
                nodePorts: [30080]
                server: {threads: 5, queue: {capacity: 9}, endpoints: [{path: /health}, {path: /page}]}
        - name: postgres
          model: database
          replicas: 3
          zones: [a, b, c]
          config: {replication: {failover: {}}, queries: [{path: /insert, write: true}]}
        - name: kafka
          model: broker
          replicas: 3
          zones: [a, b, c]
          config: {topics: [{name: orders, partitions: 6, replicationFactor: 3, minInsyncReplicas: 2}]}
        - {name: jobs, model: work-queue, zones: [a, b, c]}
      load:
        - &load {name: pages, executor: constant-arrival-rate, target: lb, path: /page, rate: 5/s, timeout: 1s}
        - {<<: *load, name: writes, target: postgres/writer, path: /insert}
        - {<<: *load, name: records, target: kafka, path: /orders, retries: {max: 8}}
        - {<<: *load, name: tasks, target: jobs, path: /}
      method:
        - {name: lose, at: 20s, action: crash, target: {zones: [%s]}}
      """;

  /** The paths that still fail 80 s after the loss, twice the longest time to detect it. */
  private static List<String> failing(String zone, String... settings) {
    try (Emulation run = Scenarios.start(SPEC.formatted(zone), settings)) {
      run.advanceTo(ofSeconds(110));
      return Stream.of("/page", "/insert", "/orders", "/")
          .filter(path -> run.value("success('" + path + "')") < 0.95)
          .toList();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "c"})
  void survivesTheLossOfAnyZone(String zone) {
    assertThat(failing(zone)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "topology.postgres.config.replication.failover.zone=b, /insert",
    "topology.kafka.config.replication={zone: b}, /orders",
    "topology.jobs.zones=[b], /"
  })
  void failsWithTheZoneThatAQuorumIsPinnedTo(String setting, String path) {
    assertThat(failing("b", setting)).containsExactly(path);
  }
}
