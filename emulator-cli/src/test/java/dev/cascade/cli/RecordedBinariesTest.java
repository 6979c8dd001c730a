package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.cli.process.Models;
import dev.cascade.run.Emulation;
import dev.cascade.run.EmulationFactory;
import dev.cascade.run.RunTask;
import dev.cascade.run.folder.HistoryCheck;
import dev.cascade.run.folder.OtherBinaries;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** A run records its binaries, and a repeat names others. Scripts stand for PostgreSQL. */
@EnabledIf("dev.cascade.models.postgres.Postgres#isAvailable")
@Tag("incident")
class RecordedBinariesTest {
  private static final String SCENARIO =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: recorded}
      spec:
        duration: 5s
        topology:
          - {name: db, model: postgres, config: {installedIn: current}}
      """;

  private static final String SERVER = "echo database system is ready to accept connections; ";
  private static final String OTHER = "The run was made with other binaries: ";

  @TempDir private Path folder;
  private Cli cli;
  private Path server;
  private RunFolder run;

  @BeforeEach
  void run() throws IOException {
    cli = new Cli(folder);
    server = install("15");
    Cli.Said said = cli.keeping("run", cli.file("recorded.yaml", SCENARIO), "--no-report");
    assertThat(said.code()).as(said.out() + said.err()).isZero();
    run = RunFolder.at(cli.runs().resolve("recorded/latest"));
  }

  /** Makes an installation the current one, and returns its server. */
  private Path install(String name) throws IOException {
    Path bin = Files.createDirectories(folder.resolve(name + "/bin")).toRealPath();
    Files.deleteIfExists(folder.resolve("current"));
    Files.createSymbolicLink(folder.resolve("current"), bin.getParent());
    script(bin.resolve("initdb"), "mkdir $PGDATA");
    script(bin.resolve("pg_ctl"), "");
    script(bin.resolve("psql"), "");
    script(bin.resolve("pg_basebackup"), "");
    return script(bin.resolve("postgres"), SERVER + "sleep 99");
  }

  private static Path script(Path file, String text) throws IOException {
    assertThat(Files.writeString(file, "#!/bin/sh\n" + text + "\n").toFile().setExecutable(true))
        .isTrue();
    return file;
  }

  private Scenario scenario() {
    return new ScenarioReader(Models.catalog())
        .read(ScenarioSource.file(run.scenarioFile()), Overrides.NONE)
        .scenario();
  }

  private static String sha256(Path file) throws Exception {
    return HexFormat.of()
        .formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
  }

  @Test
  void runRecordsTheProgramsAndLibrariesOfItsServerAndItsSetUp() throws Exception {
    Path initdb = server.resolveSibling("initdb");
    Path shell = Path.of("/bin/sh").toRealPath();

    assertThat(run.about().binaries())
        .containsEntry(server.toString(), sha256(server))
        .containsEntry(initdb.toString(), sha256(initdb))
        .containsEntry(shell.toString(), sha256(shell));
    assertThat(run.about().binaries().keySet())
        .anyMatch(path -> path.endsWith("/libc.so.6"))
        .doesNotContain("/etc/ld.so.cache");
    assertThat(OtherBinaries.of(run, scenario())).isEmpty();
  }

  @Test
  void replayNamesAChangedBinaryAlsoIfTheHistoryIsTheSame() throws IOException {
    script(server, SERVER + "sleep 99 # patched");

    Cli.Said said = cli.call("replay", run.path().toString());

    assertThat(said.code()).as(said.out() + said.err()).isZero();
    assertThat(said.out()).containsIgnoringWhitespaces(OTHER + server + " has changed");
  }

  @Test
  void repeatWithAnotherHistoryNamesTheOtherInstallation() throws IOException {
    Path newer = script(install("18"), SERVER + "sleep 2");

    assertThatThrownBy(() -> HistoryCheck.require(run, scenario()))
        .hasMessageContaining(OTHER + "it used %s, and now that is %s.".formatted(server, newer));
  }

  @Test
  void jvmWithOtherBinariesTakesNoRun() throws IOException {
    RunTask task = Emulation.of(scenario()).task();
    script(server, SERVER + "sleep 99 # patched");

    assertThatThrownBy(() -> EmulationFactory.load().emulation(task))
        .hasMessageContainingAll("differs in this JVM", server.toString());
  }
}
