package dev.cascade.engine.check;

/**
 * The first moment of a run at which it has a pattern; not API.
 *
 * @param pattern a hash that is equal in all runs with this pattern
 * @param host the host whose turn has led to it
 */
public record Sighting(Source source, long pattern, long timeNanos, String host) {
  /** Each source gets its own share of branches, so the one with more patterns hides no other. */
  public enum Source {
    /** How hosts compare, and the kinds of message, event and log line. */
    STATES,

    /** The shapes of turns. */
    TURNS,

    /** The sorts of effect before which a host may crash; each gets one branch. */
    CRASH_POINTS,

    /** Stands for crash points for which there was no room. */
    CRASH_POINTS_OMITTED,

    /** Stands for the effects of a first start that the kinds of fault leave out. */
    FIRST_STARTS_OMITTED;

    public boolean isOmission() {
      return this == CRASH_POINTS_OMITTED || this == FIRST_STARTS_OMITTED;
    }
  }
}
