package dev.cascade.scenario.config;

import dev.cascade.node.Presets;
import dev.cascade.node.Suggestion;
import dev.cascade.node.Timeout;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The stack that a mapping names as its preset, and the values that it gives that mapping.
 *
 * @param values with those that depend on other keys worked out
 */
public record Preset(Stack stack, Mapping values) {
  /** The key that names a preset. */
  public static final String KEY = "preset";

  /**
   * Finds the preset of a mapping, and reports one that is unknown or has another role.
   *
   * @param written with its references resolved
   * @param type the record that the mapping describes
   * @return empty if it names no row of the table
   */
  public static Optional<Preset> of(
      Mapping written, Class<?> type, Stacks stacks, Problems problems) {
    RecordShape shape = RecordShape.of(type);
    Presets.Role role = shape.role();
    String name = written.text(KEY);
    if (role == null
        || name == null
        || (shape.ownPresets().contains(name) && !stacks.isUsers(name))) {
      return Optional.empty();
    }
    Stack named = stacks.find(name).orElse(null);
    if (named == null || named.role() != role) {
      List<String> known = new ArrayList<>(shape.ownPresets());
      stacks.of(role).forEach(stack -> known.add(stack.name()));
      String hint = Suggestion.maybe(name, known);
      problems.error(
          written.valueLocation(KEY),
          (named == null
                  ? "The preset (%s) is unknown.".formatted(name)
                  : "The preset (%s) is a %s, not a %s."
                      .formatted(name, RecordShape.word(named.role()), RecordShape.word(role)))
              + (hint.isEmpty() ? " Maybe see ./cascade explain presets?" : hint));
      return Optional.empty();
    }
    Stack stack = switched(named, written, stacks);
    Mapping values = derived(stack.values(), written, written.over(stack.values()));
    return Optional.of(new Preset(stack, Relocation.to(values, written, KEY)));
  }

  /** The written keys, and this preset's values for all others. */
  Mapping fill(Mapping written) {
    return written.without(List.of(KEY)).over(values);
  }

  private static Stack switched(Stack stack, Mapping written, Stacks stacks) {
    return stack.switches().entrySet().stream()
        .filter(
            rule ->
                written.at(rule.getKey()) instanceof Scalar given
                    && !(stack.values().at(rule.getKey()) instanceof Scalar usual
                        && usual.text().equals(given.text())))
        .flatMap(rule -> stacks.find(rule.getValue()).stream())
        .findFirst()
        .orElse(stack);
  }

  private static Mapping derived(Mapping values, Mapping written, Mapping whole) {
    Map<String, Mapping.Entry> entries = new LinkedHashMap<>();
    values
        .entries()
        .forEach(
            (key, entry) -> {
              Tree value =
                  entry.value() instanceof Mapping inner
                      ? worked(inner, written, whole)
                      : entry.value();
              if (value != null) {
                entries.put(key, new Mapping.Entry(entry.key(), value));
              }
            });
    return new Mapping(values.location(), entries);
  }

  /** A value that depends on another key, or a mapping with such values; null to leave it out. */
  private static @Nullable Tree worked(Mapping value, Mapping written, Mapping whole) {
    String unless = value.text("unless");
    if (unless != null) {
      return written.at(unless) == null ? value.get("value") : null;
    }
    String sameAs = value.text("sameAs");
    if (sameAs != null) {
      return whole.at(sameAs);
    }
    String atMost = value.text("atMost");
    if (atMost == null) {
      return derived(value, written, whole);
    }
    Tree limit = whole.at(atMost);
    return amount(limit) < amount(value.get("value")) ? limit : value.get("value");
  }

  /** A count, or a duration in nanoseconds; NaN for all else, which binding reports. */
  private static double amount(@Nullable Tree tree) {
    String text = tree instanceof Scalar scalar ? scalar.text() : "";
    try {
      return text.matches("[0-9]+")
          ? Double.parseDouble(text)
          : Timeout.parse(text).duration().toNanos();
    } catch (IllegalArgumentException | ArithmeticException other) {
      return Double.NaN;
    }
  }
}
