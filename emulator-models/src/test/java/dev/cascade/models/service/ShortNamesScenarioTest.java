package dev.cascade.models.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.call.Call;
import dev.cascade.models.load.LoadConfig;
import dev.cascade.models.load.Stage;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Endpoints and calls need no name: they are called by their path and their target. */
class ShortNamesScenarioTest {
  private static final String SCENARIO =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: short}
      spec:
        duration: 1m
        topology:
          - name: shop
            model: service
            config:
              threads: 1
              queue: {capacity: 10}
              endpoints:
                - path: /cart
                  cpu: 1ms
                  calls: [{target: prices}]
          - {name: prices, model: service, config: {threads: 1, queue: {capacity: 10}, endpoints: [{path: /, cpu: 1ms}]}}
        load:
          - name: users
            executor: ramping-vus
            target: shop
            path: /cart
            startVUs: 0
            stages: [{target: 2, duration: 1s}, {target: 1, duration: 2s}, {target: 0, duration: 3s}]
        mitigations:
          - {name: long-end, set: {load.users.stages.2.duration: 9s}}
          - {name: patient, set: {topology.shop.endpoints./cart.calls.prices.timeout: 3s}}
      """;

  private static Scenario read(String mitigation) {
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    return new ScenarioReader(models)
        .read(new ScenarioSource("short.yaml", SCENARIO), Overrides.set())
        .scenario(mitigation);
  }

  /** The first stage's target, 2, is not treated as a name. */
  @Test
  void numbersInPathsAreStillPlaces() {
    LoadConfig users = (LoadConfig) read("long-end").entry("users").orElseThrow().config();

    assertThat(users.stages())
        .extracting(Stage::duration)
        .containsExactly(Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ofSeconds(9));
  }

  @Test
  void pathsOfMitigationsFindWhatHasNoName() {
    Scenario patient = read("patient");

    ServiceConfig shop = (ServiceConfig) patient.entry("shop").orElseThrow().config();
    Endpoint cart = shop.server().endpoints().get(0);
    assertThat(cart.name()).isEqualTo("/cart");
    assertThat(cart.calls()).extracting(Call::name).containsExactly("prices");
    assertThat(cart.calls()).extracting(Call::timeout).containsExactly(Duration.ofSeconds(3));
  }
}
