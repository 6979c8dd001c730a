package dev.cascade.models.spartan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.property.Result;
import dev.cascade.run.Emulation;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The race of two services that change their sessions, in the scenario for learning. */
@Tag("incident")
class LostUpdateScenarioTest {
  private static final Path FILE = Path.of("..", "config", "scenarios", "lost-update.yaml");

  private static RunResult run(long seed, String... mitigations) {
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    ScenarioFile file =
        new ScenarioReader(models).read(ScenarioSource.file(FILE), Overrides.set("duration=2m50s"));
    return Emulation.of(file, List.of(mitigations), seed).run();
  }

  private static Result of(RunResult run, String property) {
    return run.findings().properties().stream()
        .filter(verdict -> verdict.name().equals(property))
        .map(verdict -> verdict.result().result())
        .findFirst()
        .orElseThrow();
  }

  /**
   * A pair rolls back with the calculated 0.46: of 10 seeds none does with 0.54^10 = 0.2 %, and all
   * do with 0.04 %; where no version falls nobody leaves the ring, and where one falls all do.
   */
  @Test
  void aVersionFallsInSomeRunsAndThenTheRingBreaks() {
    int fell = 0;
    for (long seed = 1; seed <= 10; seed++) {
      RunResult run = run(seed);
      boolean falls = of(run, "no-version-decreases") == Result.VIOLATED;
      boolean breaks = of(run, "everybody-stays-in-the-ring") == Result.VIOLATED;
      if (!falls) {
        assertThat(breaks).isFalse();
      }
      fell += falls ? 1 : 0;
    }
    assertThat(fell).isBetween(1, 9);
  }

  @Test
  void fixedCommitsKeepEverybodyInTheRing() {
    for (String fix : List.of("compare-and-set", "single-writer", "one-session")) {
      for (long seed = 1; seed <= 4; seed++) { // among them those in which a version falls
        RunResult run = run(seed, fix);
        assertThat(of(run, "no-version-decreases"))
            .as("%s, seed %d", fix, seed)
            .isEqualTo(Result.HOLDS);
        assertThat(of(run, "everybody-stays-in-the-ring"))
            .as("%s, seed %d", fix, seed)
            .isEqualTo(Result.HOLDS);
      }
    }
  }
}
