package dev.cascade.models.pekko.store;

import static dev.cascade.models.pekko.store.Ledger.add;
import static dev.cascade.models.pekko.store.TestStore.finish;
import static dev.cascade.models.pekko.store.TestStore.ledgers;
import static dev.cascade.models.pekko.store.TestStore.reboot;
import static dev.cascade.models.pekko.store.TestStore.start;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.models.pekko.PekkoNodes;
import dev.cascade.models.pekko.TestCluster;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.journal.ReadEventAdapter;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateStore;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The store serves whichever plugins an application names. */
@Slow
class PluginScenarioTest {
  private static final String IN_MEMORY =
      """
      pekko.persistence.journal.plugin = pekko.persistence.journal.inmem
      pekko.persistence.snapshot-store.plugin = ""
      """;

  public static final class UpperCase implements ReadEventAdapter {
    @Override
    public EventSeq fromJournal(Object event, String manifest) {
      return EventSeq.single(event.toString().toUpperCase(Locale.ROOT));
    }
  }

  static String upperCase(String journal) {
    return "%s { event-adapters.up = \"%s\", event-adapter-bindings { \"java.lang.String\" = up } }"
        .formatted(journal, UpperCase.class.getName());
  }

  private static final class OwnPlugins extends Ledger {
    @Override
    public String journalPluginId() {
      return "own-journal";
    }

    @Override
    public String snapshotPluginId() {
      return "absent.snapshots";
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return RetentionCriteria.snapshotEvery(2, 1).withDeleteEventsOnSnapshot();
    }
  }

  /** The ledger as a durable state. */
  private static final class DurableLedger extends DurableStateBehavior<Ledger.Add, String> {
    private final String plugin;

    DurableLedger(String plugin) {
      super(PersistenceId.ofUniqueId("ledger"));
      this.plugin = plugin;
    }

    @Override
    public String durableStateStorePluginId() {
      return plugin;
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Ledger.Add, String> commandHandler() {
      return (state, add) ->
          Effect()
              .persist(state + String.join("", add.words()))
              .thenReply(add.replyTo(), all -> all);
    }
  }

  @Test
  void idsInCodeAreServedWithTheirEventAdaptersAndSnapshots() {
    try (Emulation run =
        start(
            ledgers(
                1,
                "own-journal.class = com.example.Absent\n" + upperCase("own-journal"),
                OwnPlugins::new))) {
      List.of("a", "b", "c", "d", "e").forEach(word -> add(run, "node-1", word));

      reboot(run, "node");

      assertThat(add(run, "node-1"))
          .as("only the event after the snapshot is adapted")
          .isEqualTo("abcdE");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "own-states", "absent.states"})
  void aDurableStateOutlivesItsNodeAndHasOneWriter(String plugin) {
    String settings =
        "pekko.persistence.state.plugin = jdbc-durable-state-store, own-states.class = com.example.Absent";
    try (Emulation run = start(ledgers(2, settings, () -> new DurableLedger(plugin)))) {
      List.of("a", "b").forEach(word -> add(run, "node-1", word));

      reboot(run, "node-1");

      assertThat(add(run, "node-1", "c")).isEqualTo("abc");
      assertThatThrownBy(() -> add(run, "node-2", "d")).hasMessageContaining("Two writers");
    }
  }

  @Test
  void plainReadDoesNotHideASecondWriter() {
    try (Emulation run = start(ledgers(2, "", () -> new DurableLedger("absent.states")))) {
      add(run, "node-1", "a");

      GetObjectResult<?> read =
          PekkoNodes.ask(
              run,
              "node-2",
              node -> {
                DurableStateStore<?> states =
                    DurableStateStoreRegistry.get(node.system())
                        .getDurableStateStoreFor(DurableStateStore.class, "absent.states");
                return states.getObject("ledger");
              });

      assertThat(read.revision()).isEqualTo(1);
      assertThatThrownBy(() -> add(run, "node-2", "b")).hasMessageContaining("Two writers");
    }
  }

  @Test
  void theJournalInMemoryIsReplacedToo() {
    try (Emulation run = start(ledgers(1, IN_MEMORY, Ledger::new))) {
      add(run, "node-1", "a");
      reboot(run, "node");

      assertThat(add(run, "node-1")).isEqualTo("a");
    }
  }

  @Test
  void withoutAStoreTheJournalInMemoryBelongsToOneJvm() {
    try (Emulation run =
        Emulation.of(TestCluster.scenario(20, ledgers(2, IN_MEMORY, Ledger::new))).start()) {
      assertThat(add(run.advanceTo(ofSeconds(2)), "node-1", "a")).isEqualTo("a");
      assertThat(add(run, "node-2", "b")).isEqualTo("b");
      reboot(run, "node-1");

      assertThat(add(run, "node-1")).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "journal.plugin = jdbc-journal, journal",
    "snapshot-store.plugin = pekko.persistence.snapshot-store.local, LocalSnapshotStore"
  })
  void withoutAStoreARealPluginFailsTheRun(String setting, String named) {
    PekkoNodes nodes = ledgers(1, IN_MEMORY + "pekko.persistence." + setting, Ledger::new);

    assertThatThrownBy(() -> TestCluster.run(TestCluster.scenario(5, nodes)))
        .hasMessageContainingAll(named, "PekkoNodes.store");
  }

  @ParameterizedTest
  @CsvSource({"off, 2", "1s, 2", "1h, 1"})
  void aRememberedEntityStartsAgainIfItHasReachedTheNodesDisk(String writeBehind, int starts) {
    AtomicInteger started = new AtomicInteger();
    EntityTypeKey<String> key = EntityTypeKey.create(String.class, "Kept");
    PekkoNodes nodes =
        TestCluster.nodes(
            1,
            "pekko.cluster.sharding.remember-entities = on, pekko.cluster.distributed-data.durable.lmdb.write-behind-interval = "
                + writeBehind,
            context ->
                ClusterSharding.get(context.getSystem())
                    .init(
                        Entity.of(
                            key,
                            entity -> {
                              started.incrementAndGet();
                              return Behaviors.ignore();
                            })));
    try (Emulation run = Emulation.of(TestCluster.scenario(40, nodes)).start()) {
      PekkoNodes.tell(
          run.advanceTo(ofSeconds(10)),
          "node-1",
          node -> ClusterSharding.get(node.system()).entityRefFor(key, "one").tell("start"));

      reboot(run.advanceTo(ofSeconds(20)), "node");
      finish(run);

      assertThat(started).hasValue(starts);
    }
  }
}
