package dev.cascade.run.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.node.RealClients;
import dev.cascade.node.RealClients.Arrival;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.run.Stage;
import dev.cascade.run.Verdict;
import dev.cascade.run.WriteException;
import dev.cascade.run.result.ResultMapper;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.graph.SystemGraph;
import dev.cascade.text.Masking;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Element;

/** A run folder contains enough to replay and re-evaluate the run. */
class RunFolderTest {
  private static final Instant START = Instant.parse("2025-01-02T03:04:05Z");

  private static final ScenarioFile FILE =
      Stage.file(
          """
          method: [{name: cut, at: 20s, action: crash, target: {name: a, mode: one}, duration: 10s}]
          properties: [{name: heard, always: "sum(rate('pings_total{to=\\"b-1\\"}', '2s')) > 38"}]
          measurements:
            pings: sum(total('pings_total'))
            lost: {expr: sum(total('pings_total')), minus: {method.cut.enabled: false}}
          mitigations: [{name: longer, set: {method.cut.duration: 20s}}]
          expect: {base: {heard: any}, longer: {heard: violated}}
          """);

  @TempDir private Path runs;

  private RunFolder keep(RunResult result) {
    return RunFolderWriter.begin(runs, result.scenario(), START)
        .finish(result, AnswerSearch.of(result), "the command");
  }

  @Test
  void nameHasOnlyCharactersThatTheLocaleCanSpell() {
    String usual = System.setProperty("sun.jnu.encoding", "ANSI_X3.4-1968"); // as with LC_ALL=C
    try {
      assertThat(RunFolderWriter.fileName("plus-tôt")).isEqualTo("plus-t_t");
    } finally {
      System.setProperty("sun.jnu.encoding", usual);
    }
  }

  @Test
  void resultsAreReadAsTheyWereWritten() throws IOException {
    RunResult result = Emulation.of(FILE, List.of("longer"), 77).run();
    RunFolder folder = keep(result);
    Path file = folder.path().resolve("results.json");

    assertThat(RunJson.text(ResultMapper.tree(folder.results()))).isEqualTo(Files.readString(file));
    assertThat(RunJson.text(ResultMapper.tree(folder.about())))
        .isEqualTo(Files.readString(folder.path().resolve("run.json")));
    assertThat(folder.results().answer()).isEqualTo(AnswerSearch.of(result));
    assertThat(folder.results().graph()).isEqualTo(SystemGraph.of(result.scenario()));
    assertThat(folder.journal()).isEqualTo(result.recording().journal());

    Files.writeString(file, Files.readString(file).replace("\"longestViolation\"", "\"other\""));
    assertThatThrownBy(folder::results)
        .isInstanceOf(RunFolderException.class)
        .hasMessageContaining("(longestViolation) is missing");
  }

  @Test
  void runWithAMaskedArrivalIsNotRepeatedWithAnotherPath() throws IOException {
    RunFolder folder = keep(Emulation.of(FILE, List.of(), 77).run());
    Masking.hide("quince-hook-7");
    Path file = writeArrival(folder, "/hooks/quince-hook-7");

    assertThatThrownBy(folder::requireRepeatable).hasMessageContaining("in place of ***");

    Files.writeString(file, Files.readString(file).replace("***", "quince-hook-7"));
    assertThatCode(folder::requireRepeatable).doesNotThrowAnyException();

    writeArrival(folder, "/search/***");
    assertThatCode(folder::requireRepeatable).doesNotThrowAnyException();
  }

  private static Path writeArrival(RunFolder folder, String path) throws IOException {
    StringWriter text = new StringWriter();
    ArrivalsFile.write(
        List.of(new Arrival(1, "users", RealClients.Kind.REQUEST, 1, path, "GET")), text);
    return Files.writeString(folder.path().resolve(ArrivalsFile.NAME), text.toString());
  }

  @Test
  void scenarioOfAFolderRunsByItselfToTheSame() throws IOException {
    RunResult first = Emulation.of(FILE, List.of("longer"), 77).run();
    RunFolder folder = keep(first);

    ScenarioFile kept = Stage.read(Files.readString(folder.scenarioFile()));
    RunResult again = Emulation.of(kept, List.of(), kept.scenario().timing().seed()).run();

    assertThat(again.recording().traceHash()).isEqualTo(first.recording().traceHash());
    assertThat(again.scenario().hash()).isEqualTo(first.scenario().hash());
    assertThat(again.findings().measurements()).isEqualTo(first.findings().measurements());
    assertThat(again.findings().measurements().get("lost")).isNegative();
    assertThat(again.verdict()).isEqualTo(first.verdict()).isEqualTo(Verdict.PASS);
    assertThat(kept.mitigations()).as("merged in").isEmpty();
  }

