package dev.cascade.models.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.models.http.Backoff;
import dev.cascade.models.http.Retries;
import dev.cascade.models.keys.KeyDistribution;
import dev.cascade.models.load.LoadConfig;
import dev.cascade.models.load.LoadConfig.Arrivals;
import dev.cascade.models.load.LoadModel;
import dev.cascade.models.world.Slow;
import dev.cascade.models.world.TestWorld;
import dev.cascade.network.HostSet;
import dev.cascade.network.LinkFault;
import dev.cascade.network.LinkProfile;
import dev.cascade.network.NetworkPlan;
import dev.cascade.node.Address;
import dev.cascade.random.DurationDistribution;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The effect of broker failures on partitions, records and groups. */
@Slow
class ReplicationScenarioTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration SECOND = Duration.ofSeconds(1);

  private static Address broker(int number) {
    return Address.of("broker-" + number, BrokerModel.PROCESS);
  }

  private static LoadConfig producers(double perSecond) {
    return LoadConfig.atRate("broker", "/orders", perSecond).arrivals(Arrivals.CONSTANT);
  }

  /** A producer's own retries: Kafka's are without end for two minutes. */
  private static LoadConfig patient(double perSecond) {
    return producers(perSecond)
        .patience(
            MINUTE,
            Retries.atOnce(200)
                .backoff(new Backoff(Duration.ofMillis(100), SECOND, Backoff.Jitter.EQUAL)));
  }

  private static TestWorld world(long seed, Topic topic, LoadConfig load) {
    return TestWorld.start(
        seed,
        TestWorld.entry("broker", new BrokerModel(), BrokerConfig.of(topic), 3),
        TestWorld.entry("shop", new LoadModel(), load, 1));
  }

  private static long in(TestWorld world) {
    return world.count("broker_records_in_total");
  }

  private static long lost(TestWorld world) {
    return world.count("broker_records_lost_total");
  }

  /**
   * The leader's last heartbeat was sent up to 2 s before it died, and its session lasts for 9 s
   * from then on. The controller checks every 9/8 s: nobody takes records for 7 to 10.125 s.
   */
  @Test
  void aNewLeaderTakesOverWhenTheSessionOfTheOldOneIsOver() {
    try (TestWorld world =
        world(1, Topic.of("orders", 1).replicas(3, Acks.ALL, 2), producers(100))) {
      world.runFor(MINUTE.plusMillis(500));
      assertThat((double) in(world)).isCloseTo(60.5 * 100, within(5.0));

      world.engine().crashProcess(broker(1));
      long before = in(world);
      world.runFor(Duration.ofMillis(6900));
      assertThat(in(world)).isEqualTo(before);

      world.runFor(Duration.ofMillis(3325));
      assertThat(in(world)).isGreaterThan(before);
      assertThat(world.gauge("broker_partitions_offline")).isZero();
      assertThat(world.gauge("broker_partitions_under_replicated")).isGreaterThan(0);

      world.engine().startProcess(broker(1));
      world.runFor(Duration.ofSeconds(10));
      assertThat(world.gauge("broker_partitions_under_replicated")).isZero();
    }
  }

  /**
   * A follower fetches again once it has the previous batch, a 100 ms round trip after the leader's
   * reply. Newer records exist only on the leader: half a round trip's worth, averaged over crash
   * times.
   */
  @Test
  void acknowledgedRecordsThatNoFollowerHasAreLostWithTheirLeader() {
    double inARoundTrip = 500 * 0.1;
    double[] losses = new double[20];
    for (int run = 0; run < losses.length; run++) {
      losses[run] = lossOfALeaderThatDiesAt(Duration.ofMillis(5000 + 5 * run), Acks.LEADER);
    }

    assertThat(Arrays.stream(losses).average().orElseThrow())
        .isCloseTo(inARoundTrip / 2, within(inARoundTrip / 10));
    assertThat(Arrays.stream(losses).max().orElseThrow())
        .isCloseTo(inARoundTrip, within(inARoundTrip / 10));
    for (int run = 0; run < losses.length; run += 5) {
      assertThat(lossOfALeaderThatDiesAt(Duration.ofMillis(5000 + 5 * run), Acks.ALL)).isZero();
    }
  }

  private static double lossOfALeaderThatDiesAt(Duration time, Acks acks) {
    NetworkPlan network =
        new NetworkPlan(
            LinkProfile.of(Duration.ofMillis(50), Duration.ofMillis(1)),
            List.of(),
            NetworkPlan.LOOPBACK,
            List.of(),
            NetworkPlan.INTERFACE_BUFFER_BYTES);
    BrokerConfig brokers = BrokerConfig.of(Topic.of("orders", 1).replicas(3, acks, 1));
    try (TestWorld world =
        TestWorld.start(
            TestWorld.settings(1, 1, network, false),
            TestWorld.entry("broker", new BrokerModel(), brokers, 3),
            TestWorld.entry("shop", new LoadModel(), producers(500), 1))) {
      world.runFor(time);
      world.engine().crashProcess(broker(1));
      world.runFor(Duration.ofSeconds(12));
      world.engine().startProcess(broker(1));
      world.runFor(Duration.ofSeconds(5));
      return lost(world);
    }
  }

  /** If all replicas must be in sync, one failure stops all producers. */
  @Test
  void producersStopWhenTooFewReplicasAreInSync() {
    for (int min : new int[] {2, 3}) {
      try (TestWorld world =
          world(1, Topic.of("orders", 1).replicas(3, Acks.ALL, min), producers(50))) {
        world.runFor(MINUTE);
        world.engine().crashProcess(broker(3));
        world.runFor(Duration.ofMillis(10_200)); // until it is fenced
        long before = in(world);
        world.runFor(MINUTE);

        long refused = world.count("broker_produce_errors_total", "reason=\"not-enough-replicas\"");
        if (min == 3) {
          assertThat(in(world)).isEqualTo(before);
          assertThat(refused).isGreaterThan(1000);
        } else {
          assertThat(in(world)).isGreaterThan(before + 1000);
          assertThat(refused).isZero();
        }
      }
    }
  }

  private static HostSet hosts(String... names) {
    return new HostSet.Named(new TreeSet<>(List.of(names)));
  }

  private static void cut(TestWorld world, HostSet one, HostSet others) {
    world.engine().applyLinkFault("there", new LinkFault(one, others, new LinkFault.Swallow()));
    world.engine().applyLinkFault("back", new LinkFault(others, one, new LinkFault.Swallow()));
  }

  private static long acknowledged(TestWorld world) {
    return world.count("http_client_requests_total", "outcome=\"success\"");
  }

  /**
   * A follower may lag for 30 s, and the leader checks every 15 s: with acks=all nobody gets an
   * acknowledgement for 30 to 45 s after its network broke.
   */
  @Test
  void producersWaitForAFollowerUntilItIsNoLongerInSync() {
    try (TestWorld world =
        world(1, Topic.of("orders", 1).replicas(3, Acks.ALL, 2), producers(50))) {
      world.runFor(MINUTE);
      cut(world, hosts("broker-1"), hosts("broker-3"));
      world.runFor(SECOND);
      long before = acknowledged(world);
      world.runFor(Duration.ofMillis(28_500));
      assertThat(acknowledged(world)).isEqualTo(before);

      world.runFor(Duration.ofSeconds(17));
      assertThat(acknowledged(world)).isGreaterThan(before + 50 * 29);
      assertThat(world.gauge("broker_partitions_offline")).isZero();

      world.engine().liftLinkFaults("");
      world.runFor(MINUTE);
      assertThat(world.gauge("broker_partitions_under_replicated")).isZero();
    }
  }

  /**
   * Clients reach a leader that the other brokers and the controller do not: there are two leaders.
   * With acks=1 the old one acknowledges a third of all records, those of clients that ask it, and
   * loses them when it hears of the other. With all it acknowledges nothing.
   */
  @Tag("long")
  @Test
  void aLeaderThatIsCutOffLosesWhatItAcknowledges() {
    for (Acks acks : List.of(Acks.LEADER, Acks.ALL)) {
      try (TestWorld world = world(1, Topic.of("orders", 1).replicas(3, acks, 1), producers(90))) {
        world.runFor(MINUTE);
        cut(world, hosts("broker-1"), hosts("broker-2", "broker-3", "broker-controller"));
        world.runFor(MINUTE);
        world.engine().liftLinkFaults("");
        world.runFor(MINUTE);

        if (acks.equals(Acks.ALL)) {
          assertThat(lost(world)).isZero();
        } else {
          assertThat((double) lost(world)).isCloseTo(90 / 3.0 * 60, within(200.0));
        }
      }
    }
  }

  /** The last in-sync replica died: the partition waits for it, or an older copy takes over. */
  @Test
  void anUncleanElectionCostsWhatTheOldReplicaDoesNotHave() {
    Topic topic = Topic.of("orders", 1).replicas(2, Acks.ALL, 1);
    for (boolean unclean : new boolean[] {false, true}) {
      try (TestWorld world =
          world(1, TopicCopy.of(topic).uncleanLeaderElection(unclean).build(), producers(50))) {
        world.runFor(MINUTE);
        world.engine().crashProcess(broker(2));
        world.runFor(MINUTE);
        world.engine().crashProcess(broker(1));
        world.runFor(Duration.ofSeconds(20));
        world.engine().startProcess(broker(2));
        world.runFor(MINUTE);
        assertThat(world.gauge("broker_partitions_offline")).isEqualTo(unclean ? 0 : 1);
        assertThat(world.count("broker_unclean_elections_total")).isEqualTo(unclean ? 1 : 0);

        world.engine().startProcess(broker(1));
        world.runFor(Duration.ofSeconds(20));
        assertThat(world.gauge("broker_partitions_offline")).isZero();
        if (unclean) {
          // Records from the minute without the follower; a third were sent to the dead broker.
          assertThat((double) lost(world)).isBetween(50 * 50 * 0.6, 50 * 61.0);
        } else {
          assertThat(lost(world)).isZero();
        }
      }
    }
  }

  /** Members and offsets are on other brokers, too: a group goes on where it was. */
  @Tag("long")
  @Test
  void aGroupMovesToAnotherCoordinatorWithoutARebalance() {
    Topic topic = Topic.of("orders", 6).replicas(3, Acks.ALL, 2);
    ConsumerConfig consumers =
        ConsumerConfig.of("broker", "orders", DurationDistribution.constant(Duration.ofMillis(5)));
    try (TestWorld world =
        TestWorld.start(
            1,
            TestWorld.entry("broker", new BrokerModel(), BrokerConfig.of(topic), 3),
            TestWorld.entry("billing", new ConsumerModel(), consumers, 3),
            TestWorld.entry("shop", new LoadModel(), patient(60), 1))) {
      world.runFor(MINUTE);
      assertThat(world.gauge("consumer_assigned_partitions")).isEqualTo(6);
      assertThat(world.count("broker_group_rebalances_total")).isEqualTo(1);

      int coordinator = ReplicatedGroups.partition("billing", 3) + 1;
      world.engine().crashProcess(broker(coordinator));
      world.runFor(MINUTE.multipliedBy(3));

      assertThat(world.count("broker_group_rebalances_total")).isEqualTo(1);
      assertThat(world.count("http_client_requests_failed")).isZero();
      assertThat((double) world.count("consumer_records_consumed_total"))
          .isCloseTo((double) in(world), within(20.0));
      assertThat(world.count("consumer_records_lost_total")).isZero();
      assertThat(world.gauge("broker_consumer_lag")).isLessThan(60 * 10 + 1);

      // The new coordinator knows the members, and detects one that dies.
      world.engine().crashProcess(Address.of("billing-3", ConsumerModel.PROCESS));
      world.runFor(MINUTE);
      assertThat(world.gaugeOf("billing-1", "consumer_assigned_partitions")).isEqualTo(3);
    }
  }

  /** Producers await no acknowledgement, so they never notice records sent to a dead leader. */
  @Test
  void withoutAcknowledgementsProducersSeeNoError() {
    LoadConfig load = patient(90).keys(KeyDistribution.uniform(1000));
    try (TestWorld world = world(1, Topic.of("orders", 3).replicas(3, Acks.NONE, 1), load)) {
      world.runFor(MINUTE);
      world.engine().crashProcess(broker(1));
      world.runFor(MINUTE);

      assertThat(world.count("http_client_requests_failed")).isZero();
      // A third of 90/s is sent to the dead leader for 7 to 10.125 s.
      assertThat((double) lost(world)).isBetween(30 * 6.9 * 0.5, 30 * 9.1 * 1.5);
    }
  }
}
