package dev.cascade.scenario;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/** A thread-safe cache of the most recently used values. */
public final class Latest<K, V> {
  private final Map<K, V> values;

  /** Creates a cache with the given capacity. */
  public Latest(int most) {
    this.values =
        new LinkedHashMap<>(16, 0.75f, true) {
          private static final long serialVersionUID = 1;

          @Override
          protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
            return size() > most;
          }
        };
  }

  /** The value of a key, created on a cache miss. Exceptions from {@code create} are not cached. */
  public synchronized V get(K key, Function<? super K, ? extends V> create) {
    V present = values.get(key);
    if (present == null) {
      present = create.apply(key);
      values.put(key, present);
    }
    return present;
  }
}
