package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.process.Models;
import dev.cascade.property.Result;
import dev.cascade.run.Emulation;
import dev.cascade.run.ThresholdVerdict;
import dev.cascade.scenario.ScenarioReader;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Thresholds and {@code rescue} see the order of changes within a tick (issue 82). */
class GaugeOrderTest {
  /** All three servers are busy in each tick, but only two at a time, and none at its end. */
  private static final String SERVERS =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: turns}
      spec:
        duration: 20s
        topology:
          - {name: a, model: service, config: {threads: 1, queue: {capacity: 1}, endpoints: [{path: /, hold: 100ms}]}}
          - {name: b, model: service, config: {threads: 1, queue: {capacity: 1}, endpoints: [{path: /, hold: 100ms}]}}
          - name: front
            model: service
            config:
              threads: 1
              queue: {capacity: 1}
              endpoints: [{path: /, calls: [{target: a, path: /, timeout: 1s}, {target: b, path: /, timeout: 1s}]}]
        load:
          - {name: users, executor: constant-arrival-rate, arrivals: constant, target: front, path: /, rate: 1/s}
        mitigations: [{name: more, set: {topology.a.threads: 2}}]
        %s
      """;

  @TempDir private Path folder;

  @Test
  void thresholdHasItsTrueResult() {
    String file =
        new Cli(folder)
            .file(
                "turns.yaml",
                SERVERS.formatted("thresholds: {service_threads_busy: [value<2, value<3]}"));

    try (Emulation run =
        Emulation.of(new ScenarioReader(Models.catalog()).read(Path.of(file)).scenario())) {
      assertThat(run.run().property("service_threads_busy").thresholds())
          .extracting(ThresholdVerdict::result)
          .containsExactly(Result.VIOLATED, Result.HOLDS);
    }
  }

  @Tag("incident")
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "properties: [{name: low, always: SUM < 2 || seconds() < 9.5}]; never",
        "properties: [{name: low, never: SUM >= 2 && seconds() > 9.5}]; never",
        "properties: [{name: low, always: SUM < 2 || seconds() < 9.5 || total('http_server_requests_total') > 999}]; never",
        "properties: [{name: low, always: SUM < 3 && seconds() > 3}]; always",
        "properties: [{name: low, eventually: SUM < 3 && seconds() > 5, within: 2s}]; always",
        "thresholds: {service_threads_busy: [value<2]}; never"
      })
  void rescueHasItsTrueResult(String check, String recovers) {
    Cli cli = new Cli(folder);
    String text = SERVERS.formatted(check.replace("SUM", "sum(gauge('service_threads_busy'))"));
    Cli.Said run = cli.keeping("run", cli.file("turns.yaml", text), "-q", "--no-report");
    assertThat(run.code()).as(run.toString()).isOne();

    Cli.Said said =
        cli.keeping("rescue", "turns", "-q", "--seeds=1", "--from=2s", "--until=3s", "--within=8s");

    assertThat(said.out()).as(said.err()).containsPattern("no remedy .* " + recovers);
  }

  @Test
  void staircaseSeesABriefViolationOfNever() {
    Cli cli = new Cli(folder);
    String check = "properties: [{name: idle, never: max(gauge('service_threads_busy')) > 0}]";

    Cli.Said said =
        cli.keeping(
            "sweep",
            cli.file("turns.yaml", SERVERS.formatted(check)),
            "--set",
            "load.users.rate=1/s,2/s",
            "--down",
            "--seeds=1",
            "-o",
            "json");

    assertThat(OutputOptions.parse(said.out()).at("/down/0/properties/idle/violated").asInt())
        .isOne();
  }
}
