package dev.cascade.models.pekko.store;

import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.fault.FaultKind;
import dev.cascade.models.pekko.PekkoNode;
import dev.cascade.models.pekko.PekkoNodes;
import dev.cascade.models.pekko.TestCluster;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorRef;
import org.junit.jupiter.api.Test;

/** A search notices state that outlives a run, even if it leaves the trace hash alone. */
@Slow
class SharedStateScenarioTest {
  /** Stands for a library's static field. All its values have the same length. */
  private final AtomicInteger shared = new AtomicInteger(1000);

  private String nextId() {
    return "id" + shared.incrementAndGet();
  }

  private static void search(PekkoNodes nodes, Consumer<PekkoNode> task) {
    PekkoNodes driven =
        nodes
            .store("db")
            .onStart(node -> node.every(Duration.ofSeconds(1), () -> task.accept(node)));
    assertThat(Emulation.of(TestCluster.scenario(5, driven).entry(PekkoStore.entry("db"))))
        .under(FaultKind.pauses("db"))
        .withoutProgress()
        .holdsIn(1);
  }

  private static void searchSending(Supplier<Object> message) {
    search(
        TestCluster.nodes(2, "", context -> {}),
        node ->
            node.system()
                .classicSystem()
                .actorSelection("pekko://node@node-1:17355/user")
                .tell(message.get(), ActorRef.noSender()));
  }

  @Test
  void otherBytesBetweenNodesFailTheSearch() {
    assertThatThrownBy(() -> searchSending(this::nextId))
        .hasMessageContaining("does not repeat: the bytes");
  }

  @Test
  void stackTraceInAMessageIsNoAlarm() {
    searchSending(() -> new IllegalStateException("sold out"));
  }

  @Test
  void gossipOfFiveMembersIsNoAlarm() {
    search(TestCluster.nodes(5, "", context -> {}), node -> {});
  }

  @Test
  void otherStoredEventsFailTheSearch() {
    PekkoNodes nodes = TestStore.ledgers(1, "", Ledger::new);

    assertThatThrownBy(() -> search(nodes, node -> Ledger.add(node, nextId())))
        .hasMessageContaining("does not repeat: the bytes");
    search(nodes, node -> Ledger.add(node, UUID.randomUUID().toString()));
  }

  @Test
  void otherResultsFailTheSearch() {
    assertThatThrownBy(
            () ->
                search(
                    TestCluster.local(context -> {}), node -> node.invoke("new id").ok(nextId())))
        .hasMessageContaining("does not repeat: its operations");
  }
}
