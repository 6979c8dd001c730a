package dev.cascade.models.breaker;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.http.Ending;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.node.Outcome;
import dev.cascade.node.Ratio;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Circuit breaker settings. Names and defaults follow resilience4j's count-based window. */
public record BreakerConfig(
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
    @JsonPropertyDescription(BreakerConfig.NAME) @Nullable String name,
    @JsonPropertyDescription(BreakerConfig.STATUSES) @Nullable List<Integer> failureStatuses,
    @JsonProperty(defaultValue = "false") @JsonPropertyDescription(BreakerConfig.LIMITED)
        boolean countsLimited) {
  // Descriptions, which the breaker of a call shares.
  public static final String THRESHOLD =
      "Failure rate at which the breaker opens; any attempt without success counts, even one"
          + " that finds no connection. The default is resilience4j's.";
  public static final String WINDOW =
      "Number of latest attempts from which the failure rate is computed. The default is"
          + " resilience4j's.";
  public static final String MINIMUM =
      "Minimum number of attempts before the failure rate counts. A half-open breaker needs"
          + " only the attempts that it permits, if those are fewer. The default is"
          + " resilience4j's.";
  public static final String WAIT =
      "Time that an open breaker blocks all attempts before it becomes half-open. The"
          + " default is resilience4j's.";
  public static final String PERMITTED =
      "Maximum number of attempts that a half-open breaker lets through; their failure rate"
          + " closes it or opens it again. The default is resilience4j's.";
  public static final String NAME =
      "Name of a breaker that calls or routes share in each process; they must give it the same settings. If absent, each has its own.";
  public static final String STATUSES =
      "Statuses that count as failures; other answers then count as successes, as in Spring Cloud Gateway. If absent, all from 400.";
  public static final String LIMITED =
      "Counts a refusal by a named limit as a failure, as resilience4j counts a full bulkhead.";

  /** A larger window is probably a typo: it would span hours. */
  private static final int MAX_WINDOW = 1_000_000;

  public BreakerConfig {
    if (name != null && !name.matches("[A-Za-z0-9]([A-Za-z0-9_-]*[A-Za-z0-9])?")) {
      throw new IllegalArgumentException(
          "The name (%s) of a breaker may hold only letters, digits and, inside, - and _."
              .formatted(name));
    }
    failureStatuses = failureStatuses == null ? null : List.copyOf(new TreeSet<>(failureStatuses));
    if (failureStatuses != null
        && failureStatuses.stream().anyMatch(status -> status < 400 || status > 599)) {
      throw new IllegalArgumentException(
          "The failureStatuses (%s) must be 400 to 599. Maybe [503]?".formatted(failureStatuses));
    }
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

  /** Whether the outcome of an attempt counts as a success. */
  public boolean accepts(Outcome outcome) {
    if (failureStatuses != null
        && outcome instanceof Outcome.Reply reply
        && reply.message() instanceof HttpResponse response) {
      return !failureStatuses.contains(response.status());
    }
    return Ending.of(outcome) == Ending.SUCCESS;
  }

  /**
   * Checks all breakers of one program.
   *
   * @throws IllegalArgumentException if they describe one breaker in two ways
   */
  public static void requireEqual(List<BreakerConfig> breakers) {
    Map<String, BreakerConfig> seen = new TreeMap<>();
    for (BreakerConfig breaker : breakers) {
      if (breaker.name != null
          && !breaker.equals(seen.computeIfAbsent(breaker.name, name -> breaker))) {
        throw new IllegalArgumentException(
            "The circuitBreaker (%s) must have the same settings wherever it is named. Maybe repeat them, or use another name?"
                .formatted(breaker.name));
      }
    }
  }
}
