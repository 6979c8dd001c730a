package dev.cascade.text;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares and shortens users' values by their text, as records and collections print it. A text of
 * another form stays whole.
 */
public final class ValueText {
  /** A collection up to this many characters is easier to read whole. */
  private static final int SHORT_MAX = 24;

  /** Levels of records in which collections are found. */
  private static final int DEPTH_MAX = 4;

  /** The start of a collection of Java or Scala, after its field's name if it has one. */
  private static final Pattern COLLECTION =
      Pattern.compile("([^=]*=)?([\\[{]|(List|Vector|\\w*Set|\\w*Map)\\()");

  private ValueText() {}

  /** A text split at its outermost brackets and commas; without brackets, all is its head. */
  private record Split(String head, List<String> items, String tail) {
    static Split of(String text) {
      List<String> items = new ArrayList<>();
      String head = text;
      int depth = 0;
      int from = 0;
      for (int i = 0; i < text.length(); i++) {
        char next = text.charAt(i);
        if ("[{(".indexOf(next) >= 0 && ++depth == 1) {
          from = i + 1;
          head = text.substring(0, from);
        } else if (depth == 1 && text.startsWith(", ", i)) {
          items.add(text.substring(from, i));
          from = i + 2;
        } else if ("]})".indexOf(next) >= 0 && --depth <= 0) {
          if (depth < 0 || i < text.length() - 1) {
            break;
          }
          if (from < i || !items.isEmpty()) {
            items.add(text.substring(from, i));
          }
          return new Split(head, items, text.substring(i));
        }
      }
      return new Split(text, List.of(), "");
    }

    boolean isCollection() {
      return !tail.isEmpty() && COLLECTION.matcher(head).matches();
    }

    String with(List<String> others) {
      return head + String.join(", ", others) + tail;
    }

    List<String> at(IntPredicate isTaken) {
      return IntStream.range(0, items.size()).filter(isTaken).mapToObj(items::get).toList();
    }

    /** Replaces each run of several hidden items by their number. */
    String counting(IntPredicate isHidden, String word) {
      List<String> shown = new ArrayList<>();
      int from = 0;
      while (from < items.size()) {
        int to = from + 1;
        while (to < items.size() && isHidden.test(from) && isHidden.test(to)) {
          to++;
        }
        shown.add(to - from == 1 ? items.get(from) : "(" + (to - from) + " " + word + ")");
        from = to;
      }
      return with(shown);
    }
  }

  /**
   * The elements of corresponding collections.
   *
   * @param common those that all of the values have
   * @param differing those that only some have
   */
  public record Elements(List<String> common, List<String> differing) {
    /** Whether the common ones are the exception, as with a shard that has two owners. */
    public boolean isOverlap() {
      return !common.isEmpty() && common.size() < differing.size();
    }
  }

  /** Compares the collections in values of one type. */
  public static Elements elements(List<String> texts) {
    Set<String> common = new LinkedHashSet<>();
    Set<String> differing = new LinkedHashSet<>();
    var unused =
        rewritten(
            texts,
            0,
            all -> {
              Set<String> shared = inAll(all);
              all.stream()
                  .flatMap(one -> one.items().stream())
                  .forEach(item -> (shared.contains(item) ? common : differing).add(item));
              return "";
            });
    return new Elements(List.copyOf(common), List.copyOf(differing));
  }

  /** Returns a value with only a count for the elements that it shares with all others. */
  public static String beside(String text, List<String> others) {
    return rewritten(
        Stream.concat(Stream.of(text), others.stream()).toList(),
        0,
        all -> all.get(0).counting(same(all), "same"));
  }

  /** Returns a value with the changes of its long collections in place of their elements. */
  public static String changed(String before, String after) {
    return rewritten(List.of(after, before), 0, both -> change(both.get(1), both.get(0)));
  }

  /** Returns a value whose collections have only their ends and the wanted elements. */
  public static String keeping(String text, Predicate<String> isWanted) {
    return rewritten(
        List.of(text),
        0,
        all -> {
          List<String> items = all.get(0).items();
          return all.get(0)
              .counting(i -> 0 < i && i < items.size() - 1 && !isWanted.test(items.get(i)), "more");
        });
  }

  private static String change(Split before, Split after) {
    String old = String.join(", ", before.items());
    if (Math.max(old.length(), String.join(", ", after.items()).length()) <= SHORT_MAX) {
      String bracket = before.head().substring(before.head().indexOf('=') + 1);
      return before.equals(after)
          ? after.with(after.items())
          : before.with(before.items())
              + " -> "
              + bracket
              + String.join(", ", after.items())
              + after.tail();
    }
    if (!hasOneOrder(List.of(before, after))) {
      return after.with(after.items());
    }
    List<String> lost = before.at(same(List.of(before, after)).negate());
    List<String> gained = after.at(same(List.of(after, before)).negate());
    List<String> parts = new ArrayList<>();
    if (lost.size() == 1
        && gained.size() == 1
        && before.items().indexOf(lost.get(0)) == after.items().indexOf(gained.get(0))) {
      parts.add(lost.get(0) + " -> " + gained.get(0));
    } else {
      lost.forEach(item -> parts.add("removed " + item));
      gained.forEach(item -> parts.add("added " + item));
    }
    if (gained.size() < after.items().size()) {
      parts.add("(" + (after.items().size() - gained.size()) + " same)");
    }
    return after.with(parts);
  }

  /** Finds the first one's items that all have: in the same order, or else at the same index. */
  private static IntPredicate same(List<Split> all) {
    List<String> own = all.get(0).items();
    Set<String> shared = inAll(all);
    return hasOneOrder(all)
        ? i -> shared.contains(own.get(i))
        : i ->
            all.stream()
                .map(Split::items)
                .allMatch(items -> i < items.size() && items.get(i).equals(own.get(i)));
  }

  private static boolean hasOneOrder(List<Split> all) {
    Set<String> shared = inAll(all);
    return all.stream()
            .map(one -> one.at(i -> shared.contains(one.items().get(i))))
            .distinct()
            .count()
        == 1;
  }

  private static Set<String> inAll(List<Split> all) {
    Set<String> shared = new LinkedHashSet<>(all.get(0).items());
    all.forEach(one -> shared.retainAll(new LinkedHashSet<>(one.items())));
    return shared;
  }

  /** Returns the first text, with a new text for each collection that all have at one place. */
  private static String rewritten(
      List<String> texts, int depth, Function<List<Split>, String> ofCollections) {
    List<Split> all = texts.stream().map(Split::of).toList();
    Split first = all.get(0);
    if (depth > DEPTH_MAX || !all.stream().allMatch(one -> one.head().equals(first.head()))) {
      return texts.get(0);
    }
    if (all.stream().allMatch(Split::isCollection)) {
      return ofCollections.apply(all);
    }
    if (!all.stream().allMatch(one -> one.items().size() == first.items().size())) {
      return texts.get(0);
    }
    return first.with(
        IntStream.range(0, first.items().size())
            .mapToObj(i -> all.stream().map(one -> one.items().get(i)).toList())
            .map(fields -> rewritten(fields, depth + 1, ofCollections))
            .toList());
  }
}
