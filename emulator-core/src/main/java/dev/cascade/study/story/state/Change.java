package dev.cascade.study.story.state;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** All in which the stores differ between two times of a run. */
final class Change {
  static final Change NONE = new Change();

  /** The copies of each item that have come, or gone. None has the count 0. */
  final Map<Item, Integer> counts = new LinkedHashMap<>();

  /** The ids and headers in which all new copies of an item agree. */
  private final Map<Item, Map<String, String>> shared = new LinkedHashMap<>();

  private final Map<String, Set<Holder>> byId = new LinkedHashMap<>();

  /** A field of an item that has an id. */
  record Holder(Item item, String field) {}

  /** Takes the values of its ids and headers. */
  void add(Item item, int count, Map<String, String> marks) {
    counts.merge(item, count, (one, other) -> one + other == 0 ? null : one + other);
    if (count > 0) {
      shared
          .computeIfAbsent(item, _ -> new LinkedHashMap<>(marks))
          .entrySet()
          .retainAll(marks.entrySet());
    }
  }

  void join(String id, Holder holder) {
    byId.computeIfAbsent(id, _ -> new LinkedHashSet<>()).add(holder);
  }

  int countOf(Item item) {
    return counts.getOrDefault(item, 0);
  }

  /** Names those ids and headers. */
  List<String> sharedBy(Item item) {
    return shared.getOrDefault(item, new LinkedHashMap<>()).keySet().stream().sorted().toList();
  }

  /** The sets of items that an id joins, without some items. */
  Set<Set<Holder>> joinsWithout(Set<Item> items) {
    Set<Set<Holder>> joins = new LinkedHashSet<>();
    for (Set<Holder> holders : byId.values()) {
      List<Holder> left = new ArrayList<>(holders);
      left.removeIf(one -> items.contains(one.item));
      if (left.size() > 1) {
        joins.add(new LinkedHashSet<>(left));
      }
    }
    return joins;
  }

  SortedSet<Place> places() {
    return counts.keySet().stream().map(Item::place).collect(Collectors.toCollection(TreeSet::new));
  }
}
