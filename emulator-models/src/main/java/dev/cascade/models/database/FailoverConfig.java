package dev.cascade.models.database;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import dev.cascade.node.Size;
import dev.cascade.random.DurationDistribution;
import dev.cascade.random.DurationText;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Failover by a monitor that grants the role of the primary for a limited time. */
public record FailoverConfig(
    @JsonProperty(defaultValue = "10s")
        @JsonPropertyDescription(
            "Interval at which each host reports to the monitor. The default is loop_wait of Patroni 4.")
        Duration heartbeat,
    @JsonProperty(defaultValue = "30s")
        @JsonPropertyDescription(
            "Time without a heartbeat after which a primary's lock expires, and a replica counts as dead. The default is ttl of Patroni 4.")
        Duration detection,
    @Guess("a PostgreSQL server that ends its recovery")
        @JsonProperty(defaultValue = "1s")
        @JsonPropertyDescription(
            "Time that a replica needs to become primary after it has applied its log.")
        DurationDistribution promotion,
    @JsonProperty(defaultValue = "5s")
        @JsonPropertyDescription(
            "Time to live of the writer's and the readers' addresses in the caches of clients. The default is that of Aurora's DNS zone; JVMs may keep an address forever.")
        Duration dnsTtl,
    @JsonProperty(defaultValue = "true")
        @JsonPropertyDescription(
            "Whether a primary that cannot reach the monitor for the retryTimeout stops taking writes, as in Patroni.")
        boolean fencing,
    @JsonProperty(defaultValue = "true")
        @JsonPropertyDescription(
            "Whether a former primary that returns becomes a replica. Otherwise, it stays out of service.")
        boolean rejoin,
    @JsonPropertyDescription(
            "Zone that holds the whole monitor. If absent, it is a quorum over the entry's zones, which survives the loss of one of three; with fewer zones it is in the last.")
        @Nullable String zone,
    @JsonPropertyDescription(
            "Time for which a host repeats a heartbeat before it gives up, and a primary is fenced. If absent, it is 10 s, retry_timeout of Patroni 4, or half of what the detection exceeds the heartbeat by, if that is less.")
        @Nullable Duration retryTimeout,
    @JsonProperty(defaultValue = "1Mi")
        @JsonPropertyDescription(
            "Amount of log that a replica may lack, of what the primary had at its last heartbeat, and still be promoted. The default is maximum_lag_on_failover of Patroni 4.")
        Size maxLag,
    @Guess("a PostgreSQL server that replays a small log after a crash")
        @JsonProperty(defaultValue = "1s")
        @JsonPropertyDescription("Time that a server needs to start after a crash or a reboot.")
        Duration recovery,
    @JsonProperty(defaultValue = "5m")
        @JsonPropertyDescription(
            "Time for which a recovering primary keeps its lock; with 0s each crash causes a failover. The default is primary_start_timeout of Patroni 4.")
        Duration startTimeout,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether a primary that cannot reach the monitor goes on while it reaches all its replicas. The default is failsafe_mode of Patroni 4.")
        boolean failsafe,
    @JsonProperty(defaultValue = "true")
        @JsonPropertyDescription(
            "Whether a host discards the changes that the new primary never had. Otherwise, it cannot follow it, and answers reads from its old data. This is use_pg_rewind, which is off unless Patroni's configuration sets it.")
        boolean rewind,
    @JsonPropertyDescription(
            "Query that the monitor sends to the primary once in each heartbeat, so that overload can cause a failover. If absent, only the hosts' reports count, as in Patroni.")
        @Nullable QueryProbe probe,
    @JsonPropertyDescription(
            "Coordination store, as Patroni's etcd, in which a host must commit a write for each heartbeat. If absent, the monitor stands for it.")
        @Nullable LockStore store) {
  /** retry_timeout of Patroni 4.1 (docs/dynamic_configuration.rst). */
  private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(10);

  public FailoverConfig {
    Durations.requirePositive("heartbeat", heartbeat);
    if (detection.compareTo(heartbeat) <= 0) {
      throw new IllegalArgumentException(
          "The detection (%s) must be longer than the heartbeat (%s). Maybe %s?"
              .formatted(
                  DurationText.format(detection),
                  DurationText.format(heartbeat),
                  DurationText.format(heartbeat.multipliedBy(3))));
    }
    if (dnsTtl.isNegative()) {
      throw new IllegalArgumentException(
          "The dnsTtl (" + DurationText.format(dnsTtl) + ") cannot be negative. Maybe 5s?");
    }
    if (recovery.isNegative() || startTimeout.isNegative()) {
      throw new IllegalArgumentException(
          "The recovery (%s) and the startTimeout (%s) cannot be negative. Maybe 0s?"
              .formatted(DurationText.format(recovery), DurationText.format(startTimeout)));
    }
    if (retryTimeout != null) {
      Durations.requirePositive("retryTimeout", retryTimeout);
      if (retryTimeout.compareTo(longestRetry(heartbeat, detection)) > 0) {
        throw new IllegalArgumentException(
            "The heartbeat (%s) and twice the retryTimeout (%s) must fit into the detection (%s), so that a primary is fenced before it is replaced. Maybe a retryTimeout of %s?"
                .formatted(
                    DurationText.format(heartbeat),
                    DurationText.format(retryTimeout),
                    DurationText.format(detection),
                    DurationText.format(longestRetry(heartbeat, detection))));
      }
    }
    if (failsafe && !fencing) {
      throw new IllegalArgumentException(
          "The failsafe has no effect without fencing, as the primary goes on anyway. Maybe fencing: true?");
    }
  }

  private static Duration longestRetry(Duration heartbeat, Duration detection) {
    return detection.minus(heartbeat).dividedBy(2);
  }

  /** The retryTimeout in force. */
  Duration retryFor() {
    Duration longest = longestRetry(heartbeat, detection);
    if (retryTimeout != null) {
      return retryTimeout;
    }
    return longest.compareTo(RETRY_TIMEOUT) < 0 ? longest : RETRY_TIMEOUT;
  }

  /** Time without a primary after a crash, in words for {@code cascade plan}. */
  String estimate(String database, int hosts) {
    if (hosts == 1) {
      return "%s has no replica that could take over from its primary.".formatted(database);
    }
    Duration most = detection.plus(Cycle.PROBE_TIMEOUT).plus(promotion.mean());
    return "%s has no primary for %s to %s after its machine dies, if a replica may be promoted; clients look for it for up to %s more."
        .formatted(
            database,
            DurationText.format(most.minus(heartbeat)),
            DurationText.format(most),
            DurationText.format(dnsTtl));
  }
}
