package dev.cascade.node;

/**
 * Computes the cost of a message; called once, when its service starts.
 *
 * @param <C> the process's message type
 */
@FunctionalInterface
public interface CostFunction<C> {
  /** The cost of handling this message now. */
  Cost of(C message);
}
