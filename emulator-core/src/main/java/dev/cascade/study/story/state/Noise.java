package dev.cascade.study.story.state;

import dev.cascade.engine.story.Table;
import dev.cascade.study.story.state.Place.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The ids that no catalog and no shape tells. It learns them from two runs without a fault, which
 * differ in their seeds, their clocks and their sequences.
 */
final class Noise {
  private static final Pattern SEGMENT = Pattern.compile("[^:/{} ]+");

  private static final Pattern WORD = Pattern.compile("\\S+");
  private static final Pattern IDS = Pattern.compile("<id>(?:\\s+<id>)++");

  /** Two ids of this length are never equal by chance. */
  private static final int DISTINCT_LENGTH = 16;

  /** The parts of keys and paths that both runs have. */
  private final Set<String> stableSegments;

  private final Set<Field> known = new LinkedHashSet<>();

  /** The fields whose values differ between the runs, each with those that do not. */
  private final Map<Field, Set<String>> varying = new LinkedHashMap<>();

  /** The words that both runs have in those. */
  private final Map<Field, Set<String>> stableWords = new LinkedHashMap<>();

  /** Equal for the fields that hold copies of one id. */
  private final Map<Field, String> families = new LinkedHashMap<>();

  /** A row's place, and its fields with the ids of its name among them. */
  record Located(Place place, Map<String, @Nullable String> fields, Set<String> idsOfName) {}

  Noise(List<Row> plain, List<Row> varied) {
    stableSegments = segmentsOf(plain);
    stableSegments.retainAll(segmentsOf(varied));
    Map<Field, Set<String>> first = valuesOf(plain);
    Map<Field, Set<String>> second = valuesOf(varied);
    known.addAll(first.keySet());
    first.forEach(
        (field, values) -> {
          Set<String> others = second.getOrDefault(field, values);
          if (!others.equals(values)) {
            stableWords.put(field, wordsOf(values));
            Objects.requireNonNull(stableWords.get(field)).retainAll(wordsOf(others));
            values.retainAll(others);
            varying.put(field, values);
          }
        });
    Collection<Map<Field, String>> inPlain = holdersOf(plain);
    for (Map<Field, String> holders : holdersOf(varied)) {
      if (holders.size() > 1
          && inPlain.stream().anyMatch(one -> one.keySet().containsAll(holders.keySet()))) {
        String family = Collections.max(holders.values());
        holders.keySet().forEach(field -> families.putIfAbsent(field, family));
      }
    }
  }

  private static Set<String> wordsOf(Set<String> values) {
    return values.stream()
        .flatMap(value -> WORD.matcher(value).results())
        .map(word -> word.group())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private static Set<String> segmentsOf(List<Row> rows) {
    return rows.stream()
        .flatMap(row -> SEGMENT.matcher(row.head().name()).results())
        .map(segment -> segment.group())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private Map<Field, Set<String>> valuesOf(List<Row> rows) {
    Map<Field, Set<String>> all = new LinkedHashMap<>();
    for (Row row : rows) {
      Located one = locate(row);
      one.fields.forEach(
          (name, value) -> {
            if (value != null) {
              all.computeIfAbsent(new Field(one.place, name), _ -> new LinkedHashSet<>())
                  .add(Shapes.without(value));
            }
          });
    }
    return all;
  }

  /** The distinct sets of fields that share an id, each with its name; an owner's sorts last. */
  private Collection<Map<Field, String>> holdersOf(List<Row> rows) {
    Map<String, Map<Field, String>> byValue = new LinkedHashMap<>();
    for (Row row : rows) {
      Located one = locate(row);
      one.fields.forEach(
          (name, value) -> {
            Field field = new Field(one.place, name);
            Table.Owner owner = row.head().owners().get(name);
            if (value != null && (owner != null || isId(field, value))) {
              byValue
                  .computeIfAbsent(value, _ -> new LinkedHashMap<>())
                  .put(field, owner == null ? " " + field.text() : familyOf(row.head(), owner));
            }
          });
    }
    return new LinkedHashSet<>(byValue.values());
  }

  Located locate(Row row) {
    Table.Head head = row.head();
    Map<String, @Nullable String> fields = withPlainNames(row.fields());
    Set<String> ids = new LinkedHashSet<>();
    String name = head.name();
    if (head.unit() == Table.Unit.VALUE || head.unit() == Table.Unit.CALL) {
      name =
          SEGMENT
              .matcher(name)
              .replaceAll(
                  found -> {
                    if (stableSegments.contains(found.group()) || !Shapes.mayBeId(found.group())) {
                      return Matcher.quoteReplacement(found.group());
                    }
                    String field = Item.ID_OF_NAME + (ids.size() + 1);
                    ids.add(field);
                    fields.put(field, found.group());
                    return "*";
                  });
    }
    return new Located(new Place(head.store(), head.unit(), name), fields, ids);
  }

  /** Names that differ only in an id or a time get numbers, in the order of their values. */
  private static Map<String, @Nullable String> withPlainNames(Map<String, @Nullable String> given) {
    Map<String, List<@Nullable String>> byName = new LinkedHashMap<>();
    given.forEach(
        (name, value) ->
            byName.computeIfAbsent(Shapes.without(name), _ -> new ArrayList<>()).add(value));
    Map<String, @Nullable String> fields = new LinkedHashMap<>();
    byName.forEach(
        (name, values) -> {
          values.sort(Comparator.comparing(value -> Shapes.without(String.valueOf(value))));
          for (int i = 0; i < values.size(); i++) {
            fields.put(i == 0 ? name : name + "#" + (i + 1), values.get(i));
          }
        });
    return fields;
  }

  /** Only its shape tells about a field that no run without a fault has. */
  boolean isId(Field field, String value) {
    String plain = Shapes.without(value);
    Set<String> stable = varying.get(field);
    return plain.equals(Shapes.ID)
        || (!plain.equals(Shapes.TIME) && stable != null && !stable.contains(plain))
        || (!known.contains(field) && Shapes.isHash(value));
  }

  /** Replaces an id. A sentence with one keeps its other words. */
  String withoutId(Field field, String value) {
    Set<String> stable = stableWords.getOrDefault(field, Collections.emptySet());
    String words =
        WORD.matcher(Shapes.without(value))
            .replaceAll(
                one ->
                    stable.contains(one.group())
                        ? Matcher.quoteReplacement(one.group())
                        : Shapes.ID);
    return value.contains(" ") ? IDS.matcher(words).replaceAll(Shapes.ID) : Shapes.ID;
  }

  /** Returns a key that two ids share if they join their rows; empty if this one joins none. */
  Optional<String> joinOf(Table.Head head, Field field, String value) {
    Table.Owner owner = head.owners().get(field.name());
    return value.length() >= DISTINCT_LENGTH
        ? Optional.of(value)
        : Optional.ofNullable(owner == null ? families.get(field) : familyOf(head, owner))
            .map(family -> family + "=" + value);
  }

  private static String familyOf(Table.Head head, Table.Owner owner) {
    return head.store() + " " + owner;
  }

  Set<Field> varying() {
    return varying.keySet();
  }
}
