package dev.cascade.models.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Emulation;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs measure time-outs and durations with the monotonic clock, whatever the date is. */
class WallClockScenarioTest {
  private static final String SHOP =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: shop, title: A shop}
      spec:
        duration: 1m
        topology:
          - name: shop
            model: service
            config: {deadlines: true, threads: 20, queue: {capacity: 100}, endpoints: [{name: cart, path: /, cpu: 1ms, calls: [{name: stock, target: stock, path: /, timeout: 1s}]}]}
          - {name: stock, model: service, config: {deadlines: true, threads: 20, queue: {capacity: 100}, endpoints: [{name: stock, path: /, hold: 5ms}]}}
        load: [{name: users, executor: constant-arrival-rate, target: shop, path: /, rate: 50/s, timeout: 2s}]
        method: [{name: set, at: 20500ms, action: clock, target: %s, offset: %s}]
      """;

  private static Emulation start(String target, String offset, String... settings) {
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    ScenarioFile file =
        new ScenarioReader(models)
            .read(
                new ScenarioSource("shop.yaml", SHOP.formatted(target, offset)),
                Overrides.set(settings));
    return Emulation.of(file, List.of(), 1).start();
  }

  /**
   * One thread serves 20 of the 50 requests a second, so its queue is full when the clock is set.
   */
  @ParameterizedTest
  @ValueSource(strings = {"1h", "-10s"})
  void aWallClockThatIsSetChangesNoWaitInAQueue(String offset) {
    try (Emulation run =
        start(
            "stock",
            offset,
            "topology.stock.threads=1",
            "topology.stock.queue.capacity=10",
            "topology.stock.endpoints.stock.hold=50ms")) {
      run.runToEnd();

      // The run goes on to its end: 3,000 arrivals, less four standard deviations and 2 s in
      // flight.
      assertThat(run.value("sum(total('http_client_requests_total'))"))
          .isGreaterThan(3000.0 - 4 * 55 - 100);
      assertThat(run.value("quantile(1, 'service_queue_wait_seconds{service=\"stock\"}')"))
          .isBetween(9 * 0.05, 11 * 0.05);
    }
  }

  @ParameterizedTest(name = "{0} by {1}")
  @CsvSource({"shop, 1h", "shop, -10s", "stock, 1h", "stock, -10s", "users, 1h", "users, -10s"})
  void aWallClockThatIsSetFailsNoRequest(String target, String offset) {
    try (Emulation run = start(target, offset)) {
      run.runToEnd();

      assertThat(run.value("sum(total('http_client_requests_total'))")).isBetween(2900.0, 3100.0);
      assertThat(run.value("orElse(sum(total('http_client_requests_failed')), 0.0)")).isZero();
      assertThat(run.value("quantile(1, 'http_client_request_duration_seconds')"))
          .isBetween(0.005, 0.5);
    }
  }
}
