package dev.cascade.models.pekko.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.fault.Fault;
import dev.cascade.models.jvm.JvmConfig;
import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.models.pekko.PekkoNodes;
import dev.cascade.models.pekko.TestCluster;
import dev.cascade.scenario.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.ddata.GCounter;
import org.apache.pekko.cluster.ddata.GCounterKey;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.Replicator;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.SnapshotOffer;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each plugin of the store links to the Pekko of a node, and outlives its crash. */
@Tag("incident")
class RestartScenarioTest {
  public static final class Counter extends AbstractPersistentActor {
    private int count;

    @Override
    public String persistenceId() {
      return "starts";
    }

    @Override
    public Receive createReceiveRecover() {
      return receiveBuilder()
          .match(SnapshotOffer.class, offer -> count = (Integer) offer.snapshot())
          .build();
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .match(
              String.class,
              event ->
                  persist(
                      event,
                      stored -> {
                        saveSnapshot(++count);
                        getSender().tell(count, getSelf());
                      }))
          .build();
    }
  }

  /** Counts its starts in each plugin. */
  public static final class Application {
    private static final Duration WAIT = Duration.ofSeconds(3);

    private Application() {}

    @SuppressWarnings("unchecked") // Pekko's API takes a raw class
    public static void main(String[] arguments) {
      ActorSystem system =
          ActorSystem.create(
              "node",
              TestCluster.config(
                  """
    pekko.persistence { journal.plugin = events, snapshot-store.plugin = snapshots }
    pekko.cluster.distributed-data.durable.keys = [starts]
    """));
      Object snapshot =
          await(Patterns.ask(system.actorOf(Props.create(Counter.class)), "start", WAIT));
      int events =
          await(
                  PersistenceQuery.get(system)
                      .getReadJournalFor(CurrentEventsByPersistenceIdQuery.class, "queries")
                      .currentEventsByPersistenceId("starts", 0, 9)
                      .runWith(Sink.seq(), system))
              .size();
      DurableStateUpdateStore<String> states =
          DurableStateStoreRegistry.get(system)
              .getDurableStateStoreFor(DurableStateUpdateStore.class, "states");
      long revision = await(states.getObject("starts")).revision() + 1;
      await(states.upsertObject("starts", revision, "up", ""));
      boolean hasLease =
          await(
              LeaseProvider.get(system).getLease("only", "leases", "start-" + revision).acquire());
      System.out.println("= " + List.of(snapshot, events, revision, durable(system), hasLease));
    }

    private static Object durable(ActorSystem system) {
      DistributedData data = DistributedData.get(system);
      Key<GCounter> key = GCounterKey.create("starts");
      await(
          Patterns.ask(
              data.replicator(),
              new Replicator.Update<>(
                  key,
                  GCounter.create(),
                  Replicator.writeLocal(),
                  old -> old.increment(data.selfUniqueAddress(), 1)),
              WAIT));
      return ((Replicator.GetSuccess<?>)
              await(
                  Patterns.ask(
                      data.replicator(), new Replicator.Get<>(key, Replicator.readLocal()), WAIT)))
          .get(key)
          .getValue();
    }

    private static <T> T await(CompletionStage<T> stage) {
      return stage.toCompletableFuture().join();
    }
  }

  @Test
  void secondStartFindsAllThatTheFirstHasStored() {
    List<String> lines = new ArrayList<>();
    PekkoNodes nodes =
        PekkoNodes.of(
                JvmProgram.of("node", 1)
                    .main(Application.class)
                    .classes(JvmConfig.Classes.SHARED)
                    .logging(lines::add))
            .store("db");

    TestCluster.run(
        TestCluster.scenario(10, nodes)
            .entry(PekkoStore.entry("db"))
            .at(
                Duration.ofSeconds(4),
                "crash",
                Settings.of(Fault.Crash.class, "{target: node-1, duration: 1s}")));

    assertThat(String.join("\n", lines))
        .containsSubsequence("= [1, 1, 1, 1, true]", "= [2, 2, 2, 2, false]");
  }
}
