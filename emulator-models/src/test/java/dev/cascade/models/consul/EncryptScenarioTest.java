package dev.cascade.models.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.run.Emulation;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Operators give three servers and two of seven agents a gossip key: the others are gone. */
class EncryptScenarioTest {
  private static final String SCENARIO =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: encrypt, title: Servers that only hear who has the key}
      spec:
        duration: 10m
        topology:
          - {name: consul, model: consul, replicas: 3, config: {gossip: {joins: [web, shop]}}}
          - {name: web, model: consul-agent, replicas: 5, config: {servers: consul, services: [web]}}
          - {name: shop, model: consul-agent, replicas: 2, config: {servers: consul, services: [shop]}}
        method:
          - {name: servers, at: 3m, action: encrypt, target: consul, key: second}
          - {name: agents, at: 3m, action: encrypt, target: shop, key: second}
          - {name: crash, at: 6m, action: crash, target: {name: consul, mode: one}, duration: 10s}
          - {name: write, at: 8m, action: set-services, target: shop, services: [shop, api]}
      """;

  private static final String MEMBERS = "gauge('gossip_members{entry=\"consul\"}')";

  /** The last server restarts 60 s after the first; a lone one asks the others again after 30 s. */
  private static final Duration ENCRYPTED = Duration.ofSeconds(90);

  private static ScenarioFile read(String... settings) {
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    return new ScenarioReader(models)
        .read(new ScenarioSource("encrypt.yaml", SCENARIO), Overrides.set(settings));
  }

  private static Emulation emulation(long seed) {
    return Emulation.of(read(), List.of(), seed);
  }

  private static void assertEachServerSees(int members, Emulation run) {
    assertThat(run.value("min(" + MEMBERS + ")")).isEqualTo(members);
    assertThat(run.value("max(" + MEMBERS + ")")).isEqualTo(members);
  }

  private static double healthy(Emulation run, String service) {
    return run.value("max(gauge('consul_healthy_instances{of=\"" + service + "\"}'))");
  }

  @Test
  void serversSeeOnlyEachOtherAndWhoHasTheKey() {
    try (Emulation run = emulation(1).start()) {
      run.advanceTo("servers");
      assertEachServerSees(10, run);
      assertThat(healthy(run, "web")).isEqualTo(5);

      run.await("nodes without the key have left the catalog", ENCRYPTED)
          .until(() -> healthy(run, "web") == 0);
      run.advanceTo(Duration.ofMinutes(3).plus(ENCRYPTED));
      assertEachServerSees(5, run);
      assertThat(healthy(run, "shop")).isEqualTo(2);

      run.advanceTo("write");
      assertEachServerSees(5, run); // one of them has crashed meanwhile, and had kept its key
      run.advanceBy(Duration.ofSeconds(5));
      assertThat(healthy(run, "api")).isEqualTo(2);
    }
  }

  @Tag("long")
  @Test
  void twoShardsHaveTheSameHistoryAsOne() {
    RunResult one = emulation(1).run();
    RunResult two = emulation(1).options(RunOptions.DEFAULT.shards(2).checked(true)).run();

    assertThat(two.end().failure()).isNull();
    assertThat(two.recording().traceHash()).isEqualTo(one.recording().traceHash());
  }

  @Test
  void aKeyNeedsAName() {
    assertThatThrownBy(() -> read("method.servers.key=\"\""))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("The key must have a name");
  }
}
