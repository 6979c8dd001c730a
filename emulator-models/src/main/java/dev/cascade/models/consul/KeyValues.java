package dev.cascade.models.consul;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The key-value store. */
final class KeyValues {
  private final TreeMap<String, String> values = new TreeMap<>();

  void put(String key, String value) {
    values.put(key, value);
  }

  void delete(String key) {
    values.remove(key);
  }

  @Nullable String get(String key) {
    return values.get(key);
  }

  SortedMap<String, String> startingWith(String prefix) {
    return values.subMap(prefix, prefix + Character.MAX_VALUE);
  }

  int size() {
    return values.size();
  }

  /** Each key with its value after it. */
  List<String> all() {
    List<String> fields = new ArrayList<>();
    values.forEach(
        (key, value) -> {
          fields.add(key);
          fields.add(value);
        });
    return fields;
  }

  /** Restores the store from the output of {@link #all}. */
  void restore(List<String> fields) {
    values.clear();
    for (int i = 0; i < fields.size(); i += 2) {
      values.put(fields.get(i), fields.get(i + 1));
    }
  }
}
