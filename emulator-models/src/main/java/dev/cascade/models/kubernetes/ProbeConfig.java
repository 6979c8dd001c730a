package dev.cascade.models.kubernetes;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;

/** Settings of a kubelet's probe. The defaults are those of the Kubernetes API (V1Probe). */
@RecordBuilder
public record ProbeConfig(
    @JsonPropertyDescription("Path that the probe requests.") String path,
    @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "Minimum wait before the first probe; readiness after a startupProbe skips it. The"
                + " default is Kubernetes' (V1Probe).")
        Duration initialDelay,
    @JsonProperty(defaultValue = "10s")
        @JsonPropertyDescription("Interval between probes. The default is Kubernetes' (V1Probe).")
        Duration period,
    @JsonProperty(defaultValue = "1s")
        @JsonPropertyDescription(
            "Timeout after which a probe fails. The default is Kubernetes' (V1Probe).")
        Duration timeout,
    @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription(
            "Number of consecutive successes after which the pod passes. The default is Kubernetes'"
                + " (V1Probe).")
        int successThreshold,
    @JsonProperty(defaultValue = "3")
        @JsonPropertyDescription(
            "Number of consecutive failures after which the pod no longer passes. The default is"
                + " Kubernetes' (V1Probe).")
        int failureThreshold) {
  public ProbeConfig {
    Durations.requirePositive("period", period);
    Durations.requirePositive("timeout", timeout);
    if (successThreshold < 1 || failureThreshold < 1) {
      throw new IllegalArgumentException(
          "The successThreshold ("
              + successThreshold
              + ") and the failureThreshold ("
              + failureThreshold
              + ") must be at least 1.");
    }
  }

  /**
   * Time until the next probe of a container that has been running for a while: the first comes
   * right after its start, the others by the period, and those within the initialDelay are left
   * out.
   */
  Duration untilNext(Duration sinceStart) {
    long periodNanos = period.toNanos();
    long earliest = Math.max(sinceStart.toNanos(), initialDelay.toNanos());
    long periods = (earliest + periodNanos - 1) / periodNanos;
    return Duration.ofNanos(periods * periodNanos).minus(sinceStart);
  }

  /** The API's defaults. */
  public static ProbeConfig of(String path) {
    return withDefaults(ProbeConfigCopy.builder()).path(path).build();
  }
}
