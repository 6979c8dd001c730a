package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Results at a terminal of 24 rows and 80 columns, which shows both streams. */
class OneScreenTest {
  private static final String LONG = "a-name-as-long-as-some-teams-like-their-names-to-be-";

  /** Thirty properties that hold, then thirty that deviate. */
  private static final String CROWDED =
      Cli.QUEUE.replace(
          "  properties:\n",
          "  properties:\n"
              + numbered(30, "    - {name: good-" + LONG + "#, always: 1 < 2}\n")
              + numbered(30, "    - {name: bad-" + LONG + "#, always: 1 > 2}\n"));

  @TempDir private Path folder;
  private final FakeTerminal terminal = new FakeTerminal();

  @AfterEach
  void away() {
    System.clearProperty("cascade.stdout.terminal");
    System.clearProperty("cascade.stderr.terminal");
  }

  private static String numbered(int count, String line) {
    return IntStream.range(0, count)
        .mapToObj(i -> line.replace("#", "" + i))
        .collect(Collectors.joining());
  }

  private String screen(String command, String scenario) {
    System.setProperty("cascade.stdout.terminal", "true");
    System.setProperty("cascade.stderr.terminal", "true");
    Cli cli = new Cli(folder);
    List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
    arguments.addAll(
        List.of(cli.file("s.yaml", scenario), "--no-color", "--out", cli.runs().toString()));
    PrintWriter both = new PrintWriter(terminal, true);
    CascadeMain.execute(both, both, arguments.toArray(String[]::new));
    return terminal.screen();
  }

  /** Checks the size and the end of the screen, and returns its words in one line. */
  private String fitting(String command, String scenario) {
    String screen = screen(command, scenario);
    assertThat(screen.lines().mapToInt(line -> Math.max(1, (line.length() + 79) / 80)).sum())
        .as(screen)
        .isLessThanOrEqualTo(22);
    assertThat(screen.lines().filter(line -> !line.contains(folder.toString())))
        .allMatch(line -> line.length() <= 80);
    assertThat(screen)
        .containsPattern(
            "\n  verdict  .*\n( {11}.*\n)*  (report |results)  \\S+\n(  remedies .*\n)?$");
    String words = screen.replaceAll("\\s+", " ");
    assertThat(words).containsAnyOf("(-v shows all)", "; -v shows more");
    return words;
  }

  @Test
  void impactCauseAndRemedyOutrankSixtyProperties() {
    String words = fitting("run --what-helps --no-why", CROWDED);

    int shown = words.split("✗ bad-", -1).length - 1;
    assertThat(shown).isPositive();
    assertThat(words)
        .contains("`power-cut`", "FIX no-cut: ", "(1 seed)", (30 - shown) + " deviations")
        .doesNotContain("✓ good-", "Trying")
        .endsWith("report.html ");
  }

  @Tag("incident")
  @Test
  void pipeGetsMinorFactsOnlyIfVerbose() {
    String file = "../examples/cookbook/retries.yaml";
    Cli cli = new Cli(folder);
    String plain = cli.keeping("run", file, "--no-report", "--no-why").out();
    String verbose = cli.keeping("run", file, "--no-report", "--no-why", "-v").out();

    assertThat(plain)
        .contains("omitted  1 minor fact (-v shows all)", "TOTAL RESULTS")
        .doesNotContainPattern("\\ds  4 ");
    assertThat(verbose).containsPattern("\\ds  4 ").doesNotContain("omitted");
  }

  @Test
  void eachOutageHasItsTriggerAnArrowFromItToTheHarmAndItsEnd() {
    String scenario =
        """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata: {name: twice}
        spec:
          duration: 4m
          topology:
            - {name: web, model: service, config: {threads: 4, queue: {capacity: 9}, endpoints: [{path: /, calls: [{target: db, path: /, timeout: 500ms}]}]}}
            - {name: db, model: service, config: {threads: 4, queue: {capacity: 9}, endpoints: [{path: /}]}}
          load: [{name: users, executor: constant-arrival-rate, target: web, path: /, rate: 5/s, timeout: 2s}]
          method:
            - {name: cut, at: 30s, action: partition, target: db, duration: 50s}
            - {name: kill, at: 150s, action: crash, target: db/server, duration: 35s}
            - {name: block, at: 170s, action: change-rate, target: users, rate: 0/s}
            - {name: admit, at: 200s, action: change-rate, target: users, rate: 5/s}
          mitigations: [{name: calm, recommended: true, set: {method.cut.duration: 1s}}]
        """;

    String words = fitting("run --no-report --no-causes", scenario);

    assertThat(words)
        .containsPattern(
            "OUTAGE [^←]*←(\\d+) TRIGGER 30s `cut` .* \\1 calls from web to db / time out ←trigger .*END it ends")
        .containsPattern(
            "until none is sent ←(\\d+) TRIGGER 2m30s `kill` .* \\1 calls from web to db / are refused ←trigger")
        // Requests are under way when `block` comes, and the first new one ends within a second.
        .containsPattern(
            "no recovery at 2m5[01]s: .* they succeed from 3m2[01]s, after `admit` FIX try calm")
        .endsWith("--what-helps ");
  }

