package dev.cascade.models.program;

/**
 * The rules that a model adds to a program's life cycle, as a cluster does for its members. The
 * defaults add nothing.
 */
public interface LifecycleRules {
  LifecycleRules NONE = new LifecycleRules() {};

  /**
   * Whether the model publishes its own states of readiness, and calls {@link Supervisor#booted}.
   */
  default boolean hasOwnReadiness() {
    return false;
  }

  /** The program has given its sign of readiness. */
  default void serves() {}

  /** A driver has taken back all states of the process. */
  default void withdrawn() {}

  /** Whether a rolling restart may go on. */
  default boolean isReady() {
    return true;
  }

  /** Learns of an exit, and returns whether that is part of its work, whatever the status. */
  default boolean exited(int status) {
    return false;
  }

  /** Whether a program that has ended by itself may start again. */
  default boolean restarts() {
    return true;
  }

  /** Whether it may not start any more. */
  default boolean staysDown() {
    return false;
  }

  /** Learns that no start is planned, for one of these two reasons. */
  default void retired() {}
}
