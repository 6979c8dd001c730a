package dev.cascade.models.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.models.keys.KeyDistribution;
import dev.cascade.models.load.LoadConfig;
import dev.cascade.models.load.LoadConfig.Arrivals;
import dev.cascade.models.load.LoadModel;
import dev.cascade.models.load.Stage;
import dev.cascade.models.world.Interval;
import dev.cascade.models.world.Sampled;
import dev.cascade.models.world.Slow;
import dev.cascade.models.world.TestWorld;
import dev.cascade.node.Address;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Rate;
import dev.cascade.node.Size;
import dev.cascade.random.DurationDistribution;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Topics under load, and the groups that read them. */
@Slow
class BrokerScenarioTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private static final List<String> OF_REPLICAS =
      List.of(
          "broker_produce_errors_total",
          "broker_records_lost_total",
          "broker_partitions_offline",
          "broker_partitions_under_replicated",
          "broker_unclean_elections_total");

  private static DurationDistribution millis(long millis) {
    return DurationDistribution.constant(Duration.ofMillis(millis));
  }

  private static LoadConfig producers(double perSecond) {
    return LoadConfig.atRate("broker", "/orders", perSecond);
  }

  private static TestWorld world(
      long seed, Topic topic, int brokers, ConsumerConfig consumers, int members, LoadConfig load) {
    return TestWorld.start(
        seed,
        TestWorld.entry("broker", new BrokerModel(), BrokerConfig.of(topic), brokers),
        TestWorld.entry("billing", new ConsumerModel(), consumers, members),
        TestWorld.entry("shop", new LoadModel(), load, 1));
  }

  private static ConsumerConfig consumers(DurationDistribution hold) {
    return ConsumerConfig.of("broker", "orders", hold);
  }

  private static long in(TestWorld world) {
    return world.count("broker_records_in_total");
  }

  private static long consumed(TestWorld world) {
    return world.count("consumer_records_consumed_total");
  }

  @Test
  void allThatIsPublishedIsReadOnce() {
    LoadConfig load = producers(50).keys(KeyDistribution.uniform(1000));
    try (TestWorld world = world(1, Topic.of("orders", 7), 3, consumers(millis(1)), 3, load)) {
      world.runFor(Duration.ofMinutes(5));

      assertThat(world.count("http_client_requests_failed")).isZero();
      assertThat((double) in(world)).isCloseTo(50 * 300, within(4 * Math.sqrt(50 * 300)));
      assertThat((double) consumed(world)).isCloseTo(in(world), within(5.0)); // some are under way
      assertThat(world.count("broker_records_refetched_total")).isZero();
      assertThat(world.gauge("consumer_assigned_partitions")).isEqualTo(7);
      assertThat(world.count("broker_group_rebalances_total")).isEqualTo(1);
    }
  }

  /**
   * A partition has one reader: M/D/1, which waits for load / 2 (1 - load) services, and M/M/1, for
   * load / (1 - load). The way from the broker is 1 ms; a record that finds the reader asleep comes
   * with the answer that waited for it, and one that finds it at work is fetched meanwhile.
   */
  @Sampled
  @ParameterizedTest
  @CsvSource({"true, 0.5", "true, 0.8", "false, 0.7"})
  void aPartitionIsAQueueWithOneServer(boolean constant, double load) {
    double service = 0.05;
    double wait = load / (1 - load) * service / (constant ? 2 : 1);
    double expected = wait + service + 0.001;
    DurationDistribution hold =
        constant ? millis(50) : DurationDistribution.exponential(Duration.ofMillis(50));
    double[] sojourns = new double[12];
    for (int run = 0; run < sojourns.length; run++) {
      try (TestWorld world =
          world(
              run + 1L,
              Topic.of("orders", 1),
              1,
              consumers(hold),
              1,
              LoadConfig.ramping(
                  "broker",
                  "/orders",
                  0,
                  List.of(
                      new Stage(new Rate(0), Duration.ofSeconds(10)), // the group forms
                      new Stage(new Rate(load / service), Duration.ZERO))))) {
        world.runFor(Duration.ofMinutes(15));
        sojourns[run] =
            Arrays.stream(world.seconds("consumer_record_latency_seconds")).average().orElseThrow();
      }
    }

    // A record that is appended while a fetch is under way waits up to 2 ms for the next one.
    Interval seen = Interval.of(sojourns);
    assertThat(seen.low()).isLessThan(expected + 0.002);
    assertThat(seen.high()).isGreaterThan(expected);
    assertThat(seen.high() - seen.low()).isLessThan(expected / 2);
  }

  /** 100/s arrive and 50/s are consumed for a minute; at 20/s the 3,000 then drain in 100 s. */
  @Test
  void lagGrowsAndDrainsByTheDifferenceOfTheRates() {
    LoadConfig load =
        LoadConfig.ramping(
                "broker",
                "/orders",
                0,
                List.of(
                    new Stage(new Rate(0), Duration.ofSeconds(10)),
                    new Stage(new Rate(100), Duration.ZERO),
                    new Stage(new Rate(100), MINUTE),
                    new Stage(new Rate(20), Duration.ZERO)))
            .arrivals(Arrivals.CONSTANT);
    ConsumerConfig slow = consumers(millis(20)).poll(10, Duration.ofMinutes(5));
    try (TestWorld world = world(1, Topic.of("orders", 1), 1, slow, 1, load)) {
      world.runFor(Duration.ofSeconds(70));
      double before = in(world) - consumed(world);
      assertThat(before).isCloseTo(3000, within(20.0));

      world.runFor(Duration.ofSeconds(50));
      assertThat((double) in(world) - consumed(world)).isCloseTo(1500, within(20.0));
      // The gauge is up to 5 s old (20/s arrive), and commits trail by up to 5 s more (50/s).
      assertThat(world.gauge("broker_consumer_lag")).isBetween(1500 - 120.0, 1500 + 30 * 5 + 270.0);

      world.runFor(Duration.ofSeconds(52));
      assertThat(in(world) - consumed(world)).isLessThan(20);
    }
  }

  @Test
  void aBatchThatTakesTooLongCostsTheMemberItsPlaceAndIsDoneAgain() {
    // 100 records at 200 ms take 20 s; the limit is 10 s.
    ConsumerConfig slow = consumers(millis(200)).poll(100, Duration.ofSeconds(10));
    try (TestWorld world = world(1, Topic.of("orders", 4), 1, slow, 2, producers(50))) {
      world.runFor(Duration.ofMinutes(5));

      assertThat(world.count("consumer_poll_interval_exceeded_total")).isGreaterThan(10);
      assertThat(world.count("broker_records_refetched_total")).isGreaterThan(500);
      assertThat(world.count("broker_group_rebalances_total")).isGreaterThan(10);
    }
    ConsumerConfig smaller = consumers(millis(200)).poll(10, Duration.ofSeconds(10));
    try (TestWorld world = world(1, Topic.of("orders", 4), 1, smaller, 2, producers(50))) {
      world.runFor(Duration.ofMinutes(5));

      assertThat(world.count("consumer_poll_interval_exceeded_total")).isZero();
      assertThat(world.count("broker_records_refetched_total")).isZero();
    }
  }

  @Test
  void aMemberThatCrashesIsReplacedAfterItsSessionAndItsRecordsAreDoneAgain() {
    try (TestWorld world =
        world(1, Topic.of("orders", 4), 1, consumers(millis(5)), 2, producers(100))) {
      world.runFor(MINUTE);
      assertThat(world.count("broker_group_rebalances_total")).isEqualTo(1);
      assertThat(world.gaugeOf("billing-1", "consumer_assigned_partitions")).isEqualTo(2);

      world.engine().crashProcess(Address.of("billing-2", ConsumerModel.PROCESS));
      world.runFor(Duration.ofSeconds(40)); // 45 s session, renewed up to 3 s ago
      assertThat(world.gaugeOf("billing-1", "consumer_assigned_partitions")).isEqualTo(2);

      world.runFor(Duration.ofSeconds(15));
      assertThat(world.gaugeOf("billing-1", "consumer_assigned_partitions")).isEqualTo(4);
      // Records processed since its last commit, up to 5 s at 50/s, are sent again.
      assertThat(world.count("broker_records_refetched_total")).isBetween(1L, 300L);
      world.runFor(MINUTE.multipliedBy(3));
      assertThat((double) consumed(world)).isCloseTo(in(world), within(300.0));
      assertThat(consumed(world)).isGreaterThan(in(world) - 10);
    }
  }

  /**
   * Kafka's group.instance.id: a member that returns within its session keeps its partitions.
   * Without it the member counts as new, and the rebalance waits for the old session to end.
   */
  @ParameterizedTest
  @CsvSource({"true, 1", "false, 2"})
  void aStaticMemberThatRestartsRebalancesNobody(boolean isStatic, int rebalances) {
    Address member = Address.of("billing-2", ConsumerModel.PROCESS);
    ConsumerConfig consumers = consumers(millis(5));
    try (TestWorld world =
        world(
            1,
            Topic.of("orders", 4),
            1,
            ConsumerConfigCopy.of(consumers).staticMembership(isStatic).build(),
            2,
            producers(50))) {
      world.runFor(MINUTE);
      world.engine().crashProcess(member);
      world.runFor(Duration.ofSeconds(20));
      world.engine().startProcess(member);
      world.runFor(MINUTE.multipliedBy(2));

      assertThat(world.count("broker_group_rebalances_total")).isEqualTo(rebalances);
      assertThat(world.gaugeOf("billing-2", "consumer_assigned_partitions")).isEqualTo(2);
      assertThat((double) consumed(world)).isCloseTo(in(world), within(300.0));
      assertThat(world.count("consumer_records_lost_total")).isZero();

      world.engine().crashProcess(member);
      world.runFor(MINUTE);
      assertThat(world.gaugeOf("billing-1", "consumer_assigned_partitions")).isEqualTo(4);
    }
  }

  @Test
  void aBrokerFindsItsRecordsAndOffsetsAgain() {
    Address broker = Address.of("broker-1", BrokerModel.PROCESS);
    try (TestWorld world =
        world(1, Topic.of("orders", 2), 1, consumers(millis(5)), 1, producers(50))) {
      world.runFor(MINUTE);
      world.engine().crashProcess(broker);
      world.runFor(Duration.ofSeconds(5));
      long before = in(world);
      world.engine().startProcess(broker);
      world.runFor(MINUTE);

      assertThat(in(world)).isGreaterThan(before + 2000);
      assertThat((double) consumed(world)).isCloseTo(in(world), within(300.0));
      assertThat(world.count("consumer_records_lost_total")).isZero();
    }
  }

  /**
   * Members and their generation are in {@code __consumer_offsets}: members survive a coordinator
   * restart and keep their partitions. A member that died meanwhile is out one session after the
   * coordinator is back.
   */
  @Test
  void aCoordinatorThatRestartsRebalancesNobody() {
    Address broker = Address.of("broker-1", BrokerModel.PROCESS);
    try (TestWorld world =
        world(1, Topic.of("orders", 6), 1, consumers(millis(5)), 3, producers(50))) {
      world.runFor(MINUTE);
      world.engine().crashProcess(broker);
      world.runFor(Duration.ofSeconds(5));
      world.engine().startProcess(broker);
      world.runFor(MINUTE.multipliedBy(2));

      assertThat(world.count("broker_group_rebalances_total")).isEqualTo(1);
      assertThat(world.count("broker_records_refetched_total")).isLessThan(20); // cut-off answers
      assertThat((double) consumed(world)).isCloseTo(in(world), within(20.0));

      world.engine().crashProcess(broker);
      world.engine().crashProcess(Address.of("billing-3", ConsumerModel.PROCESS));
      world.runFor(Duration.ofSeconds(5));
      world.engine().startProcess(broker);
      world.runFor(Duration.ofSeconds(44));
      assertThat(world.gaugeOf("billing-1", "consumer_assigned_partitions")).isEqualTo(2);

      world.runFor(Duration.ofSeconds(10));
      assertThat(world.gaugeOf("billing-1", "consumer_assigned_partitions")).isEqualTo(3);
    }
  }

  /**
   * A group is away for 6 minutes, and records are kept for 3. With Kafka's default, latest, it
   * loses all 6 minutes of 20/s, with earliest only what is deleted.
   */
  @ParameterizedTest
  @CsvSource({"LATEST, 7200", "EARLIEST, 3600"})
  void aGroupWhoseOffsetIsGoneBeginsWhereItIsConfiguredTo(AutoOffsetReset reset, double lost) {
    Topic topic = Topic.of("orders", 2).retention(Duration.ofMinutes(3), null);
    Address billing = Address.of("billing-1", ConsumerModel.PROCESS);
    LoadConfig load = producers(20).arrivals(Arrivals.CONSTANT);
    try (TestWorld world =
        world(
            1,
            topic,
            1,
            ConsumerConfigCopy.of(consumers(millis(10))).autoOffsetReset(reset).build(),
            1,
            load)) {
      world.runFor(MINUTE);
      world.engine().crashProcess(billing);
      world.runFor(Duration.ofMinutes(6));
      world.engine().startProcess(billing);
      world.runFor(Duration.ofMinutes(3));

      // Up to 5 s were done and not committed, and the group forms for 3 s.
      assertThat((double) world.count("consumer_records_lost_total"))
          .isBetween(lost, lost + 20 * (5 + 3 + 1));
      assertThat(world.gauge("broker_consumer_lag")).isLessThan(20 * 10 + 1);
    }
  }

  /** A new group skips records published before it joined; they do not count as lag. */
  @Test
  void aNewGroupBeginsAtTheLatestRecord() {
    ConsumerConfig latest =
        ConsumerConfigCopy.of(consumers(millis(1))).autoOffsetReset(AutoOffsetReset.LATEST).build();
    try (TestWorld world = world(1, Topic.of("orders", 4), 2, latest, 2, producers(50))) {
      world.runFor(MINUTE);

      // The group forms for 3 s, groupInitialRebalanceDelay.
      assertThat((double) in(world) - consumed(world)).isCloseTo(150, within(50.0));
      assertThat(world.count("consumer_records_lost_total")).isZero();
      assertThat(world.gauge("broker_consumer_lag")).isLessThan(50 * 10 + 1);
    }
  }

  @Test
  void aSlowConsumerLosesWhatRetentionDeletes() {
    Topic small = Topic.of("orders", 1).retention(Duration.ofDays(7), new Size(100_000));
    ConsumerConfig slow = consumers(millis(100)).poll(10, Duration.ofMinutes(5));
    try (TestWorld world = world(1, small, 1, slow, 1, producers(50))) {
      world.runFor(Duration.ofMinutes(5));

      long lost = world.count("consumer_records_lost_total");
      assertThat(lost).isGreaterThan(5_000);
      // Each record is consumed, lost, in the log (100) or held by the consumer (up to 110). During
      // the 11 s it needs for those, another 50/s are lost unnoticed.
      assertThat((double) consumed(world) + lost).isCloseTo(in(world), within(100 + 110 + 550.0));
    }
  }

  @Test
  void metricsAreThoseThatAreDocumented() {
    ConsumerConfig slow = consumers(millis(200)).poll(100, Duration.ofSeconds(10));
    try (TestWorld world = world(1, Topic.of("orders", 4), 2, slow, 2, producers(50))) {
      world.runFor(MINUTE);
      assertThat(
              world.series().stream()
                  .map(series -> series.replaceAll("\\{.*", ""))
                  .filter(name -> name.matches("(broker|consumer)_.*"))
                  .distinct())
          .containsExactlyInAnyOrderElementsOf(
              Stream.of(new BrokerModel().metrics(), new ConsumerModel().metrics())
                  .flatMap(List::stream)
                  .map(MetricInfo::name)
                  .filter(name -> name.matches("(broker|consumer)_.*")) // these make no calls
                  .filter(name -> !name.equals("broker_rejected_total")) // nothing was rejected
                  .filter(name -> !OF_REPLICAS.contains(name))
                  .toList());
    }
  }
}
