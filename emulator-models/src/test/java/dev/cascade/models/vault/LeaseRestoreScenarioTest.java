package dev.cascade.models.vault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.Scenarios;
import dev.cascade.run.Emulation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Consul takes 10 ms for a lease, and is gone for 3 s after a minute: too short to lose a lock. */
@Tag("incident")
class LeaseRestoreScenarioTest {
  private static final String SPEC =
      """
      duration: 4m
      topology:
        - {name: consul, model: consul, config: {server: {messageCpu: 10ms}, gossip: {joins: [vault]}}}
        - {name: vault, model: vault, config: {consul: consul, leases: %d, onReloadError: %s}}
      method:
        - {name: crash, at: 1m, action: crash, target: consul/consul, duration: 3s}
      """;

  @ParameterizedTest
  @CsvSource({"10000, seal, 1", "1000, seal, 0", "10000, retry, 0"})
  void aServerSealsItselfOnlyIfStorageFailsWhileItReadsItsLeases(
      int leases, String onError, double sealed) {
    try (Emulation run = Scenarios.start(SPEC.formatted(leases, onError))) {
      run.runToEnd();

      assertThat(run.value("gauge('vault_sealed')")).isEqualTo(sealed);
      assertThat(run.value("gauge('vault_active')")).isEqualTo(1 - sealed);
    }
  }
}
