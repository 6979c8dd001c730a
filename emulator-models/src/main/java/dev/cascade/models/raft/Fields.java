package dev.cascade.models.raft;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Encodes several strings as one; length prefixes allow any content. */
public final class Fields {
  private Fields() {}

  /** Encodes the fields as one string. */
  public static String join(List<String> fields) {
    StringBuilder text = new StringBuilder();
    for (String field : fields) {
      text.append(field.length()).append(':').append(field);
    }
    return text.toString();
  }

  /** Encodes the fields as one string. */
  public static String join(String... fields) {
    return join(List.of(fields));
  }

  /**
   * Decodes a string produced by {@link #join}.
   *
   * @throws IllegalArgumentException if a length prefix is missing or not a number
   */
  public static List<String> split(String text) {
    List<String> fields = new ArrayList<>();
    int at = 0;
    while (at < text.length()) {
      int colon = text.indexOf(':', at);
      if (colon < 0) {
        throw new IllegalArgumentException("The text (" + text + ") has no length at " + at + ".");
      }
      int end = colon + 1 + Integer.parseInt(text.substring(at, colon));
      fields.add(text.substring(colon + 1, end));
      at = end;
    }
    return Collections.unmodifiableList(fields);
  }
}