  @Test
  void scenarioOfTheBaseKeepsItsMitigations() throws IOException {
    RunFolder folder = keep(Stage.run(FILE));

    assertThat(Stage.read(Files.readString(folder.scenarioFile())).mitigations()).hasSize(1);
  }

  @Test
  void runsOfOneSecondGetFoldersOfTheirOwn() {
    RunResult result = Stage.run(FILE);
    RunFolderWriter one = RunFolderWriter.begin(runs, result.scenario(), START);
    RunFolderWriter two = RunFolderWriter.begin(runs, result.scenario(), START);
    Path first = one.finish(result, AnswerSearch.of(result), "").path();
    RunFolderWriter three = RunFolderWriter.begin(runs, result.scenario(), START);

    assertThat(
            List.of(
                first,
                two.finish(result, AnswerSearch.of(result), "").path(),
                three.finish(result, AnswerSearch.of(result), "").path()))
        .extracting(path -> path.getFileName().toString())
        .containsExactly("20250102T030405-s3", "20250102T030405-s3.2", "20250102T030405-s3.3");
    assertThat(RunFolders.list(runs)).hasSize(3);
  }

  @Test
  void folderLooksPartialUntilItIsWhole() throws IOException {
    RunResult result = Stage.run(FILE);
    RunFolderWriter begun = RunFolderWriter.begin(runs, result.scenario(), START);

    Path current = runs.resolve("stage").resolve("current");
    assertThat(current.toRealPath().getFileName().toString()).endsWith(RunFolder.PARTIAL);
    assertThat(RunFolders.list(runs)).isEmpty();

    begun.finish(result, AnswerSearch.of(result), "");
    assertThat(current.toRealPath()).isEqualTo(begun.path().toRealPath());
    assertThat(RunFolders.find(runs, "stage").path()).isEqualTo(begun.path().toRealPath());
  }

  @Test
  void runIsKeptThoughWhatIsMadeOfItGoesWrong() {
    RunResult result = Stage.run(FILE);
    RunFolderWriter begun = RunFolderWriter.begin(runs, result.scenario(), START);

    assertThatThrownBy(
            () ->
                begun.finish(
                    result,
                    AnswerSearch.of(result),
                    "",
                    folder -> {
                      throw new IllegalStateException("the page");
                    }))
        .hasMessage("the page");

    assertThat(RunFolders.find(runs, "stage").results().verdict().word()).isNotEmpty();
    assertThat(RunFolders.list(runs)).hasSize(1);
  }

  @Test
  void mitigationsOfAnyNameHaveAFolder() {
    String name = "a/b: " + "ü".repeat(200);
    ScenarioFile file =
        Stage.file("mitigations: [{name: '%s', set: {duration: 50s}}]".formatted(name));
    Scenario scenario = Emulation.of(file, List.of(name), 3).scenario();

    String folder = RunFolderWriter.begin(runs, scenario, START).path().getFileName().toString();

    assertThat(folder).startsWith("20250102T030405-s3-a_b_ ü").hasSizeLessThan(110);
  }

  /** As Surefire's schema has it: counts, times and types, and the reason as text. */
  @Test
  void buildServersSeeEachPropertyWithItsReason() throws Exception {
    ScenarioFile file =
        Stage.file(
            "properties: [{name: '<a>', always: total('pings_total') < 1}, {name: b, always: total('pings_total') >= 0}]");
    Path xml = keep(Stage.run(file)).path().resolve("junit.xml");

    Element suite =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(xml.toFile())
            .getDocumentElement();

    assertThat(List.of("tests", "errors", "failures", "skipped"))
        .extracting(suite::getAttribute)
        .containsExactly("2", "0", "1", "0");
    Element test = (Element) suite.getElementsByTagName("testcase").item(0);
    assertThat(test.getAttribute("name")).isEqualTo("<a>");
    assertThat(test.getAttribute("time")).isNotEmpty();
    Element failure = (Element) test.getElementsByTagName("failure").item(0);
    assertThat(failure.getAttribute("type")).isNotEmpty();
    assertThat(failure.getTextContent()).isNotEmpty().isEqualTo(failure.getAttribute("message"));
  }

