package dev.cascade.models.jvm;

import dev.cascade.engine.Engine;
import dev.cascade.engine.Inspection;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.node.Address;
import dev.cascade.run.Emulation;
import dev.cascade.run.Run;
import dev.cascade.run.RunListener;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.scenario.TopologyEntry;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** A run whose engine a test reads at each tick, and after the end. */
final class Inspected {
  private Inspected() {}

  static Scenario scenario(int seconds, List<TopologyEntry<?>> entries, String... steps) {
    ScenarioBuilder scenario = Scenario.named("inspected").duration(Duration.ofSeconds(seconds));
    for (TopologyEntry<?> entry : entries) {
      scenario = scenario.entry(entry);
    }
    return Emulation.of(scenario).with(DrawnSteps.adding(List.of(steps))).scenario();
  }

  /** The result, and what the test has read before the run was closed. */
  record Outcome<T>(RunResult result, T read) {}

  static <T> Outcome<T> run(
      Scenario scenario, Predicate<Inspection> goesOn, Function<Inspection, T> atEnd) {
    Inspection[] inspection = new Inspection[1];
    Run.Witness witness =
        new Run.Witness() {
          @Override
          public void onStart(Engine engine) {
            inspection[0] = engine.inspection();
          }

          @Override
          public boolean onTick(Engine engine, long timeNanos) {
            return goesOn.test(engine.inspection());
          }
        };
    try (Run run =
        new Run(scenario, RunOptions.DEFAULT, RunListener.NONE, () -> false, witness, false)) {
      return new Outcome<>(run.execute(), atEnd.apply(inspection[0]));
    }
  }

  static JvmProgram program(String name, Class<?> type, String method) {
    return JvmProgram.of(name, 1).main(Programs.Main.class, type.getName(), method);
  }

  static ProgramLife life(Inspection inspection, String entry) {
    return inspection.programAt(Address.of(entry + "-1", entry)).orElseThrow();
  }
}
