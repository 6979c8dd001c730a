package dev.cascade.node;

/**
 * How the system map shows a metric: as one line in the box of its entry.
 *
 * @param way how the entry's series become one number
 * @param words the line, with {@code #} for the number
 * @param part a label filter such as {@code result=failed}: selects the numerator of a share,
 *     otherwise the series to include; empty for all
 * @param rank where a box has no room for all lines, those of a lower rank come first
 * @param harm whether any value above 0 is harm
 */
public record Vital(Way way, String words, String part, int rank, boolean harm) {

  /** How several series become one number. */
  public enum Way {
    SUM,
    MEAN,
    LEAST,
    GREATEST,
    /** Share of the gauges that are 1, where each is 0 or 1. */
    FRACTION,
    /** A counter's increase per second. */
    RATE,
    /** A counter's total since the start of the run. */
    TOTAL,
    /** Share of a counter's increase that has a given label value. */
    SHARE
  }

  /** A line about all series, of rank 0. */
  public static Vital of(Way way, String words) {
    return new Vital(way, words, "", 0, false);
  }

  /** Returns a copy with a label filter. */
  public Vital part(String newPart) {
    return new Vital(way, words, newPart, rank, harm);
  }

  /** Returns a copy with another rank. */
  public Vital rank(int newRank) {
    return new Vital(way, words, part, newRank, harm);
  }

  /** Returns a copy that is marked while its number is above 0. */
  public Vital harmful() {
    return new Vital(way, words, part, rank, true);
  }
}
