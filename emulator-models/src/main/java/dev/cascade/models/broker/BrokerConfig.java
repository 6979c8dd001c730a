package dev.cascade.models.broker;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.workload.OnHost;
import dev.cascade.models.workload.ProgramLog;
import dev.cascade.node.Bandwidth;
import dev.cascade.node.DiskSpace;
import dev.cascade.node.LevelSpec;
import dev.cascade.node.MemoryUse;
import dev.cascade.node.QueueSpec;
import dev.cascade.node.Resources;
import dev.cascade.node.WarmUp;
import dev.cascade.random.DurationDistribution;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Broker settings. Each replica is one broker; without replicated topics, the first coordinates all
 * groups.
 */
@RecordBuilder
public record BrokerConfig(
    @JsonPropertyDescription("Topics that producers publish to and consumers read.")
        List<Topic> topics,
    @JsonProperty(defaultValue = "8")
        @JsonPropertyDescription(
            "Number of threads that serve requests. The default is that of Kafka's num.io.threads.")
        int ioThreads,
    @JsonProperty(defaultValue = "{capacity: 500}")
        @JsonPropertyDescription(
            "Queue of the requests that wait for a thread. The default capacity is that of Kafka's"
                + " queued.max.requests.")
        QueueSpec queue,
    @JsonProperty(defaultValue = "50us")
        @JsonPropertyDescription("CPU time of a request. The default is an assumption.")
        DurationDistribution requestCpu,
    @JsonProperty(defaultValue = "250MB/s")
        @JsonPropertyDescription(
            "Write bandwidth of each broker's disk. The default is an assumption: network storage.")
        Bandwidth diskBandwidth,
    @JsonProperty(defaultValue = "3s")
        @JsonPropertyDescription(
            "Time that an empty group waits for more members. The default is that of Kafka's"
                + " group.initial.rebalance.delay.ms.")
        Duration groupInitialRebalanceDelay,
    @JsonProperty(defaultValue = "4")
        @JsonPropertyDescription(
            "Number of CPU cores of each host. The default is an assumption: a small instance.")
        int cores,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription(
            "Settings of broker sessions and of followers' fetches; without effect if no topic has"
                + " replicas.")
        Replication replication,
    @JsonPropertyDescription(DiskSpace.DESCRIPTION) @Nullable DiskSpace diskSpace,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription(
            "Segments and page cache, which matter on a disk that is full or slow.")
        DiskUse diskUse,
    @JsonPropertyDescription(ProgramLog.DESCRIPTION) @Nullable LogConfig logs,
    @JsonPropertyDescription(OnHost.RESOURCES) @Nullable Resources resources,
    @JsonPropertyDescription(
            "Memory that a broker uses; not emulated if absent. Fetches count as requests, also those of followers.")
        @Nullable MemoryUse memory,
    @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "Time for which a broker refuses connections after its start, as while it recovers its logs. Brokers that the run begins with have started already.")
        Duration startTime,
    @JsonPropertyDescription(
            "Slowness of a broker after its start, on its requestCpu; none if absent. Each record counts as a request.")
        @Nullable WarmUp warmUp,
    @JsonPropertyDescription(LevelSpec.DESCRIPTION) List<LevelSpec> levels) {
  public BrokerConfig {
    levels = List.copyOf(levels);
    if (startTime.isNegative()) {
      throw new IllegalArgumentException("The startTime of a broker cannot be negative. Maybe 0s?");
    }
    if (levels.stream().anyMatch(level -> !level.rejects().isEmpty())) {
      throw new IllegalArgumentException(
          "A level of a broker cannot reject records. Maybe give it memory, or the broker a diskSpace?");
    }
    if (levels.stream().anyMatch(level -> !level.slows().isEmpty())) {
      throw new IllegalArgumentException(
          "A level slows all requests of a broker. Maybe remove slows?");
    }
    topics = List.copyOf(topics);
    LevelSpec.check(levels, topics.stream().map(topic -> "/" + topic.name()).toList());
    if (topics.isEmpty()) {
      throw new IllegalArgumentException(
          "The topics (none) must be at least one. Maybe {name: orders, partitions: 3}?");
    }
    if (topics.stream().map(Topic::name).anyMatch(GroupRecord.TOPIC::equals)) {
      throw new IllegalArgumentException(
          "The topic (" + GroupRecord.TOPIC + ") is reserved for the brokers. Maybe another name?");
    }
    if (topics.stream().map(Topic::name).distinct().count() < topics.size()) {
      throw new IllegalArgumentException("The topics must differ in name.");
    }
    if (ioThreads < 1) {
      throw new IllegalArgumentException(
          "The ioThreads (" + ioThreads + ") must be at least 1. Maybe 8?");
    }
    if (cores < 1) {
      throw new IllegalArgumentException("The cores (" + cores + ") must be at least 1. Maybe 4?");
    }
    if (groupInitialRebalanceDelay.isNegative()) {
      throw new IllegalArgumentException(
          "The groupInitialRebalanceDelay ("
              + groupInitialRebalanceDelay
              + ") cannot be negative. Maybe 3s?");
    }
  }

  /** Whether any topic has replicas: only then is there a controller. */
  boolean isReplicated() {
    return topics.stream().anyMatch(topic -> topic.replicationFactor() > 1);
  }

  /** Brokers with Kafka's defaults. */
  public static BrokerConfig of(Topic... topics) {
    return withDefaults(BrokerConfigCopy.builder()).topics(List.of(topics)).build();
  }
}