  /** A full disk may show at any file; /dev/full is always full. */
  @Tag("incident")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "metrics.csv",
        "metrics.om",
        "latency.hlog",
        "counts.jsonl.gz",
        "results.json",
        "journal.jsonl",
        "series.bin",
        "run.json",
        "page.html"
      })
  void fullDiskIsNamedAndLeavesNoFolder(String file) throws IOException {
    assumeTrue(Files.exists(Path.of("/dev/full")));
    RunResult result = Stage.run(FILE);
    RunFolderWriter begun = RunFolderWriter.begin(runs, result.scenario(), START);
    Path current = runs.resolve("stage").resolve("current").toRealPath();
    Files.createSymbolicLink(current.resolve(file), Path.of("/dev/full"));

    assertThatThrownBy(
            () ->
                begun.finish(
                    result,
                    AnswerSearch.of(result),
                    "",
                    folder -> {
                      try {
                        Files.writeString(folder.path().resolve("page.html"), "page");
                      } catch (IOException full) {
                        throw new UncheckedIOException(full);
                      }
                    }))
        .isInstanceOf(WriteException.class)
        .hasMessageContaining(begun.path().toString())
        .hasMessageContaining("No space left on device");
    assertThat(runs).isEmptyDirectory();
  }

  @Test
  void discardedRunLeavesNothing() throws IOException {
    RunFolderWriter.begin(runs, FILE.scenario(), START).discard();

    try (var files = Files.list(runs)) {
      assertThat(files).isEmpty();
    }
  }

  @Test
  void discardedRunLeavesTheLinksToTheRunBefore() throws IOException {
    Path before = keep(Stage.run(FILE)).path().toRealPath();

    RunFolderWriter.begin(runs, FILE.scenario(), START).discard();

    assertThat(before.resolveSibling("current").toRealPath()).isEqualTo(before);
    assertThat(before.resolveSibling("latest").toRealPath()).isEqualTo(before);
  }

  @Test
  void newestRunIsFoundWithoutLinks() throws IOException {
    RunResult result = Stage.run(FILE);
    Path newest =
        RunFolderWriter.begin(runs, result.scenario(), START.plusMillis(1))
            .finish(result, AnswerSearch.of(result), "")
            .path()
            .toRealPath();
    keep(result); // began earlier, but has the later name and the younger files
    RunFolderWriter unfinished = RunFolderWriter.begin(runs, result.scenario());
    Path partial = runs.resolve("stage/current").toRealPath();
    Files.writeString(partial.resolve("run.json"), "{}");
    Files.delete(runs.resolve("stage/latest"));
    Files.delete(runs.resolve("stage/current"));

    assertThat(List.of("stage", "stage/latest", runs + "/stage", runs + "/stage/latest"))
        .map(name -> RunFolders.find(runs, name).path())
        .containsOnly(newest);
    assertThat(RunFolders.find(runs, "stage/current").path()).isEqualTo(partial);
    unfinished.discard();
    assertThat(RunFolders.find(runs, "stage/current").path()).isEqualTo(newest);
  }

  @Test
  void fileSystemWithoutLinksKeepsNoOutdatedOne() throws IOException {
    try (var zip = FileSystems.newFileSystem(runs.resolve("a.zip"), Map.of("create", "true"))) {
      Path outdated = Files.createFile(zip.getPath("/latest"));

      RunLink.finished(Files.createDirectory(zip.getPath("/run")));

      assertThat(outdated).doesNotExist();
    }
  }

  /** Tools that copy folders, such as those for a build's artifacts, turn links into folders. */
  @Test
  void linkThatCannotBeReplacedIsNamedAndTheRunStays() throws IOException {
    Path latest = Files.createDirectories(runs.resolve("stage/latest"));
    Files.writeString(latest.resolve("notes"), "");

    assertThatThrownBy(() -> keep(Stage.run(FILE)))
        .isInstanceOf(WriteException.class)
        .hasMessageContaining("The link (%s)", latest);
    assertThat(RunFolders.content(runs.resolve("stage")))
        .extracting(path -> path.getFileName().toString())
        .containsExactly("20250102T030405-s3", "latest");
  }

  @Test
  void whatCannotBeReadIsToldWithWhatToDo() throws IOException {
    RunFolder folder = keep(Stage.run(FILE));
    Path series = folder.path().resolve("series.bin");
    Files.write(series, new byte[7]);
    Files.delete(folder.path().resolve("histories.bin"));
    Files.writeString(folder.path().resolve("results.json"), "{");

    assertThatThrownBy(() -> RunFolders.find(runs, "nobody"))
        .isInstanceOf(RunFolderException.class)
        .hasMessageContaining("There is no run (nobody)");
    assertThatThrownBy(folder::series)
        .isInstanceOf(RunFolderException.class)
        .hasMessageContaining("series.bin")
        .hasMessageContaining("Maybe repeat it with: the command");
    assertThatThrownBy(folder::checkpoints)
        .isInstanceOf(RunFolderException.class)
        .hasMessageContaining("histories.bin) is missing");
    assertThatThrownBy(folder::results)
        .isInstanceOf(RunFolderException.class)
        .hasMessageContaining("results.json");
  }

  @Test
  void placeThatTakesNoFoldersIsTold() throws IOException {
    Path file = Files.writeString(runs.resolve("file"), "");

    assertThatThrownBy(() -> RunFolderWriter.begin(file, FILE.scenario(), START))
        .isInstanceOf(WriteException.class)
        .hasMessageContaining(file.toString())
        .hasMessageContaining("Maybe choose another with --out");
  }
}
