package dev.cascade.testkit;

import dev.cascade.property.PropertySpec;
import dev.cascade.property.analysis.Triviality;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.Timing;
import org.jspecify.annotations.Nullable;

/** Detects trivial properties, whose verdict is the same in every run. */
final class Telling {
  private Telling() {}

  /** Returns why the property is trivial, or null if it is not. */
  static @Nullable Triviality triviality(Scenario scenario, PropertySpec property) {
    Timing timing = scenario.timing();
    return Triviality.of(
        property, MetricVocabulary.vocabulary(scenario), timing.duration().minus(timing.warmup()));
  }
}
