package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.fault.ClockOffset;
import dev.cascade.fault.Direction;
import dev.cascade.fault.Fault;
import dev.cascade.fault.Target;
import dev.cascade.metrics.MetricsCsv;
import dev.cascade.models.world.Slow;
import dev.cascade.node.Ratio;
import dev.cascade.run.Emulation;
import dev.cascade.run.Ending;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.FaultReach;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioCopy;
import dev.cascade.scenario.TimingCopy;
import dev.cascade.scenario.TopologyEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The faults that models declare to be without effect change nothing when they are tried. */
@Slow
class UnusedFacilitiesScenarioTest {

  /** Between them they have every model. */
  static final List<String> SCENARIOS =
      List.of(
          "gossip-mesh",
          "gossip-poisoning",
          "healthcheck-storm",
          "journald-restart",
          "rebalance-storm",
          "shop-questions",
          "stale-dns",
          "torn-classifier",
          "torn-read",
          "version-rollback",
          "visibility-timeout");

  private static final Duration LENGTH = Duration.ofSeconds(20);
  private static final Duration HOUR = Duration.ofHours(1);

  @ParameterizedTest
  @FieldSource("SCENARIOS")
  void faultsOfUnusedFacilitiesChangeNothing(String name) {
    Scenario scenario =
        ShippedScenariosScenarioTest.read(
                ShippedScenariosScenarioTest.FOLDER.resolve(name + ".yaml"))
            .scenario();
    List<MethodStep> steps = new ArrayList<>();
    steps.addAll(idle(scenario, target -> new Fault.Cpu(target, null, new Ratio(0.99), null)));
    steps.addAll(idle(scenario, target -> new Fault.Disk(target, HOUR, null)));
    steps.addAll(idle(scenario, target -> new Fault.Clock(target, new ClockOffset(HOUR), null)));

    RunResult without = run(scenario, List.of());
    RunResult with = run(scenario, steps);

    assertThat(with.findings().missedFaults()).isNotEmpty().hasSameSizeAs(steps);
    assertThat(with.recording().traceHash()).isEqualTo(without.recording().traceHash());
    assertThat(metrics(with).equals(metrics(without))).as("same metrics").isTrue();

    // The draws of this fault shift those of the links, so that only the count can be compared.
    List<MethodStep> doubling =
        idle(
            scenario,
            target -> new Fault.Duplicate(target, null, Direction.BOTH, new Ratio(1), null));
    if (!doubling.isEmpty()) {
      assertThat(run(scenario, doubling).recording().messages().duplicated()).isZero();
    }
  }

  /** A step for each entry on which the fault is said to have no effect. */
  private static List<MethodStep> idle(Scenario scenario, Function<Target, Fault> faultOf) {
    FaultReach reach = new FaultReach(scenario);
    List<MethodStep> steps = new ArrayList<>();
    for (TopologyEntry<?> entry : scenario.topology()) {
      Fault fault = faultOf.apply(Target.of(entry.name()));
      if (reach.certainMiss(fault) != null) {
        steps.add(
            new MethodStep(
                fault.action() + "-of-" + entry.name(),
                new MethodStep.At(Duration.ofSeconds(2)),
                new MethodStep.Inject(fault)));
      }
    }
    return steps;
  }

  private static RunResult run(Scenario scenario, List<MethodStep> steps) {
    List<MethodStep> method = new ArrayList<>(scenario.method());
    method.addAll(steps);
    RunResult result =
        Emulation.of(
                ScenarioCopy.of(scenario)
                    .timing(
                        TimingCopy.of(scenario.timing())
                            .warmup(Duration.ZERO)
                            .duration(LENGTH)
                            .build())
                    .steadyState(null)
                    .method(method)
                    .build())
            .run();
    assertThat(result.end().ending()).isEqualTo(Ending.COMPLETED);
    return result;
  }

  private static String metrics(RunResult result) {
    StringBuilder csv = new StringBuilder();
    MetricsCsv.write(result.recording().series(), csv);
    return csv.toString();
  }
}
