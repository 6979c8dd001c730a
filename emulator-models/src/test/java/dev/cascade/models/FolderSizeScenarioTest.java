package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.folder.RunFolderWriter;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Extrapolates the folders of scenarios that last hours; {@code .ci/long folders} runs all of them
 * whole.
 */
@Slow
class FolderSizeScenarioTest {
  private static final long BYTES_MAX = 50_000_000;

  /** A run is ended after one of this many parts. */
  private static final int PARTS = 30;

  @ParameterizedTest
  @ValueSource(strings = {"blind.yaml", "rebalance-storm.yaml", "visibility-timeout.yaml"})
  void staysBelow50Megabytes(String name, @TempDir Path runs) {
    Scenario scenario =
        ShippedScenariosScenarioTest.read(
                ShippedScenariosScenarioTest.FOLDER.resolve(name), Overrides.set())
            .scenario();
    try (Emulation emulation = Emulation.of(scenario).start()) {
      emulation.advanceTo(scenario.timing().duration().dividedBy(PARTS)).stop();
      RunResult result = emulation.runToEnd();

      RunFolder folder =
          RunFolderWriter.begin(runs, scenario).finish(result, AnswerSearch.of(result), "");

      assertThat(folder.metricFilesBytes()).isPositive();
      assertThat(PARTS * folder.bytes()).isLessThan(BYTES_MAX);
    }
  }
}
