package dev.cascade.models.service;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Cost;
import dev.cascade.node.Durations;
import dev.cascade.node.Slowdown;
import java.time.Duration;

/** The slowness of a server that has just started: cold code, caches and connections. */
record WarmUp(
    @JsonPropertyDescription("Time from when the server listens until it has its usual speed.")
        Duration duration,
    @JsonPropertyDescription(
            "Factor, 1 to 1000, on the cpu and hold time of the first requests; it falls linearly"
                + " to 1.")
        double slowdown) {
  /** Sanity limit, which keeps the stretched times within a long. */
  private static final int MAX_SLOWDOWN = 1000;

  WarmUp {
    Durations.requirePositive("duration", duration);
    if (!(slowdown >= 1 && slowdown <= MAX_SLOWDOWN)) {
      throw new IllegalArgumentException(
          "The slowdown (%s) of a warmUp must range from 1 to %d. Maybe 5?"
              .formatted(slowdown, MAX_SLOWDOWN));
    }
  }

  /** Returns the cost of work that begins this long after the server began to listen. */
  Cost stretch(Cost usual, long ageNanos) {
    double coldShare = 1 - (double) ageNanos / duration.toNanos();
    if (coldShare <= 0) {
      return usual;
    }
    return new Slowdown(1 + (slowdown - 1) * coldShare, 0).stretch(usual);
  }
}
