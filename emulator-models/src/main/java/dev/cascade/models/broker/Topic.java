package dev.cascade.models.broker;

import static dev.cascade.scenario.Settings.defaultOf;
import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A topic. */
@RecordBuilder
public record Topic(
    @JsonPropertyDescription("Name of the topic. Requests for /name publish to it.") String name,
    @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription(
            "Number of partitions, 1 to 1000, which the brokers lead in turn. The default is"
                + " that of Kafka's num.partitions.")
        int partitions,
    @JsonProperty(defaultValue = "1kB")
        @JsonPropertyDescription("Size of a record. The default is an assumption.")
        Size recordSize,
    @JsonProperty(defaultValue = "7d")
        @JsonPropertyDescription(
            "Age at which records are deleted. The default is that of Kafka's retention.ms.")
        Duration retention,
    @JsonPropertyDescription(
            "Maximum size of each partition, above which its oldest records are deleted. No limit"
                + " if absent, as with Kafka's retention.bytes.")
        @Nullable Size retentionBytes,
    @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription(
            "Number of brokers that keep a copy of each partition. The default is that of Kafka's"
                + " default.replication.factor.")
        int replicationFactor,
    @JsonProperty(defaultValue = "all")
        @JsonPropertyDescription(
            "Acknowledgements that the topic's producers wait for: 0, 1 or all; without effect"
                + " if no topic has replicas. The default is that of Kafka's producers since"
                + " 3.0; it was 1 before.")
        Acks acks,
    @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription(
            "Minimum number of in-sync replicas with which a leader accepts records from producers"
                + " with acks=all. The default is that of Kafka's min.insync.replicas.")
        int minInsyncReplicas,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Allows a replica that is not in sync to lead if no in-sync replica is alive. The"
                + " default is that of Kafka's unclean.leader.election.enable since 0.11.")
        boolean uncleanLeaderElection) {
  public Topic {
    if (!name.matches("[A-Za-z0-9._-]{1,100}")) {
      throw new IllegalArgumentException(
          "The name (" + name + ") of a topic may hold only letters, digits, '.', '_' and '-'.");
    }
    if (partitions < 1 || partitions > 1000) {
      throw new IllegalArgumentException(
          "The partitions (" + partitions + ") must be 1 to 1000. Maybe 3?");
    }
    if (recordSize.bytes() < 1 || recordSize.bytes() > 1_000_000_000) {
      throw new IllegalArgumentException(
          "The recordSize (" + recordSize + ") must be 1B to 1GB. Maybe 1kB?");
    }
    Durations.requirePositive("retention", retention);
    if (replicationFactor < 1) {
      throw new IllegalArgumentException(
          "The replicationFactor (" + replicationFactor + ") must be at least 1. Maybe 3?");
    }
    if (minInsyncReplicas < 1 || minInsyncReplicas > replicationFactor) {
      throw new IllegalArgumentException(
          "The minInsyncReplicas ("
              + minInsyncReplicas
              + ") must be 1 to the replicationFactor ("
              + replicationFactor
              + "). Maybe one less than that?");
    }
  }

  /** A topic without replicas. */
  public Topic(
      String name,
      int partitions,
      Size recordSize,
      Duration retention,
      @Nullable Size retentionBytes) {
    this(
        name,
        partitions,
        recordSize,
        retention,
        retentionBytes,
        defaultOf(Topic.class, "replicationFactor"),
        defaultOf(Topic.class, "acks"),
        defaultOf(Topic.class, "minInsyncReplicas"),
        defaultOf(Topic.class, "uncleanLeaderElection"));
  }

  /** A topic that keeps records as long as Kafka does. */
  public static Topic of(String name, int partitions) {
    return withDefaults(TopicCopy.builder()).name(name).partitions(partitions).build();
  }

  /** Returns a copy with the given retention limits. */
  public Topic retention(Duration newRetention, @Nullable Size newBytes) {
    return TopicCopy.of(this).retention(newRetention).retentionBytes(newBytes).build();
  }

  /** Returns a copy with replicas. */
  public Topic replicas(int newFactor, Acks newAcks, int newMinInsync) {
    return TopicCopy.of(this)
        .replicationFactor(newFactor)
        .acks(newAcks)
        .minInsyncReplicas(newMinInsync)
        .build();
  }
}
