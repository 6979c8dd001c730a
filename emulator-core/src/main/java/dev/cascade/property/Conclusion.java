package dev.cascade.property;

import java.util.Locale;

/**
 * Whether a result met its expectation, and why.
 *
 * @param match met, deviated or inconclusive
 * @param reasoning the explanation, with the numbers
 */
public record Conclusion(Match match, String reasoning) {
  /** Whether a result met its expectation. */
  public enum Match {
    MET,
    DEVIATED,
    INCONCLUSIVE;

    /** The name used in files. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
