package com.example;

import static dev.cascade.fault.FaultKind.clockSkew;
import static dev.cascade.fault.FaultKind.crashes;
import static dev.cascade.fault.FaultKind.delays;
import static dev.cascade.fault.FaultKind.duplicates;
import static dev.cascade.fault.FaultKind.kills;
import static dev.cascade.fault.FaultKind.loss;
import static dev.cascade.fault.FaultKind.partitions;
import static dev.cascade.fault.FaultKind.pauses;
import static dev.cascade.fault.FaultKind.slowDisks;
import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.DiskStore.Flush;
import com.example.Node.Elected;
import com.example.Node.Snapshot;
import dev.cascade.run.Checks;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import dev.cascade.testkit.Counterexample;
import dev.cascade.testkit.FaultSearchAssert;
import dev.cascade.testkit.Processes;
import io.microraft.QueryPolicy;
import org.junit.jupiter.api.Test;

/** Searches for faults, on a correct set-up of MicroRaft and on unsafe ones. */
class MicroRaftTest {
  /** Runs of the correct set-up, and for shrinking each violation. Few, for a short build. */
  private static final int RUNS = Integer.getInteger("runs", 50);

  static Emulation cluster(QueryPolicy reads, Flush flush) {
    return Emulation.of(
        Scenario.named("microraft")
            .duration(ofSeconds(40))
            .entry(Processes.<Object>process("node", 3, env -> Node.of(env, reads, flush)))
            .entry(Processes.process("client", 3, Client::of)));
  }

  static FaultSearchAssert search(QueryPolicy reads, Flush flush) {
    return assertThat(cluster(reads, flush))
        .under(
            crashes("node"),
            kills("node"),
            pauses("node"),
            slowDisks("node"),
            clockSkew("node"),
            partitions(),
            loss(),
            duplicates(),
            delays())
        .shrinkingIn(RUNS)
        .always("one leader a term", world -> world.agree(Elected.class, Elected::term))
        .sometimes(
            "a snapshot is transferred",
            world -> world.ever(Snapshot.class).contains(Snapshot.FROM_PEER))
        .sometimes(
            "a snapshot is restored",
            world -> world.ever(Snapshot.class).contains(Snapshot.FROM_DISK));
  }

  @Test
  void linearizableReadsPass() {
    search(QueryPolicy.LINEARIZABLE, Flush.SYNC).holdsIn(RUNS);
  }

  /** A bug of MicroRaft 0.9: a node does not take the higher term of a refused pre-vote. */
  @Test
  void noLeaderIsElectedIfTheLongestLogHasTheLowestTerm() {
    String[] faults = {
      "{at: 127ms, action: loss, target: node-2, against: {hosts: [node-1, node-3]}, loss: 80%, duration: 6s300ms}",
      "{at: 1s732ms498us520ns, action: partition, target: {hosts: [client-1, client-3, node-1, node-2]}, against: node-3, duration: 3s}",
      "{at: 2s720ms498us520ns, action: duplicate, target: node-2, against: node-1, direction: from, duplicate: 50%, duration: 1s600ms}",
      "{at: 4s665ms410us, action: duplicate, target: node-2, against: node-3, direction: from, duplicate: 50%, duration: 950ms}",
      "{at: 4s671ms510us, action: pause, target: node-1, duration: 4s400ms}",
      "{at: 6s1ns, action: crash, target: node-3, duration: 6s}",
      "{at: 9s71ms510us1ns, action: pause, target: node-1, duration: 1s866ms}",
      "{at: 10s357ms832us660ns, action: crash, target: {hosts: [node-1, node-2]}, duration: 14ms}"
    };

    assertThatThrownBy(() -> search(QueryPolicy.LINEARIZABLE, Flush.SYNC).holdsWith(297, faults))
        .hasMessageStartingWith("\"progress\" is violated");
  }

  @Test
  void localReadsAreStale() {
    Counterexample found = search(QueryPolicy.EVENTUAL_CONSISTENCY, Flush.SYNC).failsIn(500);

    assertThat(found.violated()).isEqualTo(Checks.LINEARIZABLE);
    assertRepeats(found);
  }

  @Test
  void leaseReadsAreStaleEvenWithCorrectClocks() {
    Counterexample found =
        assertThat(cluster(QueryPolicy.LEADER_LEASE, Flush.SYNC))
            .under(crashes("node"))
            .shrinkingIn(RUNS)
            .failsIn(500);

    assertThat(found.violated()).isEqualTo(Checks.LINEARIZABLE);
    assertRepeats(found);
  }

  @Test
  void aStoreThatDoesNotSyncIsUnsafe() {
    Counterexample found = search(QueryPolicy.LINEARIZABLE, Flush.NO_SYNC).failsIn(500);

    assertThat(found.violated()).isIn(Checks.LINEARIZABLE, "one leader a term");
    assertRepeats(found);
  }

  /** A thread, clock or random source that the adapters missed would change the history. */
  private static void assertRepeats(Counterexample found) {
    System.out.println(found);
    try (Emulation again = Emulation.of(found.run().scenario())) {
      assertThat(again.run().recording().traceHash())
          .isEqualTo(found.run().recording().traceHash());
    }
  }
}
