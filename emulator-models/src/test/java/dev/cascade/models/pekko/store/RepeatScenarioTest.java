package dev.cascade.models.pekko.store;

import static dev.cascade.testkit.EmulationAssertions.assertThat;

import dev.cascade.fault.FaultKind;
import dev.cascade.models.pekko.TestApplication;
import dev.cascade.models.pekko.TestCluster;
import dev.cascade.run.Emulation;
import java.time.Duration;
import java.util.UUID;
import org.apache.pekko.actor.ActorRef;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A search takes no difference between its repeats from the bytes that Pekko sends and stores. */
@Tag("long")
class RepeatScenarioTest {
  private static void search(TestApplication application, TestApplication.Driver task) {
    application.onStart(node -> node.every(Duration.ofSeconds(1), () -> task.accept(node)));
    assertThat(
            Emulation.of(
                TestCluster.scenario(5, application.nodes().store("db"))
                    .entry(PekkoStore.entry("db"))))
        .under(FaultKind.pauses("db"))
        .withoutProgress()
        .holdsIn(1);
  }

  @Test
  void stackTraceInAMessageIsNoAlarm() {
    search(
        TestApplication.of(2, "", context -> {}),
        node ->
            node.system()
                .classicSystem()
                .actorSelection("pekko://node@node-1:17355/user")
                .tell(new IllegalStateException("sold out"), ActorRef.noSender()));
  }

  @Test
  void gossipOfFiveMembersIsNoAlarm() {
    search(TestApplication.of(5, "", context -> {}), node -> {});
  }

  @Test
  void storedRandomIdIsNoAlarm() {
    search(
        TestStore.ledgers(1, "", Ledger::new),
        node -> Ledger.add(node, UUID.randomUUID().toString()));
  }
}
