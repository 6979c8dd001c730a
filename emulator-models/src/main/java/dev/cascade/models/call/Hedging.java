package dev.cascade.models.call;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import java.time.Duration;

/**
 * Hedging policy: sends further attempts before a response arrives and takes the first success.
 * Names follow gRPC, as does the rule that a failure starts the next attempt at once.
 */
public record Hedging(
    @Scales(Scaling.SAME)
        @JsonProperty(defaultValue = "2")
        @JsonPropertyDescription(
            "Maximum number of attempts of one call, the first included; at most 5, as in gRPC.")
        int maxAttempts,
    @JsonPropertyDescription(
            "Delay between the start of one attempt and the start of the next. A failure starts the"
                + " next at once.")
        Duration hedgingDelay) {
  /** The attempt limit of gRPC. */
  public static final int MAX_ATTEMPTS = 5;

  public Hedging {
    if (maxAttempts < 2 || maxAttempts > MAX_ATTEMPTS) {
      throw new IllegalArgumentException(
          "The maxAttempts ("
              + maxAttempts
              + ") must be 2 to "
              + MAX_ATTEMPTS
              + ". Maybe leave the hedging out, if one is enough?");
    }
    if (hedgingDelay.isNegative()) {
      throw new IllegalArgumentException(
          "The hedgingDelay (" + hedgingDelay + ") cannot be negative. Maybe 0s?");
    }
  }
}
