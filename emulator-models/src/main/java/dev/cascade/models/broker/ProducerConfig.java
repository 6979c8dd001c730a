package dev.cascade.models.broker;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Size;
import dev.cascade.random.DurationText;
import java.time.Duration;

/** Producers of one topic, one for each replica, with the defaults of Kafka 4.0's Java producer. */
public record ProducerConfig(
    @JsonPropertyDescription("Name of the topology entry with the brokers of the topic.")
        String broker,
    @JsonPropertyDescription("Name of the topic. Requests for /name publish a record to it.")
        String topic,
    @JsonProperty(defaultValue = "5ms")
        @JsonPropertyDescription(
            "Time that a batch waits for more records. The default is that of Kafka's linger.ms"
                + " since 4.0; it was 0 before.")
        Duration linger,
    @JsonProperty(defaultValue = "16Ki")
        @JsonPropertyDescription(
            "Maximum size of a batch for one partition. The default is that of Kafka's batch.size.")
        Size batchSize,
    @JsonProperty(defaultValue = "32Mi")
        @JsonPropertyDescription(
            "Memory for batches that are not acknowledged; each takes batchSize. The default is"
                + " that of Kafka's buffer.memory.")
        Size bufferMemory,
    @JsonProperty(defaultValue = "1m")
        @JsonPropertyDescription(
            "Time that a record may wait for memory or the first metadata. The default is that of"
                + " Kafka's max.block.ms.")
        Duration maxBlock,
    @JsonProperty(defaultValue = "5")
        @JsonPropertyDescription(
            "Limit of unanswered requests to each broker. The default is that of Kafka's"
                + " max.in.flight.requests.per.connection.")
        int maxInFlight,
    @JsonProperty(defaultValue = "30s")
        @JsonPropertyDescription(
            "Timeout of a request to a broker. The default is that of Kafka's request.timeout.ms.")
        Duration requestTimeout,
    @JsonProperty(defaultValue = "2m")
        @JsonPropertyDescription(
            "Time after which a batch fails, all retries included. The default is that of Kafka's"
                + " delivery.timeout.ms.")
        Duration deliveryTimeout,
    @JsonProperty(defaultValue = "true")
        @JsonPropertyDescription(
            "Makes a leader write a batch only once, however often it is sent. Needs acks all and a"
                + " maxInFlight of at most 5. The default is that of Kafka's enable.idempotence.")
        boolean idempotence) {
  /** Kafka's MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION_FOR_IDEMPOTENCE. */
  private static final int MAX_IDEMPOTENT_IN_FLIGHT = 5;

  public ProducerConfig {
    Durations.requirePositive("requestTimeout", requestTimeout);
    if (linger.isNegative() || maxBlock.isNegative()) {
      throw new IllegalArgumentException(
          "The linger (%s) and the maxBlock (%s) cannot be negative. Maybe 0s?"
              .formatted(DurationText.format(linger), DurationText.format(maxBlock)));
    }
    if (maxInFlight < 1) {
      throw new IllegalArgumentException(
          "The maxInFlight (" + maxInFlight + ") must be at least 1. Maybe 5?");
    }
    if (bufferMemory.bytes() < batchSize.bytes()) {
      throw new IllegalArgumentException(
          "The bufferMemory (%s) must be at least the batchSize (%s). Maybe 32Mi?"
              .formatted(bufferMemory, batchSize));
    }
    if (deliveryTimeout.compareTo(linger.plus(requestTimeout)) < 0) {
      throw new IllegalArgumentException(
          ("The deliveryTimeout (%s) must be at least the linger (%s) plus the requestTimeout (%s),"
                  + " as in Kafka. Maybe shorten the requestTimeout?")
              .formatted(
                  DurationText.format(deliveryTimeout),
                  DurationText.format(linger),
                  DurationText.format(requestTimeout)));
    }
  }

  boolean numbersBatches() {
    return idempotence && maxInFlight <= MAX_IDEMPOTENT_IN_FLIGHT;
  }
}
