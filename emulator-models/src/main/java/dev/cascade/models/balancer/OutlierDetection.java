package dev.cascade.models.balancer;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Ratio;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;

/** Settings for ejecting hosts whose requests fail. Names, defaults and rules follow Envoy 1.31. */
@RecordBuilder
public record OutlierDetection(
    @Scales(Scaling.WINDOW)
        @JsonProperty(defaultValue = "5")
        @JsonPropertyDescription(
            "Number of consecutive failures that eject a host: responses 500 to 599, timeouts and"
                + " broken connections. The default is Envoy's.")
        int consecutive5xx,
    @JsonProperty(defaultValue = "10s")
        @JsonPropertyDescription(
            "Interval at which the proxy readmits hosts whose ejection is over, and compares"
                + " success rates. The default is Envoy's.")
        Duration interval,
    @JsonProperty(defaultValue = "30s")
        @JsonPropertyDescription(
            "Duration of a host's first ejection. Each further ejection lasts this much longer,"
                + " and each interval without one makes the next this much shorter. The default is"
                + " Envoy's.")
        Duration baseEjectionTime,
    @JsonProperty(defaultValue = "300s")
        @JsonPropertyDescription("Maximum duration of an ejection. The default is Envoy's.")
        Duration maxEjectionTime,
    @JsonProperty(defaultValue = "10%")
        @JsonPropertyDescription(
            "Maximum share of hosts ejected at once, the next one included: 10% ejects none of"
                + " fewer than 10 hosts (since Envoy 1.28). The default is Envoy's.")
        Ratio maxEjectionPercent,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Allows the ejection of one host even where maxEjectionPercent forbids it. The default"
                + " is Envoy's.")
        boolean alwaysEjectOneHost,
    @JsonProperty(defaultValue = "true")
        @JsonPropertyDescription(
            "Ends a host's ejection when a health check succeeds. The default is Envoy's, since"
                + " 1.26.")
        boolean successfulActiveHealthCheckUnejectHost,
    @Scales(Scaling.SAME)
        @JsonProperty(defaultValue = "5")
        @JsonPropertyDescription(
            "Number of hosts with enough requests in an interval before success rates are"
                + " compared; a number above that of all hosts disables this. The default is"
                + " Envoy's.")
        int successRateMinimumHosts,
    @Scales(Scaling.WINDOW)
        @JsonProperty(defaultValue = "100")
        @JsonPropertyDescription(
            "Number of requests that a host needs in an interval before its success rate counts."
                + " The default is Envoy's.")
        int successRateRequestVolume,
    @Scales(Scaling.SAME)
        @JsonProperty(defaultValue = "1.9")
        @JsonPropertyDescription(
            "Number of standard deviations below the mean success rate at which a host is ejected."
                + " The default is Envoy's, which writes 1900 for 1.9.")
        double successRateStdevFactor) {
  public OutlierDetection {
    Durations.requirePositive("interval", interval);
    Durations.requirePositive("baseEjectionTime", baseEjectionTime);
    if (consecutive5xx < 1) {
      throw new IllegalArgumentException(
          "The consecutive5xx ("
              + consecutive5xx
              + ") must be at least 1. Maybe leave the outlierDetection out?");
    }
    if (maxEjectionTime.compareTo(baseEjectionTime) < 0) {
      throw new IllegalArgumentException(
          "The maxEjectionTime ("
              + maxEjectionTime
              + ") must not be shorter than the baseEjectionTime ("
              + baseEjectionTime
              + ").");
    }
    if (successRateMinimumHosts < 0 || successRateRequestVolume < 0 || successRateStdevFactor < 0) {
      throw new IllegalArgumentException(
          "The successRateMinimumHosts (%d), successRateRequestVolume (%d) and successRateStdevFactor (%s) cannot be negative."
              .formatted(
                  successRateMinimumHosts, successRateRequestVolume, successRateStdevFactor));
    }
  }

  /** Returns a copy that may always eject one host. */
  public OutlierDetection alwaysEjectingOneHost() {
    return OutlierDetectionCopy.of(this).alwaysEjectOneHost(true).build();
  }
}
