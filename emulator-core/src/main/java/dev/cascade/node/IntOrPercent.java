package dev.cascade.node;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A whole number or a share, as Kubernetes reads them: {@code 1} is one, {@code 25%} and {@code
 * 0.25} are a quarter.
 *
 * @param value the whole number, or the share with 1 for 100%; a share may exceed 100%
 * @param isShare whether the value is a share
 */
public record IntOrPercent(double value, boolean isShare) {
  private static final Pattern TEXT = Pattern.compile(Ratio.PATTERN);

  /** Tolerance for floating-point error, so that 20% of 5 is exactly 1. */
  private static final double ROUNDING = 1e-9;

  /** Largest value, far enough below the range of an int that sums of counts fit. */
  private static final int VALUE_MAX = 1_000_000;

  public IntOrPercent {
    if (!(value >= 0 && value <= VALUE_MAX) || (!isShare && value != Math.rint(value))) {
      throw new IllegalArgumentException(
          "The value (%s) must be a whole number or a share, from 0 to %d. Maybe 1 or 25%%?"
              .formatted(value, VALUE_MAX));
    }
  }

  /** A whole number. */
  public static IntOrPercent of(int number) {
    return new IntOrPercent(number, false);
  }

  /** A share. */
  public static IntOrPercent of(Ratio share) {
    return new IntOrPercent(share.value(), true);
  }

  /**
   * Reads a whole number, a percentage, or a fraction up to 1.0.
   *
   * @throws IllegalArgumentException if it is none of these
   */
  @JsonCreator
  public static IntOrPercent parse(String text) {
    Matcher matcher = TEXT.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "The value (" + text + ") cannot be read. Maybe a whole number such as 1, or 25%?");
    }
    BigDecimal number = new BigDecimal(matcher.group(1));
    if (!matcher.group(2).isEmpty()) {
      return new IntOrPercent(number.movePointLeft(2).doubleValue(), true);
    }
    boolean isFraction = number.scale() > 0;
    if (isFraction && number.compareTo(BigDecimal.ONE) > 0) {
      throw new IllegalArgumentException(
          "The value (%s) is neither a whole number nor a share up to 1.0. Maybe %s or %s%%?"
              .formatted(text, number.toBigInteger(), number.movePointRight(2).toPlainString()));
    }
    return new IntOrPercent(number.doubleValue(), isFraction);
  }

  /** Returns the whole number, or the share of a total rounded up. */
  public int roundedUp(int total) {
    return (int) Math.min(VALUE_MAX, isShare ? Math.ceil(value * total - ROUNDING) : value);
  }

  /** Returns the whole number, or the share of a total rounded down. */
  public int roundedDown(int total) {
    return (int) Math.min(VALUE_MAX, isShare ? Math.floor(value * total + ROUNDING) : value);
  }

  /**
   * Returns a share that reads a whole number as a percentage, as in {@code averageUtilization:
   * 70}. The number 1 stays 100%, like the fractions below it.
   */
  public IntOrPercent asPercentage() {
    return isShare ? this : new IntOrPercent(value == 1 ? 1 : value / 100, true);
  }

  /**
   * Checks that a share is at most 100%.
   *
   * @throws IllegalArgumentException if it is more
   */
  public void requireAtMostAll(String key) {
    if (isShare && value > 1) {
      throw new IllegalArgumentException("The " + key + " (" + this + ") is more than 100%.");
    }
  }

  /** Formats as a whole number or a percentage, readable by {@link #parse}. */
  @Override
  @JsonValue
  public String toString() {
    BigDecimal number = BigDecimal.valueOf(value).movePointRight(isShare ? 2 : 0);
    return number.stripTrailingZeros().toPlainString() + (isShare ? "%" : "");
  }
}
