package dev.cascade.node;

import java.time.Duration;
import java.util.List;

/**
 * A {@link Model} of a load whose level can change in steps within one run, as {@code sweep --down}
 * needs.
 *
 * @param <C> the model's configuration
 */
public interface SteppedLoad<C> {
  /**
   * Returns a configuration that acts like each of the given ones in turn.
   *
   * @param entry the entry's name, for messages
   * @param steps the configuration at each step
   * @param hold how long each step lasts
   * @throws IllegalArgumentException if they differ in more than the level; its message continues
   *     the words "it changes"
   */
  C inSteps(String entry, List<C> steps, Duration hold);
}
