package dev.cascade.metrics;

import java.math.BigDecimal;
import java.math.MathContext;

/**
 * Numbers as text. {@code Double.toString} wrote other digits before JDK 19 than since; files must
 * be the same bytes in every JVM.
 */
final class NumberText {
  private static final double EXACT = 1e15;

  /** Smaller numbers get an exponent. */
  private static final double PLAIN_MIN = 1e-6;

  /** Powers of ten, by the number of digits behind the point. */
  private static final double[] SCALES = {1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9};

  private NumberText() {}

  /** The shortest decimal of 15 digits or more that reads back as the same number. */
  static String of(double value) {
    if (value == Math.rint(value) && Math.abs(value) < EXACT) {
      return Long.toString((long) value);
    }
    if (!Double.isFinite(value)) {
      return Double.isNaN(value) ? "NaN" : value > 0 ? "+Inf" : "-Inf";
    }
    for (int digits = 1; digits < SCALES.length; digits++) {
      double scaled = Math.rint(value * SCALES[digits]);
      if (Math.abs(scaled) >= EXACT) {
        break;
      }
      // Both are exact, so that the quotient is the double that the decimal reads as.
      if (scaled / SCALES[digits] == value && Math.abs(value) >= PLAIN_MIN) {
        return decimal((long) scaled, digits);
      }
    }
    BigDecimal exact = new BigDecimal(value);
    for (int digits = 15; digits < 17; digits++) {
      BigDecimal rounded = exact.round(new MathContext(digits));
      if (rounded.doubleValue() == value) {
        return rounded.stripTrailingZeros().toString();
      }
    }
    return exact.round(new MathContext(17)).stripTrailingZeros().toString();
  }

  /** Nanoseconds as seconds, exactly. */
  static String seconds(long nanos) {
    return decimal(nanos, 9);
  }

  /** Formats a fixed-point number with {@code digits} decimal places, without trailing zeros. */
  private static String decimal(long units, int digits) {
    long one = (long) SCALES[digits];
    StringBuilder text = new StringBuilder(24);
    if (units < 0) {
      text.append('-');
    }
    text.append(Math.abs(units / one));
    long rest = Math.abs(units % one);
    if (rest != 0) {
      text.append('.');
      for (long place = one / 10; rest != 0; place /= 10) {
        text.append((char) ('0' + rest / place));
        rest %= place;
      }
    }
    return text.toString();
  }
}
