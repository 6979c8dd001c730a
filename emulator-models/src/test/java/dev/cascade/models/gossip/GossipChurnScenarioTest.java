package dev.cascade.models.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Sampled;
import dev.cascade.models.world.Slow;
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
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the documented results of gossip-churn with a seed not in the documentation's table. */
@Slow
class GossipChurnScenarioTest {
  private static final Path FILE = Path.of("..", "config", "scenarios", "gossip-churn.yaml");

  private static RunResult run(List<String> mitigations) {
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    ScenarioFile file =
        new ScenarioReader(models).read(ScenarioSource.file(FILE), Overrides.set(new String[0]));
    try (Emulation emulation = Emulation.of(file, mitigations, 17)) {
      return emulation.run();
    }
  }

  @Sampled(2)
  @ParameterizedTest(name = "{0}")
  @CsvSource({"base, true", "redeployed-with-new-key, false"})
  void theDeadReturnWhileSomebodyMissedTheirDeathAndOthersForgotThem(
      String variant, boolean doReturn) {
    RunResult result = run(variant.equals("base") ? List.of() : List.of(variant));

    assertThat(result.verdict())
        .as("./cascade run gossip-churn --seed 17, %s", variant)
        .isEqualTo(Verdict.PASS);
    double returned =
        Objects.requireNonNull(result.findings().measurements().get("returned_to_an_agent"));
    // Typically a tenth of the 1,000 dead return; a join processed late is not a return.
    assertThat(returned > 10).as("%s returned", returned).isEqualTo(doReturn);
  }
}
