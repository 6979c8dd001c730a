package dev.cascade.run.diagram;

import dev.cascade.text.ValueText;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The values of the evidence that other texts may carry too, such as an id. */
final class Clues {
  /** A value with its field's name, if it has one; no name of a type or operation, and no sign. */
  private static final Pattern VALUE =
      Pattern.compile(
          "(?<![^\\s,\\[({=])(\\w++=|)(?:[+-](?=\\p{L}))?+(?!\\w++[\\[(])([^\\s,\\[\\](){}=]++(?:\\[[^\\[\\]=]*+])?)(?!=)");

  /** A value that many fields have by chance, so that it counts only with its field's name. */
  private static final Pattern SMALL = Pattern.compile("-?\\d{1,2}");

  private static final List<String> MEANINGLESS = List.of("true", "false", "null", "ok", "to");

  /** Differing elements that are followed: the two sides of a conflict. */
  private static final int DIFFERING_MAX = 2;

  /** Values that are followed for each type of evidence; this bounds the work. */
  private static final int VALUES_MAX = 24;

  private final Set<String> values = new LinkedHashSet<>();

  /** The fields in which the evidence has an id: a value that is not small. */
  private final Set<String> idFields = new TreeSet<>();

  private boolean areDifferences;

  /**
   * Where states of one type have collections, only their differences and a small overlap count.
   */
  Clues(List<String> evidence, List<String> processes) {
    for (List<String> alike : Story.grouped(evidence.stream(), Fact::leadingWords)) {
      ValueText.Elements elements = ValueText.elements(alike);
      List<String> differing =
          Stream.concat(
                  elements.common().stream().limit(elements.isOverlap() ? DIFFERING_MAX : 0),
                  elements.differing().stream().limit(DIFFERING_MAX))
              .flatMap(Clues::valuesOf)
              .toList();
      boolean differs = !elements.common().isEmpty() && !differing.isEmpty();
      areDifferences |= differs;
      (differs ? differing.stream() : alike.stream().flatMap(Clues::valuesOf))
          .distinct()
          .limit(VALUES_MAX)
          .forEach(values::add);
    }
    processes.forEach(one -> values.removeAll(List.of(one, Labels.host(one))));
    evidence.stream()
        .flatMap(text -> VALUE.matcher(text).results())
        .filter(found -> !found.group(1).isEmpty() && values.contains(found.group(2)))
        .forEach(found -> idFields.add(found.group(1)));
  }

  /** Whether a text has another id in such a field, and nothing in common with the evidence. */
  boolean isAboutOthers(String text) {
    return idFields.stream()
            .anyMatch(field -> text.contains("[" + field) || text.contains(" " + field))
        && in(text).isEmpty();
  }

  /** Whether it has elements in which copies of a collection differ. */
  boolean areDifferences() {
    return areDifferences;
  }

  List<String> in(String text) {
    return valuesOf(text).filter(values::contains).toList();
  }

  /** Fits a text into a width. Its collections first lose the elements without an id from here. */
  String shortened(String text, int width) {
    return Labels.shortened(
        text.length() <= width || Fact.isCut(text)
            ? text
            : ValueText.keeping(
                text, item -> in(item).stream().anyMatch(clue -> !clue.contains("="))),
        width);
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