  @Test
  void arrowsBelongToTheWholeOutageAndItsEndNamesEachRepair() {
    String scenario =
        """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata: {name: worse}
        spec:
          duration: 3m
          topology: [{name: app, model: service, config: {threads: 4, queue: {capacity: 9}, endpoints: [{path: /}]}}]
          load: [{name: users, executor: constant-arrival-rate, target: app, path: /, rate: 9/s, timeout: 1s}]
          method:
            - {name: flaky, at: 30s, action: configure, target: app, set: {endpoints.0.errorRate: 40%}}
            - {name: reboot, at: 60s, action: crash, target: app/server, duration: 20s}
            - {name: one, at: 90s, action: change-rate, target: users, rate: 10/s}
            - {name: two, at: 100s, action: change-rate, target: users, rate: 11/s}
            - {name: three, at: 110s, action: change-rate, target: users, rate: 9/s}
            - {name: mend, at: 120s, action: configure, target: app, set: {endpoints.0.errorRate: 0%}}
        """;

    assertThat(fitting("run --no-report --no-causes", scenario))
        .containsPattern(
            "all requests fail [^←]* right after `reboot` in all, [^←]* fail [^←A-Z]*←")
        .contains("after `one`, 2 more steps and `mend` those are `two` and `three`");
  }

  @Test
  void aCauseThatBeganAfterItsEffectIsMarked() throws IOException {
    String scenario = Files.readString(Path.of("../examples/cookbook/retries.yaml"));

    // The pause makes the first time-outs, and the retries fill the threads only after it.
    assertThat(fitting("run --no-report --no-causes --no-why", scenario))
        .containsPattern("time out; later ←(\\d+) .* \\1 the threads of api")
        .containsOnlyOnce("later ←");
  }

  @Test
  void aBacklogNearTheLimitOfOneIsNoChance() throws IOException {
    String scenario = Files.readString(Path.of("../examples/cookbook/consumer-lag.yaml"));

    // 14 messages a second exceed the 8 that two consumers take, whatever the seed.
    assertThat(fitting("run --no-report --no-why", scenario))
        .contains("(proved)", "the threads of billing (1 each)")
        .doesNotContain("chance");
  }

  @Test
  void aMissingRecoveryOutranksSixtyProperties() {
    assertThat(fitting("run --no-report --no-why", CROWDED.replace(", duration: 5s}", "}")))
        .contains("with no recovery");
  }

  @Test
  void expectedResultsAreLeftToTheFullOutput() {
    assertThat(fitting("run --no-report --no-why --no-causes", Cli.QUEUE))
        .containsSubsequence("SLOW", "TRIGGER", "`power-cut`", "(not tested)", "END")
        .doesNotContain("✓", "✗", "release");
  }

  @ParameterizedTest
  @ValueSource(strings = {"compare", "run --seeds 1..2"})
  void batchCountsItsDeviationsAndErasesItsProgress(String command) {
    assertThat(fitting(command + " --no-report", CROWDED))
        .contains("bad-" + LONG + "0", "unmet expectations", "verdict fail")
        .doesNotContain("runs done");
    assertThat(terminal.screens()).anyMatch(screen -> screen.contains("runs done"));
  }

  @Test
  void lastOfManyExperimentsIsShownIfItFails() {
    String scenario =
        Cli.QUEUE.substring(0, Cli.QUEUE.indexOf("  method:")).replace("60s", "10s")
            + "  properties: [{name: fine, always: 1 < 2}]\n  experiments:\n"
            + numbered(12, "    - {name: " + LONG + "#}\n")
            + "    - {name: odd, expect: {fine: violated}}\n";

    assertThat(fitting("run --no-report", scenario)).contains("odd, fine:", "passed experiments");
  }

  @Test
  void inconclusiveRunNamesItsMissedFault() {
    String scenario =
        Cli.QUEUE.replace(
            "  properties:",
            "    - {name: slow-disk, at: 22s, action: disk, target: shop, latency: 1s}\n  properties:");

    assertThat(fitting("run --no-report --no-causes", scenario))
        .contains("`slow-disk` at 22s", "verdict inconclusive");
  }

  @Test
  void auditErasesItsProgress() {
    assertThat(fitting("audit --budget 10 --remedies 0", Cli.QUEUE))
        .doesNotContain("at most 10 runs")
        .endsWith("audit.html ");
    assertThat(terminal.screens()).anyMatch(screen -> screen.contains("of at most 10 runs"));
  }

  @Test
  void verboseRunHasTheTotalsWithOneRateOfDrops() {
    String screen = screen("run -v --no-report --no-causes", Cli.QUEUE);

    assertThat(screen)
        .contains("TOTAL RESULTS", "WORK BY OUTCOME")
        .containsPattern(
            "(?s)messages_dropped_total\\.+: (\\d+  [\\d.]+/s).*messages_dropped\\.+: \\1;");
  }
}
