package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * The scenarios of the releases, and run folders that they wrote, open unchanged. Each release's
 * {@code crash} is {@link Cli#QUEUE} for 30 s. In 0.1 it sets {@code synRetransmits} to the default
 * of that time; {@code other-history} does not, so it differs today once the host is back.
 */
class ReleasedFilesTest {
  private static final String RELEASES = "dev.cascade.cli.Released#ALL";

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"b488426, 15", "86c48bbb, 37"})
  void scenariosAreValid(String release, int count) throws IOException {
    try (Stream<Path> files = Files.list(Released.unpack(release, "scenarios", folder))) {
      assertThat(files).hasSize(count).allSatisfy(file -> call("validate", file.toString()));
    }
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
        .doesNotContain("not in the causal chain");
    assertThat(call("report", run.toString(), "--why", "--messages")).endsWith("report.html");
    assertThat(run.resolve("report.html")).content().contains("CAUSAL CHAIN");
  }

  @Test
  void reportShowsTheSavedAnswer() {
    Path run = Released.unpack(Released.SECOND, "crash", folder);

    call("report", run.toString(), "--no-why");

    assertThat(run.resolve("report.html"))
        .content()
        .contains("It did not recover in the 5s after the fault had ended.");
  }

  @ParameterizedTest
  @CsvSource({"b488426, 2d238230c63267e3", "86c48bbb, d9ccd95aa8372e01"})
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
  @Test
  void replayOfAnotherHistoryNamesTheBuildsAndNoEdit() {
    Path run = Released.unpack(Released.FIRST, "other-history", folder);

    Cli.Said said = new Cli(folder).call("replay", run.toString(), "-q");

    assertThat(said.code()).isEqualTo(1);
    assertThat(said.out())
        .contains("differs  between 25s and 26s", "made by 0.1.0-SNAPSHOT, this is " + Version.of())
        .doesNotContain("changed");
  }

  private String call(String... arguments) {
    Cli.Said said = new Cli(folder).call(arguments);
    assertThat(said.code()).as("%s: %s", String.join(" ", arguments), said).isZero();
    return said.out().strip();
  }
}
