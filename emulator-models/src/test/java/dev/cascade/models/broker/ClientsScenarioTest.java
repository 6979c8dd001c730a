package dev.cascade.models.broker;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.models.Scenarios;
import dev.cascade.run.Emulation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A producer and a group of consumers whose brokers die or freeze (issue 33). */
class ClientsScenarioTest {
  /** Each broker leads one partition, and the second coordinates the group. */
  private static final String SPEC =
      """
      duration: 2m
      topology:
        - name: kafka
          model: broker
          replicas: 3
          config: {topics: [{name: orders, partitions: 3, replicationFactor: 3}]}
        - {name: shop, model: producer, config: {broker: kafka, topic: orders}}
        - name: billing
          model: consumer
          replicas: 3
          config: {broker: kafka, topic: orders, autoOffsetReset: earliest}
      load:
        - name: users
          executor: constant-arrival-rate
          target: shop
          path: /orders
          rate: 10/s
          keys: {count: 10000}
          timeout: 3m
      method:
      """;

  private static final String TOPIC = "topology.kafka.topics.orders.";
  private static final String CLOSE =
      "  - {name: close, at: %ds, action: change-rate, target: users, rate: 0/s}\n";

  /** A session of 9 s from the last heartbeat, and an eighth of it until the next check. */
  private static final double LATEST_FENCING = 9 + 9 / 8.0;

  private static String fault(String action, String target) {
    return "  - {name: %s, at: 10s, action: %1$s, target: %s}\n".formatted(action, target);
  }

  private static double longestWait(Emulation run) {
    return run.value("quantile(1, 'consumer_record_latency_seconds')");
  }

  private static double sent(Emulation run) {
    return run.counter("producer_records_sent_total");
  }

