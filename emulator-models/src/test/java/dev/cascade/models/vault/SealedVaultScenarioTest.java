package dev.cascade.models.vault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Emulation;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scenario sealed-vault ends as its file says. */
@Tag("incident")
class SealedVaultScenarioTest {
  private static final Path FILE = Path.of("..", "config", "scenarios", "sealed-vault.yaml");

  @ParameterizedTest
  @ValueSource(strings = {"base", "retry"})
  void onlyAVaultThatSealsItselfNeedsPeople(String variant) {
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    ScenarioFile file =
        new ScenarioReader(models).read(ScenarioSource.file(FILE), Overrides.set(new String[0]));
    List<String> mitigations = variant.equals("base") ? List.of() : List.of(variant);
    try (Emulation emulation = Emulation.of(file, mitigations, 17)) {
      RunResult result = emulation.run();

      assertThat(result.verdict())
          .as("./cascade run sealed-vault --seed 17, %s", variant)
          .isEqualTo(Verdict.PASS);
    }
  }
}
