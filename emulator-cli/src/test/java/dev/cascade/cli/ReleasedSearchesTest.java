package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * The kept searches and the runs with programs that 0.6 wrote open unchanged. In {@code search},
 * {@code passed} has 40 runs, and {@code failed} found the seed 9, not 1 as a new search would. In
 * {@code programs}, a kill leaves a server's lock behind. That history depends on the JDK, so no
 * test compares its hash.
 */
class ReleasedSearchesTest {
  @TempDir private Path folder;

  @Test
  void keptViolationIsRepeatedFirst() {
    Path search = Released.unpack(Released.SIXTH, "search", folder);

    Cli.Said said =
        new Cli(folder).keeping("explore", search + "/scenario.yaml", "--keep", search + "/failed");

    assertThat(said.code()).as(said.toString()).isEqualTo(1);
    assertThat(said.out()).containsIgnoringWhitespaces("first seed 9");
  }

  @Test
  void keptProgressIsReadAndBeginsAnewForThisBuild() {
    Path search = Released.unpack(Released.SIXTH, "search", folder);

    Cli.Said said =
        new Cli(folder)
            .keeping(
                "explore", search + "/passing.yaml", "--runs", "5", "--keep", search + "/passed");

    assertThat(said.code()).as(said.toString()).isZero();
    assertThat(said.out() + said.err())
        .contains("began anew")
        .doesNotContain("cannot be read", "no earlier search");
  }

  @Test
  void runWithAProgramIsQueriedAndReported() {
    Path programs = Released.unpack(Released.SIXTH, "programs", folder);
    String run = programs + "/run";
    Cli cli = new Cli(folder);

    assertThat(cli.call("query", run, "total('jvm_starts_total')").out().strip()).isEqualTo("12");
    Cli.Said said = cli.call("report", run, "--no-why");

    assertThat(said.code()).as(said.toString()).isZero();
    assertThat(Path.of(run, "report.html")).content().contains("programs recover", "stale lock");
  }

  @Tag("incident")
  @EnabledOnOs(OS.LINUX)
  @Test
  void storedFaultStillStopsTheProgram() {
    Path programs = Released.unpack(Released.SIXTH, "programs", folder);

    Cli.Said said =
        new Cli(folder)
            .keeping(
                "run",
                programs + "/run/scenario.yaml",
                "--models",
                programs + "/lib",
                "--no-report",
                "--no-causes");

    assertThat(said.code()).as(said.toString()).isEqualTo(1);
    assertThat(said.out()).contains("\"programs recover\" is violated", "stale lock");
  }
}
