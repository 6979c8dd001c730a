package dev.cascade.models.sparta;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.random.RandomStream;
import java.time.Duration;

/**
 * A uniformly distributed duration, in multiples of the base time unit.
 *
 * @param min lower bound
 * @param max upper bound
 */
public record Span(
    @JsonPropertyDescription("Minimum, in units.") double min,
    @JsonPropertyDescription("Maximum, in units.") double max) {
  public Span {
    if (!(min >= 0 && max >= min && max < 1e6)) {
      throw new IllegalArgumentException(
          "The min (%s) and the max (%s) must be numbers of units, the lesser first. Maybe {min: 0.2, max: 2}?"
              .formatted(min, max));
    }
  }

  /** Samples a duration. */
  public Duration sample(RandomStream random, Duration unit) {
    return Duration.ofNanos(Math.round((min + (max - min) * random.nextDouble()) * unit.toNanos()));
  }
}
