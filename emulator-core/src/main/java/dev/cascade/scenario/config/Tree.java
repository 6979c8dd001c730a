package dev.cascade.scenario.config;

import dev.cascade.scenario.Location;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A YAML document as a tree of immutable nodes that know where they were written. Scalars keep
 * their text: what it means is decided by the type that it is read into.
 */
public sealed interface Tree {
  /** Where the node begins. */
  Location location();

  /** The node's type, for messages: {@code a list}, {@code a string}. */
  String kind();

  /** The message for a node of the wrong type: {@code Expected a number, got "250m".} */
  default String mismatch(String expected) {
    String found = kind();
    if (this instanceof Scalar scalar && !scalar.isNull() && !scalar.isBroken()) {
      found = scalar.scalarKind() == Kind.TEXT ? '"' + scalar.shown() + '"' : scalar.shown();
    }
    return "Expected %s, got %s.".formatted(expected, found);
  }

  /** The type of a plain scalar under YAML 1.2's core schema, in which {@code yes} is a string. */
  enum Kind {
    NULL("nothing"),
    BOOLEAN("true or false"),
    INTEGER("a number"),
    DECIMAL("a number"),
    TEXT("a string"),
    /** An unresolvable value, for which an error has already been reported. */
    BROKEN("nothing");

    final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  /** A scalar's quoting style, used to map its characters to file positions. */
  enum Quotes {
    NONE(""),
    SINGLE("'"),
    DOUBLE("\"\\"),
    /** Over several lines, with escapes, or not in a file: only its beginning is known. */
    UNTRACEABLE("");

    private final String doubled;

    Quotes(String doubled) {
      this.doubled = doubled;
    }

    /** Characters that were typed for one character of the text. */
    int typedLength(char character) {
      return doubled.indexOf(character) >= 0 ? 2 : 1;
    }
  }

  /**
   * One value.
   *
   * @param text without quotes
   * @param scalarKind the inferred type; always text if it was quoted
   * @param quotes the quoting style
   */
  record Scalar(Location location, String text, Kind scalarKind, Quotes quotes) implements Tree {
    private static final int LONGEST_IN_MESSAGES = 60;

    @Override
    public String kind() {
      return scalarKind.words;
    }

    public boolean isBroken() {
      return scalarKind == Kind.BROKEN;
    }

    public boolean isNull() {
      return scalarKind == Kind.NULL;
    }

    /** The source location of a character of the text. */
    Location location(int index) {
      if (quotes == Quotes.UNTRACEABLE) {
        return location;
      }
      int typed = quotes == Quotes.NONE ? 0 : 1;
      for (char character : text.substring(0, Math.min(index, text.length())).toCharArray()) {
        typed += quotes.typedLength(character);
      }
      return location.plus(typed);
    }

    /** The text, cut where it is too long for a message. */
    public String shown() {
      return text.length() <= LONGEST_IN_MESSAGES
          ? text
          : text.substring(0, LONGEST_IN_MESSAGES) + "...";
    }

    /** A scalar that comes from elsewhere than a file. */
    public static Scalar of(Location location, String text, Kind kind) {
      return new Scalar(location, text, kind, Quotes.UNTRACEABLE);
    }
  }

  /** Keys and values in the order of the file. */
  record Mapping(Location location, Map<String, Entry> entries) implements Tree {
    /** A value and the location of its key. */
    public record Entry(Location key, Tree value) {}

    public Mapping {
      entries = Collections.unmodifiableMap(new LinkedHashMap<>(entries));
    }

    @Override
    public String kind() {
      return "a mapping";
    }

    public @Nullable Tree get(String key) {
      Entry entry = entries.get(key);
      return entry == null ? null : entry.value();
    }

    /** The text of a key's value, if it is a scalar. */
    public @Nullable String text(String key) {
      return get(key) instanceof Scalar scalar && !scalar.isNull() && !scalar.isBroken()
          ? scalar.text()
          : null;
    }

    /**
     * This list item's label in paths: its name or, without one, its target or path if that is a
     * word; null if it can only be addressed by index.
     */
    @Nullable String label() {
      if (get("name") != null) {
        return text("name");
      }
      String other = get("target") == null ? text("path") : text("target");
      return other != null && other.matches("[A-Za-z/][^.]*") ? other : null;
    }

