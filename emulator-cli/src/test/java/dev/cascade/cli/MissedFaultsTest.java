package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.run.result.RunJson;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The output for a fault that reaches nothing, and for a bound without a unit. */
class MissedFaultsTest {

  private static final String FILE =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: missed}
      spec:
        duration: 5s
        topology: [{name: shop, model: service, config: {threads: 2, queue: {capacity: 2}, endpoints: [{path: /}]}}]
        load: [{name: users, executor: constant-arrival-rate, target: shop, path: /, rate: 5/s}]
        method: [{name: slow-disk, at: 1s, action: disk, target: shop, latency: 1s}]
        thresholds: {http_client_request_duration_seconds: ["p(95)<500"]}
      """;

  private Cli cli;
  private String file;

  @BeforeEach
  void writeFile(@TempDir Path folder) {
    cli = new Cli(folder);
    file = cli.file("missed.yaml", FILE);
  }

  @Test
  void validateWarnsAndSucceeds() {
    Cli.Said said = cli.call("validate", file);

    assertThat(said.code()).isZero();
    assertThat(said.out()).contains("warning: The fault (slow-disk) cannot", "Maybe p(95)<500ms");
  }

  @Test
  void runIsInconclusiveAndSaysWhy() {
    Cli.Said said = cli.keeping("run", file);

    assertThat(said.code()).isEqualTo(ExitCode.INCONCLUSIVE.code);
    assertThat(said.out())
        .contains("verdict  inconclusive: the fault slow-disk reached nothing", "p(95)<500s");
    assertThat(said.err()).contains("p(95)<500ms");
    assertThat(cli.keeping("run", file, "--set", "method.slow-disk.optional=true").code()).isZero();
  }

  @Test
  void runFolderHasTheFacts() throws IOException {
    JsonNode json = RunJson.MAPPER.readTree(cli.keeping("run", file, "-q", "-o", "json").out());
    Path folder = Path.of(json.path("runFolder").asText());
    JsonNode fault = json.path("missedFaults").path(0);

    assertThat(fault.path("step").asText()).isEqualTo("slow-disk");
    assertThat(fault.path("atSeconds").asDouble()).isEqualTo(1);
    assertThat(
            RunJson.MAPPER.readTree(folder.resolve("results.json").toFile()).path("missedFaults"))
        .containsExactly(fault);
    assertThat(folder.resolve("junit.xml"))
        .content()
        .contains("tests=\"2\" failures=\"0\" skipped=\"2\"", "name=\"fault: slow-disk\"");
    assertThat(folder.resolve("report.html")).content().contains("slow-disk reached nothing");
  }

  @Test
  void sweepWarnsOnceOfTheFault() {
    Cli.Said said =
        cli.keeping("sweep", file, "--set", "topology.shop.threads=2,3", "--seeds", "2");

    assertThat(said.err()).containsOnlyOnce("warning: The fault `slow-disk` reached nothing");
  }

  @Test
  void comparisonOverSeedsIsInconclusive() {
    Cli.Said said = cli.keeping("compare", file, "--seeds", "1..2", "-q");

    assertThat(said.code()).isEqualTo(ExitCode.INCONCLUSIVE.code);
    assertThat(said.out()).contains("the fault slow-disk reached nothing in 2 of 2 runs");
  }
}
