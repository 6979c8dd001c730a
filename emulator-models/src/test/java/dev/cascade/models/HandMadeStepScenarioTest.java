package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Sampled;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.edit.PlayedScenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A step that is added to a run under way has the effect that it has in the file. */
class HandMadeStepScenarioTest {
  private static final ScenarioReader READER =
      new ScenarioReader(
          ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of()));

  private static PlayedScenario file(String name) throws IOException {
    return PlayedScenario.of(
        Files.readString(Path.of("..", "config", "scenarios", name + ".yaml")));
  }

  private static Scenario scenario(PlayedScenario file, int seconds, long seed) {
    return READER
        .readToRun(
            new ScenarioSource("a test", file.text()), Overrides.set("duration=" + seconds + "s"))
        .scenario()
        .seed(seed);
  }

  private static PlayedScenario restarting(PlayedScenario file, String target, int seconds) {
    return file.withStep(
        Map.of("name", "by-hand", "at", seconds + "s", "action", "restart", "target", target));
  }

  @Slow
  @Sampled({2, 3, 4, 5})
  @ParameterizedTest
  @CsvSource({
    "three-services, database, 130, 130",
    "three-services, database, 130, 145", // may also be scheduled for later
    "retry-storm, server, 333, 333",
    "rebalance-storm, billing, 400, 400",
    "stale-dns, shop, 70, 90",
    "hot-row, shop, 60, 60", // operators act in its method
  })
  void traceIsThatOfARunOfTheFile(String name, String target, int now, int at) throws IOException {
    PlayedScenario file = file(name);
    for (long seed : new long[] {1, 77}) {
      Scenario changed = scenario(restarting(file, target, at), at + 60, seed);
      String expected = Emulation.of(changed).run().recording().traceHash();

      try (Emulation live = Emulation.of(scenario(file, at + 60, seed)).start()) {
        live.advanceTo(Duration.ofSeconds(now));
        assertThat(live.goOnAs(changed)).isTrue();

        assertThat(live.runToEnd().recording().traceHash())
            .as("%s, seed %d, %s restarted at %ds", name, seed, target, at)
            .isEqualTo(expected);
      }
    }
  }

  @Test
  void workIsCountedOnceThoughTheRunIsOver() throws IOException {
    try (Emulation run = Emulation.of(scenario(file("retry-storm"), 60, 1)).start()) {
      run.advanceTo(Duration.ofSeconds(59));
      long before = run.work().total().messages();

      assertThat(before).isPositive();
      assertThat(run.runToEnd().recording().work()).isSameAs(run.work());
      assertThat(run.work().total().messages()).isGreaterThan(before);
    }
  }

  @Test
  void runDoesNotGoOnAsAnotherSystem() throws IOException {
    PlayedScenario file = file("retry-storm");
    try (Emulation live = Emulation.of(scenario(file, 60, 1)).start()) {
      assertThat(live.goOnAs(scenario(file, 60, 2))).as("another seed").isFalse();
      assertThat(live.goOnAs(scenario(file, 61, 1))).as("another duration").isFalse();
    }
  }

  @Test
  void runDoesNotGoOnAsAFileWhoseStepItHasPassed() throws IOException {
    PlayedScenario file = file("retry-storm");
    Scenario early = scenario(restarting(file, "server", 10), 60, 1);
    try (Emulation live = Emulation.of(scenario(file, 60, 1)).start()) {
      live.advanceTo(Duration.ofSeconds(11));

      assertThat(live.goOnAs(early)).isFalse();
    }
  }
}
