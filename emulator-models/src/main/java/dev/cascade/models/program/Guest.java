package dev.cascade.models.program;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * Runs the program of one host for its {@link Supervisor}, one start at a time. It reports back
 * through {@link Supervisor#printed}, {@link Supervisor#listens} and {@link Supervisor#exited}, in
 * a later turn than the launch.
 */
public interface Guest {
  /** Creates the guest at each boot of a host. */
  interface Factory {
    Guest create(Supervisor supervisor);
  }

  /** The program's name in the log. */
  String name();

  /** The name of the set-up, which prepares a new host before the first start; empty if none. */
  default Optional<String> setUp() {
    return Optional.empty();
  }

  /** Starts the set-up, on an empty disk. */
  default void launchSetUp() {}

  /** Starts the program. */
  void launch();

  /** Whether it tells when it is ready, by {@link Supervisor#booted}. */
  default boolean givesSign() {
    return false;
  }

  /** The name of its stop signal, given that of its kind. */
  default String stopSignal(String usual) {
    return usual;
  }

  /** Sends its kind's stop signal to the running program. */
  void terminate();

  /**
   * Ends what runs at once, and reports no exit. Each stop of the actor calls it, also if nothing
   * runs.
   */
  void kill();

  /** Makes all written files safe. It is also called during the report of the set-up's exit. */
  void syncFiles();

  /** Runs a further command beside the running program, and kills it after a time. */
  default void exec(List<String> command, Duration timeout, IntConsumer onEnd) {
    throw new UnsupportedOperationException("Only a Linux program runs further commands.");
  }

  /** Takes a message that the supervisor does not know; returns false to have it dropped. */
  default boolean handle(Object message) {
    return false;
  }

  /** Learns of a rolling restart, which may move the host to another version for good. */
  default void upgrade() {}

  default boolean isUpgraded() {
    return false;
  }

  /** Whether a line is left out of the lines that the message of a failure shows. */
  default boolean isNoise(String line) {
    return false;
  }

  /** Says what the running program does, in lines that each begin with a line break. */
  default String activity() {
    return "";
  }

  /** Removes and describes a failed assertion that a last check has hidden until its exit. */
  default Optional<String> takeAssertion() {
    return Optional.empty();
  }

  /** The rules that another model adds; the supervisor asks once. */
  default LifecycleRules rules() {
    return LifecycleRules.NONE;
  }
}
