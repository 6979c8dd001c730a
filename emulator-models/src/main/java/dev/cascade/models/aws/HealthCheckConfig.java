package dev.cascade.models.aws;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;

/**
 * How a load balancer's nodes check targets. The defaults are those of AWS ("Health checks for
 * Application Load Balancer target groups"), except as noted for {@code spread}.
 */
@RecordBuilder
public record HealthCheckConfig(
    @JsonProperty(defaultValue = "true")
        @JsonPropertyDescription(
            "Whether targets are checked; if not, all count as healthy. The default is AWS's.")
        boolean enabled,
    @JsonProperty(defaultValue = "/")
        @JsonPropertyDescription(
            "Path that a check requests; only status 200 is a success. The default is AWS's.")
        String path,
    @JsonProperty(defaultValue = "30s")
        @JsonPropertyDescription(
            "Interval between checks of one target by one node of the load balancer. The default is"
                + " AWS's.")
        Duration interval,
    @JsonProperty(defaultValue = "5s")
        @JsonPropertyDescription("Timeout after which a check fails. The default is AWS's.")
        Duration timeout,
    @JsonProperty(defaultValue = "5")
        @JsonPropertyDescription(
            "Number of consecutive successes that make an unhealthy target healthy; a new target"
                + " needs one. The default is AWS's.")
        int healthyThreshold,
    @JsonProperty(defaultValue = "2")
        @JsonPropertyDescription(
            "Number of consecutive failures that make a target unhealthy. The default is AWS's.")
        int unhealthyThreshold,
    @Guess("a post-mortem in which checks came at the same time")
        @JsonProperty(defaultValue = "50ms")
        @JsonPropertyDescription(
            "Time within which all checks of an interval begin; the whole interval spreads them"
                + " evenly. AWS does not document it.")
        Duration spread,
    @Guess("a post-mortem in which checks came at the same time")
        @JsonProperty(defaultValue = "true")
        @JsonPropertyDescription(
            "Whether all nodes of all load balancers begin their intervals together; if not, each"
                + " has its own phase. AWS does not document it.")
        boolean aligned) {
  public HealthCheckConfig {
    Durations.requirePositive("interval", interval);
    Durations.requirePositive("timeout", timeout);
    if (timeout.compareTo(interval) >= 0) {
      throw new IllegalArgumentException(
          "The timeout ("
              + timeout
              + ") must be shorter than the interval ("
              + interval
              + "): checks would overlap.");
    }
    if (spread.isNegative() || spread.compareTo(interval) > 0) {
      throw new IllegalArgumentException(
          "The spread (" + spread + ") must lie between 0 and the interval (" + interval + ").");
    }
    if (healthyThreshold < 1 || unhealthyThreshold < 1) {
      throw new IllegalArgumentException(
          "The healthyThreshold ("
              + healthyThreshold
              + ") and the unhealthyThreshold ("
              + unhealthyThreshold
              + ") must be at least 1.");
    }
  }

  /** AWS's thresholds, with an interval and a time-out. */
  public static HealthCheckConfig of(String path, Duration interval, Duration timeout) {
    return withDefaults(HealthCheckConfigCopy.builder())
        .path(path)
        .interval(interval)
        .timeout(timeout)
        .build();
  }
}
