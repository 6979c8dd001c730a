package dev.cascade.node;

import java.util.function.Predicate;

/**
 * A condition on the published states, which is tested after each publish. Many runs share it, so
 * it must keep no state of its own: the past is in {@link World#ever}.
 */
public record Invariant(String name, Mode mode, Predicate<World> condition) {
  /** When the condition must be true. */
  public enum Mode {
    /** The condition must hold after each publish, and when a process ends. */
    ALWAYS,
    /** At least once in a search. */
    SOMETIMES,
    /** After the last fault it is never false for longer than the bound on progress. */
    EVENTUALLY,
    /** At the end of the run, when the clients have {@linkplain Env#isEnding stopped}. */
    AT_END
  }

  public Invariant {
    if (name.isBlank()) {
      throw new IllegalArgumentException("An invariant needs a name. Maybe \"one leader a term\"?");
    }
  }

  /** See {@link Mode#ALWAYS}. */
  public static Invariant always(String name, Predicate<World> condition) {
    return new Invariant(name, Mode.ALWAYS, condition);
  }

  /** See {@link Mode#SOMETIMES}. */
  public static Invariant sometimes(String name, Predicate<World> condition) {
    return new Invariant(name, Mode.SOMETIMES, condition);
  }

  /** See {@link Mode#EVENTUALLY}. */
  public static Invariant eventually(String name, Predicate<World> condition) {
    return new Invariant(name, Mode.EVENTUALLY, condition);
  }

  /** See {@link Mode#AT_END}. */
  public static Invariant atEnd(String name, Predicate<World> condition) {
    return new Invariant(name, Mode.AT_END, condition);
  }
}
