package dev.cascade.node;

import dev.cascade.random.DurationText;
import java.time.Duration;

/** Validation of durations in configurations. */
public final class Durations {
  private Durations() {}

  /** Rejects a zero or negative duration; a zero interval would repeat forever in one instant. */
  public static void requirePositive(String key, Duration value) {
    if (value.isNegative() || value.isZero()) {
      throw new IllegalArgumentException(
          "The "
              + key
              + " ("
              + DurationText.format(value)
              + ") must be longer than zero. Maybe 1s?");
    }
  }
}
