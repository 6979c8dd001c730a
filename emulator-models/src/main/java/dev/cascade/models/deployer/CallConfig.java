package dev.cascade.models.deployer;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import java.time.Duration;

/** Timeout and retry settings of the deployment engine's calls. */
public record CallConfig(
    @Guess("an impatient client; Spinnaker's services wait for 60 s")
        @JsonProperty(defaultValue = "10s")
        @JsonPropertyDescription("Timeout of each try.")
        Duration timeout,
    @Guess("a client with a few retries")
        @JsonProperty(defaultValue = "3")
        @JsonPropertyDescription("Number of tries of each call, the first one included.")
        int tries,
    @Guess("a fixed back-off")
        @JsonProperty(defaultValue = "2s")
        @JsonPropertyDescription(
            "Pause after a failed try, and between two health checks of a new instance.")
        Duration pause) {
  public CallConfig {
    Durations.requirePositive("timeout", timeout);
    Durations.requirePositive("pause", pause);
    if (tries < 1) {
      throw new IllegalArgumentException("The tries (" + tries + ") must be at least 1. Maybe 3?");
    }
  }
}
