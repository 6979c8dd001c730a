package dev.cascade.models.balancer;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How a proxy checks the hosts behind it. Envoy has no defaults; these are those of its examples,
 * and guesses. A component named {@code given…} is null if its key was omitted.
 */
@RecordBuilder
public record HealthCheck(
    @JsonProperty("path")
        @JsonPropertyDescription(
            "HTTP path that a check requests; any 2xx response is a success. If absent it is /,"
                + " but with haproxy a check only connects.")
        @Nullable String givenPath,
    @Guess("Envoy's examples, as it has no defaults")
        @JsonProperty(value = "interval", defaultValue = "5s")
        @JsonPropertyDescription(
            "Time between the end of one check of a host and the start of the next; 2s with"
                + " haproxy.")
        @Nullable Duration givenInterval,
    @Guess("Envoy's examples, as it has no defaults")
        @Means(Meaning.TIMEOUT)
        @JsonProperty(value = "timeout", defaultValue = "1s")
        @JsonPropertyDescription(
            "Timeout of a check, after which it has failed; the interval with haproxy.")
        @Nullable Duration givenTimeout,
    @Scales(Scaling.SAME)
        @Guess("Envoy's examples, as it has no defaults")
        @JsonProperty(defaultValue = "3")
        @JsonPropertyDescription(
            "Number of consecutive failures that make a healthy host unhealthy, HAProxy's fall;"
                + " except with haproxy, one response other than 2xx is enough by itself.")
        int unhealthyThreshold,
    @Scales(Scaling.SAME)
        @Guess("Envoy's examples, as it has no defaults")
        @JsonProperty(defaultValue = "2")
        @JsonPropertyDescription(
            "Number of consecutive successes that make an unhealthy host healthy, HAProxy's rise;"
                + " a new host needs one, with haproxy none.")
        int healthyThreshold,
    @JsonPropertyDescription(
            "Errors of requests that count against a host, only with haproxy: failed connections"
                + " (layer4), or also timeouts, broken connections and 5xx (layer7); none if"
                + " absent.")
        @Nullable Layer observe,
    @Scales(Scaling.WINDOW)
        @JsonPropertyDescription(
            "Number of consecutive observed errors that trigger onError; HAProxy's 10 if absent.")
        @Nullable Integer errorLimit,
    @JsonPropertyDescription(
            "Effect of the errorLimit: one failed check (fail-check, if absent), all but the last"
                + " (sudden-death), or an unhealthy host (mark-down).")
        @Nullable OnError onError) {
  /** DEF_CHKINTR of HAProxy 2.6. */
  private static final Duration HAPROXY_INTERVAL = Duration.ofSeconds(2);

  /** The errors that HAProxy's observe counts. */
  public enum Layer {
    LAYER4,
    LAYER7
  }

  /** HAProxy's on-error. */
  public enum OnError {
    FAIL_CHECK,
    SUDDEN_DEATH,
    MARK_DOWN
  }

  public HealthCheck {
    if (givenInterval != null) {
      Durations.requirePositive("interval", givenInterval);
    }
    if (givenTimeout != null) {
      Durations.requirePositive("timeout", givenTimeout);
    }
    if (givenPath != null && !givenPath.startsWith("/")) {
      throw new IllegalArgumentException(
          "The path (" + givenPath + ") must begin with '/'. Maybe /" + givenPath + "?");
    }
    if (unhealthyThreshold < 1 || healthyThreshold < 1) {
      throw new IllegalArgumentException(
          "The unhealthyThreshold ("
              + unhealthyThreshold
              + ") and the healthyThreshold ("
              + healthyThreshold
              + ") must be at least 1.");
    }
    if (errorLimit != null && errorLimit < 1) {
      throw new IllegalArgumentException(
          "The errorLimit (" + errorLimit + ") must be at least 1. Maybe 10?");
    }
    if (observe == null && (errorLimit != null || onError != null)) {
      throw new IllegalArgumentException(
          "The errorLimit and onError have no effect without observe. Maybe observe: layer7?");
    }
  }

  /** Returns the path of an HTTP check. */
  public String path() {
    return requireNonNullElse(givenPath, "/");
  }

  /** Returns the interval; if it was omitted, that of a proxy without a preset. */
  public Duration interval() {
    return requireNonNullElse(givenInterval, Duration.ofSeconds(5));
  }

  /** Returns the timeout; if it was omitted, that of a proxy without a preset. */
  public Duration timeout() {
    return requireNonNullElse(givenTimeout, Duration.ofSeconds(1));
  }

  /** Returns a copy with the product's times for omitted ones. */
  HealthCheck in(Preset product) {
    if (product != Preset.HAPROXY) {
      return this;
    }
    Duration interval = requireNonNullElse(givenInterval, HAPROXY_INTERVAL);
    return HealthCheckCopy.of(this)
        .givenInterval(interval)
        .givenTimeout(requireNonNullElse(givenTimeout, interval))
        .build();
  }
}
