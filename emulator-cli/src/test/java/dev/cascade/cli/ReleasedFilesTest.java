package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.cascade.cli.process.Models;
import dev.cascade.run.Snapshot;
import dev.cascade.run.Version;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The scenarios of the releases, and folders that they wrote, open unchanged. Each release's {@code
 * crash} is {@link Cli#QUEUE} for 30 s. In 0.1 it sets {@code synRetransmits} to the default of
 * that time; {@code other-history} does not, so it differs today once the host is back. The folders
 * {@code imported-…} have their source and two added values; {@code audit} is of {@code
 * imported-traces}. In ff933897 it is of {@code repository}, which has {@code .cascade/}; {@code
 * imported-metrics} has saved metrics and rows of stacks. In 5932608a the repository has facts, and
 * gave {@code imported-facts}; {@code explored} and {@code drawn-…} are runs of {@code search}.
 */
class ReleasedFilesTest {
  private static final String RELEASES = "dev.cascade.cli.Released#ALL";

  @TempDir private Path folder;

  @Tag("incident") // checks each variant of some 80 files
  @Test
  void scenariosAreValid() throws IOException {
    Map<String, Path> byText = new LinkedHashMap<>();
    List<Integer> counts = new ArrayList<>();
    for (String release : Released.ALL) {
      try (Stream<Path> listed = Files.list(Released.unpack(release, "scenarios", folder))) {
        List<Path> files = listed.toList();
        counts.add(files.size());
        for (Path file : files) {
          byText.putIfAbsent(Files.readString(file), file);
        }
      }
    }

    assertThat(counts).containsExactly(15, 37, 44, 45, 46, 46, 46);
    assertThat(byText.values()).allSatisfy(file -> call("validate", file.toString()));
  }

  @ParameterizedTest
  @FieldSource(RELEASES)
  void runIsQueriedAndExported(String release) throws IOException {
    Path run = Released.unpack(release, "crash", folder);
    String exported = Files.readString(run.resolve("metrics.csv"));
    Files.delete(run.resolve("metrics.csv"));

    call("export", run.toString());

    assertThat(run.resolve("metrics.csv")).content().isEqualTo(exported);
    assertThat(call("query", run.toString(), "sum(total('http_client_requests_total'))"))
        .isEqualTo("130");
  }

  @ParameterizedTest
  @FieldSource(RELEASES)
  void runIsExplainedAndReported(String release) {
    Path run = Released.unpack(release, "crash", folder);

    assertThat(call("why", run.toString(), "quick"))
        .contains("quick was first violated at 26s", "power-cut")
        .doesNotContain("no message leads back");
    assertThat(call("report", run.toString(), "--why", "--messages")).endsWith("report.html");
    assertThat(run.resolve("report.html")).content().contains("CAUSAL CHAIN");
  }

  @ParameterizedTest
  @CsvSource({
    "86c48bbb, It did not recover in the 5s after the fault had ended.",
    "24de5bf0, It did not recover in the 5s after",
    "ff933897, It did not recover in the 5s after",
    "5932608a, It did not recover in the 5s after",
    "b29b13b37, no recovery in the 5s after",
    "e24e2a405, no recovery in the 5s after"
  })
  void reportShowsTheSavedAnswer(String release, String sentence) {
    Path run = Released.unpack(release, "crash", folder);

    call("report", run.toString(), "--no-why");

    assertThat(run.resolve("report.html")).content().contains(sentence);
  }

  @Tag("incident") // starts JVMs
  @ParameterizedTest
  @CsvSource({
    "b488426, 2d238230c63267e3",
    "86c48bbb, d9ccd95aa8372e01",
    "24de5bf0, d9ccd95aa8372e01",
    "ff933897, d9ccd95aa8372e01",
    "5932608a, d9ccd95aa8372e01",
    "b29b13b37, d9ccd95aa8372e01",
    "e24e2a405, d9ccd95aa8372e01"
  })
  void runIsReplayed(String release, String trace) {
    assertThat(call("replay", Released.unpack(release, "crash", folder).toString(), "-q"))
        .contains("30 checkpoints agree, trace " + trace);
  }

  @ParameterizedTest
  @CsvSource({
    "why, quick",
    "report, --why",
    "report, --messages",
    "rescue, --quiet",
    "shrink, SMALLER"
  })
  void anotherHistoryIsNotExplained(String command, String argument) {
    Path run = Released.unpack(Released.FIRST, "other-history", folder);
    Path smaller = folder.resolve("smaller.yaml");

    Cli.Said said =
        new Cli(folder)
            .call(command, run.toString(), argument.replace("SMALLER", smaller.toString()));

    assertThat(said.code()).as(said.toString()).isEqualTo(1);
    assertThat(said.out()).isEmpty();
    assertThat(said.err())
        .contains("another history", "made by     0.1.0-SNAPSHOT\n", "this build  " + Version.of())
        .doesNotContain("changed");
    assertThat(run.resolve("report.html")).doesNotExist();
    assertThat(run.resolve("messages.svg")).doesNotExist();
    assertThat(smaller).doesNotExist();
  }

  @Test
  void plainReportOfAnotherHistoryLeavesOutTheExplanation() {
    Path run = Released.unpack(Released.FIRST, "other-history", folder);

    Cli.Said said = new Cli(folder).call("report", run.toString());

    assertThat(said.code()).isZero();
    assertThat(said.err()).contains("another history", "The page explains no violation.");
    assertThat(run.resolve("report.html"))
        .content()
        .contains("quick")
        .doesNotContain("CAUSAL CHAIN");
  }

  @Tag("incident") // starts three JVMs
  @Tag("long")
  @Test
  void replayOfAnotherHistoryNamesTheBuildsAndNoEdit() {
    Path run = Released.unpack(Released.FIRST, "other-history", folder);

    Cli.Said said = new Cli(folder).call("replay", run.toString(), "-q");

    assertThat(said.code()).isEqualTo(1);
    assertThat(said.out())
        .contains("differs  between 25s and 26s", "made by 0.1.0-SNAPSHOT, this is " + Version.of())
        .doesNotContain("changed");
  }

  @ParameterizedTest
  @CsvSource({"imported-manifests, threads: 32", "imported-traces, guessed-threads: 4"})
  void importedScenarioRunsWithItsValues(String name, String value) {
    Path file = Released.unpack(Released.THIRD, name, folder).resolve("scenario.yaml");
    Cli cli = new Cli(folder);

    Cli.Said said = cli.keeping("run", file.toString(), "--duration", "30s", "--no-report");

    assertThat(said.code()).as(said.toString()).isZero();
    assertThat(cli.runs().resolve(name + "/latest/scenario.yaml"))
        .content()
        .contains(value, "rate: 3/s");
  }

  @Tag("incident") // checks the scenario by a run
  @ParameterizedTest
  @CsvSource({"imported-manifests, manifests.yaml", "imported-traces, traces.json"})
  void storedValuesFitANewImport(String name, String source) throws IOException {
    Path imported = Released.unpack(Released.THIRD, name, folder);
    String values = Files.readString(imported.resolve("values.yaml"));

    call("import", imported.resolve(source).toString(), "--out", imported.toString(), "--force");

    assertThat(imported.resolve("values.yaml")).hasContent(values);
  }

  @Test
  void findingOfAnAuditRepeatsAndItsRemedyEndsIt() {
    Path audit = Released.unpack(Released.THIRD, "audit", folder);
    String finding = audit.resolve("finding-1.yaml").toString();
    String remedy = audit.resolve("remedy-1.yaml").toString();
    Cli cli = new Cli(folder);

    Cli.Said repeated = cli.keeping("run", finding, "--no-report", "--no-causes");
    Cli.Said cured = cli.keeping("run", finding, "--values", remedy, "--no-report", "--no-causes");

    assertThat(repeated.out()).contains("outage reproduced, as expected");
    assertThat(cured.code()).as(cured.toString()).isEqualTo(1);
  }

  /** The audited home page calls nothing; with a call it fails whenever {@code cart} does. */
  @Tag("incident") // whole audits
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[] | 0 | nothing is new or worse",
        "[{name: badge, target: cart, path: /add}] | 1 | new or worse than in the baseline"
      })
  void auditJsonServesAsBaseline(String calls, int code, String words) {
    Path system = Released.unpack(Released.THIRD, "imported-traces", folder);
    Path baseline = Released.unpack(Released.THIRD, "audit", folder).resolve("audit.json");

    Cli.Said said =
        new Cli(folder)
            .keeping(
                "audit",
                system.resolve("scenario.yaml").toString(),
                "--set",
                "topology.web.endpoints.home.calls=" + calls,
                "--baseline",
                baseline.toString(),
                "--remedies",
                "0");

    assertThat(said.code()).as(said.toString()).isEqualTo(code);
    assertThat(said.out()).containsIgnoringWhitespaces(words);
  }

  @Test
  void scenarioWithOwnStacksRuns() {
    Path file =
        Released.unpack(Released.FOURTH, "imported-metrics", folder).resolve("scenario.yaml");

    Cli.Said said =
        new Cli(folder).keeping("run", file.toString(), "--duration", "30s", "--no-report");

    assertThat(said.code()).as(said.toString()).isZero();
  }

  @Tag("incident") // checks the scenario by a run
  @Test
  void savedMetricsAndRowsOfStacksImportAgain() {
    Path stored = Released.unpack(Released.FOURTH, "imported-metrics", folder);
    Path out = folder.resolve("again");

    call(
        "import",
        stored.resolve("compose.yaml").toString(),
        stored.resolve("metrics.json").toString(),
        "--stacks",
        stored.resolve("stacks.yaml").toString(),
        "--out",
        out.toString());

    assertThat(List.of(stored, out))
        .allSatisfy(
            one ->
                assertThat(one.resolve("scenario.yaml"))
                    .content()
                    .contains(
                        "preset: our-spring", "threads: 37", "path: /checkout, rate: 9.13/s"));
  }

  @Tag("incident") // a whole audit
  @Test
  void auditReadsTheFilesOfDotCascade() throws IOException {
    Path repository = Released.unpack(Released.FOURTH, "repository", folder);
    Cli cli = new Cli(folder);

    Cli.Said said =
        cli.keeping(
            "audit",
            repository.toString(),
            "--remedies",
            "0",
            "--budget",
            "30",
            "--today",
            "2027-01-01");

    assertThat(said.out()).as(said.toString()).contains("needed/db (until 2027-03-31)");
    try (Stream<Path> files = Files.walk(cli.runs())) {
      assertThat(files.filter(file -> file.endsWith("finding-1.yaml")).findFirst().orElseThrow())
          .content()
          .contains("rate: 3/s");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {Released.FOURTH, Released.FIFTH})
  void findingOfARepositoryRepeats(String release) {
    Path finding = Released.unpack(release, "audit", folder).resolve("finding-1.yaml");

    assertThat(
            new Cli(folder).keeping("run", finding.toString(), "--no-report", "--no-causes").out())
        .contains("outage reproduced, as expected");
  }

  @Test
  void factsGiveTheSameSystem() {
    Path stored = Released.unpack(Released.FIFTH, "imported-facts", folder);
    Path repository = Released.unpack(Released.FIFTH, "repository", folder);
    Path again = folder.resolve("imported-facts");

    call("import", repository.toString(), "--out", again.toString());

    assertThat(read(again.resolve("scenario.yaml")).hash())
        .isEqualTo(read(stored.resolve("scenario.yaml")).hash());
  }

  @ParameterizedTest
  @CsvSource({
    "drawn-crashes, 1, e82987685e2478a8",
    "drawn-partitions, 1, 6af68a75d0bb7862",
    "drawn-passing, 0, 52ddf3bc44705877"
  })
  void drawnFaultsGiveTheSameHistory(String name, int code, String trace) {
    Path file = Released.unpack(Released.FIFTH, name, folder).resolve("scenario.yaml");

    Cli.Said said = new Cli(folder).keeping("run", file.toString(), "--no-report", "--no-causes");

    assertThat(said.code()).as(said.toString()).isEqualTo(code);
    assertThat(said.out()).contains(trace);
  }

  @ParameterizedTest
  @ValueSource(strings = {"explored", "drawn-crashes"})
  void runWithDrawnFaultsIsExplained(String name) {
    assertThat(call("why", Released.unpack(Released.FIFTH, name, folder).toString(), "quick"))
        .contains("quick was first violated", "drawn-");
  }

  @ParameterizedTest
  @CsvSource({"explore, scenario.yaml, quick in 1", "run, shrunk.yaml, ✗ quick"})
  void searchAndItsCounterexampleStillViolate(String command, String name, String words) {
    Path file = Released.unpack(Released.FIFTH, "search", folder).resolve(name);

    Cli.Said said = new Cli(folder).keeping(command, file.toString());

    assertThat(said.code()).as(said.toString()).isEqualTo(1);
    assertThat(said.out()).contains(words);
  }

  /** 24de5bf0 had this method, and ff933897 lacked it. */
  @Test
  void snapshotWritesAFolderThatCanBeQueried() throws IOException {
    RunFolder run = RunFolder.at(Released.unpack(Released.THIRD, "crash", folder));
    Scenario scenario = read(run.scenarioFile());
    Snapshot snapshot =
        new Snapshot(30_000_000_000L, run.series().store(), run.series().infos(), run.journal());

    snapshot.write(folder, scenario, "./cascade run queue.yaml");

    assertThat(call("query", folder.toString(), "total('http_client_requests_total')"))
        .isEqualTo("130");
    assertThat(RunFolder.at(folder).journal()).isEqualTo(run.journal());
    assertThatIOException()
        .isThrownBy(() -> snapshot.write(folder.resolve("missing"), scenario, ""));
  }

  private static Scenario read(Path file) {
    return new ScenarioReader(Models.catalog())
        .readToRun(ScenarioSource.file(file), Overrides.set())
        .scenario();
  }

  private String call(String... arguments) {
    Cli.Said said = new Cli(folder).call(arguments);
    assertThat(said.code()).as("%s: %s", String.join(" ", arguments), said).isZero();
    return said.out().strip();
  }
}
