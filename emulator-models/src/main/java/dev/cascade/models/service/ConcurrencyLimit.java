package dev.cascade.models.service;

import static dev.cascade.scenario.Settings.defaultOf;
import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Ratio;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.random.DurationDistribution;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;

/**
 * Limit of a server's concurrent requests, including queued ones, beyond which it answers 503.
 * Terms, rules and defaults follow Netflix's concurrency-limits, without sample windows.
 */
@RecordBuilder
public record ConcurrencyLimit(
    @JsonProperty(defaultValue = "gradient2")
        @JsonPropertyDescription(
            "Algorithm that adjusts the limit, from Netflix's concurrency-limits: aimd adds one or"
                + " removes a share, gradient2 follows the ratio of the usual duration to the"
                + " latest one, and fixed never changes it.")
        Algorithm algorithm,
    @Scales(Scaling.LIMIT)
        @JsonProperty(defaultValue = "20")
        @JsonPropertyDescription(
            "Initial limit, which the algorithm fixed keeps. The default is Netflix's.")
        int initialLimit,
    @Scales(Scaling.BUFFER)
        @JsonProperty(defaultValue = "20")
        @JsonPropertyDescription("Lower bound of the limit. The default is Netflix's.")
        int minLimit,
    @Scales(Scaling.LIMIT)
        @JsonProperty(defaultValue = "200")
        @JsonPropertyDescription("Upper bound of the limit. The default is Netflix's.")
        int maxLimit,
    @JsonProperty(defaultValue = "90%")
        @JsonPropertyDescription(
            "Share of the limit that aimd keeps after a slow request or one answered with 503 or"
                + " 504. The default is Netflix's.")
        Ratio backoffRatio,
    @Means(Meaning.TIMEOUT)
        @JsonProperty(defaultValue = "5s")
        @JsonPropertyDescription(
            "Duration above which aimd treats a request as slow. The default is Netflix's.")
        Duration timeout,
    @Scales(Scaling.SAME)
        @JsonProperty(defaultValue = "1.5")
        @JsonPropertyDescription(
            "Multiple of the usual duration up to which gradient2 does not lower the limit. The"
                + " default is Netflix's.")
        double rttTolerance,
    @JsonProperty(defaultValue = "20%")
        @JsonPropertyDescription(
            "Share of the difference to a new limit that gradient2 applies at once. The default is"
                + " Netflix's.")
        Ratio smoothing,
    @Scales(Scaling.BUFFER)
        @JsonProperty(defaultValue = "4")
        @JsonPropertyDescription(
            "Number of requests that gradient2 admits beyond its estimate, so that the limit can"
                + " rise. The default is Netflix's.")
        int queueSize,
    @Scales(Scaling.WINDOW)
        @JsonProperty(defaultValue = "600")
        @JsonPropertyDescription(
            "Number of requests over which gradient2 averages the usual duration. The default is"
                + " Netflix's.")
        int longWindow,
    @Scales(Scaling.COST)
        @JsonProperty(defaultValue = "50us")
        @JsonPropertyDescription(
            "CPU time to reject a request. The default is an assumption: less than parsing a request and"
                + " its headers takes.")
        DurationDistribution rejectCpu) {
  /** Algorithm that adjusts the limit. */
  public enum Algorithm {
    /** Never changes the limit. */
    FIXED,
    /**
     * Adds one per good request while at least half the limit is in use; multiplies by the backoff
     * ratio after a slow or dropped one.
     */
    AIMD,
    /** Follows the ratio of the long-term average latency to the latest one. */
    GRADIENT2
  }

  public ConcurrencyLimit {
    Durations.requirePositive("timeout", timeout);
    if (initialLimit < 1 || minLimit < 1 || minLimit > maxLimit) {
      throw new IllegalArgumentException(
          "The initialLimit (%d) and the minLimit (%d) must be at least 1, and the maxLimit (%d) no smaller than the minLimit."
              .formatted(initialLimit, minLimit, maxLimit));
    }
    if (algorithm != Algorithm.FIXED && (initialLimit < minLimit || initialLimit > maxLimit)) {
      throw new IllegalArgumentException(
          "The initialLimit (%d) must lie between the minLimit (%d) and the maxLimit (%d)."
              .formatted(initialLimit, minLimit, maxLimit));
    }
    if (backoffRatio.value() < 0.5 || backoffRatio.value() >= 1) {
      throw new IllegalArgumentException(
          "The backoffRatio (" + backoffRatio + ") must be 50% to less than 100%. Maybe 90%?");
    }
    if (!(rttTolerance >= 1)) {
      throw new IllegalArgumentException(
          "The rttTolerance (" + rttTolerance + ") must be at least 1. Maybe 1.5?");
    }
    if (longWindow < 1 || queueSize < 0) {
      throw new IllegalArgumentException(
          "The longWindow (%d) must be at least 1, and the queueSize (%d) not negative."
              .formatted(longWindow, queueSize));
    }
  }

  /** Netflix's defaults, with another algorithm and first limit. */
  public static ConcurrencyLimit of(Algorithm algorithm, int initialLimit) {
    int minLimit = defaultOf(ConcurrencyLimit.class, "minLimit");
    return withDefaults(ConcurrencyLimitCopy.builder())
        .algorithm(algorithm)
        .initialLimit(initialLimit)
        .minLimit(Math.min(minLimit, initialLimit))
        .rejectCpu(DurationDistribution.constant(Duration.ZERO))
        .build();
  }

  /** Returns a copy with other bounds, and another time-out of aimd. */
  public ConcurrencyLimit within(int newMin, int newMax, Duration newTimeout) {
    return ConcurrencyLimitCopy.of(this)
        .minLimit(newMin)
        .maxLimit(newMax)
        .timeout(newTimeout)
        .build();
  }
}
