package dev.cascade.models.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.Scenarios;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Model;
import dev.cascade.node.Workload;
import dev.cascade.run.Emulation;
import java.time.Duration;
import java.util.Objects;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

/** Sums over the gauges of pods are true (issue 82). */
class PodGaugesScenarioTest {
  private static final String SYSTEM =
      """
      duration: 70s
      warmup: 20s
      topology:
        - {name: kafka, model: broker, config: {topics: [{name: events, partitions: 8}]}}
        - name: k8s
          model: kubernetes
          replicas: 1
          config:
            warmStart: true
            deployments:
              - {name: reader, replicas: 2, cores: 0.25, model: consumer, config: {broker: kafka, topic: events, hold: 150ms}}
      load:
        - {name: writers, executor: constant-arrival-rate, target: kafka, path: /events, rate: 12/s, keys: {count: 500}}
      properties:
        - {name: keeps-up, always: "sum(gauge('broker_consumer_lag')) < 1000"}
      """;

  /** The exporter sets all partitions at one instant, so each sum lasts until a tick. */
  @Test
  void worstLagIsOneThatTheExporterRead() {
    try (Emulation run = Scenarios.start(SYSTEM).advanceTo(Duration.ofSeconds(19))) {
      double greatest = 0;
      while (!run.isOver()) {
        greatest =
            Math.max(
                greatest,
                Objects.requireNonNull(
                    run.advanceToTick().value("orElse(sum(gauge('broker_consumer_lag')), 0)")));
      }

      assertThat(run.value("sum(gauge('consumer_assigned_partitions'))")).isEqualTo(8);
      assertThat(run.runToEnd().findings().properties().get(0).result().measured())
          .isPositive()
          .isEqualTo(greatest);
    }
  }

  /** Only one process of a deployment or a node sets the excepted ones. */
  @Test
  void eachGaugeOfAWorkloadNamesItsProcess() {
    assertThat(
            ServiceLoader.load(Model.class).stream()
                .<Model<?>>map(ServiceLoader.Provider::get)
                .filter(model -> model instanceof Workload<?>)
                .flatMap(model -> model.metrics().stream())
                .filter(
                    metric ->
                        metric.kind() == MetricInfo.Kind.GAUGE
                            && !metric.labels().contains("process"))
                .map(MetricInfo::name))
        .isNotEmpty()
        .allMatch(
            name ->
                name.matches("queue_.*|log_agent_.*|disk_.*|broker_(consumer_lag|partitions_.*)"));
  }
}
