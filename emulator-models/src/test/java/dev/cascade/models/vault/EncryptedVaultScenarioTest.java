package dev.cascade.models.vault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Emulation;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Conditions under which Vault's lock survives giving Consul's servers a gossip key. */
@Tag("incident")
class EncryptedVaultScenarioTest {
  private static final String HEAD =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: vault, title: Vault and a gossip key}
      spec:
        duration: 12m
        topology:
          - {name: consul, model: consul, replicas: 3, config: {gossip: {joins: [vault]}}}
          - {name: vault, model: vault, replicas: 3, config: {consul: consul}}
        method:
      """;

  private static final String AT_ONCE =
      """
          - {name: servers, at: 2m, action: encrypt, target: consul, key: second}
          - {name: agents, at: 2m, action: encrypt, target: vault, key: second}
      """;

  /** Consul's procedure for a live pool: distribute the key, then use it, then require it. */
  private static final String IN_THREE_STEPS =
      """
          - {name: a1, at: 2m, action: encrypt, target: consul, key: second, verifyIncoming: false, verifyOutgoing: false}
          - {name: b1, at: 2m, action: encrypt, target: vault, key: second, verifyIncoming: false, verifyOutgoing: false}
          - {name: a2, at: 5m, action: encrypt, target: consul, key: second, verifyIncoming: false}
          - {name: b2, at: 5m, action: encrypt, target: vault, key: second, verifyIncoming: false}
          - {name: a3, at: 8m, action: encrypt, target: consul, key: second}
          - {name: b3, at: 8m, action: encrypt, target: vault, key: second}
      """;

  private static Emulation emulation(String steps, long seed, String... settings) {
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    return Emulation.of(
        new ScenarioReader(models)
            .read(new ScenarioSource("vault.yaml", HEAD + steps), Overrides.set(settings)),
        List.of(),
        seed);
  }

  @ParameterizedTest
  @CsvSource({"true, 1", "false, 0"})
  void aVaultIsActiveAgainIfItsAgentsHaveTheKey(boolean haveKey, double active) {
    try (Emulation run = emulation(AT_ONCE, 1, "method.agents.enabled=" + haveKey).start()) {
      run.advanceTo("servers");
      assertThat(run.value("sum(gauge('vault_active'))")).isEqualTo(1);

      run.advanceTo(Duration.ofMinutes(11));
      assertThat(run.value("sum(gauge('vault_active'))")).isEqualTo(active);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  void theLockIsNeverLostOnConsulsOwnWay(long seed) {
    try (Emulation run = emulation(IN_THREE_STEPS, seed).start()) {
      run.advanceTo(Duration.ofMinutes(11));

      assertThat(run.counter("vault_leadership_changes_total")).isEqualTo(1);
      assertThat(run.value("min(gauge('gossip_members'))")).isEqualTo(6);
    }
  }
}
