package dev.cascade.models.ingestion;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import dev.cascade.node.Ratio;
import dev.cascade.random.DurationDistribution;
import java.time.Duration;

/** Settings of the result store, its alarm rule and the paged operators. */
public record MonitoringConfig(
    @JsonProperty(defaultValue = "/canary-ok")
        @JsonPropertyDescription("Path under which canaries store good results.")
        String okPath,
    @JsonProperty(defaultValue = "/canary-failed")
        @JsonPropertyDescription("Path under which canaries store bad results.")
        String failedPath,
    @Guess("a typical alarm rule")
        @JsonProperty(defaultValue = "1m")
        @JsonPropertyDescription(
            "Interval between two evaluations of the alarm rule, each over the results stored since the last. One without results resets the rule.")
        Duration every,
    @Guess("a typical alarm rule")
        @JsonProperty(defaultValue = "95%")
        @JsonPropertyDescription("Share of good results below which the alarm rule is violated.")
        Ratio threshold,
    @Guess("a typical alarm rule")
        @JsonProperty(defaultValue = "3")
        @JsonPropertyDescription(
            "Number of consecutive violations of the alarm rule that raise an alarm.")
        int forTimes,
    @Guess("twelve minutes from a message to a status page, in a post-mortem")
        @JsonProperty(defaultValue = "{distribution: uniform, min: 8m, max: 14m}")
        @JsonPropertyDescription("Time between a page and the moment when somebody looks.")
        DurationDistribution reaction) {
  public MonitoringConfig {
    Durations.requirePositive("every", every);
    if (forTimes < 1) {
      throw new IllegalArgumentException("The forTimes (" + forTimes + ") must be at least 1.");
    }
  }
}
