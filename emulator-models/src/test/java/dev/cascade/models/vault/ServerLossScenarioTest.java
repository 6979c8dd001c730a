package dev.cascade.models.vault;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.Scenarios;
import dev.cascade.run.Emulation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Issue 33: Vault outlives the loss of any one of three Consul servers. */
@Tag("incident")
class ServerLossScenarioTest {
  private static final String ERRORS = "orElse(sum(total('vault_storage_errors_total')), 0)";

  /** The restore takes 6,000 leases / 64 at a time x 100 ms = 9 s. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void readsOfLeasesAreRepeatedWhenTheirServerStops(int server) {
    String spec =
        """
        duration: 60s
        links: [{from: vault, to: consul, latency: 50ms}]
        topology:
          - {name: consul, model: consul, replicas: 3, config: {gossip: {joins: [vault]}, server: {raftMultiplier: 1, messageCpu: 1ms}}}
          - {name: vault, model: vault, config: {consul: consul, leases: 6000}}
        method:
          - {name: stop, when: event('vault-active'), after: 2s, action: crash, target: consul-%d/consul}
        """;
    try (Emulation run = Scenarios.start(spec.formatted(server))) {
      run.runToEnd();

      assertThat(run.value(ERRORS)).isZero();
      assertThat(run.value("gauge('vault_active')")).isEqualTo(1);
    }
  }

  /**
   * Gossip needs under 15 s, calls that were open by then end 30 s later, and a lock takes 25 s.
   */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aServerThatGossipDeclaredDeadIsNotAskedAgain(int server) {
    String spec =
        """
        duration: 4m
        topology:
          - {name: consul, model: consul, replicas: 3, config: {gossip: {joins: [vault]}}}
          - {name: vault, model: vault, replicas: 3, config: {consul: consul}}
        load: [{name: apps, executor: constant-arrival-rate, target: vault, path: /v1/secret, rate: 10/s, timeout: 5s}]
        method: [{name: power-loss, at: 1m, action: crash, target: consul-%d}]
        """;
    try (Emulation run = Scenarios.start(spec.formatted(server))) {
      Double errors = run.advanceTo(ofSeconds(60 + 15 + 30 + 25)).value(ERRORS);
      run.runToEnd();

      assertThat(run.value(ERRORS)).isEqualTo(errors);
      assertThat(run.value("sum(gauge('vault_active'))")).isEqualTo(1);
    }
  }

  /** Without a known server a call fails at once, and not after its time-out of 30 s. */
  @Test
  void anAgentThatKnowsNoServerFailsCallsAtOnceUntilOneReturns() {
    String spec =
        """
        duration: 5m
        topology:
          - {name: consul, model: consul, config: {gossip: {joins: [vault]}}}
          - {name: vault, model: vault, config: {consul: consul, sealed: true}}
        method:
          - {name: power-loss, at: 10s, action: crash, target: consul, duration: 1m}
          - {name: too-early, at: 1m, action: unseal, target: vault}
          - {name: unseal, at: 4m, action: unseal, target: vault}
        """;
    try (Emulation run = Scenarios.start(spec)) {
      assertThat(run.advanceTo(ofSeconds(62)).value(ERRORS)).isEqualTo(1);
      run.runToEnd();

      assertThat(run.value("gauge('vault_active')")).isEqualTo(1);
    }
  }
}
