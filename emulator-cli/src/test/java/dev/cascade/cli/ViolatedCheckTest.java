package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.run.result.RunJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each command treats an actor's assertion as a violation, and explains it. */
class ViolatedCheckTest {
  private static final String LEDGER =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: bank}
      spec:
        duration: 4s
        configuration: {gap: 100ms}
        properties: [{name: quiet, never: "event('update-lost')"}]
        topology:
          - {name: ledger, model: ledger, config: {asserts: true}}
          - {name: tellers, model: ledger, replicas: 3, config: {ledger: ledger, at: 1s, gap: $(gap)}}
      """;

  static final String DRAWING = LEDGER + "  survives: {kinds: [pause, partition]}\n";

  /** Two tellers read the same balance after the pause. */
  private static final String PAUSED =
      LEDGER
          + "  method: [{name: freeze, at: 900ms, action: pause, target: ledger, duration: 250ms}]\n";

  @TempDir private Path folder;
  private Cli cli;

  @BeforeEach
  void prepare() {
    cli = new Cli(folder);
  }

  private static String violated(Cli.Said said) {
    assertThat(said.code()).as(said.out() + said.err()).isEqualTo(ExitCode.DEVIATED.code);
    return said.out();
  }

  @Tag("incident")
  @Test
  void exploreDrawsTheShrunkRun() throws IOException {
    Files.createDirectories(folder.resolve("META-INF/services"));
    String small = folder.resolve("small.yaml").toString();
    JsonNode found =
        RunJson.MAPPER.readTree(
            violated(
                cli.keeping(
                    "explore",
                    cli.file("bank.yaml", DRAWING),
                    "--property",
                    "assertions",
                    "--shrink",
                    small,
                    "--models",
                    folder.toString(),
                    "-q",
                    "-o",
                    "json")));

    Path shrunk = Path.of(found.at("/shrunk/runFolder").asText());
    assertThat(found.at("/shrunk/command").asText()).contains(small, "--models");
    assertThat(Path.of(found.path("messagesDiagram").asText()))
        .hasParent(shrunk)
        .content()
        .contains("pause of ", "assertions is violated");
    assertThat(shrunk.resolve("report.html"))
        .content()
        .contains("Drawn faults", "messages-around", "&lt;b&gt;stale")
        .doesNotContain("<b>stale", "emulation failed");
    for (Cli.Said said :
        List.of(cli.keeping("run", small, "-q"), cli.atTerminal("run", small, "-q"))) {
      assertThat(violated(said))
          .contains(
              "✗ assertions  violated at ", "DRAWN FAULTS", "fail: \"assertions\" is violated")
          .doesNotContain("held", "earlier release");
    }
  }

  @Test
  void keptSearchRepeatsItsFailureFirst() throws IOException {
    String[] command = {
      "explore",
      cli.file("bank.yaml", DRAWING),
      "--keep",
      folder.resolve("kept").toString(),
      "--no-report",
      "-q",
      "-o",
      "json"
    };
    JsonNode first = RunJson.MAPPER.readTree(violated(cli.keeping(command)));
    JsonNode second = RunJson.MAPPER.readTree(violated(cli.keeping(command)));

    assertThat(second.path("runs").asInt()).isOne();
    assertThat(second.at("/rate/runs").asText()).isEqualTo("0");
    assertThat(second.path("command")).isEqualTo(first.path("command"));
  }

  @Tag("incident")
  @Test
  void savedRunIsExplainedDrawnAndShrunk() {
    violated(cli.keeping("run", cli.file("bank.yaml", PAUSED), "-q", "--no-report"));
    Path run = cli.runs().resolve("bank/latest");

    assertThat(cli.call("why", run.toString(), "assertions").out())
        .contains("at 900ms for 250ms", "Write[read=0, value=1]", "handled at 1.1500s");
    assertThat(cli.call("why", run.toString(), "assertions", "-o", "json").out())
        .contains("Balance[value=0]");
    assertThat(cli.call("report", run.toString(), "--messages").code()).isZero();
    assertThat(run.resolve("messages.svg")).content().containsOnlyOnce("class=\"band\"");
    assertThat(
            cli.call("shrink", run.toString(), folder.resolve("small.yaml").toString(), "-q").out())
        .contains("replicas: 3 → 2")
        .doesNotContain("stopped at its limit");
    String cut = folder.resolve("cut.yaml").toString();
    assertThat(cli.call("shrink", run.toString(), cut, "--shrink-runs", "1").out())
        .contains("stopped at its limit");
  }

  @Test
  void commandsOfManyRunsNameTheCheck() {
    String file = cli.file("bank.yaml", PAUSED);

    assertThat(violated(cli.keeping("run", file, "--seeds", "1..2", "-q", "--no-run-folders")))
        .contains("assertions: violated in 2 of 2 runs");
    assertThat(
            violated(
                cli.keeping(
                    "sweep",
                    file,
                    "--set",
                    "configuration.gap=100ms,500ms",
                    "--seeds",
                    "1..1",
                    "-q")))
        .contains("1 run ended by a violation of \"assertions\"");
  }

  @Test
  void auditNamesTheCheck() {
    String shop =
        LEDGER.replace("100ms", "0ms")
            + """
          - {name: shop, model: service, config: {threads: 1, queue: {capacity: 9}, endpoints: [{name: all, path: /, cpu: 1ms}]}}
        load: [{name: users, executor: constant-arrival-rate, target: shop, path: /, rate: 5/s, timeout: 1s}]
      """;

    assertThat(violated(cli.keeping("audit", cli.file("bank.yaml", shop), "-q")))
        .containsIgnoringWhitespaces("a violation of \"assertions\"");
  }

  @Test
  void namedCheckThatNoRunMadeIsInconclusive() {
    String file = cli.file("bank.yaml", DRAWING.replace("pause, ", ""));

    Cli.Said said = cli.keeping("explore", file, "--property", "linearizable", "--runs", "3", "-q");

    assertThat(said.code()).as(said.out() + said.err()).isEqualTo(ExitCode.INCONCLUSIVE.code);
    assertThat(said.out()).contains("No run has checked \"linearizable\"");
  }

  @Test
  void answerBlamesNoLaterStepAndIgnoresADrawnMiss() {
    String text =
        PAUSED
            .replace("asserts: true", "asserts: false")
            .replace("replicas: 3", "replicas: 5")
            .replace(
                "250ms}]",
                "250ms}, {name: later, at: 1250ms, action: pause, target: ledger, duration: 1s}, {name: drawn-1, at: 3s, action: disk, target: tellers-1, latency: 1ms, duration: 100ms, optional: true}]");

    assertThat(
            violated(
                cli.keeping(
                    "run", cli.file("bank.yaml", text), "-q", "--no-report", "--no-causes")))
        .contains("`freeze`")
        .doesNotContain("`later`", "reached nothing");
  }
}
