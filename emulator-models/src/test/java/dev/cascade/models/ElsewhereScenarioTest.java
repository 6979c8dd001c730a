package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Emulation;
import dev.cascade.run.EmulationFactory;
import dev.cascade.run.Jvms;
import dev.cascade.run.RunResult;
import dev.cascade.run.RunTask;
import dev.cascade.run.remote.ResultFormat;
import dev.cascade.scenario.Mitigation;
import dev.cascade.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each scenario leaves the same files wherever it runs: here, in another JVM to which it is sent as
 * bytes, or with two thirds of its hosts in other JVMs. Those are threads here, but everything that
 * crosses is written and read as between JVMs.
 */
@Tag("incident")
class ElsewhereScenarioTest {
  private static final EmulationFactory OTHER_JVM = EmulationFactory.load();

  @TempDir private Path runs;

  /** With -Pfull all scenarios; else a sample. */
  static List<String> files() throws IOException {
    if (!Boolean.getBoolean("cascade.full")) {
      return List.of("lost-orders.yaml", "journald-restart.yaml");
    }
    try (Stream<Path> files = Files.list(ShippedScenariosScenarioTest.FOLDER)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("files")
  void leavesTheSameFiles(String name) throws IOException {
    ScenarioFile file = read(name);
    List<String> first = file.mitigations().stream().map(Mitigation::name).limit(1).toList();
    RunResult here = Emulation.of(file, first, 7).run();
    Map<String, String> files = RunFiles.of(here, runs);

    assertSame(here, files, sent(Emulation.of(file, first, 7)));
    RunResult shared = Emulation.of(file, first, 7).jvms(Jvms.threads(2)).run();
    assertThat(Objects.requireNonNull(shared.recording().teamwork()).members()).hasSize(3);
    assertThat(shared.end().failure()).isNull();
    assertSame(here, files, shared);
  }

  @Test
  void leavesTheSameFilesIfMitigationsWereMergedBefore() throws IOException {
    Emulation emulation =
        Emulation.of(read("retry-storm.yaml").scenario(List.of("retry-budget")).seed(8));
    RunResult elsewhere = sent(emulation);
    RunResult here = emulation.run();

    assertSame(here, RunFiles.of(here, runs), elsewhere);
    assertThat(elsewhere.recording().events()).isEqualTo(here.recording().events());
  }

  private static ScenarioFile read(String name) {
    return ShippedScenariosScenarioTest.read(ShippedScenariosScenarioTest.FOLDER.resolve(name));
  }

  /** Runs the task as another JVM would deserialize it, then deserializes the result. */
  private static RunResult sent(Emulation emulation) throws IOException {
    RunTask task = emulation.task();
    byte[] answer = ResultFormat.write(OTHER_JVM.emulation(RunTask.read(task.write())).run());
    return ResultFormat.read(answer, emulation.scenario(), task.options());
  }

  private void assertSame(RunResult here, Map<String, String> files, RunResult elsewhere)
      throws IOException {
    assertThat(RunFiles.of(elsewhere, runs)).isEqualTo(files);
    assertThat(elsewhere.recording().requests()).isEqualTo(here.recording().requests());
  }
}
