package dev.cascade.fault;

import dev.cascade.random.DurationText;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Checks of the keys that several faults share. */
final class FaultChecks {
  private FaultChecks() {}

  static void requireCount(@Nullable Integer count) {
    if (count != null && count < 1) {
      throw new IllegalArgumentException(
          "The count (" + count + ") must be at least 1. Maybe leave it out?");
    }
  }

  static void requireDuration(@Nullable Duration duration) {
    if (duration != null && (duration.isNegative() || duration.isZero())) {
      throw new IllegalArgumentException(
          "The duration ("
              + DurationText.format(duration)
              + ") of a fault must be positive. Maybe leave it out for a permanent fault?");
    }
  }

  static void requireLatency(Duration latency) {
    if (latency.isNegative() || latency.isZero()) {
      throw new IllegalArgumentException(
          "The latency (%s) that a fault adds must be positive. Maybe 1s?"
              .formatted(DurationText.format(latency)));
    }
  }
}
