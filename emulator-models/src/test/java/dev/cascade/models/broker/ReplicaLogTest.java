package dev.cascade.models.broker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.Size;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Partition replicas that diverge and reconcile. */
class ReplicaLogTest {
  private static ReplicaLog empty() {
    return ReplicaLog.empty(Topic.of("orders", 1));
  }

  private static ReplicaLog copied(ReplicaLog follower, ReplicaLog leader) {
    return follower.copy(
        new ReplicaWire.Batch(
            "orders",
            0,
            leader.lastEpoch(),
            ReplicaWire.Batch.COPY,
            follower.end(),
            leader.log().records(follower.end(), leader.end(), Long.MAX_VALUE),
            leader.epochs(),
            leader.highWatermark(),
            leader.groups(),
            leader.log().producers().between(follower.end(), leader.end())));
  }

  private static Wire.Batch pair(String producer, long number, long oldestOpen) {
    return new Wire.Batch(
        0, Stamps.of(1, 2), new ProducerStates.BatchId(producer, number, oldestOpen));
  }

  @Test
  void aNewLeaderWritesOnlyTheBatchesThatItLacks() {
    ReplicaLog next = copied(empty(), empty().lead(0).append(pair("a", 1, 0))).lead(1);

    assertThat(next.append(pair("a", 1, 1)).end()).isEqualTo(2);
    assertThat(next.append(pair("a", 0, 0)).end()).as("overtaken").isEqualTo(4);
    assertThat(next.append(pair("b", 1, 1)).end()).as("another producer").isEqualTo(4);
    assertThat(next.truncate(0, next.epochs()).append(pair("a", 1, 1)).end()).isEqualTo(2);
  }

  @Test
  void forgetsCompletedBatchesAndStillRejectsThem() {
    ReplicaLog log = empty().append(pair("a", 0, 0)).append(pair("a", 1, 1));

    assertThat(log.log().producers().entries()).hasSize(1);
    assertThat(log.append(pair("a", 0, 0)).end()).isEqualTo(4);
  }

  @Test
  void aFollowerGetsNoPartOfABatch() {
    ReplicaLog log = empty().append(pair("a", 0, 0)).append(pair("a", 1, 0));

    assertThat(log.log().wholeBatches(0, 1).count()).isEqualTo(2);
  }

  @Test
  void aFollowerHasWhatItsLeaderHas() {
    ReplicaLog leader = empty().lead(0).append(1, 10).highWatermark(7);
    ReplicaLog follower = copied(empty(), leader);

    assertThat(follower.end()).isEqualTo(10);
    assertThat(follower.highWatermark()).isEqualTo(7);
    assertThat(leader.commonEnd(follower.lastEpoch(), follower.end())).isEqualTo(10);
  }

  @Test
  void anOldLeaderLosesWhatTheNewOneDoesNotHave() {
    ReplicaLog old = empty().lead(0).append(1, 10);
    ReplicaLog successor = copied(empty(), old).lead(1).append(2, 5);
    old = old.append(3, 20).acknowledge(30);

    long common = successor.commonEnd(old.lastEpoch(), old.end());
    assertThat(common).isEqualTo(10);
    assertThat(old.acknowledged().beyond(common)).isEqualTo(20);

    ReplicaLog follower = copied(old.truncate(common, successor.epochs()), successor);
    assertThat(follower.end()).isEqualTo(15);
    assertThat(follower.epochs()).isEqualTo(successor.epochs());
    assertThat(follower.acknowledged().beyond(0)).isEqualTo(10);
  }

  /** A leader that nobody copied anything from, and a successor with a longer log: KIP-279. */
  @Test
  void recordsOfALeaderThatNobodyHeardAreNotTakenForTheNewOnes() {
    ReplicaLog first = empty().lead(0).append(1, 100);
    ReplicaLog unheard =
        copied(empty(), empty().lead(0).append(1, 90)).lead(1).append(2, 5).acknowledge(95);
    ReplicaLog successor = copied(empty(), first).lead(2).append(3, 10);

    assertThat(successor.covers(unheard.lastEpoch(), unheard.end())).isFalse();
    long common = successor.commonEnd(unheard.lastEpoch(), unheard.end());
    ReplicaLog shorter = unheard.truncate(common, successor.epochs());
    assertThat(shorter.end()).isEqualTo(90);
    assertThat(unheard.acknowledged().beyond(shorter.end())).isEqualTo(5);
    assertThat(copied(shorter, successor).end()).isEqualTo(110);
  }

  @Test
  void aCopyThatIsBehindRetentionBeginsAnew() {
    ReplicaLog leader =
        ReplicaLog.empty(Topic.of("orders", 1).retention(Duration.ofDays(1), new Size(10_000)))
            .lead(0)
            .append(1, 25);
    ReplicaLog follower =
        empty()
            .copy(
                new ReplicaWire.Batch(
                    "orders",
                    0,
                    0,
                    ReplicaWire.Batch.COPY,
                    leader.log().start(),
                    leader.log().records(leader.log().start(), leader.end(), Long.MAX_VALUE),
                    leader.epochs(),
                    0,
                    List.of(),
                    List.of()));

    assertThat(follower.log().start()).isEqualTo(15);
    assertThat(follower.end()).isEqualTo(25);
  }

  @Test
  void aGroupsLastRecordThatAllHaveReplacesEarlierOnes() {
    GroupRecord first =
        new GroupRecord(0, "billing", null, new CommittedOffsets("orders", new TreeMap<>()));
    ReplicaLog log = empty().lead(0).append(1, first).append(2, first.at(1)).append(3, first.at(2));
    assertThat(log.groups()).hasSize(3);

    ReplicaLog compacted = log.highWatermark(3).append(4, first.at(3));
    assertThat(compacted.groups()).extracting(GroupRecord::offset).containsExactly(2L, 3L);
    assertThat(compacted.truncate(3, compacted.epochs()).groups()).hasSize(1);
  }
}