  private static double consumed(Emulation run) {
    return run.counter("consumer_records_consumed_total");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void deliversEachRecordOnceAfterItsLinger(int copies) {
    try (Emulation run =
        Scenarios.start(SPEC + CLOSE.formatted(10), TOPIC + "replicationFactor=" + copies)) {
      run.advanceTo(ofSeconds(11));

      assertThat(sent(run)).isPositive().isEqualTo(run.counter("http_client_requests_total"));
      assertThat(consumed(run)).isEqualTo(sent(run));
      assertThat(run.value("quantile(0.5, 'consumer_record_latency_seconds', '5s')"))
          .isBetween(0.005, 0.01);
    }
  }

  /** Back-offs of up to 1 s each: the clients' to reconnect and for metadata, and a follower's. */
  @Test
  void recordsWaitUntilAKilledBrokerIsFenced() {
    try (Emulation run =
        Scenarios.start(SPEC + fault("crash", "kafka-2/broker") + CLOSE.formatted(25))) {
      run.advanceTo(ofSeconds(26));

      assertThat(longestWait(run)).isBetween(9 - 2 - 1.0, LATEST_FENCING + 3);
      assertThat(consumed(run)).isEqualTo(run.counter("http_client_requests_total"));
      assertThat(run.counter("broker_group_rebalances_total")).isEqualTo(1);
    }
  }

  /** Nothing tells a client of the new leader before its request to the old one has timed out. */
  @Test
  void aFrozenLeaderHoldsOnlyItsOwnRecordsForTheRequestTimeout() {
    try (Emulation run = Scenarios.start(SPEC + fault("pause", "kafka-2/broker"))) {
      // A third of 10/s for 29 s: 97, with a standard deviation of 10.
      assertThat(run.advanceTo(ofSeconds(39)).gauge("producer_records_waiting"))
          .isCloseTo(97, within(30.0));
      assertThat(run.advanceTo(ofSeconds(44)).gauge("producer_records_waiting")).isLessThan(3);
    }
  }

  /** A client whose request timed out asks a connected broker next, never the dead one. */
  @ParameterizedTest
  @ValueSource(strings = {"kafka-1", "kafka-2", "kafka-3"})
  void aMachineWithoutPowerCostsOneRequestTimeout(String host) {
    try (Emulation run = Scenarios.start(SPEC + fault("crash", host) + CLOSE.formatted(44))) {
      run.advanceTo(ofSeconds(45));

      assertThat(consumed(run)).isEqualTo(run.counter("http_client_requests_total"));
      assertThat(longestWait(run)).isBetween(28.0, 33.0);
      assertThat(run.counter("broker_group_rebalances_total")).isEqualTo(1);
    }
  }

  /** A member gives up a dead bootstrap server after 12 s at most; a rebalance takes 3 s more. */
  @ParameterizedTest
  @ValueSource(strings = {"kafka-1", "kafka-2", "kafka-3"})
  void aGroupStartsWhileAMachineIsDown(String host) {
    String restart = "  - {name: restart, at: 1s, action: crash, target: billing, duration: 24s}\n";
    try (Emulation run =
        Scenarios.start(
            SPEC + fault("crash", host) + restart + CLOSE.formatted(5),
            "topology.billing.sessionTimeout=10s",
            "topology.billing.replicas=1")) {
      run.advanceTo(ofSeconds(25 + 12 + 3 + 2));

      assertThat(consumed(run)).isPositive().isEqualTo(sent(run));
    }
  }

  /**
   * A request's 30 s would outlast the session at the new coordinator. The member is connected to
   * all brokers, and asks another if it gets no answer.
   */
  @Test
  void aMemberLeavesASilentCoordinatorAfterItsSessionTimeout() {
    try (Emulation run =
        Scenarios.start(
            SPEC + fault("pause", "kafka-2/broker"),
            "topology.billing.sessionTimeout=15s",
            "topology.billing.replicas=1")) {
      run.advanceTo(ofSeconds(50));

      assertThat(run.counter("broker_group_rebalances_total")).isEqualTo(1);
    }
  }

  @Test
  void consumersGetNothingWhileTooFewReplicasAreInSync() {
    String outage =
        "  - {name: outage, at: 10s, action: crash, target: kafka-3/broker, duration: 25s}\n";
    try (Emulation run =
        Scenarios.start(
            SPEC + outage + CLOSE.formatted(35), TOPIC + "acks=1", TOPIC + "minInsyncReplicas=3")) {
      double before = consumed(run.advanceTo(ofSeconds(11)));

      assertThat(consumed(run.advanceTo(ofSeconds(34)))).isEqualTo(before);
      assertThat(sent(run)).isGreaterThan(before + 10 * 23 / 2);
      assertThat(consumed(run.advanceTo(ofSeconds(42)))).isEqualTo(sent(run));
    }
  }

  /** The thawed leader finds requests that have timed out, and then gets their retries. */
  @ParameterizedTest
  @CsvSource({
    "1, all, true, false",
    "1, all, false, true",
    "3, all, true, false",
    "3, 1, true, true"
  })
  void idempotenceWritesARetriedBatchOnce(
      int copies, String acks, boolean idempotence, boolean hasDuplicates) {
    String freeze =
        "  - {name: freeze, at: 5s, action: pause, target: kafka-1/broker, duration: 4s}\n";
    try (Emulation run =
        Scenarios.start(
            SPEC + freeze + CLOSE.formatted(9),
            TOPIC + "replicationFactor=" + copies,
            TOPIC + "acks=" + acks,
            "topology.shop.requestTimeout=2s",
            "topology.shop.idempotence=" + idempotence)) {
      run.advanceTo(ofSeconds(13));

      assertThat(run.counter("producer_record_retries_total")).isPositive();
      assertThat(Math.signum(consumed(run) - sent(run))).isEqualTo(hasDuplicates ? 1 : 0);
    }
  }

  /** Each batch takes its whole batchSize: the first record to find no batch has to wait. */
  @Test
  void aProducerWithoutBrokersGivesRecordsUp() {
    try (Emulation run =
        Scenarios.start(
            SPEC + fault("crash", "kafka") + CLOSE.formatted(15),
            "topology.shop.bufferMemory=16Ki",
            "topology.shop.maxBlock=1s",
            "topology.shop.requestTimeout=2s",
            "topology.shop.deliveryTimeout=8s")) {
      String failed = "producer_records_failed_total{reason=\"%s\"}";
      run.advanceTo(ofSeconds(17));
      assertThat(run.counter(failed.formatted("max-block"))).isPositive();
      assertThat(run.gauge("producer_records_waiting")).isBetween(1.0, 16.0);

      run.advanceTo(ofSeconds(20));
      assertThat(run.counter(failed.formatted("delivery-timeout"))).isBetween(1.0, 16.0);
      assertThat(run.counter("http_client_requests_failed"))
          .isEqualTo(run.counter("producer_records_failed_total"));
      assertThat(run.gauge("producer_records_waiting")).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aShorterRetentionAppliesToExistingPartitions(int copies) {
    String shorten =
        """
          - name: shorten
            at: 10s
            action: configure
            target: kafka
            set: {topics.orders.retention: 5s}
        """;
    try (Emulation run = Scenarios.start(SPEC + shorten, TOPIC + "replicationFactor=" + copies)) {
      assertThat(run.advanceTo(ofSeconds(35)).counter("broker_records_deleted_total")).isPositive();
    }
  }

  @Test
  void rejectsADeliveryTimeoutBelowTheRequestTimeout() {
    assertThatThrownBy(
            () -> Scenarios.start(SPEC + CLOSE.formatted(1), "topology.shop.deliveryTimeout=5s"))
        .hasMessageContaining("The deliveryTimeout (5s) must be at least");
  }
}
