package dev.cascade.property.language;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Percentages in expressions, {@code 95%}: CEL itself reads the sign as the remainder operator. */
public final class Percentages {
  /** Matches a quoted string, which stays unchanged, or a number with a percent sign. */
  private static final Pattern PART =
      Pattern.compile(
          "'(?:[^'\\\\]|\\\\.)*'|\"(?:[^\"\\\\]|\\\\.)*\""
              + "|(?<![\\w.])([0-9]+(?:\\.[0-9]+)?) ?%(?! *[\\w(])");

  private Percentages() {}

  /**
   * Replaces percentages with numbers, keeping the length where possible to preserve error
   * positions.
   */
  public static String asNumbers(String expression) {
    StringBuilder text = new StringBuilder();
    int read = 0;
    Matcher part = PART.matcher(expression);
    while (part.find()) {
      if (part.group(1) != null) {
        String number = new BigDecimal(part.group(1)).movePointLeft(2).toPlainString();
        number = number.startsWith("0.") ? number.substring(1) : number;
        text.append(expression.substring(read, part.start())).append(number);
        text.append(" ".repeat(Math.max(0, part.end() - part.start() - number.length())));
        read = part.end();
      }
    }
    return text.append(expression.substring(read)).toString();
  }
}
