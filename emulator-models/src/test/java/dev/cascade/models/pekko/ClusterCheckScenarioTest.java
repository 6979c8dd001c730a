package dev.cascade.models.pekko;

import static dev.cascade.fault.FaultKind.crashes;
import static dev.cascade.fault.FaultKind.joins;
import static dev.cascade.fault.FaultKind.kills;
import static dev.cascade.fault.FaultKind.pauses;
import static dev.cascade.fault.FaultKind.rollingRestarts;
import static dev.cascade.models.pekko.ClusterCheck.CONVERGES;
import static dev.cascade.models.pekko.ClusterCheck.ONE_INSTANCE;
import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.engine.check.Usage;
import dev.cascade.fault.FaultKind;
import dev.cascade.fault.FaultSpace;
import dev.cascade.fault.FaultSpaceCopy;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.run.diagram.MessageLines;
import dev.cascade.run.diagram.MessagesSvg;
import dev.cascade.run.diagram.SpaceTime;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.testkit.Counterexample;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.UntypedAbstractActor;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.cluster.singleton.ClusterSingletonManager;
import org.apache.pekko.cluster.singleton.ClusterSingletonManagerSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The ready-made invariants find what Pekko does wrong, and nothing else. */
@Slow
class ClusterCheckScenarioTest {
  private static final int RUNS = Integer.getInteger("cascade.clusterRuns", 4);

  /**
   * Longer than the removal margin of the split brain resolver, 20 s, and the removal before it.
   */
  private static final Duration SLOW_RESTART = Duration.ofSeconds(25);

  private static PekkoNodes typed(String settings) {
    return TestCluster.nodes(3, settings, TestCluster::singletonAndEntities);
  }

  private static PekkoNodes empty(String settings) {
    return TestCluster.nodes(3, settings, context -> {});
  }

  static final class Idle extends UntypedAbstractActor {
    @Override
    public void onReceive(Object message) {}
  }

  private static void classic(ActorContext<Void> context) {
    ActorSystem system = context.getSystem().classicSystem();
    Props idle = Props.create(Idle.class, Idle::new);
    Adapter.actorOf(
        context,
        ClusterSingletonManager.props(
            idle, PoisonPill.getInstance(), ClusterSingletonManagerSettings.create(system)),
        "only");
    ActorRef region =
        ClusterSharding.get(system)
            .start(
                "Idle",
                idle,
                new ShardRegion.HashCodeMessageExtractor(5) {
                  @Override
                  public String entityId(Object message) {
                    return message.toString();
                  }
                });
    system
        .scheduler()
        .scheduleWithFixedDelay(
            Duration.ZERO,
            Duration.ofSeconds(2),
            () -> region.tell("e" + new Random().nextInt(5), region),
            system.dispatcher());
  }

  private static PekkoNodes application(String style) {
    return switch (style) {
      case "classic" -> TestCluster.nodes(3, "", ClusterCheckScenarioTest::classic);
      case "remembered" ->
          typed(
              "pekko.cluster.sharding { remember-entities = on, distributed-data.durable.keys = [] }");
      default -> typed("");
    };
  }

  private static Emulation checking(int seconds, PekkoNodes nodes, ClusterCheck... checks) {
    return Emulation.of(TestCluster.scenario(seconds, nodes.checking(checks)));
  }

  @Test
  @Tag("long")
  void pausedSingletonLivesTwiceAndItsDiagramShowsMessagesOfActors() {
    RunResult run =
        checking(80, typed(""), ONE_INSTANCE)
            .with(
                DrawnSteps.adding(
                    List.of("{at: 15s, action: pause, target: node-1, duration: 60s}")))
            .run();
    SpaceTime diagram = SpaceTime.of(run, "at most one live instance");

    assertThat(diagram.shown())
        .filteredOn(SpaceTime.Mark::isEvidence)
        .map(mark -> mark.value().what())
        .containsExactly("singleton asker starts", "singleton asker starts");
    assertThat(diagram.shown())
        .map(mark -> mark.value().what())
        .contains("unreachable member=node-1", "member node-1 status=Removed");
    assertThat(diagram.messages())
        .map(arrow -> arrow.label(100))
        .anyMatch(label -> label.matches("Ping for e\\d to /system/sharding/Echo.*"))
        .noneMatch(label -> label.matches("(Heartbeat|Gossip).*"));
    assertThat(String.join("\n", MessageLines.of(diagram)))
        .containsSubsequence(
            "Earlier events on node-", "unreachable member=node-1", "node-1 status=Removed");
    assertThat(MessagesSvg.inline(diagram))
        .containsPattern("\\d+ Heartbeat")
        .doesNotContain("Segment", " Ack", "Handshake");
  }

