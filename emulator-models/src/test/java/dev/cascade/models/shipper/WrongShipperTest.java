package dev.cascade.models.shipper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mistakes in a shipper's configuration are reported with their place. */
class WrongShipperTest {
  private static final String GOOD =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: shippers}
      spec:
        duration: 10m
        topology:
          - {name: kafka, model: broker, config: {topics: [{name: logs}]}}
          - {name: web, model: service, config: {threads: 1, queue: {capacity: 1}, endpoints: [{name: page, path: /}]}}
          - {name: sidecars, model: shipper, replicas: 1, config: {broker: kafka, topic: logs, beside: [web], perHost: 3}}
        method:
          - {name: hit, at: 5m, action: crash, target: web-1/sidecars-3}
      """;

  private static ScenarioFile read(String text) {
    return new ScenarioReader(ModelCatalog.load())
        .read(new ScenarioSource("s.yaml", text), Overrides.NONE);
  }

  @Test
  void processesBesideOthersCanBeTargets() {
    assertThat(read(GOOD).scenario().topology()).hasSize(3);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "topic: logs | topic: log | The topic (log) does not exist in (kafka). Maybe \"logs\"?",
        "broker: kafka | broker: web | The entry (web) has the model (service), but must have one of (broker)"
            + ". Maybe kafka?",
        "beside: [web] | beside: [wbe] | The name (wbe) is not an entry of the topology. Maybe"
            + " \"web\"?",
        "beside: [web], | | The shippers run beside no entry. Maybe beside: [web]?",
        "replicas: 1 | replicas: 3 | Maybe perHost: 3?",
        "perHost: 3 | perHost: 0 | The perHost (0) must be 1 to 1000. Maybe 1?",
        "perHost: 3 | reconnectBackoffMax: 1s | The reconnectBackoffMax (1s) must not be shorter"
            + " than the reconnectBackoff (1s500ms).",
        "sidecars-3 | sidecars-4 | The process (sidecars-4) runs on no host of the target."
      })
  void isRefused(String old, String broken, String message) {
    assertThat(GOOD).contains(old);

    assertThatThrownBy(() -> read(GOOD.replace(old, broken == null ? "" : broken)))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining(message)
        .message()
        .matches("(?s)s\\.yaml:[0-9]+:[0-9]+: .*");
  }
}