    /** The location of a key, or of the mapping if the key is absent. */
    public Location keyLocation(String key) {
      Entry entry = entries.get(key);
      return entry == null ? location : entry.key();
    }

    /** The location of a key's value, or of the mapping if the key is absent. */
    public Location valueLocation(String key) {
      Entry entry = entries.get(key);
      return entry == null ? location : entry.value().location();
    }

    public Mapping with(String key, Location keyLocation, Tree value) {
      Map<String, Entry> changed = new LinkedHashMap<>(entries);
      changed.put(key, new Entry(keyLocation, value));
      return new Mapping(location, changed);
    }

    /** The value at a path of keys with dots between them; null if there is none. */
    public @Nullable Tree at(String path) {
      Tree tree = this;
      for (String key : path.split("\\.", -1)) {
        tree = tree instanceof Mapping mapping ? mapping.get(key) : null;
      }
      return tree;
    }

    /** These keys, and those of the defaults that they lack, also inside mappings. */
    Mapping over(Mapping defaults) {
      Map<String, Entry> merged = new LinkedHashMap<>(entries);
      defaults.entries.forEach(
          (key, usual) ->
              merged.merge(
                  key,
                  usual,
                  (own, any) ->
                      own.value() instanceof Mapping inner
                              && usual.value() instanceof Mapping under
                              && !inner.isOneValue()
                              && !under.isOneValue()
                          ? new Entry(own.key(), inner.over(under))
                          : own));
      return new Mapping(location, merged);
    }

    /** Whether it is a distribution or a derived value, whose keys only make sense together. */
    private boolean isOneValue() {
      return Stream.of("distribution", "p50", "sameAs", "atMost", "unless")
          .anyMatch(entries::containsKey);
    }

    public Mapping only(Collection<String> keys) {
      Map<String, Entry> changed = new LinkedHashMap<>(entries);
      changed.keySet().retainAll(keys);
      return new Mapping(location, changed);
    }

    public Mapping without(Collection<String> keys) {
      Map<String, Entry> changed = new LinkedHashMap<>(entries);
      changed.keySet().removeAll(keys);
      return new Mapping(location, changed);
    }
  }

  /** A mapping without keys. */
  static Mapping emptyMapping(Location location) {
    return new Mapping(location, new LinkedHashMap<>());
  }

  /** A list. */
  record Sequence(Location location, List<Tree> items) implements Tree {
    public Sequence {
      items = List.copyOf(items);
    }

    @Override
    public String kind() {
      return "a list";
    }

    public Sequence with(int index, Tree item) {
      List<Tree> changed = new ArrayList<>(items);
      changed.set(index, item);
      return new Sequence(location, changed);
    }

    public Sequence without(int index) {
      List<Tree> changed = new ArrayList<>(items);
      changed.remove(index);
      return new Sequence(location, changed);
    }

    /** The index of the item with this {@code name}, or -1. */
    public int indexOf(String name) {
      for (int i = 0; i < items.size(); i++) {
        if (items.get(i) instanceof Mapping mapping && name.equals(mapping.text("name"))) {
          return i;
        }
      }
      return -1;
    }

    /** The index of the item that a path segment selects by name, index or label; -1 if none. */
    public int find(String segment) {
      int named = indexOf(segment);
      if (named >= 0) {
        return named;
      }
      if (segment.matches("[0-9]{1,6}")) {
        int place = Integer.parseInt(segment);
        return place < items.size() ? place : -1;
      }
      return labels().indexOf(segment);
    }

    /** Labels of the items, in their order. */
    public List<@Nullable String> labels() {
      List<@Nullable String> labels = new ArrayList<>();
      for (Tree item : items) {
        labels.add(item instanceof Mapping mapping ? mapping.label() : null);
      }
      return labels;
    }

    /** The names of the items that have one. */
    public List<String> names() {
      List<String> names = new ArrayList<>();
      for (Tree item : items) {
        String name = item instanceof Mapping mapping ? mapping.text("name") : null;
        if (name != null) {
          names.add(name);
        }
      }
      return names;
    }
  }
}
