package dev.cascade.models.pekko.store;

import static dev.cascade.models.pekko.TestCluster.times;
import static dev.cascade.models.pekko.store.Ledger.add;
import static dev.cascade.models.pekko.store.TestStore.DB;
import static dev.cascade.models.pekko.store.TestStore.cut;
import static dev.cascade.models.pekko.store.TestStore.finish;
import static dev.cascade.models.pekko.store.TestStore.ledgers;
import static dev.cascade.models.pekko.store.TestStore.reboot;
import static dev.cascade.models.pekko.store.TestStore.start;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.RunFailure;
import dev.cascade.fault.Direction;
import dev.cascade.fault.Fault;
import dev.cascade.fault.FaultKind;
import dev.cascade.models.pekko.PekkoNode;
import dev.cascade.models.pekko.PekkoNodes;
import dev.cascade.models.pekko.TestCluster;
import dev.cascade.models.world.Slow;
import dev.cascade.random.DurationDistribution;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.testkit.EmulationAssertions;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;

/** The journal keeps what it has committed, and tells two writers from a late write. */
@Slow
class JournalScenarioTest {
  private static final String SHORT_TIMEOUT = "jdbc-journal.circuit-breaker.call-timeout = 2s";

  @Test
  void eventsOfSeveralPagesOutliveNodeAndStore() {
    int count = 2 * StoreRequest.PAGE + 1;
    String[] words = IntStream.range(0, count).mapToObj(Integer::toString).toArray(String[]::new);
    try (Emulation run = start(ledgers(1, "", Ledger::new))) {
      add(run, "node-1", words);

      reboot(run, "db");
      reboot(run, "node");

      assertThat(add(run, "node-1", "!")).isEqualTo(String.join("", words) + "!");
    }
  }

  @Test
  void aWriteWhoseAnswerIsLostFailsAtTheUsersTimeoutAndIsRecovered() {
    try (Emulation run = start(ledgers(1, SHORT_TIMEOUT, Ledger::new))) {
      run.inject(new Fault.Disk(DB, ofMillis(1500), ofSeconds(1)));
      assertThat(add(run, "node-1", "a")).isEqualTo("no answer");
      run.inject(cut("db", "node", Direction.BOTH, 2)).advanceTo(ofSeconds(10));

      assertThat(run.counter("pekko_errors_total")).as("the failed write").isPositive();
      assertThat(add(run, "node-1", "b")).isEqualTo("ab");
    }
  }

  @Test
  void aCrashOfTheStoreLosesTheWriteThatIsUnderWay() {
    try (Emulation run = start(ledgers(1, SHORT_TIMEOUT, Ledger::new))) {
      run.inject(new Fault.Slow(DB, "/write", ofMillis(1500), null, ofSeconds(1)));
      assertThat(add(run, "node-1", "a")).isEqualTo("no answer");

      reboot(run, "db");

      assertThat(add(run, "node-1", "b")).isEqualTo("b");
    }
  }

  @Test
  void aPausedStoreAnswersLater() {
    try (Emulation run = start(ledgers(1, "", Ledger::new))) {
      run.inject(new Fault.Pause(DB, ofMillis(1500)));

      assertThat(add(run, "node-1", "a")).isEqualTo("no answer");
      assertThat(add(run, "node-1", "b")).isEqualTo("ab");
    }
  }

  /** The slow write is sent at 2 s, given up at 4 s, and executed at 8 s. */
  @ParameterizedTest
  @CsvSource({"6, b", "9, a"})
  void aLateWriteIsNoViolationAndTheEarlierCommitWins(int nextWriteSeconds, String kept) {
    try (Emulation run = start(ledgers(1, SHORT_TIMEOUT, Ledger::new))) {
      run.inject(new Fault.Disk(DB, ofSeconds(6), ofSeconds(1)));
      add(run, "node-1", "a");

      add(run.advanceTo(ofSeconds(nextWriteSeconds)), "node-1", "b");

      assertThat(add(run.advanceTo(ofSeconds(12)), "node-1")).isEqualTo(kept);
      assertThat(times(finish(run), "late-write", "ledger", "1")).hasSize(1);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void twoLiveWritersAreAViolation(int shards) {
    PekkoNodes nodes =
        ledgers(2, "", Ledger::new)
            .store("db")
            .onStart(
                node ->
                    node.after(
                        ofSeconds(2L * node.number()),
                        () ->
                            node.system()
                                .tell(new Ledger.Add(List.of("a"), node.system().ignoreRef()))));

    RunResult run =
        Emulation.of(TestCluster.scenario(10, nodes).entry(PekkoStore.entry("db")))
            .options(RunOptions.DEFAULT.shards(shards))
            .run();

    RunFailure failure = Objects.requireNonNull(run.end().failure());
    assertThat(failure.kind()).isEqualTo(RunFailure.Kind.VIOLATION);
    assertThat(failure.message())
        .contains("node-1 and node-2", "number 1 of ledger", "toleratesTwoWriters");
    assertThat(times(run, "two-writers")).hasSize(1);
  }

  @Test
  void aToleratedSecondWriterIsCountedAndItsWholeBatchRejected() {
    try (Emulation run =
        start(ledgers(2, "", Ledger::new), PekkoStoreConfig.defaults().toleratingTwoWriters())) {
      add(run, "node-1", "a");

      assertThat(add(run, "node-2", "b", "c")).isEqualTo("no answer");
      reboot(run, "db");

      assertThat(add(run, "node-2", "d")).isEqualTo("ad");
      assertThat(run.counter("pekko_store_conflicts_total{kind=\"two-writers\"}")).isEqualTo(1);
    }
  }

  @Test
  void aWriteTakesTheConfiguredTime() {
    PekkoStoreConfig config =
        PekkoStoreConfig.defaults()
            .times(
                DurationDistribution.constant(ofMillis(1)),
                DurationDistribution.constant(ofMillis(500)));
    try (Emulation run = start(ledgers(1, "", Ledger::new), config)) {
      add(run, "node-1", "a");

      assertThat(run.now()).isBetween(ofMillis(2500), ofMillis(2510)); // an ask polls each 10 ms
    }
  }

  @Test
  void underAnyFaultsOneWriterIsNotTakenForTwoAndLosesNoConfirmedEvent() {
    PekkoNodes nodes =
        ledgers(
                1,
                "jdbc-journal.circuit-breaker { call-timeout = 300ms, reset-timeout = 1s }",
                Ledger::new)
            .store("db")
            .logging(Level.ERROR, expected -> {})
            .onStart(
                node ->
                    node.every(
                        ofMillis(200),
                        () ->
                            Ledger.add(node, node.now().toMillis() + " ")
                                .thenAccept(all -> confirm(node, all))));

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
