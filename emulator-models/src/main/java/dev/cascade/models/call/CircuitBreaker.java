package dev.cascade.models.call;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.breaker.BreakerConfig;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Ratio;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.scenario.Settings;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Circuit breaker settings. Names and defaults follow resilience4j's count-based window. */
public record CircuitBreaker(
    @JsonProperty(defaultValue = "50%") @JsonPropertyDescription(BreakerConfig.THRESHOLD)
        Ratio failureRateThreshold,
    @Scales(Scaling.WINDOW)
        @JsonProperty(defaultValue = "100")
        @JsonPropertyDescription(BreakerConfig.WINDOW)
        int slidingWindowSize,
    @Scales(Scaling.WINDOW)
        @JsonProperty(defaultValue = "100")
        @JsonPropertyDescription(BreakerConfig.MINIMUM)
        int minimumNumberOfCalls,
    @JsonProperty(defaultValue = "60s") @JsonPropertyDescription(BreakerConfig.WAIT)
        Duration waitDurationInOpenState,
    @Scales(Scaling.WINDOW)
        @JsonProperty(defaultValue = "10")
        @JsonPropertyDescription(BreakerConfig.PERMITTED)
        int permittedNumberOfCallsInHalfOpenState,
    @Means(Meaning.LABEL) @JsonPropertyDescription(BreakerConfig.NAME) @Nullable String name,
    @JsonPropertyDescription(BreakerConfig.STATUSES) @Nullable List<Integer> failureStatuses,
    @JsonProperty(defaultValue = "false") @JsonPropertyDescription(BreakerConfig.LIMITED)
        boolean countsLimited) {

  public CircuitBreaker {
    var unused =
        new BreakerConfig(
            failureRateThreshold,
            slidingWindowSize,
            minimumNumberOfCalls,
            waitDurationInOpenState,
            permittedNumberOfCallsInHalfOpenState,
            name,
            failureStatuses,
            countsLimited); // checks the values
  }

  /** A breaker of one call. */
  public CircuitBreaker(
      Ratio failureRateThreshold,
      int slidingWindowSize,
      int minimumNumberOfCalls,
      Duration waitDurationInOpenState,
      int permittedNumberOfCallsInHalfOpenState) {
    this(
        failureRateThreshold,
        slidingWindowSize,
        minimumNumberOfCalls,
        waitDurationInOpenState,
        permittedNumberOfCallsInHalfOpenState,
        null,
        null,
        Settings.defaultOf(CircuitBreaker.class, "countsLimited"));
  }

  /** The same settings in the form that routes have too, whose package lies below this one. */
  BreakerConfig config() {
    return new BreakerConfig(
        failureRateThreshold,
        slidingWindowSize,
        minimumNumberOfCalls,
        waitDurationInOpenState,
        permittedNumberOfCallsInHalfOpenState,
        name,
        failureStatuses,
        countsLimited);
  }
}
