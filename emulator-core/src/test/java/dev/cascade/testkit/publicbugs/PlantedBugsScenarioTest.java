package dev.cascade.testkit.publicbugs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.testkit.Counterexample;
import dev.cascade.testkit.FaultSearchAssert;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Issue 82: measures the fault search with the bugs that {@link Mutation} plants in fixed twins.
 */
@Tag("incident")
class PlantedBugsScenarioTest {
  /** Runs for each mutant, about 10 s of CPU; chosen before the first measurement. */
  private static final int RUNS = 300;

  /** Matches in code that only the faulty twins use. */
  private static final List<String> UNUSED =
      List.of(
          "SmallRaft.onAskPreVote NO_TERM_CHECK",
          "InSyncReplicas.adopt NO_SYNC",
          "InSyncReplicas.adopt NO_TERM_CHECK");

  /** A mutant that the search does not find, with the argument why. */
  private record Survivor(String name, String reason) {}

  /** A real bug that the search misses, with steps that reach it. */
  record Miss(String name, String check, long seed, List<String> faults) {}

  private static final List<Survivor> SURVIVORS =
      List.of(
          new Survivor(
              "SmallRaft.onAskPreVote NO_TERM_CHECK 2",
              "safe: a pre-vote only starts an election, which checks the term itself"),
          new Survivor(
              "SmallRaft.onPreVote NO_TERM_CHECK",
              "safe: an old pre-vote only starts a needless election"),
          new Survivor(
              "SmallRaft.onAskVote NO_TERM_CHECK",
              "safe: an old request gets the one vote of the present term, and the candidate's log has only become newer"),
          new Survivor(
              "SmallZab.onRequest LATE_SYNC",
              "safe: the leader commits in a later turn, after its sync, and a crash ends its epoch"),
          new Survivor(
              "Lease.lock NO_TERM_CHECK",
              "safe: an old release ends a lease early, as an expiry does, and the store fences its holder"),
          new Survivor(
              "SmallRaft.onVote NO_RETRY",
              "unchecked: requests and new leaders resend the log, and no check demands a stable leader"),
          new Survivor(
              "SmallZab.lead NO_RETRY",
              "unchecked: requests and new leaders resend the log, and no check demands a stable leader"),
          new Survivor(
              "Election.Election NO_RETRY",
              "unchecked: each timeout elects a new leader, and no check demands a stable one"),
          new Survivor(
              "Election.on NO_TERM_CHECK 3",
              "unchecked: the leader of an old term holds off elections, and counts as the one leader"),
          new Survivor(
              "Lease.worker NO_RETRY",
              "unchecked: the workers stop, but record no operations; the search warns of that"),
          new Survivor(
              "PrimaryBackup.node NO_RETRY",
              "unchecked: the backup takes over without need, and then serves correctly"));

