package dev.cascade.models.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Elections by the rules of Kafka's controller. */
class LeaderElectionTest {
  private static LeaderElection of(List<String> unclean) {
    return new LeaderElection(
        List.of(PartitionState.first("orders", 0, List.of(0, 1, 2))), unclean, List.of(0, 1, 2), 0);
  }

  private static PartitionState orders(LeaderElection leadership) {
    return leadership.partitions().get(0);
  }

  @Test
  void theFirstReplicaThatIsInSyncAndAliveLeads() {
    LeaderElection leadership = of(List.of());
    assertThat(leadership.alter("orders-0", 0, 0, List.of(0, 2))).isTrue();

    leadership.fence(0);

    assertThat(orders(leadership).leader()).isEqualTo(2);
    assertThat(orders(leadership).isr()).containsExactly(2);
    assertThat(orders(leadership).leaderEpoch()).isEqualTo(1);
  }

  @Test
  void thePartitionWaitsForItsLastInSyncReplica() {
    LeaderElection leadership = of(List.of());
    leadership.alter("orders-0", 0, 0, List.of(0));
    leadership.fence(0);

    assertThat(orders(leadership).leader()).isEqualTo(PartitionState.NO_LEADER);
    assertThat(leadership.offline()).isEqualTo(1);

    leadership.unfence(0);
    assertThat(orders(leadership).leader()).isZero();
    assertThat(leadership.uncleanElections()).isZero();
  }

  @Test
  void anUncleanElectionPrefersAnyLeaderToNone() {
    LeaderElection leadership = of(List.of("orders"));
    leadership.alter("orders-0", 0, 0, List.of(0));
    leadership.fence(0);

    assertThat(orders(leadership).leader()).isEqualTo(1);
    assertThat(orders(leadership).isr()).containsExactly(1);
    assertThat(leadership.uncleanElections()).isEqualTo(1);
  }

  @Test
  void onlyTheLeaderOfThisEpochChangesTheInSyncReplicasAndOnlyToLivingOnes() {
    LeaderElection leadership = of(List.of());
    leadership.fence(0);

    assertThat(leadership.alter("orders-0", 0, 0, List.of(0))).isFalse();
    assertThat(leadership.alter("orders-0", 1, 0, List.of(1))).isFalse();
    assertThat(leadership.alter("orders-0", 1, 1, List.of(0, 1))).isFalse();
    assertThat(leadership.alter("orders-0", 1, 1, List.of(1))).isTrue();
  }

  @Test
  void leadershipReturnsToTheFirstReplicaOnceThatIsInSync() {
    LeaderElection leadership = of(List.of());
    leadership.fence(0);
    leadership.unfence(0);
    leadership.balance();
    assertThat(orders(leadership).leader()).isEqualTo(1);

    leadership.alter("orders-0", 1, 1, List.of(0, 1, 2));
    long version = leadership.version();
    leadership.balance();
    assertThat(orders(leadership).leader()).isZero();
    assertThat(leadership.version()).isGreaterThan(version);
  }
}