  @Test
  void failureOfASingleRunNamesTheCheck() {
    RunResult run = checking(10, empty("").withOwnJoining(), CONVERGES).run();

    assertThatThrownBy(() -> assertThat(run).passes())
        .hasMessageContainingAll("\"the cluster converges\" failed", "is in no cluster");
  }

  @Test
  @Tag("long")
  void searchFindsTheLongPause() {
    Counterexample found =
        assertThat(checking(150, typed(""), ONE_INSTANCE))
            .under(pauses("node-1"))
            .progressWithin(Duration.ofSeconds(5))
            .failsIn(30);

    // Pekko waits for stable-after, and then for the removal margin.
    assertThat(DrawnSteps.of(found.run().scenario()))
        .anyMatch(pause -> pause.length().toSeconds() >= 20 + 20);
  }

  @ParameterizedTest
  @ValueSource(strings = {"classic", "remembered"})
  @Tag("long")
  void entityOnAPausedNodeLivesTwice(String style) {
    assertThatThrownBy(
            () ->
                assertThat(checking(100, application(style), ONE_INSTANCE))
                    .under()
                    .holdsWith(1, "{at: 20s, action: pause, target: node-3, duration: 79s}"))
        .hasMessageContaining("The entity");
  }

  @Test
  @Tag("long")
  void withoutDowningALostNodeStaysAMember() {
    String crash = "{at: 10s, action: crash, target: node-3, duration: 50s}";
    Consumer<String> check =
        settings ->
            assertThat(checking(60, empty(settings), CONVERGES))
                .under(crashes("node").staysDown(1))
                .progressWithin(Duration.ofSeconds(40))
                .holdsWith(1, crash);

    assertThatThrownBy(() -> check.accept("pekko.cluster.downing-provider-class = \"\""))
        .hasMessageContaining("node-3 Up but unreachable");
    check.accept("");
  }

  @Test
  @Tag("long")
  void firstSeedNodeThatRestartsWhileCutOffFormsASecondCluster() {
    Consumer<String> check =
        settings ->
            assertThat(checking(90, empty(settings), CONVERGES))
                .under()
                .progressWithin(Duration.ofSeconds(50))
                .holdsWith(
                    1,
                    "{at: 15s, action: partition, target: node-1, duration: 15s}",
                    "{at: 16s, action: crash, target: node-1, duration: 1s}");

    assertThatThrownBy(
            () ->
                check.accept(
                    "pekko.cluster.seed-nodes = [\"pekko://node@a:1\", \"pekko://node@b:1\"]"))
        .hasMessageContainingAll("sees node-1 Up", "sees node-2, node-3 Up");
    check.accept("");
  }

  @ParameterizedTest
  @CsvSource({"17s, true", "70s, false"})
  @Tag("long")
  void replayNotesACrashBeforeTheLastNodeIsBack(String second, boolean isExcess) {
    Scenario scenario = checking(72, empty(""), CONVERGES).scenario();
    Scenario limited =
        DrawnSteps.drawing(
            scenario, FaultSpaceCopy.of(FaultSpace.of()).atOnce(1).draw(false).build());

    RunResult run =
        Emulation.of(limited)
            .with(
                DrawnSteps.adding(
                    List.of(
                        "{at: 15s, action: crash, target: node-3, duration: 1s}",
                        "{at: %s, action: crash, target: node-2, duration: 1s}".formatted(second))))
            .run();

    assertThat(
            run.findings().checks().usage().stream()
                .anyMatch(one -> one.topic() == Usage.Topic.EXCESS))
        .isEqualTo(isExcess);
  }

  @ParameterizedTest
  @Tag("long")
  @CsvSource({"typed, 1", "classic, 101", "remembered, 201"})
  void crashesSlowRestartsAndJoinsGiveNoAlarm(String style, long seed) {
    assertThat(
            checking(260, application(style).restartAfter(SLOW_RESTART), ONE_INSTANCE, CONVERGES)
                .withSeed(seed))
        .under(crashes(), rollingRestarts(), joins())
        .atOnce(1)
        .perRun(5)
        .progressWithin(Duration.ofSeconds(90))
        .holdsIn(RUNS);
  }

  @Test
  @Tag("long")
  void mildFaultsOfTheOtherKindsGiveNoAlarm() {
    assertThat(checking(150, typed(""), ONE_INSTANCE, CONVERGES))
        .under(
            kills("node-3"),
            FaultKind.clockSkew(),
            FaultKind.loss().longest(Duration.ofSeconds(3)),
            FaultKind.duplicates(),
            FaultKind.delays().upTo(Duration.ofMillis(500)))
        .reordered(3)
        .progressWithin(Duration.ofSeconds(70))
        .holdsIn(RUNS);
  }
}
