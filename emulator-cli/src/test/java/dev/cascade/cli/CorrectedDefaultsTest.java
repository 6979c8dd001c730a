package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.cli.text.CorrectedDefaults;
import dev.cascade.cli.text.CorrectedDefaults.Correction;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A deviating run names the corrected defaults that its file relies on, and only those. */
class CorrectedDefaultsTest {
  private static final List<String> DROPS = List.of("overflow");

  /** In 0.1 the users repeated no request that timed out. */
  private static final String RETRIES =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: retries}
      spec:
        duration: 10s
        configuration:
          policy: {max: 2, retryOn: [5xx]}
        topology:
          - name: shop
            model: service
            config: {threads: 100, queue: {capacity: 10}, endpoints: [{path: /, cpu: 1ms, hold: 2s}]}
        load:
          - {name: users, executor: constant-arrival-rate, target: shop, path: /, rate: 2/s, timeout: 1s, retries: $(policy)}
        properties:
          - {name: few-calls, always: "orElse(sum(total('http_client_attempts_total')), 0.0) < 30.0"}
          - {name: has-errors, sometimes: "orElse(sum(total('http_client_requests_total{outcome=\\"refused\\"}')), 0.0) > 0.0"}
        expect:
          base: {few-calls: holds, has-errors: violated}
      """;

  /** Has the models that the two incidents in these tests lack. */
  private static final String MIXED =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: mixed}
      spec:
        duration: 10s
        topology:
          - name: shop
            model: service
            config:
              threads: 1
              queue: {capacity: 10}
              endpoints:
                - {path: /v1.0, cpu: 1ms, calls: [{target: pages, retries: {max: 1, retryOn: [timeout, reset]}}]}
              logs: {stream: lines}
          - name: render
            model: service
            config: {threads: 1, queue: {capacity: 10}, endpoints: [{path: /, cpu: 1ms}]}
          - {name: pages, model: cache, config: {origin: {ttl: 1m, cacheLock: true, call: {target: render}}}}
          - {name: proxy, model: balancer, config: {target: shop, maxConnections: 7, outlierDetection: {}}}
          - {name: scaler, model: autoscaler, config: {target: shop, minReplicas: 1, maxReplicas: 2, averageUtilization: 50%}}
          - {name: kafka, model: broker, config: {topics: [{name: orders, partitions: 1}]}}
          - {name: billing, model: consumer, config: {broker: kafka, topic: orders}}
          - {name: unused, enabled: false, model: consumer, config: {broker: kafka, topic: orders}}
          - {name: lines, model: kinesis, config: {shards: 1}}
          - {name: indexer, model: kinesis-consumer, config: {stream: lines}}
        properties:
          - {name: no-502, always: "orElse(sum(total('balancer_requests_total{status=\\"502\\"}')), 0.0) < 1.0"}
      """;

  @TempDir private Path folder;

  @Test
  void deviatingRunNamesASettingThatMakesItPass() throws IOException {
    Cli cli = new Cli(folder);
    String file = cli.file("retries.yaml", RETRIES);
    String setting = "configuration.policy.retryOn=[5xx-answer]";

    Cli.Said text = cli.keeping("run", file, "--no-report");
    JsonNode json =
        RunJson.MAPPER.readTree(cli.keeping("run", file, "--no-report", "-o", "json").out());
    Cli.Said restored = cli.keeping("run", file, "--no-report", "--set", setting);

    assertThat(text.code()).as(text.toString()).isEqualTo(1);
    assertThat(text.out())
        .contains("CORRECTED DEFAULTS", "--set '" + setting + "'", "The selector")
        .doesNotContain("misspelt");
    assertThat(json.at("/correctedDefaults/0/restoredBy/0").asText()).isEqualTo(setting);
    assertThat(restored.code()).as(restored.toString()).isZero();
    assertThat(restored.out()).contains("misspelt").doesNotContain("CORRECTED DEFAULTS");
  }

  @Test
  void fileWithoutExpectationsGetsOneLine() {
    Cli cli = new Cli(folder);
    String file = cli.file("new.yaml", RETRIES.replaceFirst("(?s)  expect:.*", ""));

    assertThat(cli.keeping("run", file, "--no-report").out())
        .contains("-o json lists 1 corrected default", "misspelt")
        .doesNotContain("CORRECTED DEFAULTS");
  }

  @Test
  void lateResponsesDoNotDependOnSynRetransmissions() {
    Scenario scenario = read(Path.of(new Cli(folder).queue()));

    assertThat(CorrectedDefaults.of(scenario, List.of("late"))).isEmpty();
    assertThat(CorrectedDefaults.of(scenario, List.of("late", "full"))).hasSize(1);
  }

  @Test
  void namesOnlyWhatTheFileHasAndLeavesUnset() {
    Path scenarios = Released.unpack(Released.FIRST, "scenarios", folder);
    Scenario journald =
        read(scenarios.resolve("journald-restart.yaml"), "topology.core.docker.restart=no");

    assertThat(CorrectedDefaults.of(read(scenarios.resolve("queue.yaml")), List.of())).isEmpty();
    assertThat(settings(CorrectedDefaults.of(journald, List.of())))
        .containsExactly(
            "topology.core.journald.streams=lost-on-restart",
            "topology.core.units.app.bindsToDocker=true",
            "topology.core.cluster.takesOverKey=false",
            "topology.core.cluster.etcd.checkQuorum=true",
            "topology.core.cluster.etcd.catchUpEntries=0");
  }

  @Test
  void namesTheSettingsOfServicesAndStreams() {
    Path file = Path.of(new Cli(folder).file("mixed.yaml", MIXED));

    List<Correction> corrections = CorrectedDefaults.of(read(file), DROPS);

    assertThat(settings(corrections))
        .containsExactly(
            "topology.shop.endpoints.0.calls.pages.totalTimeout=1000h",
            "topology.shop.endpoints.0.calls.pages.retries.retryOn=[timeout,disconnect]",
            "topology.pages.origin.cacheLockTimeout=1000h",
            "topology.pages.origin.cacheLockAge=1000h",
            "topology.proxy.maxConnectionsPerHost=7",
            "topology.proxy.maxConnections=1000000",
            "topology.proxy.outlierDetection.alwaysEjectOneHost=true",
            "topology.proxy.outlierDetection.successRateMinimumHosts=1000000",
            "topology.scaler.unreachableAfter=1000h",
            "topology.billing.autoOffsetReset=earliest",
            "topology.indexer.library=kcl-1",
            "topology.indexer.initialPosition=trim-horizon",
            "network.synRetransmits=[1s,3s,7s]");
    assertThat(CorrectedDefaults.of(read(file, settings(corrections)), DROPS))
        .map(Correction::change)
        .satisfiesExactly(
            change -> assertThat(change).contains("503, not 502"),
            change -> assertThat(change).contains("log appender"));
  }

  @Test
  void namesTheSettingsOfKubernetes() {
    Path file =
        Released.unpack(Released.FIRST, "scenarios", folder).resolve("healthcheck-storm.yaml");

    String[] settings = settings(CorrectedDefaults.of(read(file), List.of()));

    assertThat(settings)
        .contains(
            "topology.cluster.control.nodeMonitorGracePeriod=40s",
            "topology.cluster.topologySpread=false",
            "topology.cluster.deployments.cart.onSigterm=ignore",
            "topology.workers.replaceUnhealthy=false");
    assertThat(CorrectedDefaults.of(read(file, settings), List.of()))
        .map(Correction::change)
        .satisfiesExactly(
            change -> assertThat(change).contains("probed while"),
            change -> assertThat(change).contains("first restart"));
  }

  private static String[] settings(List<Correction> corrections) {
    return corrections.stream().flatMap(one -> one.restoredBy().stream()).toArray(String[]::new);
  }

  private static Scenario read(Path file, String... settings) {
    return new ScenarioReader(Models.catalog())
        .read(ScenarioSource.file(file), Overrides.set(settings))
        .scenario();
  }
}
