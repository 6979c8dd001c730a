package dev.cascade.study.story.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Says in a few lines how one change differs from an expected one. */
final class Comparison {
  private static final int LINES_MAX = 12;

  /** With more items in one place, it does not look for pairs; that takes their square. */
  private static final int PAIRED_MAX = 200;

  private final Change actual;
  private final Change expected;
  private final Map<Place, Integer> kindsIn = new TreeMap<>();
  private final List<String> lines = new ArrayList<>();

  private Comparison(Change actual, Change expected) {
    this.actual = actual;
    this.expected = expected;
    expected.counts.keySet().forEach(item -> kindsIn.merge(item.place(), 1, Integer::sum));
  }

  /** Returns none if they are equal. Equal differences have equal lines. */
  static List<String> of(Change actual, Change expected, Predicate<Item> isExcused) {
    return new Comparison(actual, expected).lines(isExcused);
  }

  static String line(Place place, String words) {
    return "%s  %s  %s".formatted(place.store(), place.name(), words);
  }

  private List<String> lines(Predicate<Item> isExcused) {
    Set<Item> differing = new LinkedHashSet<>(actual.counts.keySet());
    differing.addAll(expected.counts.keySet());
    differing.removeIf(item -> excessOf(item) == 0);
    Map<Place, List<Item>> byPlace = new TreeMap<>();
    differing.stream()
        .filter(isExcused.negate())
        .map(item -> Map.entry(item.fields().toString(), item))
        .sorted(Map.Entry.comparingByKey())
        .map(Map.Entry::getValue)
        .forEach(item -> byPlace.computeIfAbsent(item.place(), _ -> new ArrayList<>()).add(item));
    byPlace.forEach(this::addPlace);
    addJoins(differing);
    if (lines.size() <= LINES_MAX) {
      return lines;
    }
    List<String> rest = lines.subList(LINES_MAX - 1, lines.size());
    String more = "and %d more differences %s".formatted(rest.size(), Item.hashOf(rest.toString()));
    return Stream.concat(lines.stream().limit(LINES_MAX - 1), Stream.of(more)).toList();
  }

  private int excessOf(Item item) {
    return actual.countOf(item) - expected.countOf(item);
  }

  private void addPlace(Place place, List<Item> items) {
    List<Item> missing = new ArrayList<>(items.stream().filter(one -> excessOf(one) < 0).toList());
    for (Item extra : items.stream().filter(one -> excessOf(one) > 0).toList()) {
      Item twin = items.size() > PAIRED_MAX ? extra : twinOf(extra, missing);
      boolean isPair = !twin.equals(extra) && missing.remove(twin);
      lines.add(line(place, isPair ? otherValues(extra, twin) : otherCount(extra)));
    }
    missing.forEach(item -> lines.add(line(place, otherCount(item))));
  }

  /** Returns the missing item that an extra one stands for, or else the extra one. */
  private Item twinOf(Item extra, List<Item> missing) {
    return missing.stream()
        .filter(one -> excessOf(one) == -excessOf(extra))
        .min(Comparator.comparingInt(one -> fieldsThatDiffer(extra, one).size()))
        .filter(one -> fieldsThatDiffer(extra, one).size() <= extra.fields().size() / 2 + 1)
        .orElse(extra);
  }

  private static List<String> fieldsThatDiffer(Item one, Item other) {
    return Stream.concat(one.fields().keySet().stream(), other.fields().keySet().stream())
        .distinct()
        .filter(
            name ->
                one.fields().containsKey(name) != other.fields().containsKey(name)
                    || !Objects.equals(one.fields().get(name), other.fields().get(name)))
        .toList();
  }

  /** As in "name=first: coins is 999, not 1000". */
  private String otherValues(Item item, Item twin) {
    List<String> names = fieldsThatDiffer(item, twin);
    String which =
        item.fields().keySet().stream()
            .filter(name -> item.tells(name) && !names.contains(name))
            .findFirst()
            .map(name -> "%s=%s: ".formatted(name, item.valueOf(name)))
            .orElse("");
    List<String> parts =
        names.stream()
            .map(name -> "%s is %s, not %s".formatted(name, item.valueOf(name), twin.valueOf(name)))
            .toList();
    return which
        + Item.joined(parts, "; ")
        + (excessOf(item) > 1 ? ", in " + item.place().counted(excessOf(item)) : "");
  }

  /** As in "2 calls, not 1". The only kind of item in its place needs no description. */
  private String otherCount(Item item) {
    Place place = item.place();
    int count = actual.countOf(item);
    int wanted = expected.countOf(item);
    String numbers =
        count >= 0 && wanted >= 0
            ? "%s, not %d".formatted(place.counted(count), wanted)
            : place.counted(Math.abs(count - wanted)) + (count > wanted ? " more" : " fewer");
    List<String> shared =
        count > Math.max(1, wanted) ? actual.sharedBy(item, Math.max(1, wanted)) : List.of();
    boolean isOnlyKind = wanted > 0 && kindsIn.getOrDefault(place, 0) == 1;
    return numbers
        + (shared.isEmpty() ? "" : ", with the same " + Item.joined(shared, ", "))
        + (isOnlyKind || item.text().isEmpty() ? "" : ": " + item.text());
  }

  /** The joins of an item that is extra or missing would only repeat that. */
  private void addJoins(Set<Item> differing) {
    Map<Change.Join, Integer> own = actual.joinsWithout(differing::contains);
    Map<Change.Join, Integer> wanted = expected.joinsWithout(differing::contains);
    SortedSet<String> all = new TreeSet<>();
    Stream.concat(own.keySet().stream(), wanted.keySet().stream())
        .filter(join -> !Objects.equals(own.get(join), wanted.get(join)))
        .flatMap(join -> join.holders().keySet().stream())
        .forEach(
            holder -> all.add(line(holder.item().place(), holder.field() + " joins other rows")));
    lines.addAll(all);
  }
}
