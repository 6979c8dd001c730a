package dev.cascade.study.story.state;

import dev.cascade.random.Hash64;
import dev.cascade.text.Masking;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A row as it is compared: without the values of its ids and times, and what the user ignores. */
record Item(Place place, Map<String, @Nullable String> fields) {
  /** Begins the name of a field that holds an id of the row's key or path. Its number follows. */
  static final String ID_OF_NAME = "*";

  /** The characters of a value and the fields of a row that are shown; they fit a line or two. */
  private static final int VALUE_MAX = 32;

  private static final int FIELDS_MAX = 6;

  /** Whether a field has a value that tells something. */
  boolean tells(String name) {
    String value = fields.get(name);
    return value != null && !value.equals(Shapes.ID) && !value.equals(Shapes.TIME);
  }

  /**
   * Shows a field's value. A hash stands for what is cut, so that an approval holds for no other.
   */
  String valueOf(String name) {
    String value = fields.get(name);
    if (value == null) {
      return fields.containsKey(name) ? "null" : "absent";
    }
    String masked = Masking.maskedValue(value);
    String shown = masked.replaceAll("[\\p{Cc}\\s]+", " ");
    if (shown.codePointCount(0, shown.length()) > VALUE_MAX) {
      shown = shown.substring(0, shown.offsetByCodePoints(0, VALUE_MAX)) + "..." + hashOf(masked);
    }
    return shown.matches("|null|absent|.*[ ,;].*") ? '"' + shown + '"' : shown;
  }

  /** As in {@code name=first, coins=999}. */
  String text() {
    List<String> parts =
        fields.keySet().stream()
            .filter(name -> !name.startsWith(ID_OF_NAME))
            .sorted((one, other) -> Boolean.compare(tells(other), tells(one)))
            .map(name -> name + "=" + valueOf(name))
            .toList();
    return joined(parts, ", ");
  }

  /** Joins the first few parts. */
  static String joined(List<String> parts, String separator) {
    String first = parts.stream().limit(FIELDS_MAX).collect(Collectors.joining(separator));
    return parts.size() > FIELDS_MAX ? first + separator + "..." + hashOf(parts.toString()) : first;
  }

  static String hashOf(String text) {
    return String.format(Locale.ROOT, "(%06x)", Hash64.mix(Hash64.of(text)) >>> 40);
  }
}
