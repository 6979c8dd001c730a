package dev.cascade.scenario;

import org.jspecify.annotations.Nullable;

/**
 * One threshold of a metric, ready to be measured when a run is over.
 *
 * @param text as its author wrote it, {@code p(95)<500ms}
 * @param aggregation the part of it before the comparison, {@code p(95)}
 * @param number the expression to measure
 * @param relation how it is compared, {@code <}
 * @param bound the value to compare with, in base units
 * @param measure the kind of quantity
 */
public record Limit(
    String text,
    String aggregation,
    String number,
    String relation,
    String bound,
    Measure measure) {
  /** The kind of quantity, used for formatting. */
  public enum Measure {
    SECONDS,
    SHARE,
    NUMBER
  }

  /** Whether it bounds a duration by a bare number, which means seconds. */
  boolean lacksUnit() {
    return !textWithUnit().equals(text);
  }

  /** The threshold with the unit that it is judged in: {@code p(95)<500s} for {@code p(95)<500}. */
  public String textWithUnit() {
    return withUnit(text, measure);
  }

  /** Adds the unit to the text of a threshold that bounds a duration by a bare number. */
  public static String withUnit(String text, @Nullable Measure measure) {
    return measure == Measure.SECONDS && text.matches(".*[0-9]") ? text + "s" : text;
  }

  /** The condition that must hold at the end of the run. */
  public String condition() {
    return "%s %s %s".formatted(number, relation, bound);
  }
}
