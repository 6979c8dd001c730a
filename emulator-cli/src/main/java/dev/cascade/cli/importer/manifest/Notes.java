package dev.cascade.cli.importer.manifest;

import dev.cascade.cli.importer.draft.Draft;
import dev.cascade.cli.importer.draft.Shown;
import dev.cascade.scenario.Location;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects notes, so that those with the same text become one that lists their subjects. */
final class Notes {
  private static final int MAX_LISTED = 8;
  private static final int LONGEST_SUBJECT = 100;

  private record Topic(Draft.Note.Kind kind, String text) {}

  private final Map<Topic, Map<String, Location>> subjects = new LinkedHashMap<>();

  /**
   * Adds a detail.
   *
   * @param text a literal sentence without its period
   */
  void add(Node place, String text, Shown subject) {
    add(Draft.Note.Kind.DETAIL, place, text, subject);
  }

  /** Adds a note on something missing or assumed that can change a result. */
  void gap(Node place, String text, Shown subject) {
    add(Draft.Note.Kind.GAP, place, text, subject);
  }

  /** Adds a note on a mistake in the files. */
  void defect(Node place, String text, Shown subject) {
    add(Draft.Note.Kind.DEFECT, place, text, subject);
  }

  private void add(Draft.Note.Kind kind, Node place, String text, Shown subject) {
    String whole = subject.toString();
    subjects
        .computeIfAbsent(new Topic(kind, text), key -> new LinkedHashMap<>())
        .putIfAbsent(
            whole.substring(0, Math.min(whole.length(), LONGEST_SUBJECT)), place.location());
  }

  /** Notes each of these keys that a node has. */
  void leftOut(Node parent, Shown owner, String... keys) {
    for (String key : keys) {
      Node value = parent.get(key);
      if (!value.items().isEmpty() || !value.entries().isEmpty()) {
        add(value, "Settings that are not emulated are left out", Shown.of("%s of %s", key, owner));
      }
    }
  }

  void invalid(Node value, String key, Shown owner) {
    add(value, "Values that are not valid are left out", Shown.of("%s of %s", key, owner));
  }

  void writeTo(Draft draft) {
    subjects.forEach(
        (topic, places) -> {
          Location first = places.values().iterator().next();
          List<String> listed = new ArrayList<>();
          places.entrySet().stream()
              .limit(MAX_LISTED)
              .forEach(entry -> listed.add(entry.getKey() + beside(first, entry.getValue())));
          Shown rest =
              places.size() > MAX_LISTED
                  ? Shown.of(" and %d more", places.size() - MAX_LISTED)
                  : Shown.of("");
          draft.note(
              topic.kind(),
              first.source() + ":" + first.line(),
              "%s: %s%s.",
              topic.text(),
              Shown.names(listed),
              rest);
        });
  }

  private static String beside(Location first, Location other) {
    if (!other.source().equals(first.source())) {
      return " (" + other.source() + ":" + other.line() + ")";
    }
    return other.line() == first.line() ? "" : " (line " + other.line() + ")";
  }
}
