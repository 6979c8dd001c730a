package dev.cascade.property;

import java.math.BigDecimal;

/** Formats times for verdict reasons. */
final class Times {
  private Times() {}

  /** Formats as seconds, such as {@code 12.5s}. */
  static String seconds(long nanos) {
    BigDecimal seconds = BigDecimal.valueOf(nanos, 9).stripTrailingZeros();
    return (nanos == 0 ? "0" : seconds.toPlainString()) + "s";
  }
}
