package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run's page draws both sides of a race without being asked. */
class RaceReportTest {
  @TempDir private Path folder;

  private Path run(String scenario, String seed, String duration) {
    Cli cli = new Cli(folder);
    String file = Path.of("..", "config", "scenarios", scenario + ".yaml").toString();
    cli.keeping(
        "run", file, "--seed", seed, "--duration", duration, "--no-metric-files", "--no-causes");
    return cli.runs().resolve(scenario).resolve("latest");
  }

  @Tag("incident")
  @Test
  void drawsTheWriteBetweenTwoReads() {
    Path run = run("torn-classifier", "1", "185s");

    assertThat(run.resolve("report.html"))
        .content()
        .contains("read-overlapped-write", "check: Read[", "caused the violation is not tested")
        .containsPattern("rival[^>]*>job-\\d: Truncate")
        .containsPattern("violated from[^<]*</title>\\s*<line[^>]*></line>\\s*<circle");
  }

  @Tag("incident")
  @Test
  void drawsTheVersionThatACommitOverwrites() {
    Path run = run("lost-update", "4", "130s");

    assertThat(run.resolve("messages.svg"))
        .content()
        .contains("version-decreased", "sparta_allocation_version=", "arrow led rival")
        .doesNotContain("Ping[");
  }
}
