package dev.cascade.models.sidecar;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.balancer.BalancerConfig;
import dev.cascade.models.balancer.BalancerConfigCopy;
import dev.cascade.models.balancer.LbPolicy;
import dev.cascade.models.balancer.OutlierDetection;
import dev.cascade.models.balancer.Preset;
import dev.cascade.models.balancer.ProxyQueue;
import dev.cascade.models.balancer.ProxyRetries;
import dev.cascade.models.http.RateLimit;
import dev.cascade.models.http.RetryOn;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import dev.cascade.node.MemoryUse;
import dev.cascade.node.Ratio;
import dev.cascade.node.Size;
import dev.cascade.node.Timeout;
import dev.cascade.random.DurationDistribution;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A proxy through which a pod's requests pass. The defaults are those of Istio's sidecar. */
public record MeshProxy(
    @JsonPropertyDescription(
            "Source of the proxy's endpoints. If absent, it learns of each change at no cost.")
        @Nullable ControlPlane controlPlane,
    @Guess("a small request with mutual TLS and telemetry")
        @JsonProperty(defaultValue = "200us")
        @JsonPropertyDescription(
            "CPU time of each inbound and each outbound request (a distribution).")
        DurationDistribution cpu,
    @JsonProperty(defaultValue = "0B")
        @JsonPropertyDescription("Memory of each connection, on either side of the proxy.")
        Size memoryPerConnection,
    @Guess("the start of an agent and of Envoy")
        @JsonProperty(defaultValue = "1s")
        @JsonPropertyDescription(
            "Time from the container's start until it asks for its configuration.")
        Duration startTime,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Starts the pod's later containers only when the proxy is ready (holdApplicationUntilProxyStarts).")
        boolean holdsProgram,
    @JsonProperty(defaultValue = "5s")
        @JsonPropertyDescription(
            "Time from the pod's deletion until the proxy exits (terminationDrainDuration). With none it ends after the program, as a native sidecar does.")
        Timeout drainTime,
    @JsonProperty(defaultValue = "least-request")
        @JsonPropertyDescription(
            "Choice of the pod for an outbound request: round-robin, least-request or random.")
        LbPolicy lbPolicy,
    @JsonPropertyDescription("Ejection of pods that fail outbound requests; none if absent.")
        @Nullable OutlierDetection outlierDetection,
    @JsonPropertyDescription(
            "Retries of outbound requests, as a balancer's with the preset envoy. If absent, two after a failed connection, at other pods.")
        @Nullable ProxyRetries retries,
    @JsonProperty(defaultValue = "none")
        @JsonPropertyDescription(
            "Time after which an outbound request is answered with 504, or none.")
        Timeout timeout,
    @JsonPropertyDescription(
            "Maximum number of outbound requests that are open at one service; no limit if absent.")
        @Nullable Integer maxConnections,
    @JsonPropertyDescription(
            "Queue of the outbound requests above maxConnections; Envoy's 1024 places if absent.")
        @Nullable ProxyQueue queue,
    @JsonPropertyDescription(
            "Rate limit of inbound requests, above which the proxy answers 429; none if absent.")
        @Nullable RateLimit rateLimit) {

  /** Istio's DefaultPolicy (route/retry/retry.go), with Exclude503FromDefaultRetries. */
  private static final ProxyRetries USUAL_RETRIES =
      new ProxyRetries(
          2,
          List.of(RetryOn.CONNECT_FAILURE),
          List.of(),
          true,
          List.of(),
          null,
          null,
          null,
          Integer.MAX_VALUE,
          null);

  /** The connectTimeout of Istio's MeshConfig. */
  private static final Timeout CONNECT = new Timeout(Duration.ofSeconds(10));

  /** Envoy's idle_timeout of connections to hosts. */
  private static final Duration IDLE = Duration.ofHours(1);

  public MeshProxy {
    MemoryUse.requirePlausible("memoryPerConnection", memoryPerConnection);
    Durations.requirePositive("timeout", timeout.duration());
    Durations.requirePositive("drainTime", drainTime.duration());
    if (startTime.isNegative()) {
      throw new IllegalArgumentException("The startTime (" + startTime + ") cannot be negative.");
    }
    if (maxConnections != null && maxConnections < 1) {
      throw new IllegalArgumentException(
          "The maxConnections ("
              + maxConnections
              + ") must be at least 1. Maybe leave it out for no limit?");
    }
    if (queue != null && maxConnections == null) {
      throw new IllegalArgumentException(
          "The queue has no effect without maxConnections. Maybe maxConnections: 100?");
    }
  }

  /** Returns the settings of the listener for a service. */
  public BalancerConfig outbound(String service) {
    return listener(service, true);
  }

  BalancerConfig inbound(String program) {
    return listener(program, false);
  }

  private BalancerConfig listener(String target, boolean isOutbound) {
    return withDefaults(BalancerConfigCopy.builder())
        .target(target)
        .preset(Preset.ENVOY)
        .lbPolicy(lbPolicy)
        .outlierDetection(isOutbound ? outlierDetection : null)
        .givenPanicThreshold(new Ratio(0))
        .givenMaxConnections(
            isOutbound && maxConnections != null ? maxConnections : Integer.MAX_VALUE)
        .queue(queue)
        .givenTimeout(isOutbound ? timeout : Timeout.NONE)
        .connectTimeout(CONNECT)
        .retries(isOutbound ? Objects.requireNonNullElse(retries, USUAL_RETRIES) : null)
        .abortOnClose(true)
        .cpu(cpu)
        .upstreamIdleTimeout(IDLE)
        .rateLimit(isOutbound ? null : rateLimit)
        .build();
  }
}
