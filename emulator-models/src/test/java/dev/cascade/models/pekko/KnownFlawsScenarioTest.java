package dev.cascade.models.pekko;

import static dev.cascade.fault.FaultKind.rollingRestarts;
import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.cascade.models.jvm.JvmConfig;
import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.testkit.Counterexample;
import dev.cascade.testkit.FaultSearchAssert;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

/**
 * Nodes show two flaws that the real Pekko has in {@code .ci/long pekko-singleton} and {@code
 * pekko-downing} (issue 85).
 */
@Slow
class KnownFlawsScenarioTest {
  /** Its first restart makes node-3 the youngest, however the nodes have joined. */
  private static final String TWO_OLDEST_IN_A_ROW =
      "{at: 16s, action: rolling-restart, target: node, order: [node-3, node-1, node-2], within: 70s}";

  /** The application of docs/cookbook/second-singleton.md. */
  public static final class Billing {
    private Billing() {}

    public static void main(String... args) {
      String settings =
          """
          pekko.actor.provider = cluster
          pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
          """;
      ActorSystem<Void> system =
          ActorSystem.create(Behaviors.empty(), "node", ConfigFactory.parseString(settings));
      ClusterSingleton.get(system).init(SingletonActor.of(Behaviors.empty(), "billing"));
    }
  }

  private static PekkoNodes nodes(int count) {
    return PekkoNodes.of(
        JvmProgram.of("node", count).main(Billing.class).classes(JvmConfig.Classes.SHARED));
  }

  private static FaultSearchAssert restarting(PekkoNodes nodes) {
    return assertThat(
            Emulation.of(
                    TestCluster.scenario(150, nodes.checking(ClusterCheck.ONE_INSTANCE))
                        .warmup(ofSeconds(15)))
                .withSeed(Long.getLong("cascade.firstSeed", 1)))
        .under(rollingRestarts())
        .progressWithin(ofSeconds(30));
  }

  @Test
  void quickRollingRestartStartsASecondSingleton() {
    assertThatThrownBy(() -> restarting(nodes(3)).holdsWith(1, TWO_OLDEST_IN_A_ROW))
        .hasMessageContainingAll(
            "singleton billing starts", "HandOverDone to /system/singletonManagerbilling")
        .satisfies(
            failure ->
                assertThat(
                        String.valueOf(failure.getMessage())
                            .lines()
                            .takeWhile(line -> !line.startsWith("To repeat")))
                    .allMatch(line -> line.length() <= 80));
  }

  @Test
  @Tag("long")
  void searchFindsTheSecondSingleton() {
    PekkoNodes nodes = PekkoNodes.of("node", 3, Billing.class);

    Counterexample found = restarting(nodes).shrinkingIn(1).failsIn(20);

    assertThat(found.run().firstViolation("at most one live instance")).isNotNull();
  }

  @Test
  @Tag("long")
  void restartsBeyondTheRemovalMarginKeepOneSingleton() {
    restarting(nodes(3).restartAfter(ofSeconds(25))).holdsWith(1, TWO_OLDEST_IN_A_ROW);
  }

  @Test
  @Tag("long")
  void briefReturnOfACrashedNodeDownsTheMajority() {
    List<String> log = new ArrayList<>();
    RunResult twice =
        crashing(
            nodes(5).logging(Level.INFO, log::add),
            "{at: 15s, action: crash, target: node-5, duration: 60s}",
            "{at: 15s, action: crash, target: node-4, duration: 16s}",
            "{at: 37s, action: crash, target: node-4, duration: 38s}");
    RunResult once =
        crashing(
            nodes(5), "{at: 15s, action: crash, target: {hosts: [node-4, node-5]}, duration: 60s}");

    assertThat(String.join("\n", log))
        .containsSubsequence("ignored due to non-matching UID", "DownIndirectlyConnected");
    for (String node : List.of("node-1", "node-2", "node-3")) {
      assertThat(TestCluster.times(twice, "member", node, "Down")).isNotEmpty();
      assertThat(TestCluster.times(once, "member", node, "Down")).isEmpty();
    }
    assertThat(TestCluster.times(once, "member", "node-4", "Up")).anyMatch(time -> time > 15 + 60);
  }

  private static RunResult crashing(PekkoNodes nodes, String... steps) {
    return Emulation.of(TestCluster.scenario(140, nodes))
        .with(DrawnSteps.adding(List.of(steps)))
        .run();
  }
}
