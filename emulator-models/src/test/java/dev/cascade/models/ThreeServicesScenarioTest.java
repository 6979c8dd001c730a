package dev.cascade.models;

import static dev.cascade.testkit.EmulationAssertions.assertThat;

import dev.cascade.run.Emulation;
import dev.cascade.testkit.EmulationTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A bundled scenario as a JUnit test, with and without its mitigation. */
@EmulationTest("../config/scenarios/three-services.yaml")
class ThreeServicesScenarioTest {
  @Tag("incident")
  @Test
  void bulkheadKeepsTheHomePageUp(Emulation emulation) {
    assertThat(emulation.run()).violates("home-works");
    assertThat(emulation.withMitigation("bulkhead").run()).holds("home-works");
  }
}
