package dev.cascade.models.broker;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.call.Call;
import dev.cascade.models.call.CallList;
import dev.cascade.models.keys.KeyDistribution;
import dev.cascade.models.limit.Take;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.service.Endpoint;
import dev.cascade.models.service.Handler;
import dev.cascade.models.service.MessageEndpoints;
import dev.cascade.models.workload.OnHost;
import dev.cascade.models.workload.OnPoison;
import dev.cascade.models.workload.ProgramLog;
import dev.cascade.node.Durations;
import dev.cascade.node.MemoryUse;
import dev.cascade.node.PathPattern;
import dev.cascade.node.Resources;
import dev.cascade.node.Size;
import dev.cascade.random.DurationDistribution;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A group of consumers: as many members as the entry has replicas, each on a host or in a pod.
 * Defaults are those of Kafka 3's consumer unless noted.
 */
@RecordBuilder
public record ConsumerConfig(
    @JsonPropertyDescription("Name of the topology entry with the brokers of the topic.")
        String broker,
    @JsonPropertyDescription("Name of the topic that the consumers read.") String topic,
    @JsonPropertyDescription(
            "Name of the consumer group; that of the entry if absent. Entries with the same name"
                + " share a group.")
        @Nullable String group,
    @JsonProperty(defaultValue = "latest")
        @JsonPropertyDescription(
            "Position, latest or earliest, where the group begins if it has no offset, or if"
                + " retention deleted the record. The default is that of Kafka's"
                + " auto.offset.reset.")
        AutoOffsetReset autoOffsetReset,
    @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "CPU time of a record. Each consumer processes one record after the other.")
        DurationDistribution cpu,
    @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription("Additional time of a record, without CPU.")
        DurationDistribution hold,
    @JsonProperty(defaultValue = "500")
        @JsonPropertyDescription(
            "Maximum number of records in one batch. The default is that of Kafka's"
                + " max.poll.records.")
        int maxPollRecords,
    @JsonProperty(defaultValue = "5m")
        @JsonPropertyDescription(
            "Time limit for processing a batch, after which the member leaves the group. The"
                + " default is that of Kafka's max.poll.interval.ms.")
        Duration maxPollInterval,
    @JsonProperty(defaultValue = "45s")
        @JsonPropertyDescription(
            "Time without heartbeats after which a member is removed from the group. The default"
                + " is that of session.timeout.ms in Kafka 3.")
        Duration sessionTimeout,
    @JsonProperty(defaultValue = "3s")
        @JsonPropertyDescription(
            "Interval between a member's heartbeats to the broker. The default is that of"
                + " Kafka's heartbeat.interval.ms.")
        Duration heartbeatInterval,
    @JsonProperty(defaultValue = "5s")
        @JsonPropertyDescription(
            "Minimum time between two commits of processed records. A member commits when it"
                + " asks for the next batch. The default is that of Kafka's"
                + " auto.commit.interval.ms.")
        Duration autoCommitInterval,
    @JsonProperty(defaultValue = "range")
        @JsonPropertyDescription(
            "Strategy that assigns partitions to members: range (neighbouring partitions) or"
                + " sticky (each member keeps its partitions as far as the shares stay even)."
                + " The default is Kafka's.")
        Assignor partitionAssignmentStrategy,
    @JsonProperty(defaultValue = "500ms")
        @JsonPropertyDescription(
            "Maximum time that a broker without new records delays its response. The default is"
                + " that of Kafka's fetch.max.wait.ms.")
        Duration fetchMaxWait,
    @JsonProperty(defaultValue = "1Mi")
        @JsonPropertyDescription(
            "Maximum size of the records of each partition in one response. The default is that"
                + " of Kafka's max.partition.fetch.bytes.")
        Size maxPartitionFetchBytes,
    @JsonProperty(defaultValue = "30s")
        @JsonPropertyDescription(
            "Timeout of a request to a broker. The default is that of Kafka's"
                + " request.timeout.ms.")
        Duration requestTimeout,
    @JsonProperty(defaultValue = "4")
        @JsonPropertyDescription(
            "Number of CPU cores of each host. The default is an assumption: a small instance.")
        int cores,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Lets members keep their partitions over a restart, like a group.instance.id for each"
                + " in Kafka since 2.3. Kafka sets none by default.")
        boolean staticMembership,
    @JsonPropertyDescription(
            "Calls that a record makes in turn after its cpu and hold time, like an endpoint of a"
                + " service. The record fails if a call without a fallback fails.")
        List<Call> calls,
    @JsonPropertyDescription(
            "Keys that the calls ask for, drawn for each record. If absent, they carry the record's key with endpoints or takes, and else none.")
        @Nullable KeyDistribution keys,
    @JsonProperty(defaultValue = "{}") @JsonPropertyDescription("Reaction to a record that fails.")
        ErrorHandler errorHandler,
    @JsonProperty(defaultValue = "crash")
        @JsonPropertyDescription(
            "Reaction to a record from the action poison: the process crashes, or only the record fails.")
        OnPoison onPoison,
    @JsonPropertyDescription(
            "Memory that a member uses, perRequest for each record that it has fetched and not"
                + " processed; none if absent.")
        @Nullable MemoryUse memory,
    @JsonPropertyDescription(OnHost.RESOURCES) @Nullable Resources resources,
    @JsonPropertyDescription(
            "Kinds of records, in place of cpu, hold, calls and takes. The path at which a record was published, such as /orders/refund, selects one, whose calls carry the record's key. A record that matches none fails.")
        List<Endpoint> endpoints,
    @JsonPropertyDescription(Handler.TAKES) List<Take> takes,
    @JsonPropertyDescription(ProgramLog.DESCRIPTION) @Nullable LogConfig logs) {
  public ConsumerConfig {
    takes = List.copyOf(takes);
    endpoints = List.copyOf(endpoints);
    for (Endpoint one : endpoints) {
      String why = "a consumer has one thread, and no server";
      String limits = why + ". Its limits go into takes, with a size or a refill";
      MessageEndpoints.refuse(one, "maxConcurrency", one.maxConcurrency() != null, limits);
      MessageEndpoints.refuse(one, "rateLimit", one.rateLimit() != null, limits);
      MessageEndpoints.refuse(one, "leakedJob", one.leakedJob() != null, why);
    }
    calls = List.copyOf(calls);
    new CallList(calls).check();
    MessageEndpoints handlers = new MessageEndpoints(endpoints, cpu, hold, calls, takes);
    handlers.check();
    for (Endpoint one : endpoints) {
      if (!PathPattern.overlaps(one.path(), Label.pattern(topic))) {
        throw new IllegalArgumentException(
            "The path (%s) of an endpoint must begin with the topic, as those of its records do. Maybe /%s%s?"
                .formatted(one.path(), topic, one.path().equals("/") ? "" : one.path()));
      }
    }
    if (keys != null
        && handlers.calls().all().isEmpty()
        && handlers.takes().stream()
            .noneMatch(take -> take.perKey() || take.scope() == Take.Scope.SHARED)) {
      throw new IllegalArgumentException(
          "The keys have no effect without calls. Maybe leave them out?");
    }
    if (maxPollRecords < 1) {
      throw new IllegalArgumentException(
          "The maxPollRecords (" + maxPollRecords + ") must be at least 1. Maybe 500?");
    }
    Durations.requirePositive("maxPollInterval", maxPollInterval);
    Durations.requirePositive("heartbeatInterval", heartbeatInterval);
    Durations.requirePositive("fetchMaxWait", fetchMaxWait);
    if (sessionTimeout.compareTo(heartbeatInterval) <= 0) {
      throw new IllegalArgumentException(
          "The sessionTimeout ("
              + sessionTimeout
              + ") must be longer than the heartbeatInterval ("
              + heartbeatInterval
              + "). Maybe three times as long?");
    }
    if (requestTimeout.compareTo(fetchMaxWait) <= 0) {
      throw new IllegalArgumentException(
          "The requestTimeout ("
              + requestTimeout
              + ") must be longer than the fetchMaxWait ("
              + fetchMaxWait
              + "). Maybe 30s?");
    }
    if (autoCommitInterval.isNegative()) {
      throw new IllegalArgumentException(
          "The autoCommitInterval (" + autoCommitInterval + ") cannot be negative. Maybe 5s?");
    }
    if (cores < 1) {
      throw new IllegalArgumentException("The cores (" + cores + ") must be at least 1. Maybe 4?");
    }
  }

  /**
   * Returns consumers with the given hold time per record and Kafka's defaults, except that they
   * begin at the oldest record, so that a test reads everything it publishes.
   */
  public static ConsumerConfig of(String broker, String topic, DurationDistribution hold) {
    return withDefaults(ConsumerConfigCopy.builder())
        .broker(broker)
        .topic(topic)
        .autoOffsetReset(AutoOffsetReset.EARLIEST)
        .hold(hold)
        .build();
  }

  /** Returns a copy with the given batch size and poll interval limits. */
  public ConsumerConfig poll(int newRecords, Duration newInterval) {
    return ConsumerConfigCopy.of(this)
        .maxPollRecords(newRecords)
        .maxPollInterval(newInterval)
        .build();
  }

  /** The kinds of work. */
  MessageEndpoints handlers() {
    return new MessageEndpoints(endpoints, cpu, hold, calls, takes);
  }

  /** The group of an entry or deployment with these settings. */
  String groupOf(String name) {
    return group == null ? name : group;
  }
}
