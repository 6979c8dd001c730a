package dev.cascade.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.scenario.edit.PlayedScenario;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Additions to a scenario file are formatted as a person would write them. */
class PlayedScenarioTest {
  private static final String FILE =
      """
      spec:
        duration: 1m
        method:
          - {name: cut, at: 10s, action: crash, target: shop}
        rollbacks:
          - {name: mend, at: 20s, action: restart, target: shop}
        steadyState: {title: normal, probes: []}
        timeline: []
        expect:
          base: {works: violated}
          other: {works: holds}
      """;

  private final PlayedScenario scenario = PlayedScenario.of(FILE);

  @Test
  void stepIsAddedToTheMethod() {
    Map<String, String> step = new LinkedHashMap<>();
    step.put("name", "busy");
    step.put("cores", "2");
    step.put("duration", "30s");

    PlayedScenario played = scenario.withStep(step);

    assertThat(played.steps()).containsExactly("cut", "busy", "mend");
    assertThat(played.text()).contains("- name: busy\n      cores: 2\n      duration: 30s\n");
    assertThat(played.text()).doesNotContain("steadyState");
  }

  @Test
  void fileWithoutAMethodGetsOne() {
    PlayedScenario played =
        PlayedScenario.of("spec: {duration: 1m}").withStep(Map.of("name", "first"));

    assertThat(played.steps()).containsExactly("first");
  }

  @Test
  void stepIsSwitchedOffWhereverItStands() {
    assertThat(scenario.withoutStep("cut").text()).containsOnlyOnce("enabled: false");
    assertThat(scenario.withoutStep("mend").text()).containsOnlyOnce("enabled: false");
    assertThat(scenario.withoutStep("nothing").text()).isEqualTo(scenario.text());
  }

  @Test
  void whatWasSeenIsExpectedAndNothingElse() {
    String text = scenario.expecting(Map.of("works", "holds")).text();

    assertThat(text).endsWith("  expect:\n    base:\n      works: holds\n");
    assertThat(text).doesNotContain("timeline", "other");
  }
}
