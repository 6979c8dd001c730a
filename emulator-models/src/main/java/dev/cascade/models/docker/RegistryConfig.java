package dev.cascade.models.docker;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Bandwidth;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import dev.cascade.node.Size;
import java.time.Duration;

/** A registry, and its images, which are all alike. */
public record RegistryConfig(
    @Guess("a base image and what is built upon it")
        @JsonProperty(defaultValue = "6")
        @JsonPropertyDescription("Number of layers of an image.")
        int layers,
    @Guess("300 MB an image, as of an application with its runtime")
        @JsonProperty(defaultValue = "50MB")
        @JsonPropertyDescription("Size of a layer.")
        Size layer,
    @Guess("the network interface of a medium-sized instance")
        @JsonProperty(defaultValue = "1Gbit/s")
        @JsonPropertyDescription(
            "Bandwidth at which the registry sends layers, one after the other.")
        Bandwidth bandwidth,
    @Guess("a typical HTTP client timeout")
        @JsonProperty(defaultValue = "10s")
        @JsonPropertyDescription(
            "Time that the registry waits for its configuration before it gives up and exits.")
        Duration configTimeout) {
  public RegistryConfig {
    Durations.requirePositive("configTimeout", configTimeout);
    if (layers < 1) {
      throw new IllegalArgumentException(
          "The layers (" + layers + ") must be at least 1. Maybe 6?");
    }
  }

  /** Returns the time to send one layer. */
  Duration sending() {
    return Duration.ofNanos((long) (layer.bytes() / bandwidth.bytesPerSecond() * 1e9));
  }
}
