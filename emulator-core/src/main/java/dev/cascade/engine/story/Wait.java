package dev.cascade.engine.story;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Something that a story waits for. Its program sleeps for the period, and asks, until it is over.
 */
public record Wait(Duration period, BooleanSupplier isOver) {
  static Wait of(Duration time) {
    return new Wait(time, () -> true);
  }

  Wait then(Runnable atEnd) {
    return new Wait(
        period,
        () -> {
          boolean hasEnded = isOver.getAsBoolean();
          if (hasEnded) {
            atEnd.run();
          }
          return hasEnded;
        });
  }
}
