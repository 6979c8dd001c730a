package dev.cascade.models.pekko;

import static dev.cascade.fault.FaultKind.crashes;
import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.history.Invocation;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.testkit.FaultSearchAssert;
import java.io.Serializable;
import java.util.List;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster that works only in part does not pass, and atOnce spares its majority. */
@Tag("incident")
class PartialFailureScenarioTest {
  private static final EntityTypeKey<Object> KEY = EntityTypeKey.create(Object.class, "Echo");

  private interface Message extends Function<ActorRef<String>, Object>, Serializable {}

  record WithoutSerializer(ActorRef<String> replyTo) {}

  private static void echoes(ActorContext<Void> context) {
    ClusterSharding.get(context.getSystem())
        .init(
            Entity.of(
                KEY,
                entity ->
                    Behaviors.receiveMessage(
                        message -> {
                          if (message instanceof TestCluster.Ping ping) ping.replyTo().tell("pong");
                          return Behaviors.same();
                        })));
  }

  private static void ask(PekkoNode node, Message message) {
    String id = "e" + node.now().toSeconds() % 6;
    Invocation<Object> call = node.invoke("ping " + id);
    ClusterSharding.get(node.system())
        .entityRefFor(KEY, id)
        .<String>ask(message::apply, ofSeconds(3))
        .whenComplete(
            (answer, failure) -> {
              if (failure == null) call.ok();
              else call.unknown();
            });
  }

  private static FaultSearchAssert sharded(String settings, Message message) {
    PekkoNodes nodes =
        TestApplication.of(3, settings, PartialFailureScenarioTest::echoes)
            .onStart(node -> node.every(ofSeconds(1), () -> ask(node, message)))
            .nodes();
    return assertThat(Emulation.of(TestCluster.scenario(110, nodes)))
        .under(crashes("node").staysDown(1))
        .progressWithin(ofSeconds(60));
  }

  /**
   * https://github.com/akka/akka-core/issues/25119: the new coordinator waits for three regions.
   */
  @Test
  @Tag("long")
  void findsShardsThatGetNoNewHome() {
    String crash = "{at: 25s, action: crash, target: node-1, duration: 85s}";

    assertThatThrownBy(
            () ->
                sharded("pekko.cluster.min-nr-of-members = 3", TestCluster.Ping::new)
                    .holdsWith(1, crash))
        .hasMessageStartingWith("\"progress\" is violated")
        .message()
        .containsPattern("No \"ping e\\d\" succeeds");
    sharded("", TestCluster.Ping::new).holdsWith(1, crash);
  }

  @Test
  void findsAMessageWithoutASerializer() {
    assertThatThrownBy(() -> sharded("", WithoutSerializer::new).holdsWith(1))
        .hasMessageStartingWith("\"no exception\" is violated")
        .hasMessageContaining("WithoutSerializer");
  }

  @Test
  @Tag("long")
  void crashesNoFurtherNodeUntilTheLastOneIsUp() {
    Emulation emulation =
        Emulation.of(
                TestCluster.scenario(90, TestCluster.nodes(3, "", context -> {}))
                    .warmup(ofSeconds(15)))
            .with(
                ScenarioPatch.EMPTY.set(
                    "survives",
                    "{atOnce: 1, progressWithin: 3s, kinds: [{kind: crash, targets: [node], staysDown: 1}]}"));
    int changes = 0;
    for (int seed = 1; seed <= 3; seed++) {
      RunResult run = emulation.withSeed(seed).run();
      List<DrawnFault> drawn = run.findings().checks().drawn();
      for (int i = 1; i < drawn.size(); i++) {
        DrawnFault before = drawn.get(i - 1);
        double next = drawn.get(i).at().toNanos() / 1e9;
        String host = before.hosts().get(0);
        if (!drawn.get(i).hosts().equals(before.hosts())) {
          changes++;
          assertThat(TestCluster.times(run, "member", host + "/node", host, "Up"))
              .as("seed %d, %s", seed, before.words())
              .anyMatch(up -> up > before.at().toNanos() / 1e9 && up <= next);
        }
      }
    }

    assertThat(changes).isPositive();
  }
}
