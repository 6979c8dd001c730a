package dev.cascade.testkit.publicbugs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.fault.FaultKind;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.testkit.Counterexample;
import dev.cascade.testkit.FaultSearchAssert;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Ten bugs from public reports, each with a fixed twin. The protocols name their sources. */
@Tag("incident")
class PublicBugsScenarioTest {
  private static final boolean FULL = Boolean.getBoolean("cascade.full");
  private static final List<FaultKind> OVER_TCP =
      List.of(
          FaultKind.pauses(),
          FaultKind.crashes("node"),
          FaultKind.kills("node"),
          FaultKind.partitions(),
          FaultKind.loss(),
          FaultKind.delays(),
          FaultKind.clockSkew(),
          FaultKind.slowDisks());
  private static final List<FaultKind> ALL =
      Stream.concat(OVER_TCP.stream(), Stream.of(FaultKind.duplicates())).toList();

  interface Checks {
    FaultSearchAssert of(Emulation emulation, FaultKind... kinds);
  }

  record PublicBug(
      String name,
      Function<Boolean, ScenarioBuilder> twin,
      Checks checks,
      List<FaultKind> claimed) {
    FaultSearchAssert search(boolean faulty) {
      return search(faulty, 1, claimed);
    }

    FaultSearchAssert search(boolean faulty, long seed, List<FaultKind> kinds) {
      return checks.of(
          Emulation.of(twin.apply(faulty)).withSeed(seed), kinds.toArray(FaultKind[]::new));
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static List<PublicBug> bugs() {
    return List.of(
        raft("etcd 7331", 3, SmallRaft.Bug.EARLY_READ_INDEX),
        raft("canonical/raft 220", 3, SmallRaft.Bug.COMMITS_OLD_TERM),
        raft("Copycat 265", 3, SmallRaft.Bug.COMMITS_UNCHECKED_SUFFIX),
        raft("xraft 27", 5, SmallRaft.Bug.COUNTS_VOTE_TWICE),
        raft("little-raft 44", 3, SmallRaft.Bug.COUNTS_OLD_VOTE),
        raft("raftos 30", 3, SmallRaft.Bug.STOPS_AT_OLD_TERM),
        raft("etcd 8243", 3, SmallRaft.Bug.IGNORES_LAGGING_PRE_VOTE),
        new PublicBug("KIP-101", InSyncReplicas::scenario, Cluster::searchLog, OVER_TCP),
        new PublicBug("ZOOKEEPER-4643", SmallZab::scenario, Cluster::searchLog, OVER_TCP),
        new PublicBug("Milvus 7516", TimestampOracle::scenario, TimestampOracle::search, OVER_TCP));
  }

  private static PublicBug raft(String name, int nodes, SmallRaft.Bug bug) {
    boolean preVote = bug == SmallRaft.Bug.IGNORES_LAGGING_PRE_VOTE;
    return new PublicBug(
        name,
        faulty -> SmallRaft.scenario(nodes, preVote, faulty ? bug : SmallRaft.Bug.NONE),
        Cluster::searchLog,
        ALL.stream()
            .map(kind -> kind.kind() == FaultKind.Type.CRASH ? kind.staysDown(nodes / 2) : kind)
            .toList());
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void faultyTwinHoldsWithoutFaults(PublicBug bug) {
    bug.search(true, 1, List.of()).holdsIn(FULL ? 200 : 1);
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void fixedTwinHolds(PublicBug bug) {
    bug.search(false).holdsIn(FULL ? 300 : 8);
  }

  @ParameterizedTest
  @CsvSource({
    "Copycat 265, one entry an index",
    "raftos 30, progress",
    "etcd 8243, progress",
    "KIP-101, one entry an index",
    "Milvus 7516, timestamps rise"
  })
  void searchFindsTheBug(String name, String check) {
    Counterexample found = named(name).search(true).shrinkingIn(0).failsIn(3000);
    System.out.println(name + ": run " + found.runs());

    assertThat(found.violated()).isEqualTo(check);
    named(name).search(false).holdsWith(found.seed(), found.faults().toArray(String[]::new));
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "etcd 7331, linearizable",
    "xraft 27, one leader a term",
    "little-raft 44, one leader a term",
    "ZOOKEEPER-4643, one entry an index"
  })
  void longerSearchFindsTheBug(String name, String check) {
    searchFindsTheBug(name, check);
  }

  /** Its faulty twin can also stall, which would end the search first. */
  @Tag("long")
  @Test
  void branchesCommitAnOldTerm() {
    assertThat(
            named("canonical/raft 220")
                .search(true)
                .withoutProgress()
                .shrinkingIn(0)
                .failsIn(3000)
                .violated())
        .isEqualTo("one entry an index");
  }

  @Test
  void fiveScriptedFaultsCommitAnOldTerm() {
    String[] faults = {
      "{at: 1s, action: partition, target: node-1, against: {hosts: [node-2, node-3]}, duration: 1200ms}",
      "{at: 1s, action: partition, target: client, against: {hosts: [node-2, node-3]}, duration: 500ms}",
      "{at: 1500ms, action: partition, target: node-2, against: {hosts: [node-1, node-3]}, duration: 1500ms}",
      "{at: 2200ms, action: pause, target: client, duration: 800ms}",
      "{at: 3s, action: crash, target: node-1, duration: 600ms}"
    };
    PublicBug bug = named("canonical/raft 220");

    assertThatThrownBy(() -> bug.search(true).holdsWith(2, faults))
        .hasMessageStartingWith("\"one entry an index\" is violated");
    bug.search(false).holdsWith(2, faults);
  }

  static PublicBug named(String name) {
    return bugs().stream().filter(bug -> bug.name().equals(name)).findFirst().orElseThrow();
  }
}
