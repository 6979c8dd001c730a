package dev.cascade.models.shipper;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Documented buffering, flush and reconnect defaults of real shippers. */
public enum Preset {
  /**
   * A log shipper with Kafka's Java producer: reconnect.backoff.ms and reconnect.backoff.max.ms,
   * and the jitter of ClusterConnectionStates (Kafka 2.0 to 3.9).
   */
  @JsonProperty("java-producer")
  JAVA_PRODUCER(
      0, Duration.ofMillis(50), Duration.ofSeconds(1), 0.2, Duration.ofSeconds(1), null, null),
  /**
   * Filebeat since 7.11: three metadata retries of sarama, then backoff.init 1 s to backoff.max 60
   * s with equal jitter, which is half of 2 s to 60 s and as much again at random.
   */
  @JsonProperty("filebeat")
  FILEBEAT(
      3,
      Duration.ofMillis(1500),
      Duration.ofSeconds(45),
      1 / 3.0,
      Duration.ofSeconds(1),
      null,
      null),
  /**
   * Telegraf 1.x: metrics collected at multiples of 10 s, a buffer of 10,000 that drops the oldest,
   * and after three metadata retries of sarama nothing until the next flush.
   */
  @JsonProperty("telegraf")
  TELEGRAF(
      3,
      Duration.ofSeconds(10),
      Duration.ofSeconds(10),
      0,
      Duration.ofSeconds(10),
      Duration.ofSeconds(10),
      10_000);

  /** Metadata.Retry.Backoff of sarama. */
  private static final Duration METADATA_RETRY = Duration.ofMillis(250);

  private final int metadataRetries;
  private final Duration reconnectBackoff;
  private final Duration reconnectBackoffMax;
  private final double reconnectJitter;
  private final Duration flushInterval;
  private final @Nullable Duration collectionInterval;
  private final @Nullable Integer buffer;

  Preset(
      int metadataRetries,
      Duration reconnectBackoff,
      Duration reconnectBackoffMax,
      double reconnectJitter,
      Duration flushInterval,
      @Nullable Duration collectionInterval,
      @Nullable Integer buffer) {
    this.metadataRetries = metadataRetries;
    this.reconnectBackoff = reconnectBackoff;
    this.reconnectBackoffMax = reconnectBackoffMax;
    this.reconnectJitter = reconnectJitter;
    this.flushInterval = flushInterval;
    this.collectionInterval = collectionInterval;
    this.buffer = buffer;
  }

  ReconnectBackoff backoff() {
    return new ReconnectBackoff(
        metadataRetries, METADATA_RETRY, reconnectBackoff, reconnectBackoffMax, reconnectJitter);
  }

  Duration flushInterval() {
    return flushInterval;
  }

  /** The interval at which lines come, all at once; null if they come one by one. */
  @Nullable Duration collectionInterval() {
    return collectionInterval;
  }

  /** Returns the buffer capacity in lines; null if lines wait in their file. */
  @Nullable Integer buffer() {
    return buffer;
  }
}
