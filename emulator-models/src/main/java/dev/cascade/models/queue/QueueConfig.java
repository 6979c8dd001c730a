package dev.cascade.models.queue;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.workload.ProgramLog;
import dev.cascade.node.DiskSpace;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.PathPattern;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.random.DurationText;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A work queue. Where a key is null, the protocol has its default. */
@RecordBuilder
@Scales.Complete
public record QueueConfig(
    @JsonProperty(defaultValue = "sqs")
        @JsonPropertyDescription(
            "Protocol of acknowledgement, which also gives the defaults of other keys.")
        Protocol protocol,
    @Means(Meaning.TIME_LIMIT)
        @JsonPropertyDescription(
            "Time limit for an acknowledgement, after which the message is delivered again. If"
                + " absent, the protocol's: 30s in sqs, 1h in celery-redis (visibility_timeout"
                + " of kombu's Redis transport), 30m in rabbitmq (consumer_timeout).")
        @Nullable Duration visibilityTimeout,
    @Scales(Scaling.SAME)
        @JsonPropertyDescription(
            "Maximum number of deliveries of a message, which is then moved or deleted. If"
                + " absent, the protocol's: 21 in rabbitmq (quorum queues redeliver 20 times"
                + " since 4.0), else no limit.")
        @Nullable Integer maxReceives,
    @JsonPropertyDescription(
            "Name of the work queue for messages that reached maxReceives; they are deleted if"
                + " absent.")
        @Nullable String deadLetterQueue,
    @JsonPropertyDescription(
            "Age, counted from when they were first sent, at which messages are deleted. If"
                + " absent, the protocol's: 4d in sqs, else never.")
        @Nullable Duration retention,
    @Means(Meaning.SLOTS)
        @Scales(Scaling.LIMIT)
        @JsonPropertyDescription(
            "Maximum number of messages that workers hold at once; more are not delivered. If"
                + " absent, the protocol's: 120000 in sqs (standard queues), else no limit.")
        @Nullable Integer maxInFlight,
    @Scales(Scaling.BUFFER)
        @Guess("a bound for the emulator's memory")
        @JsonProperty(defaultValue = "1000000")
        @JsonPropertyDescription(
            "Maximum number of messages in the queue, those in flight included; whenFull decides on further messages.")
        int maxLength,
    @Scales(Scaling.UNFIT)
        @JsonPropertyDescription("The disk of a rabbitmq; it never fills up if absent.")
        @Nullable DiskSpace diskSpace,
    @Scales(Scaling.UNFIT)
        @JsonPropertyDescription(
            "Space of messages and the disk alarm, if there is a diskSpace; the defaults if absent.")
        @Nullable DiskUse diskUse,
    @JsonProperty(defaultValue = "reject")
        @JsonPropertyDescription(
            "Reaction to a publisher while the queue holds maxLength messages: answer with 503 (reject), or give no answer until workers have made room (block), as RabbitMQ does above its memory watermark.")
        WhenFull whenFull,
    @Scales(Scaling.UNFIT) @JsonPropertyDescription(ProgramLog.DESCRIPTION)
        @Nullable LogConfig logs,
    @Scales(Scaling.UNFIT)
        @JsonPropertyDescription(
            "CPU time, memory and limits of the RabbitMQ or Redis that holds the queue; it costs nothing if absent.")
        @Nullable QueueHostConfig server,
    @JsonPropertyDescription(
            "Path whose requests are answered and leave no message, like the reads of a Redis that is also a cache; none if absent.")
        @Nullable String reads) {
  /** A bound for the memory of the emulator. */
  private static final int MAX_LENGTH = 10_000_000;

  /** The reaction of a full queue to a publisher. */
  enum WhenFull {
    /** Answers with 503. */
    REJECT,
    /** Gives no answer until there is room (RabbitMQ 4.2, "Memory and Disk Alarms"). */
    BLOCK
  }

  public QueueConfig {
    Messages.requirePattern("reads", reads);
    if (visibilityTimeout != null) {
      Durations.requirePositive("visibilityTimeout", visibilityTimeout);
    }
    if (retention != null) {
      Durations.requirePositive("retention", retention);
    }
    if (maxReceives != null && maxReceives < 1) {
      throw new IllegalArgumentException(
          "The maxReceives (" + maxReceives + ") must be at least 1. Maybe 5?");
    }
    if (maxInFlight != null && maxInFlight < 1) {
      throw new IllegalArgumentException(
          "The maxInFlight (" + maxInFlight + ") must be at least 1. Maybe leave it out?");
    }
    if (maxLength < 1 || maxLength > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "The maxLength (" + maxLength + ") must be 1 to " + MAX_LENGTH + ".");
    }
    if (deadLetterQueue != null && maxReceives == null && protocol.maxReceives() == null) {
      throw new IllegalArgumentException(
          "The deadLetterQueue ("
              + deadLetterQueue
              + ") would get no message without maxReceives. Maybe maxReceives: 5?");
    }
    if (diskSpace != null && protocol != Protocol.RABBITMQ) {
      throw new IllegalArgumentException(
          "The diskSpace has no effect: SQS has no disk of yours, and Redis answers from memory. Maybe protocol: rabbitmq?");
    }
    if (server != null && protocol == Protocol.SQS) {
      throw new IllegalArgumentException(
          "SQS has no server of yours. Maybe protocol: rabbitmq, or celery-redis?");
    }
    if (diskUse != null && diskSpace == null) {
      throw new IllegalArgumentException(
          "The diskUse has no effect on a disk without a size. Maybe add diskSpace: {size: 10Gi}?");
    }
  }

  /** A queue with all defaults of a protocol. */
  public static QueueConfig of(Protocol protocol) {
    return withDefaults(QueueConfigCopy.builder()).protocol(protocol).build();
  }

  /** Returns a copy with another time limit for acknowledgements. */
  public QueueConfig visibilityTimeout(Duration newTimeout) {
    return QueueConfigCopy.of(this).visibilityTimeout(newTimeout).build();
  }

  /** Returns a copy with another number of deliveries, after which messages are moved. */
  public QueueConfig maxReceives(int newReceives, @Nullable String newQueue) {
    return QueueConfigCopy.of(this).maxReceives(newReceives).deadLetterQueue(newQueue).build();
  }

  /** Returns a copy with other bounds. */
  public QueueConfig bounds(
      @Nullable Duration newRetention, @Nullable Integer newInFlight, int newLength) {
    return QueueConfigCopy.of(this)
        .retention(newRetention)
        .maxInFlight(newInFlight)
        .maxLength(newLength)
        .build();
  }

  long timeoutNanos() {
    return Objects.requireNonNullElse(visibilityTimeout, protocol.visibilityTimeout()).toNanos();
  }

  /** {@link Long#MAX_VALUE} if messages are kept for good. */
  long retentionNanos() {
    Duration longest = retention == null ? protocol.retention() : retention;
    return longest == null ? Long.MAX_VALUE : longest.toNanos();
  }

  int receiveLimit() {
    return orNone(maxReceives == null ? protocol.maxReceives() : maxReceives);
  }

  int inFlightLimit() {
    return orNone(maxInFlight == null ? protocol.maxInFlight() : maxInFlight);
  }

  private static int orNone(@Nullable Integer limit) {
    return limit == null ? Integer.MAX_VALUE : limit;
  }

  /** Returns the acknowledgement timeout as readable text. */
  String timeoutText() {
    return DurationText.format(Duration.ofNanos(timeoutNanos()));
  }

  boolean isRead(String path) {
    return reads != null && PathPattern.matches(reads, path);
  }
}
