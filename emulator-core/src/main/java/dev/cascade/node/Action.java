package dev.cascade.node;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An operator action on a topology entry. It runs in every shard at the same virtual time, so it
 * must decide from its arguments alone.
 *
 * @param <C> the model's configuration
 * @param <P> the action's parameters, a record that Jackson reads from the step's own keys
 */
public interface Action<C, P> {
  /** The action's name in a step, such as {@code scale}. */
  String name();

  /** One sentence for the documentation. */
  String summary();

  /** The record that holds the step's own keys. */
  Class<P> parameters();

  /**
   * Checks the parameters of a step when its scenario is loaded.
   *
   * @throws IllegalArgumentException if an entry with this configuration cannot perform the action
   */
  default void check(C config, P parameters) {}

  /**
   * Checks a step whose target may name a service, as {@code cluster/web} does.
   *
   * @param service the part of the target after the slash; null if there is none
   * @throws IllegalArgumentException if an entry with this configuration cannot perform the action
   */
  default void check(C config, P parameters, @Nullable String service) {
    check(config, parameters);
  }

  /** Whether a step may name one of the entry's hosts as its target, and not only the entry. */
  default boolean takesHosts() {
    return false;
  }

  /**
   * Describes a step in the past tense, as in {@code scaled web to 3 pods}. If empty, an answer
   * names the action and its first parameters.
   *
   * @param target the step's target in words
   */
  default Optional<String> describe(String target, P parameters) {
    return Optional.empty();
  }

  /** Performs the action. */
  void perform(Operation<C> operation, P parameters);
}
