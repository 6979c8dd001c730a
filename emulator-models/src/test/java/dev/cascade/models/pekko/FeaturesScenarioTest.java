package dev.cascade.models.pekko;

import static dev.cascade.models.pekko.TestApplication.note;
import static dev.cascade.models.pekko.TestCluster.nodes;
import static dev.cascade.models.pekko.TestCluster.run;
import static dev.cascade.models.pekko.TestCluster.scenario;
import static dev.cascade.models.pekko.TestCluster.times;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.fault.Fault;
import dev.cascade.fault.Target;
import dev.cascade.models.pekko.TestCluster.Ping;
import dev.cascade.models.world.Slow;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Routers;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.event.Level;

/** Nodes join, leave and end as those of a real cluster do. */
@Slow
class FeaturesScenarioTest {
  private static final ServiceKey<Ping> ECHO = ServiceKey.create(Ping.class, "echo");

  private final List<String> seen = new ArrayList<>();

  private static Behavior<Ping> echo() {
    return Behaviors.receiveMessage(
        ping -> {
          ping.replyTo().tell(PekkoNode.current().name());
          return Behaviors.same();
        });
  }

  @Test
  @Tag("long")
  void majorityDownsACutOffNodeAndTakesOverItsSingletonAndEntities() {
    RunResult run =
        run(
            scenario(
                    75,
                    nodes(3, "", TestCluster::singletonAndEntities).logging(Level.INFO, seen::add))
                .at(
                    ofSeconds(10),
                    "cut",
                    Settings.of(Fault.Partition.class, "{target: node-1, duration: 55s}")));

    // The acceptable pause of 3 s, a heartbeat and a check of 1 s each; then stable-after, 20 s.
    assertThat(times(run, "unreachable", "node-1").get(0)).isBetween(13.0, 16.0);
    assertThat(times(run, "node-exited", "ClusterDowning"))
        .singleElement()
        .matches(time -> time > 33 && time < 41);
    assertThat(seen)
        .anyMatch(line -> line.matches(" +6[0-4].\\d{3}s node-[23] INFO .*: answer of node-[23]"))
        .noneMatch(line -> line.matches(" +[1-4]\\d\\..* node-[23] .*: answer of.*"));
    assertThat(times(run, "member", "node-1", "Up"))
        .filteredOn(time -> time > 65)
        .as("it joins again")
        .hasSize(3);
  }

  @Test
  @Tag("long")
  void groupRouterFindsActorsOfAnotherEntryByTheReceptionist() {
    PekkoNodes workers =
        nodes(
            2,
            "",
            context ->
                context
                    .getSystem()
                    .receptionist()
                    .tell(Receptionist.register(ECHO, context.spawn(echo(), "echo"))));
    TestApplication.Question ping =
        node ->
            AskPattern.ask(node.<Ping>system(), Ping::new, ofSeconds(1), node.system().scheduler());
    TestApplication front =
        new TestApplication(1, "", () -> Routers.group(ECHO).withRoundRobinRouting())
            .ask(10, 1, ping)
            .ask(11, 1, ping);

    run(scenario(13, workers).entry(front.nodes("front").joining("node").entry()));

    assertThat(front.notes()).containsExactlyInAnyOrder("node-1", "node-2");
  }

  @Test
  @Tag("long")
  void leavingNodeRunsItsCoordinatedShutdownAndStaysDown() {
    TestApplication application =
        TestApplication.of(
            2,
            "",
            context ->
                CoordinatedShutdown.get(context.getSystem())
                    .addTask(
                        CoordinatedShutdown.PhaseServiceStop(),
                        "note",
                        () -> {
                          note("stops at " + PekkoNode.current().now().toSeconds());
                          return CompletableFuture.completedFuture(Done.done());
                        }));

    RunResult run =
        run(
            scenario(30, application.nodes())
                .at(
                    ofSeconds(10),
                    "leave",
                    Target.of("node-2"),
                    NodeActions.LEAVE,
                    new NodeActions.None()));

    assertThat(application.notes()).containsExactly("stops at 10");
    assertThat(times(run, "node-exited", "JvmExit")).hasSize(1);
    assertThat(times(run, "member", "node-2", "Exiting")).isNotEmpty();
    assertThat(times(run, "unreachable")).isEmpty();
    assertThat(times(run, "node-started")).hasSize(2);
  }

  @Test
  void shutdownThatHangsIsKilledAfterTheGrace() {
    PekkoNodes nodes =
        TestApplication.local(
                context ->
                    CoordinatedShutdown.get(context.getSystem())
                        .addTask(
                            CoordinatedShutdown.PhaseServiceStop(),
                            "hangs",
                            () -> new CompletableFuture<Done>()))
            .nodes()
            .grace(ofSeconds(2));

    RunResult run =
        run(
            scenario(30, nodes)
                .at(
                    ofSeconds(10),
                    "leave",
                    Target.of("node"),
                    NodeActions.LEAVE,
                    new NodeActions.None()));

    assertThat(times(run, "node-exited")).extracting(Double::intValue).containsExactly(12);
  }

  @Test
  void haltEndsOnlyTheNodeWhichStartsAgain() {
    PekkoNodes nodes =
        TestApplication.local(context -> {})
            .onStart(node -> Runtime.getRuntime().halt(1))
            .nodes()
            .restartAfter(ofSeconds(20));

    assertThat(times(run(scenario(50, nodes)), "node-exited", "Exit")).hasSize(3);
    assertThat(times(run(scenario(50, nodes.withoutRestarts())), "node-started")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"on, Leaving", "off, unreachable"})
  @Tag("long")
  void exitLeavesTheClusterOnlyWithShutdownHooks(String hooks, String sign) {
    RunResult run =
        run(
            scenario(
                20,
                TestApplication.of(2, "pekko.jvm-shutdown-hooks = " + hooks, context -> {})
                    .at(10, 2, node -> System.exit(0))
                    .nodes()
                    .withoutRestarts()));

    assertThat(times(run, "member", "Leaving").isEmpty()).isEqualTo(!sign.equals("Leaving"));
    assertThat(times(run, "unreachable").isEmpty()).isEqualTo(!sign.equals("unreachable"));
  }

  @Test
  void applicationThatJoinsByItselfIsWarnedOrLeftAlone() {
    PekkoNodes nodes =
        TestApplication.of(2, "", context -> {})
            .onStart(
                node ->
                    node.after(
                        ofSeconds(5),
                        () -> Cluster.get(node.system()).join(node.system().address())))
            .nodes()
            .logging(Level.ERROR, seen::add);

    assertThat(times(run(scenario(10, nodes.withOwnJoining())), "member", "Up"))
        .as("two clusters")
        .hasSize(2);
    assertThat(seen).isEmpty();
    run(scenario(10, nodes));
    assertThat(seen).anyMatch(line -> line.contains("withOwnJoining()"));
  }
}
