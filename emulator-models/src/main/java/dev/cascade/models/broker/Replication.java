package dev.cascade.models.broker;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Size;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Sessions of brokers at their controller, and fetches between replicas. Defaults are those of
 * Kafka 3 and 4 with KRaft.
 */
public record Replication(
    @JsonProperty(defaultValue = "9s")
        @JsonPropertyDescription(
            "Time without heartbeats after which the controller fences a broker. The default is"
                + " that of Kafka's broker.session.timeout.ms (zookeeper.session.timeout.ms: 18s"
                + " since 2.5, 6s before).")
        Duration brokerSessionTimeout,
    @JsonProperty(defaultValue = "2s")
        @JsonPropertyDescription(
            "Interval between a broker's heartbeats to the controller. The default is that of"
                + " Kafka's broker.heartbeat.interval.ms; ZooKeeper's client takes a third of the"
                + " session timeout.")
        Duration brokerHeartbeatInterval,
    @JsonProperty(defaultValue = "30s")
        @JsonPropertyDescription(
            "Time after which a follower that has not caught up leaves the in-sync replicas. The"
                + " default is that of Kafka's replica.lag.time.max.ms since 2.5; it was 10s"
                + " before.")
        Duration replicaLagTimeMax,
    @JsonProperty(defaultValue = "500ms")
        @JsonPropertyDescription(
            "Maximum time that a leader without new records delays its response to a follower's"
                + " fetch. The default is that of Kafka's replica.fetch.wait.max.ms.")
        Duration replicaFetchWaitMax,
    @JsonProperty(defaultValue = "1Mi")
        @JsonPropertyDescription(
            "Maximum size of the records of each partition in a follower's fetch. The default is"
                + " that of Kafka's replica.fetch.max.bytes.")
        Size replicaFetchMaxBytes,
    @JsonProperty(defaultValue = "1s")
        @JsonPropertyDescription(
            "Time that a follower waits after a failed fetch. The default is that of Kafka's"
                + " replica.fetch.backoff.ms.")
        Duration replicaFetchBackoff,
    @JsonProperty(defaultValue = "5m")
        @JsonPropertyDescription(
            "Interval at which leadership returns to the first replica of each partition. The"
                + " default is that of Kafka's leader.imbalance.check.interval.seconds.")
        Duration leaderImbalanceCheckInterval,
    @JsonProperty(defaultValue = "3")
        @JsonPropertyDescription(
            "Number of replicas of the groups' members and offsets, at most one on each broker."
                + " The default is that of Kafka's offsets.topic.replication.factor.")
        int offsetsReplicationFactor,
    @JsonPropertyDescription(
            "Zone that holds all controllers. If absent, they are a quorum over the entry's zones,"
                + " which survives the loss of one of three; with fewer zones they are in the"
                + " first.")
        @Nullable String zone,
    @JsonPropertyDescription(
            "Makes leaders read from their disks for replicas that are out of sync, so that writes wait (docs/reference/scenario/recovery.md). If absent, all reads come from the page cache.")
        @Nullable CatchUpConfig catchUp) {
  public Replication {
    Durations.requirePositive("brokerSessionTimeout", brokerSessionTimeout);
    Durations.requirePositive("brokerHeartbeatInterval", brokerHeartbeatInterval);
    Durations.requirePositive("replicaLagTimeMax", replicaLagTimeMax);
    Durations.requirePositive("replicaFetchWaitMax", replicaFetchWaitMax);
    Durations.requirePositive("replicaFetchBackoff", replicaFetchBackoff);
    Durations.requirePositive("leaderImbalanceCheckInterval", leaderImbalanceCheckInterval);
    if (brokerHeartbeatInterval.compareTo(brokerSessionTimeout) >= 0) {
      throw new IllegalArgumentException(
          "The brokerHeartbeatInterval ("
              + brokerHeartbeatInterval
              + ") must be shorter than the brokerSessionTimeout ("
              + brokerSessionTimeout
              + "). Maybe a third of it?");
    }
    if (replicaFetchWaitMax.compareTo(replicaLagTimeMax) >= 0) {
      throw new IllegalArgumentException(
          "The replicaFetchWaitMax ("
              + replicaFetchWaitMax
              + ") must be shorter than the replicaLagTimeMax ("
              + replicaLagTimeMax
              + "). Maybe 500ms?");
    }
    if (replicaFetchMaxBytes.bytes() < 1) {
      throw new IllegalArgumentException(
          "The replicaFetchMaxBytes (" + replicaFetchMaxBytes + ") must be positive. Maybe 1Mi?");
    }
    if (offsetsReplicationFactor < 1) {
      throw new IllegalArgumentException(
          "The offsetsReplicationFactor ("
              + offsetsReplicationFactor
              + ") must be at least 1. Maybe 3?");
    }
  }
}
