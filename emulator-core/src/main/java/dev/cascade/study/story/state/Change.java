package dev.cascade.study.story.state;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** All in which the stores differ between two times of a run. */
final class Change {
  static final Change NONE = new Change();

  /** The copies of each item that have come, or gone. None has the count 0. */
  final Map<Item, Integer> counts = new LinkedHashMap<>();

  /** The values of the ids and headers that all new copies of an item have. */
  private final Map<Item, Map<String, Set<String>>> marksOf = new LinkedHashMap<>();

  private final Map<String, Map<Holder, Integer>> byId = new LinkedHashMap<>();
  private final Map<String, Item> oldOwners = new LinkedHashMap<>();

  /** A field of an item that has an id. */
  record Holder(Item item, String field) {}

  /**
   * The fields that have got one id, or have lost it.
   *
   * @param holders each with its number of copies
   * @param oldOwner the row from before the attempt that the id names
   */
  record Join(Map<Holder, Integer> holders, @Nullable Item oldOwner) {}

  /** Takes the values of its ids and headers. */
  void add(Item item, int count, Map<String, String> marks) {
    addTo(counts, item, count);
    if (count > 0) {
      Map<String, Set<String>> known = marksOf.computeIfAbsent(item, _ -> noValues(marks.keySet()));
      known.keySet().retainAll(marks.keySet());
      known.forEach((name, values) -> values.add(marks.get(name)));
    }
  }

  private static Map<String, Set<String>> noValues(Set<String> names) {
    Map<String, Set<String>> all = new LinkedHashMap<>();
    names.forEach(name -> all.put(name, new LinkedHashSet<>()));
    return all;
  }

  private static <K> void addTo(Map<K, Integer> counts, K key, int count) {
    counts.merge(key, count, (one, other) -> one + other == 0 ? null : one + other);
  }

  void join(String id, Holder holder, int count) {
    addTo(byId.computeIfAbsent(id, _ -> new LinkedHashMap<>()), holder, count);
  }

  void joinOld(String id, Item owner) {
    oldOwners.put(id, owner);
  }

  int countOf(Item item) {
    return counts.getOrDefault(item, 0);
  }

  /** The items that have come to each place, less those that have gone. */
  Map<Place, Integer> growth() {
    Map<Place, Integer> sums = new TreeMap<>();
    counts.forEach((item, count) -> sums.merge(item.place(), count, Integer::sum));
    return sums;
  }

  /** Names the ids and headers of which an item's copies have at most so many values. */
  List<String> sharedBy(Item item, int valuesMax) {
    return marksOf.getOrDefault(item, new LinkedHashMap<>()).entrySet().stream()
        .filter(mark -> mark.getValue().size() <= valuesMax)
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  /** Counts the joins that have come, less those that have gone, without some items. */
  Map<Join, Integer> joinsWithout(Predicate<Item> isLeftOut) {
    Map<Join, Integer> joins = new LinkedHashMap<>();
    byId.forEach(
        (id, all) -> {
          Item old = oldOwners.get(id);
          Item owner = old == null || isLeftOut.test(old) ? null : old;
          for (int sign : List.of(1, -1)) {
            Map<Holder, Integer> holders = new LinkedHashMap<>();
            all.forEach(
                (holder, count) -> {
                  if (count * sign > 0 && !isLeftOut.test(holder.item)) {
                    holders.put(holder, count * sign);
                  }
                });
            if (holders.size() > (owner == null ? 1 : 0)) {
              addTo(joins, new Join(holders, owner), sign);
            }
          }
        });
    return joins;
  }

  SortedSet<Place> places() {
    return counts.keySet().stream().map(Item::place).collect(Collectors.toCollection(TreeSet::new));
  }
}
