package dev.cascade.models.balancer;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.breaker.BreakerConfig;
import dev.cascade.models.limit.Take;
import dev.cascade.node.Durations;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Timeout;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The keys that a {@link Route} has in common with a call. */
record RouteExtras(
    @Means(Meaning.TIMEOUT)
        @JsonPropertyDescription(
            "Timeout of a whole request, retries and waits included, also with nginx and haproxy; only the timeout limits it if absent.")
        @Nullable Duration totalTimeout,
    @Means(Meaning.TIME_LIMIT)
        @JsonPropertyDescription(
            "Timeout of connecting for these requests, or none; the balancer's if absent.")
        @Nullable Timeout connectTimeout,
    @Means(Meaning.RETRIES)
        @JsonPropertyDescription("Retries of these requests, in place of the balancer's.")
        @Nullable ProxyRetries retries,
    @JsonPropertyDescription(
            "Circuit breaker, for which a request with all its retries is one attempt; none if absent.")
        @Nullable BreakerConfig circuitBreaker,
    @JsonPropertyDescription(
            "Named limits from which each request takes until it is answered, such as a bulkhead that routes share.")
        List<Take> takes,
    @Means(Meaning.FALLBACK)
        @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Answers 200 in place of a failure. An answer that the circuitBreaker counts as a success is passed on.")
        boolean fallback) {

  static final RouteExtras NONE = new RouteExtras(null, null, null, null, List.of(), false);

  RouteExtras {
    takes = List.copyOf(takes);
    if (takes.stream().anyMatch(take -> take.scope() == Take.Scope.CALLEE)) {
      throw new IllegalArgumentException(
          "The scope (callee) does not fit a route, which takes before it picks a host. Maybe maxConnectionsPerHost?");
    }
    if (totalTimeout != null) {
      Durations.requirePositive("totalTimeout", totalTimeout);
    }
    if (connectTimeout != null) {
      Durations.requirePositive("connectTimeout", connectTimeout.duration());
    }
  }

  /** Whether the route needs a {@link RouteGuard}. */
  boolean isGuarded() {
    return circuitBreaker != null || !takes.isEmpty() || fallback;
  }

  /** Returns a time, or the totalTimeout if that is shorter. */
  Duration capped(Duration time) {
    return totalTimeout != null && totalTimeout.compareTo(time) < 0 ? totalTimeout : time;
  }
}
