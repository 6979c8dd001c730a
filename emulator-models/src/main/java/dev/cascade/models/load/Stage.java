package dev.cascade.models.load;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Rate;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import java.time.Duration;

/**
 * One stage of a ramp: the rate or user count changes linearly from the previous stage's target.
 */
public record Stage(
    @Scales(Scaling.RATE)
        @JsonPropertyDescription("Rate, or number of users, at the end of the stage.")
        Target target,
    @JsonPropertyDescription("Time that the change takes; 0s is a step.") Duration duration) {
  public Stage {
    if (duration.isNegative()) {
      throw new IllegalArgumentException("The duration (" + duration + ") cannot be negative.");
    }
  }

  /** Creates a stage that ramps to a rate. */
  public Stage(Rate target, Duration duration) {
    this(new Target(target.perSecond(), true), duration);
  }

  /** Returns a stage that ramps to a number of users. */
  public static Stage users(int target, Duration duration) {
    return new Stage(new Target(target, false), duration);
  }
}
