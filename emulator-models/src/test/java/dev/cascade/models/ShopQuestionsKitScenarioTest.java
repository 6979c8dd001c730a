package dev.cascade.models;

import static dev.cascade.testkit.EmulationAssertions.assertThat;

import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.testkit.EmulationTest;
import org.junit.jupiter.api.Test;

/** A test may ask one of the questions that a scenario file holds. */
@EmulationTest(
    value = "../config/scenarios/shop-questions.yaml",
    experiment = "cache-restarts",
    set = "duration=4m")
@Slow
class ShopQuestionsKitScenarioTest {
  @Test
  void cacheFillsAgainAndNobodyNotices(Emulation emulation) {
    assertThat(emulation.run()).holds("cache-fills-again", "items-are-shown");
  }
}
