package dev.cascade.models.pekko.store;

import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.fault.FaultKind;
import dev.cascade.models.pekko.TestApplication;
import dev.cascade.models.pekko.TestCluster;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import dev.cascade.run.Emulation;
import dev.cascade.testkit.Processes;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A search notices stored bytes that differ in its repeat, and gives no false alarm. */
@Tag("long")
class RepeatScenarioTest {
  private record NextId(ReplyTo replyTo) implements WireRequest {}

  private record Id(String text) implements WireMessage {}

  /**
   * It outlives a run. All its values have the same length, so the trace hash does not show them.
   */
  private final AtomicInteger lastId = new AtomicInteger(1000);

  private Behavior<Object> ids(Env<Object> env) {
    return Behaviors.receiveMessage(
        message -> {
          env.reply(((NextId) message).replyTo(), new Id("id" + lastId.incrementAndGet()));
          return Behaviors.same();
        });
  }

  private void search(TestApplication application, TestApplication.Driver task) {
    application.onStart(node -> node.every(Duration.ofSeconds(1), () -> task.accept(node)));
    assertThat(
            Emulation.of(
                TestCluster.scenario(5, application.nodes().store("db"))
                    .entry(PekkoStore.entry("db"))
                    .entry(Processes.process("ids", 1, this::ids))))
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

  @Test
  void otherStoredEventsFailTheSearch() {
    TestApplication.Driver storeId =
        node ->
            node.request(Address.of("ids-1", "ids"), NextId::new, Duration.ofSeconds(1))
                .thenAccept(
                    outcome -> Ledger.add(node, ((Id) ((Outcome.Reply) outcome).message()).text()));

    assertThatThrownBy(() -> search(TestStore.ledgers(1, "", Ledger::new), storeId))
        .hasMessageContaining("does not repeat: the bytes");
  }
}
