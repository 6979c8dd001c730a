package dev.cascade.models.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.testkit.EmulationAssertions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member that waits for its disk sends no heartbeats, and answers no candidate in time. */
class SlowDiskScenarioTest {
  private static final Path FILE = Path.of("..", "config", "scenarios", "slow-disk.yaml");

  private static ScenarioFile file(String... settings) {
    return new ScenarioReader(ModelCatalog.load())
        .read(ScenarioSource.file(FILE), Overrides.set(settings));
  }

  private static RunResult run(List<String> mitigations, String... settings) {
    return Emulation.of(file(settings).scenario(mitigations)).run();
  }

  @Slow
  @ParameterizedTest
  @ValueSource(strings = {"base", "longer-election"})
  void eachVariantEndsAsItsScenarioExpects(String variant) {
    List<String> mitigations = variant.equals("base") ? List.of() : List.of(variant);

    EmulationAssertions.assertThat(run(mitigations, "seed=4711")).passes();
  }

  /** The fault lasts from 5 to 10 minutes. */
  @Test
  void membersElectALeaderAfterTheirDisksHaveHung() {
    String leaders = "sum(gauge('raft_leader{service=\"core\"}'))";
    String term = "max(gauge('raft_term{service=\"core\"}'))";
    try (Emulation run = Emulation.of(file("method.busy-storage.latency=1h").scenario(List.of()))) {
      run.start();
      run.advanceTo(Duration.ofSeconds(599));
      double before = run.value(term);
      run.advanceTo(Duration.ofMinutes(11));

      assertThat(run.value(term)).isGreaterThan(before);
      assertThat(run.value(leaders)).isEqualTo(1);
    }
  }

  @Test
  void whileDisksAreFastTheFirstLeaderStays() {
    RunResult result = run(List.of(), "seed=4711", "method.busy-storage.enabled=false");

    EmulationAssertions.assertThat(result).holds("somebody-leads").holds("one-term-is-enough");
  }
}
