package dev.cascade.run;

import dev.cascade.node.EventInfo;
import dev.cascade.property.Expectation;
import dev.cascade.property.Expectations;
import dev.cascade.property.Expression;
import dev.cascade.property.ExpressionException;
import dev.cascade.property.PropertySpec;
import dev.cascade.property.Vocabulary;
import dev.cascade.scenario.Scenario;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Properties that a run skips: they wait for steps that are switched off ({@code enabled: false}),
 * so that there is nothing to judge.
 */
public final class SkippedProperties {
  private SkippedProperties() {}

  /** The expected results of a scenario's properties, with skipped ones marked. */
  public static Expectations expectations(Scenario scenario) {
    Expectations written = scenario.expected();
    if (scenario.stepsSwitchedOff().isEmpty()) {
      return written;
    }
    Vocabulary stepsOff =
        new Vocabulary(
            List.of(),
            scenario.stepsSwitchedOff().stream()
                .map(step -> new EventInfo(step, List.of(), ""))
                .toList());
    Map<String, Expectation> byProperty = new LinkedHashMap<>(written.written());
    for (PropertySpec property : scenario.properties()) {
      if (property.when() != null && needsOnly(property.when(), stepsOff)) {
        byProperty.put(property.name(), written.of(property.name()).skipped());
      }
    }
    return new Expectations(byProperty);
  }

  /** Whether a trigger consists of events that this vocabulary has. */
  private static boolean needsOnly(String trigger, Vocabulary events) {
    try {
      return Expression.condition(trigger, events).isOfEvents();
    } catch (ExpressionException needsMore) {
      return false;
    }
  }
}
