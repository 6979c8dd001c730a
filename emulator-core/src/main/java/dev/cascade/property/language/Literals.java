package dev.cascade.property.language;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes texts as the string literals of generated expressions. */
public final class Literals {
  /** An escape, or a character that would end the literal or its line. */
  private static final Pattern ESCAPE_OR_END = Pattern.compile("\\\\.|['\\n\\r]");

  /** In a scenario file, a dollar sign before a bracket would begin a reference. */
  private static final Pattern UNSAFE = Pattern.compile("[\\p{Cntrl}]|\\$(?=[({])");

  private Literals() {}

  /** A literal that means exactly this text, also in a scenario file. */
  public static String of(String text) {
    String escaped = text.replace("\\", "\\\\").replace("'", "\\'");
    return "'" + UNSAFE.matcher(escaped).replaceAll(found -> code(found.group())) + "'";
  }

  /** A literal of a text that a user wrote for one: its backslashes stay escapes. */
  public static String keepingEscapes(String text) {
    return "'"
        + ESCAPE_OR_END
            .matcher(text)
            .replaceAll(found -> found.group().length() == 2 ? "$0" : code(found.group()))
        + "'";
  }

  private static String code(String character) {
    return Matcher.quoteReplacement("\\x%02x".formatted((int) character.charAt(0)));
  }
}
