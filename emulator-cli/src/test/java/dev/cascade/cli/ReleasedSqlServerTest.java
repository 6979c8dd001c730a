package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The folder of a failed test of 0.7, whose database was a SqlServer, opens but does not run. */
class ReleasedSqlServerTest {
  @TempDir private Path folder;
  private Path run;

  @BeforeEach
  void unpack() {
    run = Released.unpack("e24e2a405-sql", "sql", folder).resolve("run");
  }

  @Test
  void isQueriedExportedAndReported() {
    Cli cli = new Cli(folder);

    assertThat(cli.call("query", run.toString(), "total('jvm_starts_total')").out().strip())
        .isEqualTo("1");
    for (String command : new String[] {"export", "report"}) {
      Cli.Said said = cli.call(command, run.toString());

      assertThat(said.code()).as(said.toString()).isZero();
    }
    assertThat(run.resolve("report.html")).content().contains("refused: 23505");
  }

  @Test
  void replayAndRunNameTheUpgrade() throws IOException {
    Path scenario = run.resolve("scenario.yaml");
    Path ownFile =
        Files.writeString(
            folder.resolve("own.yaml"), Files.readString(scenario).replaceAll("jvm-\\w+", "jvm"));

    assertRefused("replay", run);
    assertRefused("run", scenario);
    assertRefused("run", ownFile);
  }

  private void assertRefused(String command, Path argument) {
    Cli.Said said = new Cli(folder).call(command, argument.toString());

    assertThat(said.code()).as(said.toString()).isEqualTo(2);
    assertThat(said.err()).containsIgnoringWhitespaces("write Postgres.named(\"db\") in its place");
  }
}
