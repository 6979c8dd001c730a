package dev.cascade.models.kubernetes;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.cascade.node.Durations;
import dev.cascade.random.DurationDistribution;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Settings of a kubelet's probe. The defaults are those of the Kubernetes API (V1Probe). */
@RecordBuilder
public record ProbeConfig(
    @JsonPropertyDescription(
            "Path that the probe requests; required for the type http. A grpc or exec probe with a path asks that endpoint.")
        @Nullable String path,
    @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "Minimum time from the container's start to the first probe, also after a startupProbe."
                + " The default is Kubernetes' (V1Probe).")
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
        int failureThreshold,
    @JsonProperty(defaultValue = "http")
        @JsonPropertyDescription(
            "Mechanism of the probe: an HTTP request, a TCP connection, a gRPC health check, or a command in the container.")
        Type type,
    @JsonPropertyDescription(
            "CPU time of an exec probe's command, which counts against the container's CPU limit. If absent, 20ms, an assumption.")
        @Nullable DurationDistribution cpu,
    @JsonUnwrapped ProbeExtras extras) {
  /** CPU time to start a small command in a container: a guess. */
  private static final DurationDistribution COMMAND =
      DurationDistribution.constant(Duration.ofMillis(20));

  /** The mechanism of a probe. */
  public enum Type {
    /** Requests a path. */
    HTTP,
    /** Opens a connection, which the kernel accepts even if the program is busy or paused. */
    TCP,
    /** Calls gRPC's health service, which a thread of the program answers. */
    GRPC,
    /** Runs a command in the container. */
    EXEC
  }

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
    if (type == Type.HTTP && path == null) {
      throw new IllegalArgumentException(
          "An HTTP probe needs a path. Maybe path: /health, or type: tcp, grpc or exec?");
    }
    if (type == Type.TCP && path != null) {
      throw new IllegalArgumentException(
          "A TCP probe only connects, and requests no path (" + path + "). Maybe leave it out?");
    }
    if (!extras.command().isEmpty() && (type != Type.EXEC || path != null || cpu != null)) {
      throw new IllegalArgumentException(
          "A probe with a command needs type: exec, and has no path or cpu.");
    }
    if (type != Type.EXEC && cpu != null) {
      throw new IllegalArgumentException(
          "Only a probe that runs a command has a cpu. Maybe type: exec?");
    }
    if (type != Type.HTTP && !extras.headers().isEmpty()) {
      throw new IllegalArgumentException("Only an HTTP probe has headers. Maybe leave them out?");
    }
  }

  /** CPU time of an exec probe's command. */
  DurationDistribution commandCpu() {
    return cpu == null ? COMMAND : cpu;
  }

  /**
   * Time to the first probe. Probes are due at once and then by the period, and those within the
   * rest of the initialDelay are left out.
   */
  Duration untilFirst(Duration delayLeft) {
    long periodNanos = period.toNanos();
    return period.multipliedBy((delayLeft.toNanos() + periodNanos - 1) / periodNanos);
  }

  /** The API's defaults. */
  public static ProbeConfig of(String path) {
    return withDefaults(ProbeConfigCopy.builder()).path(path).build();
  }
}
