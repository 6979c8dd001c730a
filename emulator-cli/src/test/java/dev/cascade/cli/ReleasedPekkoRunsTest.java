package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Folders that release 0.7 wrote for two Pekko nodes open. Those of {@code unisolated} had {@code
 * isolated: false}; {@code lib} has the application.
 */
class ReleasedPekkoRunsTest {
  private static final String RELEASE = "e24e2a405-pekko";

  @TempDir private Path folder;

  private String call(String... arguments) {
    Cli.Said said = new Cli(folder).call(arguments);
    assertThat(said.code()).as(said.toString()).isZero();
    return said.out().strip();
  }

  @ParameterizedTest
  @ValueSource(strings = {"isolated", "unisolated"})
  void runIsQueriedExportedAndReported(String name) throws IOException {
    Path run = Released.unpack(RELEASE, name, folder);
    String exported = Files.readString(run.resolve("metrics.csv"));
    Files.delete(run.resolve("metrics.csv"));

    call("export", run.toString());
    call("report", run.toString());

    assertThat(run.resolve("metrics.csv")).content().isEqualTo(exported);
    assertThat(run.resolve("report.html")).content().contains("noticed-at-once", "power-cut");
    assertThat(call("query", run.toString(), "max(gauge('pekko_members_up'))")).isEqualTo("1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"replay", "run"})
  void unisolatedNodesAreRefusedWithTheirUpgradeStep(String command) {
    Path run = Released.unpack(RELEASE, "unisolated", folder);
    Path subject = command.equals("run") ? run.resolve("scenario.yaml") : run;

    Cli.Said said = new Cli(folder).call(command, subject.toString());

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.out() + said.err())
        .contains("scenario.yaml:8:")
        .containsIgnoringWhitespaces("removed in release 0.8. Leave out \"isolated: false\"")
        .doesNotContain("--models");
  }

  @Test
  void allowedMethodsAreRefusedToo() throws IOException {
    Path file = Released.unpack(RELEASE, "unisolated", folder).resolve("scenario.yaml");
    Files.writeString(file, Files.readString(file).replace("isolated: false", "allow: [a.B.c]"));

    assertThat(new Cli(folder).call("validate", file.toString()).out())
        .containsIgnoringWhitespaces("Leave out \"allow\"");
  }
}
