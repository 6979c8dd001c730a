package dev.cascade.testkit.publicbugs;

import static dev.cascade.fault.FaultKind.crashes;
import static dev.cascade.fault.FaultKind.partitions;
import static dev.cascade.fault.FaultKind.pauses;
import static dev.cascade.testkit.EmulationAssertions.assertThat;

import dev.cascade.testkit.FaultSearchAssert;
import dev.cascade.testkit.protocols.Election;
import dev.cascade.testkit.protocols.Election.Leader;
import dev.cascade.testkit.protocols.Lease;
import dev.cascade.testkit.protocols.PrimaryBackup;
import java.util.function.Supplier;

/** The distinct correct protocols, each with the kinds of fault and the checks of its own test. */
enum FixedTwin implements Supplier<FaultSearchAssert> {
  RAFT(SmallRaft.class),
  RAFT_WITH_PRE_VOTE(SmallRaft.class),
  RAFT_OF_FIVE(SmallRaft.class),
  ZAB(SmallZab.class),
  IN_SYNC_REPLICAS(InSyncReplicas.class),
  TIMESTAMPS(TimestampOracle.class),
  ELECTION(Election.class),
  LEASE(Lease.class),
  PRIMARY_BACKUP(PrimaryBackup.class);

  final Class<?> protocol;

  FixedTwin(Class<?> protocol) {
    this.protocol = protocol;
  }

  @Override
  public FaultSearchAssert get() {
    return switch (this) {
      case RAFT -> fixOf("etcd 7331");
      case RAFT_WITH_PRE_VOTE -> fixOf("etcd 8243");
      case RAFT_OF_FIVE -> fixOf("xraft 27");
      case ZAB -> fixOf("ZOOKEEPER-4643");
      case IN_SYNC_REPLICAS -> fixOf("KIP-101");
      case TIMESTAMPS -> fixOf("Milvus 7516");
      case ELECTION ->
          assertThat(Election.of(Election.Votes.SYNCED))
              .under(pauses(), partitions(), crashes("node"))
              .always("one leader a term", world -> world.agree(Leader.class, Leader::term))
              .eventually("one leader", world -> world.current(Leader.class).size() == 1);
      case LEASE -> assertThat(Lease.of(true)).under(pauses(), partitions(), crashes("worker"));
      case PRIMARY_BACKUP -> assertThat(PrimaryBackup.of(false)).under(pauses(), partitions());
    };
  }

  private static FaultSearchAssert fixOf(String bug) {
    return PublicBugsScenarioTest.named(bug).search(false);
  }
}
