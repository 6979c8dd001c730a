package dev.cascade.scenario.config;

import dev.cascade.node.Suggestion;
import dev.cascade.scenario.config.Tree.Mapping;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reports unknown keys and continues with their closest matches: {@code topologi} is read as the
 * topology, which avoids follow-up errors for references to its entries.
 */
public final class Respelling {
  private Respelling() {}

  /** The mapping with misspelt keys corrected and other unknown keys removed. */
  public static Mapping of(Mapping mapping, List<String> known, Problems problems) {
    List<String> free = new ArrayList<>(known);
    free.removeAll(mapping.entries().keySet());
    Map<String, Mapping.Entry> respelt = new LinkedHashMap<>();
    mapping
        .entries()
        .forEach(
            (key, entry) -> {
              if (known.contains(key)) {
                respelt.put(key, entry);
                return;
              }
              boolean isNear = Suggestion.nearest(key, known).isPresent();
              problems.error(
                  entry.key(),
                  "The key (%s) is unknown.%s"
                      .formatted(key, Suggestion.maybe(key, isNear ? known : free)));
              Suggestion.nearest(key, free).ifPresent(name -> respelt.putIfAbsent(name, entry));
            });
    return new Mapping(mapping.location(), respelt);
  }
}
