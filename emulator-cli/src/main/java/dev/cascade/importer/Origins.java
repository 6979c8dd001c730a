package dev.cascade.importer;

import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Origin;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The settings that import wrote, with their origins, by their paths in the scenario's spec. */
public record Origins(Map<List<String>, Keys.Setting> byPath) {
  /** The values of the files behind those settings in which another import differs that count. */
  public List<Origin.Value> consumedBeyond(Origins other, Predicate<String> counts) {
    return byPath.entrySet().stream()
        .filter(one -> !other.has(one.getKey(), one.getValue()))
        .filter(
            one ->
                !one.getValue().origin().consumed().isEmpty()
                    && counts.test(String.join(".", one.getKey())))
        .flatMap(one -> one.getValue().origin().consumed().stream())
        .distinct()
        .toList();
  }

  /** Whether another import wrote the same values. */
  public boolean hasValuesOf(Origins other) {
    return byPath.size() == other.byPath.size()
        && byPath.entrySet().stream().allMatch(one -> other.has(one.getKey(), one.getValue()));
  }

  private boolean has(List<String> path, Keys.Setting setting) {
    Keys.Setting own = byPath.get(path);
    return own != null && Lines.flow(own.value()).equals(Lines.flow(setting.value()));
  }

  /** The paths whose values are guesses. */
  List<List<String>> guessed() {
    return byPath.entrySet().stream()
        .filter(one -> one.getValue().origin() instanceof Origin.Guessed)
        .map(Map.Entry::getKey)
        .toList();
  }
}
