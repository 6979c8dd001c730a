package dev.cascade.node;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An amount of bytes: {@code 512Mi}, {@code 1MB}, {@code 800B}.
 *
 * @param bytes not negative
 */
public record Size(long bytes) {
  /** The regular expression for a size. */
  public static final String PATTERN = "([0-9]{1,20}(?:\\.[0-9]{1,20})?)(B|(?:k|K|M|G|T)i?B?)";

  private static final Pattern TEXT = Pattern.compile(PATTERN);
  private static final Pattern BARE = Pattern.compile("[0-9]+(\\.[0-9]+)?");

  public Size {
    if (bytes < 0) {
      throw new IllegalArgumentException("The size (" + bytes + "B) cannot be negative.");
    }
  }

  /**
   * Reads a size. {@code k}, {@code M}, {@code G}, {@code T} are powers of 1000, with an {@code i}
   * powers of 1024; a {@code B} may follow.
   *
   * @throws IllegalArgumentException if it is not a number followed by such a unit
   */
  @JsonCreator
  public static Size parse(String text) {
    Matcher matcher = TEXT.matcher(text);
    if (matcher.matches()) {
      BigDecimal bytes =
          new BigDecimal(matcher.group(1))
              .multiply(BigDecimal.valueOf(unitBytes(matcher.group(2))))
              .setScale(0, RoundingMode.HALF_UP);
      if (bytes.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) <= 0) {
        return new Size(bytes.longValueExact());
      }
    }
    if (BARE.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "The size (" + text + ") has no unit. Maybe " + text + "B or " + text + "Mi?");
    }
    throw new IllegalArgumentException(
        "The size (" + text + ") cannot be read. Maybe 800B, 512Mi or 1MB?");
  }

  /** The bytes in a unit such as {@code B}, {@code MB} or {@code Mi}. */
  private static long unitBytes(String unit) {
    long base = unit.contains("i") ? 1024 : 1000;
    return switch (unit.charAt(0)) {
      case 'B' -> 1;
      case 'k', 'K' -> base;
      case 'M' -> base * base;
      case 'G' -> base * base * base;
      default -> base * base * base * base;
    };
  }

  /** The bytes as {@link #parse} reads them, in the unit that makes the shortest text. */
  @Override
  @JsonValue
  public String toString() {
    return Stream.of("Ti", "Gi", "Mi", "Ki", "TB", "GB", "MB", "kB", "B")
        .filter(unit -> bytes % unitBytes(unit) == 0)
        .map(unit -> bytes / unitBytes(unit) + unit)
        .filter(text -> !text.startsWith("0") || text.equals("0B"))
        .min(Comparator.comparingInt(String::length))
        .orElseThrow();
  }
}