  static final List<Miss> MISSES =
      List.of(
          // A voter crashes before the first append syncs its vote, and is back in time for a
          // rival of the same term.
          new Miss(
              "SmallRaft.save NO_SYNC",
              "one leader a term",
              1,
              List.of(
                  "{at: 1ms, action: partition, target: node-1, against: node-2, duration: 599ms}",
                  "{at: 1ms, action: pause, target: node-1, duration: 399ms}",
                  "{at: 1ms, action: pause, target: node-2, duration: 429ms}",
                  "{at: 1ms, action: crash, target: node-3, duration: 349ms}",
                  "{at: 399ms, action: crash, target: node-3, afterEffects: 3, duration: 21ms}")),
          // A reply outlasts its leader's restart, new election and replacement, and then
          // confirms a stale read.
          new Miss(
              "SmallRaft.onAppended NO_TERM_CHECK",
              "linearizable",
              4,
              List.of(
                  "{at: 1ms, action: crash, target: {hosts: [node-2, node-3]}, duration: 139ms}",
                  "{at: 2000ms, action: latency, target: node-2, against: node-1, direction: from, latency: 1500ms, duration: 100ms}",
                  "{at: 2100ms, action: crash, target: node-1, duration: 10ms}",
                  "{at: 2100ms, action: crash, target: {hosts: [node-2, node-3]}, duration: 150ms}",
                  "{at: 2600ms, action: partition, target: node-1, against: {hosts: [node-2, node-3]}, duration: 1000ms}",
                  "{at: 2600ms, action: pause, target: client-1, duration: 800ms}")),
          // The third leader commits entries of the first. Its follower forgets the epoch before
          // any request syncs it, and elects the second leader, which lacks them.
          new Miss(
              "SmallZab.enterEpoch NO_SYNC",
              "one entry an index",
              1,
              List.of(
                  "{at: 1ms, action: crash, target: {hosts: [node-2, node-3]}, duration: 139ms}",
                  "{at: 600ms, action: partition, target: node-1, against: {hosts: [node-2, node-3]}, duration: 800ms}",
                  "{at: 600ms, action: crash, target: node-3, duration: 200ms}",
                  "{at: 600ms, action: pause, target: node-2, duration: 300ms}",
                  "{at: 750ms, action: pause, target: client, duration: 1750ms}",
                  "{at: 901500us, action: partition, target: node-2, duration: 1500ms}",
                  "{at: 2300ms, action: crash, target: node-3, duration: 50ms}",
                  "{at: 2300ms, action: crash, target: node-1, duration: 1200ms}")),
          // A lagging follower crashes right before the next sync, keeps the epoch without its
          // history, and wins the next election.
          new Miss(
              "SmallZab.onNewLeader NO_SYNC",
              "one entry an index",
              14,
              List.of(
                  "{at: 1ms, action: crash, target: node-3, duration: 1139ms}",
                  "{at: 1000ms, action: crash, target: node-2, duration: 600ms}",
                  "{at: 1000ms, action: crash, target: node-1, duration: 1ms}",
                  "{at: 1145ms, action: crash, target: node-3, afterEffects: 5, duration: 455ms}",
                  "{at: 1500ms, action: crash, target: node-1, duration: 1500ms}")),
          // Each broker follows the other. A fetch overtakes an order to truncate, so both drop
          // entries that one has committed.
          new Miss(
              "InSyncReplicas.on NO_TERM_CHECK",
              "one entry an index",
              1,
              List.of(
                  "{at: 1010ms, action: partition, target: node-1, against: controller, duration: 480ms}",
                  "{at: 1010ms, action: partition, target: controller, against: node-2, direction: from, duration: 990ms}",
                  "{at: 1010ms, action: partition, target: node-1, against: node-2, duration: 580ms}",
                  "{at: 1590ms, action: latency, target: node-1, against: node-2, latency: 10ms, duration: 110ms}",
                  "{at: 1607ms, action: latency, target: node-2, against: node-1, direction: from, latency: 25ms, duration: 10ms}",
                  "{at: 1627ms, action: partition, target: node-1, against: node-2, direction: from, duration: 31ms}")));

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "SmallRaft.onAppend LATE_SYNC, one entry an index",
    "SmallZab.onNewLeader NO_TERM_CHECK, one entry an index",
    "Election.enter NO_SYNC, one leader a term"
  })
  void searchFindsTheMutant(String name, String check) throws Exception {
    assertThat(named(name).search(folder).failsIn(RUNS).violated()).isEqualTo(check);
  }

  @Test
  void rulesPlantTheMeasuredList() throws IOException {
    assertThat(mutants())
        .extracting(Mutant::name)
        .hasSize(42)
        .containsAll(explained().map(Survivor::name).toList());
  }

  @Tag("long")
  @ParameterizedTest
  @EnumSource
  void unchangedTwinHolds(FixedTwin twin) throws Exception {
    Mutant.unchanged(twin).search(folder).holdsIn(RUNS);
  }

  @Tag("long")
  @ParameterizedTest
  @FieldSource("MISSES")
  void writtenStepsReachTheMissedBug(Miss miss) throws Exception {
    Mutant mutant = named(miss.name());
    FaultSearchAssert search = mutant.search(folder);
    String[] faults = miss.faults().toArray(String[]::new);

    assertThatThrownBy(() -> search.holdsWith(miss.seed(), faults))
        .hasMessageStartingWith("\"%s\" is violated", miss.check());
    mutant.twin().get().holdsWith(miss.seed(), faults);
  }

  @Tag("long")
  @Test
  void printsTheMutantsThatTheSearchFinds() throws Exception {
    List<Mutant> mutants = mutants();
    int found = 0;
    for (Mutant mutant : mutants) {
      if (isFound(mutant)) found++;
    }
    System.out.printf(
        "Found %d of %d mutants (aim: %d, all but the safe and the unchecked).%n",
        found, mutants.size(), mutants.size() - SURVIVORS.size());
  }

  private boolean isFound(Mutant mutant) throws Exception {
    FaultSearchAssert search = mutant.search(Files.createDirectory(folder.resolve(mutant.name())));
    Counterexample found;
    try {
      found = search.failsIn(RUNS);
    } catch (AssertionError e) {
      assertThat(e).as(mutant.name()).hasMessageStartingWith("Expected a violation");
      String reason =
          explained()
              .filter(one -> one.name().equals(mutant.name()))
              .map(Survivor::reason)
              .findFirst()
              .orElse("NOT EXPLAINED");
      System.out.printf("%s survives, %s%n", mutant, reason);
      return false;
    }
    System.out.printf("%s violates \"%s\" in run %d%n", mutant, found.violated(), found.runs());
    assertThat(SURVIVORS)
        .as("a false alarm, or a wrong argument: %s", found)
        .extracting(Survivor::name)
        .doesNotContain(mutant.name());
    return true;
  }

  private static Stream<Survivor> explained() {
    return Stream.concat(
        SURVIVORS.stream(),
        MISSES.stream().map(miss -> new Survivor(miss.name(), "missed: written steps reach it")));
  }

  private static List<Mutant> mutants() throws IOException {
    return Mutant.all().stream().filter(mutant -> !UNUSED.contains(mutant.name())).toList();
  }

  private static Mutant named(String name) throws IOException {
    return mutants().stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
  }
}
