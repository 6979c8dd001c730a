package dev.cascade.models.pekko.store;

import static dev.cascade.models.pekko.TestCluster.times;
import static dev.cascade.models.pekko.store.Ledger.add;
import static dev.cascade.models.pekko.store.TestStore.cut;
import static dev.cascade.models.pekko.store.TestStore.emulation;
import static dev.cascade.models.pekko.store.TestStore.failure;
import static dev.cascade.models.pekko.store.TestStore.ledgers;
import static dev.cascade.models.pekko.store.TestStore.reboot;
import static dev.cascade.models.pekko.store.TestStore.run;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.RunFailure;
import dev.cascade.fault.FaultKind;
import dev.cascade.models.pekko.PekkoNode;
import dev.cascade.models.pekko.PekkoNodes;
import dev.cascade.models.pekko.TestApplication;
import dev.cascade.models.pekko.TestCluster;
import dev.cascade.models.world.Slow;
import dev.cascade.random.DurationDistribution;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.testkit.EmulationAssertions;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;

/** The journal keeps what it has committed, and tells two writers from a late write. */
@Slow
class JournalScenarioTest {
  private static final String SHORT_TIMEOUT = "jdbc-journal.circuit-breaker.call-timeout = 2s";

  private static TestApplication impatient() {
    return ledgers(1, SHORT_TIMEOUT, Ledger::new);
  }

  @Test
  @Tag("long")
  void eventsOfSeveralPagesOutliveNodeAndStore() {
    int count = 2 * StoreRequest.PAGE + 1;
    String[] words = IntStream.range(0, count).mapToObj(Integer::toString).toArray(String[]::new);
    TestApplication ledger = ledgers(1, "", Ledger::new).ask(2, 1, add(words)).ask(9, 1, add("!"));

    run(11, ledger, reboot(3, "db"), reboot(6, "node"));

    assertThat(ledger.notes()).last().isEqualTo(String.join("", words) + "!");
  }

  @Test
  void aWriteWhoseAnswerIsLostFailsAtTheUsersTimeoutAndIsRecovered() {
    TestApplication ledger = impatient().ask(2.1, 1, add("a")).ask(10, 1, add("b"));
    Emulation run =
        emulation(
            12,
            ledger,
            "{at: 2s, action: disk, target: db, latency: 1500ms, duration: 1s}",
            cut(3, "db", "node", 2));

    assertThat(TestCluster.total(run, 11, "pekko_errors_total"))
        .as("the failed write")
        .isPositive();
    assertThat(ledger.notes()).containsExactly("no answer", "ab");
  }

  @Test
  @Tag("long")
  void aCrashOfTheStoreLosesTheWriteThatIsUnderWay() {
    TestApplication ledger = impatient().ask(2.1, 1, add("a")).ask(6, 1, add("b"));

    run(
        8,
        ledger,
        "{at: 2s, action: slow, target: db, path: /write, extra: 1500ms, duration: 1s}",
        reboot(3, "db"));

    assertThat(ledger.notes()).containsExactly("no answer", "b");
  }

  @Test
  @Tag("long")
  void aPausedStoreAnswersLater() {
    TestApplication ledger =
        ledgers(1, "", Ledger::new).ask(2.1, 1, add("a")).ask(3.2, 1, add("b"));

    run(5, ledger, "{at: 2s, action: pause, target: db, duration: 1500ms}");

    assertThat(ledger.notes()).containsExactly("no answer", "ab");
  }

  /** The slow write is sent after 2 s, given up after 4 s, and executed after 8 s. */
  @ParameterizedTest
  @CsvSource({"6, b", "9, a"})
  void aLateWriteIsNoViolationAndTheEarlierCommitWins(int nextWriteSeconds, String kept) {
    TestApplication ledger =
        impatient().ask(2.1, 1, add("a")).ask(nextWriteSeconds, 1, add("b")).ask(12, 1, add());

    RunResult run =
        run(14, ledger, "{at: 2s, action: disk, target: db, latency: 6s, duration: 1s}");

    assertThat(ledger.notes()).last().isEqualTo(kept);
    assertThat(times(run, "late-write", "ledger", "1")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void twoLiveWritersAreAViolation(int shards) {
    TestApplication ledgers = ledgers(2, "", Ledger::new).ask(2, 1, add("a")).ask(3, 2, add("a"));

    RunResult run = emulation(5, ledgers).options(RunOptions.DEFAULT.shards(shards)).run();

    RunFailure failure = Objects.requireNonNull(run.end().failure());
    assertThat(failure.kind()).isEqualTo(RunFailure.Kind.VIOLATION);
    assertThat(failure.message())
        .contains("node-1 and node-2", "number 1 of ledger", "toleratesTwoWriters");
    assertThat(times(run, "two-writers")).hasSize(1);
  }

  @Test
  @Tag("long")
  void aToleratedSecondWriterIsCountedAndItsWholeBatchRejected() {
    TestApplication ledgers =
        ledgers(2, "", Ledger::new)
            .ask(2, 1, add("a"))
            .ask(3, 2, add("b", "c"))
            .ask(8, 2, add("d"));
    Emulation run =
        emulation(
            10,
            ledgers.nodes(),
            PekkoStoreConfig.defaults().toleratingTwoWriters(),
            reboot(5, "db"));

    assertThat(TestCluster.total(run, 9, "pekko_store_conflicts_total{kind=\"two-writers\"}"))
        .isEqualTo(1);
    assertThat(ledgers.notes()).containsExactly("a", "no answer", "ad");
  }

  @Test
  @Tag("long")
  void aWriteTakesTheConfiguredTime() {
    PekkoStoreConfig config =
        PekkoStoreConfig.defaults()
            .times(
                DurationDistribution.constant(ofMillis(1)),
                DurationDistribution.constant(ofMillis(500)));
    TestApplication ledger =
        ledgers(1, "", Ledger::new)
            .ask(2, 1, node -> add(node, "a").thenApply(all -> node.now().toMillis()));

    TestCluster.run(emulation(4, ledger.nodes(), config));

    // The command and its two answers may each be preempted for 3 ms; the network takes under 1 ms.
    assertThat(Long.parseLong(ledger.notes().getFirst())).isBetween(2500L, 2510L);
  }

  @Test
  @Tag("long")
  void underAnyFaultsOneWriterIsNotTakenForTwoAndLosesNoConfirmedEvent() {
    PekkoNodes nodes =
        ledgers(
                1,
                "jdbc-journal.circuit-breaker { call-timeout = 300ms, reset-timeout = 1s }",
                Ledger::new)
            .onStart(
                node ->
                    node.every(
                        ofMillis(200),
                        () ->
                            Ledger.add(node, node.now().toMillis() + " ")
                                .thenAccept(all -> confirm(node, all))))
            .nodes()
            .store("db")
            .logging(Level.ERROR, expected -> {});

    EmulationAssertions.assertThat(
            Emulation.of(TestCluster.scenario(30, nodes).entry(PekkoStore.entry("db"))))
        .under(
            FaultKind.crashes("node", "db"),
            FaultKind.pauses("node", "db"),
            FaultKind.partitions("db"),
            FaultKind.delays("db"),
            FaultKind.slowDisks("db"))
        .always("confirmed events stay", world -> !world.ever(Boolean.class).contains(false))
        .withoutProgress()
        .holdsIn(20);
  }

  private static void confirm(PekkoNode node, String all) {
    String before = node.disk().read("confirmed", String.class).orElse("");
    node.publish(all.startsWith(before) || before.startsWith(all)); // answers may swap
    if (all.length() > before.length()) {
      node.disk().write("confirmed", all);
    }
  }
}
