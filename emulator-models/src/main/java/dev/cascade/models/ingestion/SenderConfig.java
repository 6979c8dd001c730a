package dev.cascade.models.ingestion;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import dev.cascade.node.Rate;
import dev.cascade.node.Size;
import java.time.Duration;

/**
 * Settings of customer programs that send measurements over one protocol. Each host uses one of the
 * target's addresses, assigned round-robin in host order as by a resolver.
 */
public record SenderConfig(
    @JsonPropertyDescription("Topology entry that receives the measurements.") String target,
    @JsonPropertyDescription("Protocol of the measurements, written as a path such as /statsd.")
        String path,
    @JsonPropertyDescription("Rate of measurements of all hosts together.") Rate rate,
    @Guess("a collector's usual interval")
        @JsonProperty(defaultValue = "1s")
        @JsonPropertyDescription(
            "Interval at which a program sends the measurements it has collected; 10s with statsd.")
        Duration flushEvery,
    @JsonProperty(defaultValue = "true")
        @JsonPropertyDescription(
            "Lets the programs learn whether their measurements have arrived: true over TCP, false"
                + " over UDP.")
        boolean acknowledged,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription(
            "Timeout, retries and buffer for measurements that are not acknowledged.")
        Patience patience,
    @Guess("a line of Graphite's protocol")
        @JsonProperty(defaultValue = "60B")
        @JsonPropertyDescription("Size of a measurement in a datagram.")
        Size pointSize) {
  public SenderConfig {
    Durations.requirePositive("flushEvery", flushEvery);
  }
}
