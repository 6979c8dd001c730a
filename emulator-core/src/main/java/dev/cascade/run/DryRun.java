package dev.cascade.run;

import dev.cascade.metrics.Readings;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.run.method.Method;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.Scenario;

/** Finds out, without running anything, whether a scenario could be run. */
public final class DryRun {
  private DryRun() {}

  /**
   * Does all that a run does before its first event.
   *
   * @throws UnsupportedScenarioException if the scenario needs a feature that cannot be emulated
   * @throws dev.cascade.property.ExpressionException if an expression is invalid
   */
  public static void of(Scenario scenario) {
    Blueprint blueprint = Blueprint.of(scenario);
    new NetworkWiring(scenario, blueprint).network();
    new Judges(scenario, new Readings(new SeriesStore(), 0), new RunJournal(RunListener.NONE));
    for (MethodStep step : MetricVocabulary.steps(scenario)) {
      if (step.trigger() instanceof MethodStep.When when) {
        Method.condition(step, when, MetricVocabulary.vocabulary(scenario));
      }
    }
  }
}
