package dev.cascade.models.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.run.Emulation;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Watchers of the health of a service with 100 instances, of which 97 are given as failed. */
class BlockingQueriesScenarioTest {
  private static final String SCENARIO =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: watched, title: A watched service}
      spec:
        duration: 20m
        sampling: 10s
        topology:
          - name: consul
            model: consul
            replicas: 3
            config:
              catalog: {entryCpu: 1ms}
              gossip: {joins: [web, other, apps], cores: 1}
              givenFailed: [{service: web, count: 97}]
          - {name: web, model: consul-agent, replicas: 3, config: {servers: consul, services: [web]}}
          - {name: other, model: consul-agent, config: {servers: consul}}
          - name: apps
            model: consul-agent
            config: {servers: consul, watchers: {count: 10, service: web, blockFor: 5m}}
        method:
          - {name: death, at: 7m, action: crash, target: other}
      """;
  private static final String ANSWERS = "sum(total('consul_calls_total{op=\"watch-health\"}'))";
  private static final String ELECTIONS = "sum(total('raft_elections_won_total'))";
  private static final String WEB_DIES = "method.death.target={hosts: [web-1]}";

  /** Woken together, they make a round of 3 s, and the lease is 2.5 s. */
  private static final String HERD = "topology.apps.watchers.count=300";

  private static ScenarioFile read(String... settings) {
    return new ScenarioReader(ModelCatalog.load())
        .read(new ScenarioSource("watched.yaml", SCENARIO), Overrides.set(settings));
  }

  private static double increase(
      String expression, int fromMinute, int toMinute, String... settings) {
    try (Emulation run = Emulation.of(read(settings).scenario()).start()) {
      run.advanceTo(Duration.ofMinutes(fromMinute));
      double before = run.value(expression);
      run.advanceTo(Duration.ofMinutes(toMinute));
      return run.value(expression) - before;
    }
  }

  @Test
  void aQueryBlocksFromAChangeOfHealthUntilItsWaitIsOver() {
    assertThat(increase(ANSWERS, 8, 12, WEB_DIES)).isZero();
    assertThat(increase(ANSWERS, 12, 13, WEB_DIES)).isEqualTo(10);
  }

  @Test
  void oneDeathWakesEnoughWatchersToDeposeTheLeader() {
    assertThat(increase(ELECTIONS, 7, 9, HERD, WEB_DIES)).isPositive();
  }

  @Test
  void liveMembersRegisterBeforeTheWatchersOfAGivenCatalogStart() {
    ScenarioFile file = read(HERD, "topology.apps.watchers.blockFor=1m");
    try (Emulation run = Emulation.of(file.scenario()).start()) {
      run.advanceTo(Duration.ofMinutes(2));
      assertThat(run.value("orElse(" + ANSWERS + ", 0)")).isZero();
      run.advanceTo(Duration.ofMinutes(4));
      assertThat(run.value(ANSWERS)).isGreaterThanOrEqualTo(300);
      assertThat(run.value(ELECTIONS)).isEqualTo(1);
    }
  }

  /** A query watches 2 + 3 x 100 entries. */
  @ParameterizedTest
  @CsvSource({"302, false", "301, true"})
  void beyondTheWatchLimitTheDeathOfAnyNodeWakesThem(int limit, boolean wakes) {
    assertThat(increase(ELECTIONS, 7, 9, HERD, "topology.consul.catalog.watchLimit=" + limit) > 0)
        .isEqualTo(wakes);
  }

  @Test
  void givenMembersStayInTablesAndCatalogUntilANewKey() {
    ScenarioFile file =
        read("method=[{name: key, at: 3m, action: encrypt, target: consul, key: second}]");
    assertThat(file.warnings().toString()).contains("97 failed members that are given");
    try (Emulation run = Emulation.of(file.scenario()).start()) {
      run.advanceTo(Duration.ofMinutes(2));
      assertThat(run.value("min(gauge('gossip_members_known'))")).isEqualTo(8 + 97);
      assertThat(run.value("min(gauge('consul_catalog_critical_nodes'))")).isEqualTo(97);

      run.advanceTo(Duration.ofMinutes(7));
      assertThat(run.value("max(gauge('consul_catalog_critical_nodes'))")).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "apps.watchers.blockFor=10m, at most 9m",
    "consul.catalog.watchLimit=0, at least 1",
    "consul.gossip.formed=false, existed before the run"
  })
  void rejectsSettingsThatCannotWork(String setting, String message) {
    assertThatThrownBy(() -> read("topology." + setting)).hasMessageContaining(message);
  }
}
