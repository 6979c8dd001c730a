package dev.cascade.run.method;

import dev.cascade.engine.Engine;
import dev.cascade.property.SteadyState;
import dev.cascade.property.SteadyStateCheck;
import dev.cascade.run.Design;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.Scenario;
import dev.cascade.search.FaultDraw;
import java.util.function.Consumer;

/** Lets the drawing of faults add to a run's method. */
record DrawTimeline(Agenda agenda, Calm calm, Consumer<MethodStep> performer)
    implements FaultDraw.Timeline {
  FaultDraw begin(Scenario scenario, Engine engine) {
    return new FaultDraw(scenario, engine, this, beginNanos(scenario), Design.ownEntries(scenario));
  }

  /** The steady state is tested before the first fault, so its probes must have their data. */
  private static long beginNanos(Scenario scenario) {
    long warmup = scenario.timing().warmup().toNanos();
    SteadyState steady = scenario.steadyState();
    return steady == null
        ? warmup
        : warmup
            + scenario.timing().sampling().toNanos()
            + new SteadyStateCheck(steady, MetricVocabulary.vocabulary(scenario))
                .longestWindowNanos();
  }

  @Override
  public void at(long timeNanos, int place, Runnable deed) {
    agenda.addStep(timeNanos, place, deed);
  }

  @Override
  public void perform(MethodStep step) {
    performer.accept(step);
  }

  @Override
  public long drainedAfter(long timeNanos) {
    return calm.drainedAfter(timeNanos);
  }
}
