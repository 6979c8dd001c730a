package dev.cascade.run.diagram;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Measures how much a fact differs from the steady work of its run. It knows no protocol: it counts
 * the forms of texts, and finds the numbers that seldom change, such as a term.
 */
final class Novelty {
  /** A word without digits, or an empty collection; with its field's name. */
  private static final Pattern WORD =
      Pattern.compile("\\b(?:\\w++=)?+(?:[A-Za-z_]{2,}+(?![\\w=-])|\\[])");

  private static final Pattern NUMBER = Pattern.compile("\\b(\\w++)=(-?\\d{1,18})(?=[,\\])} ]|$)");

  /** A field is slow if it takes part in at most this share of the changes; a guess. */
  private static final double SLOW_RATIO = 0.3;

  /** A field with at most this many values is slow too; a guess. */
  private static final int SLOW_VALUES_MAX = 3;

  /** The words of a text, and the first number of each field. */
  private record Form(Set<String> words, Map<String, Long> numbers) {}

  private static final class Field {
    private final Set<Long> values = new TreeSet<>();
    private int chances;
    private int changes;
  }

  private final Map<String, Form> forms = new LinkedHashMap<>();
  private final Map<String, Field> fields = new TreeMap<>();
  private final Map<Object, Set<String>> textsByTrait = new LinkedHashMap<>();

  Novelty(List<Fact> facts) {
    for (Fact one : facts) {
      traits(one)
          .forEach(
              trait ->
                  textsByTrait.computeIfAbsent(trait, any -> new LinkedHashSet<>()).add(one.text));
      Fact previous = one.previous();
      form(one)
          .numbers()
          .forEach(
              (name, value) -> {
                Field field = field(name);
                field.values.add(value);
                if (previous != null && !previous.text.equals(one.text)) {
                  field.chances++;
                  field.changes += value.equals(form(previous).numbers().get(name)) ? 0 : 1;
                }
              });
    }
  }

  /** Returns 1 if no other text shares one of its traits, and falls with the number that do. */
  double rarity(Fact fact) {
    return 1
        / Math.sqrt(
            traits(fact).stream()
                .mapToInt(trait -> Objects.requireNonNull(textsByTrait.get(trait)).size())
                .min()
                .orElse(1));
  }

  boolean haveSameWords(Fact one, Fact other) {
    return form(one).words().equals(form(other).words());
  }

  /** Returns the key of the facts that differ only in ids and running numbers. */
  Object gist(Fact fact) {
    Map<String, Long> slow = new TreeMap<>(form(fact).numbers());
    slow.keySet().removeIf(name -> !isSlow(field(name)));
    return List.of(fact.type, form(fact).words(), slow);
  }

  private static boolean isSlow(Field field) {
    return field.values.size() <= SLOW_VALUES_MAX || field.changes <= SLOW_RATIO * field.chances;
  }

  private Field field(String name) {
    return fields.computeIfAbsent(name, any -> new Field());
  }

  /** Its words, the type that it reacts to, and the direction in which each number has moved. */
  private List<Object> traits(Fact fact) {
    Fact input = fact.input();
    Fact previous = fact.previous();
    List<Object> traits = new ArrayList<>();
    traits.add(List.of(fact.type, form(fact).words()));
    traits.add(List.of(fact.type, input == null ? "" : input.type));
    if (previous != null) {
      form(fact)
          .numbers()
          .forEach(
              (name, value) -> {
                int direction = value.compareTo(form(previous).numbers().getOrDefault(name, value));
                if (direction != 0) {
                  traits.add(List.of(fact.type, name, direction));
                }
              });
    }
    return traits;
  }

  private Form form(Fact fact) {
    return forms.computeIfAbsent(
        fact.text,
        text -> {
          Form form = new Form(new TreeSet<>(), new TreeMap<>());
          WORD.matcher(text).results().forEach(found -> form.words().add(found.group()));
          NUMBER
              .matcher(text)
              .results()
              .forEach(
                  found ->
                      form.numbers().putIfAbsent(found.group(1), Long.valueOf(found.group(2))));
          return form;
        });
  }
}
