package dev.cascade.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Hosts that get another configuration start again with it, and keep it. */
class ConfigureScenarioTest {
  /** From then on {@code b} talks with itself alone, whom it had not asked before. */
  private static final String CHANGE =
      "name: change, at: 20s, action: configure, target: b, set: {peers: b}";

  @Test
  void hostsBehaveAsTheNewConfigurationSays() {
    RunResult result = Stage.method(CHANGE);

    assertThat(result.end().failure()).isNull();
    assertThat(Stage.pings(result, 19, "b.*", "a.*")).isPositive();
    assertThat(Stage.pings(result, 30, "b.*", "a.*")).isZero();
    assertThat(Stage.pings(result, 30, "a.*", "b.*")).as("others go on").isPositive();
  }

  @Test
  void theyKeepItWhenTheyStartAgain() {
    RunResult result =
        Stage.method(CHANGE, "name: power-cut, at: 30s, action: crash, target: b, duration: 5s");

    assertThat(Stage.pings(result, 45, "b.*", "a.*")).isZero();
  }

  @Test
  void someHostsOfAnEntryMayHaveItAlone() {
    RunResult result =
        Stage.method(
            "name: canary, at: 20s, action: configure, target: {name: a, zones: [x]}, set: {peers:"
                + " a}");

    assertThat(Stage.pings(result, 30, "a-[13]", "b.*")).isZero();
    assertThat(Stage.pings(result, 30, "a-[24]", "b.*")).isPositive();
  }

  @Test
  void aHostThatIsNamedHasItAloneEvenWhenOthersRestart() {
    RunResult result =
        Stage.method(
            "name: canary, at: 10s, action: configure, target: a-1, set: {peers: a}",
            "name: reboot, at: 20s, action: restart, target: a");

    assertThat(Stage.pings(result, 30, "a-1", "b.*")).isZero();
    assertThat(Stage.pings(result, 30, "a-2", "b.*")).isPositive();
  }

  @Test
  void theHistoryIsTheSameOnSeveralShardsAndFromTheFileThatIsKept() {
    Scenario scenario = Stage.file("method: [{" + CHANGE + "}]").scenario();
    Scenario kept =
        new ScenarioReader(Stage.CATALOG)
            .read(new ScenarioSource("kept.yaml", scenario.merged()), Overrides.NONE)
            .scenario();

    String one = Emulation.of(scenario).run().recording().traceHash();

    assertThat(kept.hash()).isEqualTo(scenario.hash());
    assertThat(
            Emulation.of(kept)
                .options(RunOptions.DEFAULT.shards(3).checked(true))
                .run()
                .recording()
                .traceHash())
        .isEqualTo(one);
  }

  @Test
  void aHostThatDoesNotExistGetsAWarning() {
    String step = "method: [{name: x, at: 1s, action: configure, target: %s, set: {peers: a}}]";

    assertThat(Stage.file(step.formatted("a-9")).warnings())
        .singleElement()
        .asString()
        .contains("The host (a-9) does not exist");
    assertThat(Stage.file(step.formatted("a-1")).warnings()).isEmpty();
  }

  @Test
  void mistakesAreReportedWithTheirPlace() {
    for (List<String> each :
        List.of(
            List.of("target: b, set: {piers: b}", "The key (piers) is unknown."),
            List.of("target: b, set: {peers: c}", "The name (c) is not an entry of the topology."),
            List.of("target: c, set: {peers: b}", "(c) is not an entry of the topology"),
            List.of("target: b/main, set: {peers: b}", "The target must be an entry"))) {
      String step = "method: [{name: x, at: 1s, action: configure, %s}]".formatted(each.get(0));
      assertThatThrownBy(() -> Stage.file(step))
          .as(step)
          .hasMessageContaining("stage.yaml:12:")
          .hasMessageContaining(each.get(1));
    }
  }
}
