package dev.cascade.models.call;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Ratio;
import java.time.Duration;

/** Circuit breaker settings. Names and defaults follow resilience4j's count-based window. */
public record CircuitBreaker(
    @JsonProperty(defaultValue = "50%")
        @JsonPropertyDescription(
            "Failure rate at which the breaker opens; any attempt without success counts, even one"
                + " that finds no connection. The default is resilience4j's.")
        Ratio failureRateThreshold,
    @JsonProperty(defaultValue = "100")
        @JsonPropertyDescription(
            "Number of latest attempts from which the failure rate is computed. The default is"
                + " resilience4j's.")
        int slidingWindowSize,
    @JsonProperty(defaultValue = "100")
        @JsonPropertyDescription(
            "Minimum number of attempts before the failure rate counts. A half-open breaker needs"
                + " only the attempts that it permits, if those are fewer. The default is"
                + " resilience4j's.")
        int minimumNumberOfCalls,
    @JsonProperty(defaultValue = "60s")
        @JsonPropertyDescription(
            "Time that an open breaker blocks all attempts before it becomes half-open. The"
                + " default is resilience4j's.")
        Duration waitDurationInOpenState,
    @JsonProperty(defaultValue = "10")
        @JsonPropertyDescription(
            "Maximum number of attempts that a half-open breaker lets through; their failure rate"
                + " closes it or opens it again. The default is resilience4j's.")
        int permittedNumberOfCallsInHalfOpenState) {
  /** A larger window is probably a typo: it would span hours. */
  private static final int MAX_WINDOW = 1_000_000;

  public CircuitBreaker {
    if (failureRateThreshold.value() <= 0) {
      throw new IllegalArgumentException(
          "The failureRateThreshold ("
              + failureRateThreshold
              + ") must be more than 0: the breaker would open at a success. Maybe 50%?");
    }
    if (slidingWindowSize < 1 || slidingWindowSize > MAX_WINDOW) {
      throw new IllegalArgumentException(
          "The slidingWindowSize ("
              + slidingWindowSize
              + ") must be 1 to "
              + MAX_WINDOW
              + ". Maybe 100?");
    }
    if (minimumNumberOfCalls < 1 || minimumNumberOfCalls > slidingWindowSize) {
      throw new IllegalArgumentException(
          "The minimumNumberOfCalls ("
              + minimumNumberOfCalls
              + ") must be 1 to the slidingWindowSize ("
              + slidingWindowSize
              + "): otherwise the failure rate is never evaluated. Maybe "
              + slidingWindowSize
              + "?");
    }
    if (waitDurationInOpenState.isNegative() || waitDurationInOpenState.isZero()) {
      throw new IllegalArgumentException(
          "The waitDurationInOpenState ("
              + waitDurationInOpenState
              + ") must be longer than zero. Maybe 60s?");
    }
    if (permittedNumberOfCallsInHalfOpenState < 1) {
      throw new IllegalArgumentException(
          "The permittedNumberOfCallsInHalfOpenState ("
              + permittedNumberOfCallsInHalfOpenState
              + ") must be at least 1: it would never close again. Maybe 10?");
    }
  }
}
