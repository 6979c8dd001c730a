package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** A scenario starts its PostgreSQL only in a run, and in an audit only with permission. */
@EnabledIf("dev.cascade.models.postgres.Postgres#isAvailable")
class AllowedBinariesTest {
  private static final String SCENARIO =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: guarded}
      spec:
        duration: 60s
        topology:
          - {name: db, model: postgres, config: {installedIn: pg}}
          - {name: shop, model: service, config: {threads: 1, queue: {capacity: 9}, endpoints: [{name: buy, path: /buy, cpu: 1ms}]}}
        load:
          - {name: users, executor: constant-arrival-rate, target: shop, path: /buy, rate: 5/s}
      """;

  /** The line that the stand-in installation prints; its set-up then fails with it. */
  private static final String STARTED = "the installation has started";

  @TempDir private Path folder;
  private Cli cli;
  private Path installation;
  private String file;

  @BeforeEach
  void install() throws IOException {
    cli = new Cli(folder);
    installation = Files.createDirectories(folder.resolve("pg")).toRealPath();
    Path bin = Files.createDirectory(installation.resolve("bin"));
    for (String name : List.of("postgres", "initdb", "pg_ctl", "psql", "pg_basebackup")) {
      Path script =
          Files.writeString(bin.resolve(name), "#!/bin/sh\necho " + STARTED + "\nexit 1\n");
      assertThat(script.toFile().setExecutable(true)).isTrue();
    }
    file = cli.file("guarded.yaml", SCENARIO);
  }

  private void assertRefused(Cli.Said said) {
    assertThat(said.code()).as(said.out() + said.err()).isEqualTo(2);
    assertThat(said.err())
        .containsIgnoringWhitespaces(
            "audit starts no Linux program", "--allow-binaries " + installation)
        .doesNotContain(STARTED);
  }

  @Test
  void validateAndPlanStartNothing() {
    for (String command : List.of("validate", "plan")) {
      Cli.Said said = cli.call(command, file);

      assertThat(said.code()).as(said.err()).isZero();
      assertThat(said.out() + said.err()).doesNotContain(STARTED);
    }
    Cli.Said run = cli.keeping("run", file, "--no-report");
    assertThat(run.out() + run.err()).contains(STARTED);
  }

  @Test
  void auditRefusesAnInstallationThatItsCallerHasNotNamed() {
    assertRefused(cli.keeping("audit", file));
    assertRefused(cli.keeping("audit", file, "--baseline", file));
    assertRefused(cli.keeping("audit", file, "--allow-binaries", installation + "/bin"));
  }

  @Test
  void auditStartsANamedInstallationAlsoThroughALink() throws IOException {
    Path link = Files.createSymbolicLink(folder.resolve("current"), installation);

    Cli.Said said = cli.keeping("audit", file, "--allow-binaries", link.toString());

    assertThat(said.out() + said.err()).contains(STARTED);
    assertRefused(cli.keeping("audit", file));
  }

  @Test
  void missingFolderIsAUsageError() {
    Cli.Said said = cli.call("import", file, "--allow-binaries", folder + "/typo");

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.err()).containsIgnoringWhitespaces("/typo) for --allow-binaries");
  }
}
