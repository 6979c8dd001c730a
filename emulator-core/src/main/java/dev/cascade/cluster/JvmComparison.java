package dev.cascade.cluster;

import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Compares the values that must match in cooperating JVMs. */
final class JvmComparison {
  private JvmComparison() {}

  static SortedMap<String, String> of(Map<String, String> values) {
    return new TreeMap<>(values);
  }

  /** A sentence for both sides about the first difference; null if there is none. */
  static @Nullable String difference(
      Map<String, String> here, String hereName, Map<String, String> there, String thereName) {
    TreeSet<String> keys = new TreeSet<>(here.keySet());
    keys.addAll(there.keySet());
    for (String key : keys) {
      if (!Objects.equals(here.get(key), there.get(key))) {
        return "%s cannot work for %s: %s differs, (%s) and (%s)."
            .formatted(
                hereName,
                thereName,
                key,
                here.getOrDefault(key, "missing"),
                there.getOrDefault(key, "missing"));
      }
    }
    return null;
  }
}
