package dev.cascade.models.pekko;

import static dev.cascade.models.pekko.TestCluster.run;
import static dev.cascade.models.pekko.TestCluster.scenario;
import static dev.cascade.models.pekko.TestCluster.times;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.fault.Fault;
import dev.cascade.fault.FaultKind;
import dev.cascade.fault.Target;
import dev.cascade.models.jvm.JvmConfig;
import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.node.RollingRestart;
import dev.cascade.run.Checks;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Settings;
import dev.cascade.testkit.EmulationAssertions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clusters of nodes. */
@Tag("incident")
class ClusterScenarioTest {
  private static final String QUICK = "pekko.cluster.split-brain-resolver.stable-after = 4s";

  private static PekkoNodes shop(int count, String... settings) {
    return PekkoNodes.of(
        JvmProgram.of("node", count).main(Shop.class, settings).classes(JvmConfig.Classes.SHARED));
  }

  @Test
  void rollingRestartWaitsForEachNodeAndOneThatLeftStaysDown() {
    RunResult run =
        run(
            scenario(55, shop(3).restartAfter(ofSeconds(3)))
                .at(
                    ofSeconds(8),
                    "leave",
                    Target.of("node-2"),
                    NodeActions.LEAVE,
                    new NodeActions.None())
                .at(
                    ofSeconds(16),
                    "roll",
                    Target.of("node"),
                    NodeActions.ROLLING_RESTART,
                    Settings.defaults(RollingRestart.Keys.class)));

    List<Double> starts = times(run, "node-started");
    List<Double> exits = times(run, "node-exited", "JvmExit");
    assertThat(starts).hasSize(5);
    assertThat(exits).hasSize(3);
    assertThat(exits.get(2)).isGreaterThan(starts.get(3));
    assertThat(times(run, "unreachable")).isEmpty();
  }

  @Test
  void crashLosesTheStaticMapAndTheFailureNamesItsMessages() {
    assertThatThrownBy(
            () ->
                EmulationAssertions.assertThat(
                        Emulation.of(scenario(45, shop(3, QUICK).onStart(Shop.class))))
                    .under(FaultKind.crashes("node"))
                    .holdsWith(1, "{at: 15s, action: crash, target: node-3, duration: 1s}"))
        .hasMessageContainingAll(Checks.LINEARIZABLE, "Order for c");
  }

  @Test
  @Tag("long")
  void searchFindsTheLostWriteAndFreshClassesConfirmIt() {
    PekkoNodes nodes = PekkoNodes.of("node", 3, Shop.class, QUICK).onStart(Shop.class);

    assertThat(
            EmulationAssertions.assertThat(Emulation.of(scenario(70, nodes).warmup(ofSeconds(15))))
                .under(FaultKind.crashes("node"))
                .perRun(1)
                .progressWithin(ofSeconds(30))
                .shrinkingIn(1)
                .failsIn(5)
                .violated())
        .isEqualTo(Checks.LINEARIZABLE);
  }

  @Test
  void pausedCoordinatorIsASecondInstance() {
    RunResult run =
        Emulation.of(
                scenario(45, shop(3, QUICK).checking(ClusterCheck.ONE_INSTANCE))
                    .at(
                        ofSeconds(10),
                        "pause",
                        Settings.of(Fault.Pause.class, "{target: node-1, duration: 34s}")))
            .run();

    assertThat(run.end().failure().message())
        .contains("shard coordinator of Cart lives on node-1 and node-");
  }

  @ParameterizedTest
  @CsvSource({"true, 4", "false, 3"})
  void downedNodeExitsAndMayStartAgain(boolean restarts, int starts) {
    PekkoNodes nodes = shop(3, QUICK);
    RunResult run =
        run(
            scenario(45, restarts ? nodes : nodes.withoutRestarts())
                .at(
                    ofSeconds(8),
                    "cut",
                    Settings.of(Fault.Partition.class, "{target: node-3, duration: 15s}")));

    assertThat(times(run, "node-exited", "ClusterDowning")).hasSize(1);
    assertThat(times(run, "node-started")).hasSize(starts);
  }
}
