package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.text.Table;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Command;

/** Help, {@code explain}, {@code plan} and verdicts answer a newcomer, within 80 columns. */
class ReadableOutputTest {
  @TempDir private Path folder;

  private Cli.Said call(String command) {
    return new Cli(folder).call(command.split(" "));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--help",
        "init --help",
        "story --help",
        "explain",
        "explain faults",
        "explain actions",
        "explain service",
        "plan ../config/scenarios/three-services.yaml"
      })
  void fitsEightyColumns(String command) {
    Cli.Said said = call(command);

    assertThat(said.code()).as(said.err()).isZero();
    assertThat(said.out().lines()).allSatisfy(line -> assertThat(line).hasSizeLessThan(81));
  }

  @Test
  void helpPutsEveryCommandInOneGroup() {
    String help = call("--help").out();
    List<String> listed =
        help.lines()
            .filter(line -> line.matches("  [a-z]+  +[A-Z].*\\."))
            .map(line -> line.strip().replaceFirst(" .*", ""))
            .toList();

    assertThat(listed)
        .as("the commands in CommandOverview")
        .startsWith("run", "init", "story", "explore")
        .endsWith("import", "audit")
        .containsExactlyInAnyOrderElementsOf(
            CascadeMain.COMMANDS.stream()
                .map(type -> Objects.requireNonNull(type.getAnnotation(Command.class)))
                .filter(command -> !command.hidden())
                .map(Command::name)
                .toList());
    assertThat(help.lines().filter(line -> line.startsWith("  ./cascade "))).hasSize(3);
    assertThat(call("help").out()).isEqualTo(help);
    assertThat(call("help run").out()).contains("--what-helps").doesNotContain("Start here");
  }

  @Test
  void explainGivesTheKeysOfEachFault() {
    assertThat(call("explain faults").out())
        .containsPattern("crash\\R +keys: target, duration\\R")
        .doesNotContain("a mapping");
  }

  @ParameterizedTest
  @CsvSource({
    "method.target, that the step acts on",
    "rollbacks.target.zones, Zones to which the target is limited",
    "method.duration, Also a key of: pause",
    "method.rate, With action: change-rate",
    "method.partition.cut, swallow"
  })
  void explainFindsTheKeysOfAStep(String path, String text) {
    assertThat(call("explain " + path).out()).contains(text);
  }

  @Test
  void explainSuggestsPathsForABareKey() {
    assertThat(call("explain retries").err())
        .contains("load.retries, service.endpoints.calls.retries");
  }

  @Test
  void verdictCountsWhatDeviated() {
    Cli cli = new Cli(folder);
    String properties =
        """
          properties:
            - {name: a, always: seconds() < 10.0}
            - {name: b, always: seconds() < 20.0}
            - {name: c, always: success() > 0%}
            - {name: d, always: seconds() < 10.0, severity: warn}
          expect: {base: {c: violated}}
        """;
    String scenario = Cli.QUEUE.replaceFirst("(?s)  method:.*", "") + properties;
    String reason = "2 properties violated, 1 property held unexpectedly";

    Cli.Said said = cli.keeping("run", cli.file("three.yaml", scenario), "-q", "--no-why");

    assertThat(said.out()).as(said.err()).contains("verdict  fail: " + reason);
    assertThat(cli.runs().resolve("queue/latest/report.html")).content().contains(reason);
  }

  @Test
  void proseWrapsInItsColumnOrBelowAWideRow() {
    Table table = new Table().row("a", "one two three four").row("bb", "five");

    assertThat(table.wrapped("", 14)).isEqualTo("a   one two\n    three four\nbb  five\n");
    assertThat(new Table().row("a-wide-name", "one two").wrapped("", 14))
        .isEqualTo("a-wide-name\n    one two\n");
  }
}
