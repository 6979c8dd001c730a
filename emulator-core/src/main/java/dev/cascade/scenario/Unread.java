package dev.cascade.scenario;

import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.Tree.Sequence;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Partial information about entries that could not be read; references to them may be valid.
 *
 * @param names the entries' names
 * @param zones their zones
 * @param labels their labels, as {@code key: value}
 */
record Unread(SortedSet<String> names, SortedSet<String> zones, SortedSet<String> labels) {
  Unread() {
    this(new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
  }

  /** Records an entry's name and any readable zones and labels. */
  void add(String name, Mapping item) {
    names.add(name);
    if (item.get("zones") instanceof Sequence sequence) {
      sequence.items().stream()
          .filter(Scalar.class::isInstance)
          .forEach(zone -> zones.add(((Scalar) zone).text()));
    }
    if (item.get("labels") instanceof Mapping mapping) {
      mapping.entries().keySet().forEach(key -> labels.add(key + ": " + mapping.text(key)));
    }
  }
}
