package dev.cascade.models.balancer;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.http.Backoff;
import dev.cascade.models.http.RetryOn;
import dev.cascade.node.Durations;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Ratio;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Settings of a proxy's retries; {@link RetryRules} fills in the preset's for omitted ones. */
public record ProxyRetries(
    @Means(Meaning.RETRIES)
        @Scales(Scaling.SAME)
        @JsonPropertyDescription(
            "Maximum number of retries of a request, the first try not counted; 0 for none. If"
                + " absent, one for each other host with nginx, 3 with haproxy, otherwise 1.")
        @Nullable Integer max,
    @Means(Meaning.RETRIES)
        @JsonPropertyDescription(
            "Failures after which a request is repeated: connect-failure, disconnect, timeout,"
                + " reset (these three), 5xx-answer, 5xx (all four) or 429. If absent, reset with"
                + " nginx, connect-failure with haproxy, otherwise 5xx.")
        @Nullable List<RetryOn> retryOn,
    @Means(Meaning.RETRIES)
        @JsonPropertyDescription(
            "Statuses after which a request is repeated, in addition to retryOn.")
        List<Integer> statuses,
    @JsonPropertyDescription(
            "Makes a retry avoid the host that failed, as nginx always does. Otherwise haproxy"
                + " retries at the same host, and envoy picks any.")
        @Nullable Boolean redispatch,
    @JsonPropertyDescription(
            "Paths whose requests are repeated only if they were never sent, as nginx treats POST"
                + " and PATCH.")
        List<String> nonIdempotentPaths,
    @JsonPropertyDescription(
            "Time from a request's arrival after which no retry starts; unlimited if absent.")
        @Nullable Duration within,
    @Means(Meaning.TIME_LIMIT)
        @JsonPropertyDescription(
            "Timeout of one try, where the timeout covers all tries: not with nginx and haproxy.")
        @Nullable Duration perTryTimeout,
    @JsonPropertyDescription(
            "Wait before each retry. If absent, none with nginx, up to 1s after a refused"
                + " connection with haproxy, otherwise Envoy's base of 25ms and max of 250ms.")
        @Nullable Backoff backoff,
    @Scales(Scaling.BUFFER)
        @JsonPropertyDescription(
            "Maximum number of requests that one proxy retries at once. If absent, unlimited with"
                + " nginx and haproxy, otherwise 3, as Envoy's max_retries.")
        @Nullable Integer maxConcurrent,
    @JsonPropertyDescription(
            "Share of the open and queued requests that may be retries even above maxConcurrent,"
                + " as in Envoy's retry_budget; none if absent.")
        @Nullable Ratio budgetPercent) {
  /** Every key omitted. */
  static final ProxyRetries OMITTED =
      new ProxyRetries(null, null, List.of(), null, List.of(), null, null, null, null, null);

  public ProxyRetries {
    if (max != null && max < 0) {
      throw new IllegalArgumentException(
          "The max (" + max + ") cannot be negative. Maybe 0 for no retries?");
    }
    if (maxConcurrent != null && maxConcurrent < 0) {
      throw new IllegalArgumentException(
          "The maxConcurrent (" + maxConcurrent + ") cannot be negative. Maybe 3?");
    }
    if (retryOn != null && retryOn.contains(RetryOn.CIRCUIT_OPEN)) {
      throw new IllegalArgumentException(
          "The retryOn (circuit-open) never happens in a proxy. Maybe leave it out?");
    }
    for (int status : statuses) {
      if (status < 400 || status > 599) {
        throw new IllegalArgumentException(
            "The statuses (" + status + ") must be 400 to 599. Maybe 503?");
      }
    }
    if (within != null) {
      Durations.requirePositive("within", within);
    }
    if (perTryTimeout != null) {
      Durations.requirePositive("perTryTimeout", perTryTimeout);
    }
    retryOn = retryOn == null ? null : List.copyOf(retryOn);
    statuses = List.copyOf(statuses);
    nonIdempotentPaths = List.copyOf(nonIdempotentPaths);
  }

  /** Rejects the keys that contradict a product's rules. */
  void requireFit(Preset product) {
    if (perTryTimeout != null && product != Preset.ENVOY) {
      throw new IllegalArgumentException(
          "The retries have a perTryTimeout, but with nginx and haproxy the timeout limits each try. Maybe set the timeout?");
    }
    if (product == Preset.NGINX && Boolean.FALSE.equals(redispatch)) {
      throw new IllegalArgumentException(
          "The retries have redispatch: false, but nginx never retries at the same host. Maybe max: 0 for no retries?");
    }
  }
}
