package dev.cascade.run.result;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Formats numbers for JSON files. The output of {@code Double.toString} changed in JDK 19, but a
 * run's files must be byte-identical in every JVM.
 */
public final class JsonNumbers {
  /** Exceeds the precision of any measurement. */
  private static final MathContext DIGITS = new MathContext(12);

  private JsonNumbers() {}

  /** The value rounded to 12 significant digits; null if it is null or not finite. */
  public static @Nullable BigDecimal of(@Nullable Double value) {
    if (value == null || !Double.isFinite(value)) {
      return null;
    }
    return plain(new BigDecimal(value).round(DIGITS));
  }

  /** A duration in seconds, exactly. */
  public static @Nullable BigDecimal seconds(@Nullable Duration duration) {
    return duration == null ? null : plain(BigDecimal.valueOf(duration.toNanos(), 9));
  }

  private static BigDecimal plain(BigDecimal number) {
    BigDecimal stripped = number.stripTrailingZeros();
    return stripped.scale() < 0 ? stripped.setScale(0) : stripped;
  }
}
