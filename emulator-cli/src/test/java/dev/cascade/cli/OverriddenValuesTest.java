package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.cli.process.Models;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.testkit.EmulationAssertions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No result is shown for a value that was never run (issue 82). */
class OverriddenValuesTest {
  private static final String SYSTEM =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: till}
      spec:
        duration: 3s
        configuration: {clerks: 2, room: 5}
        topology:
          - {name: till, model: service, config: {threads: $(clerks), queue: {capacity: 3}, endpoints: [{path: /, hold: 5ms}]}}
        load:
          - {name: buyers, executor: constant-arrival-rate, target: till, path: /, rate: 5/s}
        properties:
          - {name: serves, always: "total('http_client_requests_failed') < 1"}
        mitigations:
          - {name: staff, set: {topology.till.threads: 9}}
          - {name: hall, set: {topology.till.queue: {capacity: $(room)}}}
          - {name: both, combine: [staff, hall]}
          - {name: hire, set: {configuration.clerks: 9}}
      """;

  @TempDir private Path folder;

  private Path file(String text) throws IOException {
    return Files.writeString(folder.resolve("till.yaml"), text);
  }

  private Cli.Said cascade(String text, String command, String options) throws IOException {
    return new Cli(folder)
        .keeping(
            Stream.concat(
                    Stream.of(command, file(text).toString()), Stream.of(options.split(" ", -1)))
                .toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource({
    "topology.till.threads, staff, true",
    "spec.topology.0.config.threads, staff, true",
    "configuration.clerks, staff, true",
    "configuration.clerks, hire, true",
    "topology.till.queue.capacity, both, true",
    "topology.till.threads, hire, false",
    "topology.till.threads, hall, false",
    "configuration.room, hall, false"
  })
  void findsAnOverrideByItsEffect(String path, String mitigation, boolean isLost)
      throws IOException {
    ScenarioFile file = new ScenarioReader(Models.catalog()).read(file(SYSTEM));

    assertThat(file.overridden(List.of(path + "=4"), null, List.of(mitigation)))
        .hasSize(isLost ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "sweep | --set topology.till.threads=1,2 --mitigation staff | 2 | mitigation (staff) overrides",
        "sweep | --set configuration.clerks=1,2 --set topology.till.threads=3,4 | 2 | No setting uses this value",
        "sweep | --set topology.till.threads=1,2 --set topology.till.threads=1,3 | 2 | later value",
        "sweep | --set seed=1,2 | 2 | Maybe use --seeds",
        "sensitivity | --vary topology.till.threads=4 --mitigation staff --seeds 1 | 0 | cannot be: The mitigation (staff)",
        "run | --set topology.till.threads=1 --mitigation staff --no-report | 0 | warning: The mitigation (staff)"
      })
  void commandNamesTheOverride(String command, String options, int code, String words)
      throws IOException {
    Cli.Said said = cascade(SYSTEM, command, options);

    assertThat(said.out() + said.err()).containsIgnoringWhitespaces(words);
    assertThat(said.code()).isEqualTo(code);
  }

  @Test
  void runWarnsOfAnExperimentsOverride() throws IOException {
    String experiments = "  experiments: [{name: rush, set: {load.buyers.rate: 9/s}}]\n";

    assertThat(cascade(SYSTEM + experiments, "run", "--set load.buyers.rate=1/s --no-report").err())
        .containsIgnoringWhitespaces("The experiment (rush) overrides");
  }

  @Test
  void tippingPointRefusesAnOverriddenRange() throws IOException {
    ScenarioFile file = new ScenarioReader(Models.catalog()).read(file(SYSTEM));

    assertThatThrownBy(
            () ->
                EmulationAssertions.assertThat(Emulation.of(file, List.of("staff"), 1))
                    .tipsOver("serves", "topology.till.threads=1..8"))
        .hasMessageContaining("mitigation (staff) overrides");
  }
}
