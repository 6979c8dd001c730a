package dev.cascade.run.diagram;

import dev.cascade.engine.Tape.Taped;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the messages whose text has a value of the evidence, such as an id. */
final class SharedValues {
  /** A value with its field's name, if it has one; no name of a type or operation. */
  private static final Pattern VALUE =
      Pattern.compile("(?<![^\\s,\\[({=])(\\w++=)?([^\\s,\\[\\](){}=]++)(?![\\[(=])");

  /** A value that many fields have by chance, so that it counts only with its field's name. */
  private static final Pattern SMALL = Pattern.compile("-?\\d{1,2}");

  private static final List<String> MEANINGLESS = List.of("true", "false", "null", "ok", "to");

  /** A value is common in a type if more messages than this have it, on one link; a guess. */
  static final int ALIKE_MAX = 6;

  private final Set<String> values = new LinkedHashSet<>();

  /** The fields in which the evidence has an id: a value that is not small. */
  private final Set<String> idFields = new TreeSet<>();

  SharedValues(List<String> evidence, List<String> processes) {
    evidence.stream().flatMap(SharedValues::valuesOf).forEach(values::add);
    processes.forEach(one -> values.removeAll(List.of(one, Labels.host(one))));
    evidence.stream()
        .flatMap(text -> VALUE.matcher(text).results())
        .filter(found -> found.group(1) != null && values.contains(found.group(2)))
        .forEach(found -> idFields.add(found.group(1)));
  }

  /** Whether a text has another id in such a field, and nothing in common with the evidence. */
  boolean isAboutOthers(String text) {
    return idFields.stream()
            .anyMatch(field -> text.contains("[" + field) || text.contains(" " + field))
        && !occurIn(text);
  }

  boolean occurIn(String text) {
    return valuesOf(text).anyMatch(values::contains);
  }

  /** Returns the messages with their repeats, those of the rarest value first. */
  List<List<Taped>> carriers(List<Taped> messages) {
    Map<String, List<Taped>> carriers = new LinkedHashMap<>();
    values.forEach(value -> carriers.put(value, new ArrayList<>()));
    for (Taped one : messages) {
      valuesOf(one.content())
          .flatMap(value -> Stream.ofNullable(carriers.get(value)))
          .forEach(all -> all.add(one));
    }
    return carriers.values().stream()
        .sorted(Comparator.comparingInt(List::size))
        .flatMap(all -> Story.grouped(all.stream(), Route::of).stream())
        .filter(group -> group.size() <= ALIKE_MAX)
        .flatMap(group -> Story.grouped(group.stream(), Taped::content).stream())
        .toList();
  }

  private static Stream<String> valuesOf(String text) {
    return VALUE
        .matcher(text)
        .results()
        .map(found -> found.group(SMALL.matcher(found.group(2)).matches() ? 0 : 2))
        .filter(value -> !MEANINGLESS.contains(value) && !SMALL.matcher(value).matches())
        .distinct();
  }
}
