package dev.cascade.models.failover;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import java.time.Duration;

/** How the automation calls its provider. */
public record CallsConfig(
    @JsonProperty(defaultValue = "3m")
        @JsonPropertyDescription(
            "Timeout of a request for a move, which is then repeated. The default is that of Hetzner's clients.")
        Duration moveTimeout,
    @Guess("a web page that is slow")
        @JsonProperty(defaultValue = "30s")
        @JsonPropertyDescription("Timeout of a request for the list of routes.")
        Duration listTimeout,
    @Guess("a script that retries persistently")
        @JsonProperty(defaultValue = "5")
        @JsonPropertyDescription(
            "Limit of attempts at a move that fails through the provider's fault.")
        int attempts,
    @Guess("a script that avoids overloading the API")
        @JsonProperty(defaultValue = "5s")
        @JsonPropertyDescription(
            "Delay before the automation repeats a request, also for an address that is already being moved.")
        Duration retryAfter) {
  public CallsConfig {
    Durations.requirePositive("moveTimeout", moveTimeout);
    Durations.requirePositive("listTimeout", listTimeout);
    Durations.requirePositive("retryAfter", retryAfter);
    if (attempts < 1) {
      throw new IllegalArgumentException(
          "The attempts (" + attempts + ") must be at least 1: nothing would be moved. Maybe 5?");
    }
  }
}
