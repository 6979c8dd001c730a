package dev.cascade.engine.copy;

/**
 * Wraps a state or result that is a copy already. A further copy would run constructors, which may
 * reorder it.
 */
public record Copied(Object value) {
  /** Returns any other object as it is. */
  public static Object unwrap(Object given) {
    return given instanceof Copied copied ? copied.value() : given;
  }
}
