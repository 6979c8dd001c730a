package dev.cascade.cli.importer.manifest;

import dev.cascade.cli.importer.draft.Draft;
import dev.cascade.scenario.Location;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects notes, so that those with the same text become one that lists their subjects. */
final class Notes {
  private static final int MAX_LISTED = 8;
  private static final int LONGEST_SUBJECT = 100;

  private final Map<String, Map<String, Location>> subjects = new LinkedHashMap<>();

  /**
   * Adds a note.
   *
   * @param text a sentence without its period
   * @param subject names of objects or keys, never values
   */
  void add(Node place, String text, String subject) {
    String shown = subject.substring(0, Math.min(subject.length(), LONGEST_SUBJECT));
    subjects
        .computeIfAbsent(text, key -> new LinkedHashMap<>())
        .putIfAbsent(shown.replaceAll("\\p{Cntrl}", " "), place.location());
  }

  /** Notes each of these keys that a node has. */
  void leftOut(Node parent, String owner, String... keys) {
    for (String key : keys) {
      Node value = parent.get(key);
      if (!value.items().isEmpty() || !value.entries().isEmpty()) {
        add(value, "Settings that are not emulated are left out", key + " of " + owner);
      }
    }
  }

  void invalid(Node value, String subject) {
    add(value, "Values that are not valid are left out", subject);
  }

  void writeTo(Draft draft) {
    subjects.forEach(
        (text, places) -> {
          Location first = places.values().iterator().next();
          List<String> listed = new ArrayList<>();
          places.entrySet().stream()
              .limit(MAX_LISTED)
              .forEach(entry -> listed.add(entry.getKey() + beside(first, entry.getValue())));
          String rest =
              places.size() > MAX_LISTED ? " and " + (places.size() - MAX_LISTED) + " more" : "";
          draft.note(
              first.source() + ":" + first.line(),
              text + ": " + String.join(", ", listed) + rest + ".");
        });
  }

  private static String beside(Location first, Location other) {
    if (!other.source().equals(first.source())) {
      return " (" + other.source() + ":" + other.line() + ")";
    }
    return other.line() == first.line() ? "" : " (line " + other.line() + ")";
  }
}
