package dev.cascade.scenario;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Validates user-chosen names of properties, steps, mitigations and the like: any text without
 * control characters. Code that writes a name to a folder name or file escapes it for that format.
 */
final class NameCheck {
  private NameCheck() {}

  /** Returns a sentence that describes the fault of a name; null for a valid one. */
  static @Nullable String problemOf(String name) {
    if (name.isBlank()) {
      return "The name (%s) is empty. Maybe give it one?".formatted(name);
    }
    List<String> wrong = new ArrayList<>();
    StringBuilder shown = new StringBuilder();
    name.codePoints()
        .forEach(
            character -> {
              boolean isText = isText(character);
              shown.appendCodePoint(isText ? character : '?');
              if (!isText) {
                wrong.add("U+%04X".formatted(character));
              }
            });
    return wrong.isEmpty()
        ? null
        : "The name (%s) has a character that is not text (%s). Maybe remove it?"
            .formatted(shown, wrong.get(0));
  }

  private static boolean isText(int character) {
    return switch (Character.getType(character)) {
      case Character.CONTROL, Character.SURROGATE -> false;
      default -> (character & 0xFFFE) != 0xFFFE; // Unicode's noncharacters
    };
  }
}
