package dev.cascade.models.broker;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The scenarios that run on the real Kafka and on the model. Each of three brokers leads one
 * partition, and the second coordinates the group. Settings that are not here are at their
 * defaults.
 *
 * <p>A tolerance is the sum of the timers whose phases are random.
 */
public enum KafkaCase {
  /** Tolerates a broker's heartbeat, the controller's check of sessions, and a back-off. */
  LOST_LEADER(2 + 9 / 8.0 + 1, "{at: 30s, action: crash, target: kafka-2/%s, duration: 30s}"),
  /** Tolerates a fetch's wait, the gap between records, and two back-offs. */
  FROZEN_BROKER(0.5 + 0.6 + 2, "{at: 30s, action: pause, target: kafka-2/%s, duration: 40s}"),
  /** Tolerates a member's heartbeat, and the gap between records. */
  SLOW_CONSUMER(3 + 0.6, null),
  /** Tolerates a member's heartbeat. */
  ROLLING_CONSUMERS(3, null),
  /** Tolerates a leader's check of its followers, and a back-off. */
  SHRUNK_REPLICA_SET(
      10 / 2.0 + 1,
      "{at: 30s, action: partition, target: kafka-1, against: {hosts: [kafka-2, kafka-3]}, duration: 35s}");

  /** Runs on each side, whose median counts. */
  public static final int SEEDS = 3;

  public static final int PARTITIONS = 3;
  public static final List<String> MEMBERS = List.of("billing-a", "billing-b", "billing-c");
  public static final Duration DURATION = Duration.ofSeconds(100);

  /** Rebalances count from this time on. */
  public static final Duration SETTLED = Duration.ofSeconds(29);

  /** Records go to the partitions in turn, from 20.1 s to 80 s. */
  public static final int RECORDS = 300;

  public static final long FIRST_MILLIS = 20_100;
  public static final long INTERVAL_MILLIS = 200;

  /** The records from 30 s to 45 s take the time of {@link #slowMillis}. */
  public static final int SLOW_FROM = 50;

  public static final int SLOW_UNTIL = 125;
  public static final long REPLICA_LAG_MILLIS = 10_000;
  public static final Duration RESTART_AFTER = Duration.ofSeconds(5);

  final double toleranceSeconds;
  private final @Nullable String fault;

  KafkaCase(double toleranceSeconds, @Nullable String fault) {
    this.toleranceSeconds = toleranceSeconds;
    this.fault = fault;
  }

  /** Returns the steps that hit the brokers, given the name of their process. */
  public List<String> faults(String process) {
    return fault == null ? List.of() : List.of(fault.replace("%s", process));
  }

  /** Returns the time of each member's SIGTERM. */
  public Map<String, Duration> sigterms() {
    Map<String, Duration> times = new TreeMap<>();
    if (this == ROLLING_CONSUMERS) {
      MEMBERS.forEach(one -> times.put(one, Duration.ofSeconds(30 + 15L * MEMBERS.indexOf(one))));
    }
    return times;
  }

  public long slowMillis(String member) {
    return this == SLOW_CONSUMER && member.equals(MEMBERS.get(1)) ? 3000 : 0;
  }

  public long maxPollMillis() {
    return this == SLOW_CONSUMER ? 10_000 : 300_000;
  }

  public long producerRequestMillis() {
    return this == SHRUNK_REPLICA_SET ? 5000 : 30_000;
  }

  public long deliveryMillis() {
    return this == SHRUNK_REPLICA_SET ? 20_000 : 120_000;
  }

  static Duration sendTime(int id) {
    return Duration.ofMillis(FIRST_MILLIS + id * INTERVAL_MILLIS);
  }
}
