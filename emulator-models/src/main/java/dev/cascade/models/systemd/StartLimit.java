package dev.cascade.models.systemd;

import static dev.cascade.scenario.Settings.defaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import java.time.Duration;

/** Rate limit of a unit's starts, both manual and automatic. */
public record StartLimit(
    @JsonProperty(defaultValue = "5")
        @JsonPropertyDescription(
            "Number of starts that systemd allows within the interval; 0 means no limit. The default is systemd's DefaultStartLimitBurst.")
        int burst,
    @JsonProperty(defaultValue = "10s")
        @JsonPropertyDescription(
            "Interval in which systemd counts the starts. The default is systemd's DefaultStartLimitInterval.")
        Duration interval) {
  /** systemd's default limit. */
  public static final StartLimit DEFAULT = defaults(StartLimit.class);

  public StartLimit {
    Durations.requirePositive("interval", interval);
    if (burst < 0) {
      throw new IllegalArgumentException(
          "The burst (" + burst + ") cannot be negative. Maybe 0 for no limit?");
    }
  }
}
