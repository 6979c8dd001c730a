package dev.cascade.models.pekko.store;

import static dev.cascade.models.pekko.TestApplication.note;
import static dev.cascade.models.pekko.store.Ledger.add;
import static dev.cascade.models.pekko.store.TestStore.failure;
import static dev.cascade.models.pekko.store.TestStore.ledgers;
import static dev.cascade.models.pekko.store.TestStore.reboot;
import static dev.cascade.models.pekko.store.TestStore.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.pekko.TestApplication;
import dev.cascade.models.pekko.TestCluster;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.DrawnSteps;
import java.util.List;
import java.util.Locale;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The store serves whichever plugins an application names. */
@Slow
class PluginScenarioTest {
  private static final EntityTypeKey<String> KEPT = EntityTypeKey.create(String.class, "Kept");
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
    TestApplication ledger =
        ledgers(
            1,
            "own-journal.class = com.example.Absent\n" + upperCase("own-journal"),
            OwnPlugins::new);
    for (int i = 0; i < 5; i++) {
      ledger.ask(2 + i, 1, add("abcde".substring(i, i + 1)));
    }

    run(11, ledger.ask(10, 1, add()), reboot(7, "node"));

    assertThat(ledger.notes())
        .last()
        .as("only the event after the snapshot is adapted")
        .isEqualTo("abcdE");
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(strings = {"", "own-states", "absent.states"})
  void aDurableStateOutlivesItsNodeAndHasOneWriter(String plugin) {
    String settings =
        "pekko.persistence.state.plugin = jdbc-durable-state-store, own-states.class = com.example.Absent";
    TestApplication ledgers =
        ledgers(2, settings, () -> new DurableLedger(plugin))
            .ask(2, 1, add("a"))
            .ask(3, 1, add("b"))
            .ask(7, 1, add("c"))
            .ask(8, 2, add("d"));

    assertThat(failure(10, ledgers, reboot(4, "node-1"))).contains("Two writers");
    assertThat(ledgers.notes()).containsExactly("a", "ab", "abc");
  }

  @Test
  @Tag("long")
  void plainReadDoesNotHideASecondWriter() {
    TestApplication ledgers =
        ledgers(2, "", () -> new DurableLedger("absent.states"))
            .ask(2, 1, add("a"))
            .ask(
                3,
                2,
                node -> {
                  DurableStateStore<?> states =
                      DurableStateStoreRegistry.get(node.system())
                          .getDurableStateStoreFor(DurableStateStore.class, "absent.states");
                  return states.getObject("ledger").thenApply(GetObjectResult::revision);
                })
            .ask(4, 2, add("b"));

    assertThat(failure(6, ledgers)).contains("Two writers");
    assertThat(ledgers.notes()).containsExactly("a", "1");
  }

  @Test
  @Tag("long")
  void theJournalInMemoryIsReplacedOnlyByAStore() {
    TestApplication ledger =
        ledgers(1, IN_MEMORY, Ledger::new).ask(2, 1, add("a")).ask(6, 1, add("b"));

    run(7, ledger, reboot(3, "node"));
    TestCluster.run(
        Emulation.of(TestCluster.scenario(7, ledger.nodes()))
            .with(DrawnSteps.adding(List.of(reboot(3, "node")))));

    assertThat(ledger.notes()).containsExactly("a", "ab", "a", "b");
  }

  @ParameterizedTest
  @Tag("long")
  @CsvSource({"off, 2", "1s, 2", "1h, 1"})
  void aRememberedEntityStartsAgainIfItHasReachedTheNodesDisk(String writeBehind, int starts) {
    TestApplication kept =
        TestApplication.of(
                1,
                "pekko.cluster.sharding.remember-entities = on, pekko.cluster.distributed-data.durable.lmdb.write-behind-interval = "
                    + writeBehind,
                context ->
                    ClusterSharding.get(context.getSystem())
                        .init(
                            Entity.of(
                                KEPT,
                                entity -> {
                                  note("started");
                                  return Behaviors.ignore();
                                })))
            .at(
                10,
                1,
                node -> ClusterSharding.get(node.system()).entityRefFor(KEPT, "one").tell("start"));

    TestCluster.run(
        Emulation.of(TestCluster.scenario(40, kept.nodes()))
            .with(DrawnSteps.adding(List.of(reboot(20, "node")))));

    assertThat(kept.notes()).hasSize(starts);
  }
}
