package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Sampled;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.Ending;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * NTP sets the wall clocks of all hosts back while requests are under way. Intervals are measured
 * on monotonic clocks, so that no model comes to a negative one.
 */
class ClockSetBackScenarioTest {
  /** Disks and limits use the monotonic clock, so records keep arriving. */
  @Test
  void aBrokerGoesOnWriting() {
    ScenarioFile file =
        ShippedScenariosScenarioTest.read(
            ShippedScenariosScenarioTest.FOLDER.resolve("rebalance-storm.yaml"),
            Overrides.set(
                "duration=200s",
                "warmup=10s",
                "properties=[]",
                "mitigations=[]",
                "expect={}",
                "measurements={written: \"rate('broker_records_in_total', '40s')\"}",
                "method=[{name: ntp, at: 150s, action: clock, target: {mode: all}, offset: -70s}]"));

    RunResult result = Emulation.of(file.scenario()).run();

    assertThat(result.findings().measurements().get("written")).isBetween(1.5, 3.5);
  }

  @Slow
  @Sampled({1, 3, 4})
  @ParameterizedTest
  @ValueSource(
      strings = {
        "three-services",
        "hot-row",
        "cold-cache",
        "rebalance-storm",
        "dead-instance",
        "autoscaler-too-late",
        "torn-read"
      })
  void isNoDefect(String scenario) {
    ScenarioFile file =
        ShippedScenariosScenarioTest.read(
            ShippedScenariosScenarioTest.FOLDER.resolve(scenario + ".yaml"),
            Overrides.set(
                "duration=6m",
                "properties=[]", // which refer to steps that are gone
                "mitigations=[]",
                "expect={}",
                "method=[{name: ntp, at: 100s, action: clock, target: {mode: all}, offset: -1s},"
                    + " {name: again, at: 150s, action: clock, target: {mode: all}, offset: -70s}]"));

    RunResult result = Emulation.of(file.scenario()).run();

    assertThat(result.end().failure()).isNull();
    assertThat(result.end().ending()).isIn(Ending.COMPLETED, Ending.STEADY_STATE);
  }
}
