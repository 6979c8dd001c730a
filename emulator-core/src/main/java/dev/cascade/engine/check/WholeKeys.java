package dev.cascade.engine.check;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds a key that holds all of its state: then states with one key are always equal. */
final class WholeKeys {
  private WholeKeys() {}

  /** Whether the key holds all of this state, and of others that differ in one value. */
  static <T> boolean isWhole(Class<T> type, T state, Function<? super T, ?> key) {
    if (state.getClass() != type || !holdsAll(key.apply(state), state)) {
      return false;
    }
    List<@Nullable Object> parts = parts(state);
    try {
      for (int i = 0; i < parts.size(); i++) { // a constant key may equal a value by chance
        List<@Nullable Object> changed = new ArrayList<>(parts);
        changed.set(i, another(parts.get(i)));
        T other = type.isRecord() ? make(type, changed) : type.cast(changed.get(0));
        if (!holdsAll(key.apply(other), other)) {
          return false;
        }
      }
      return true;
    } catch (ReflectiveOperationException | RuntimeException invalidState) {
      return false;
    }
  }

  static boolean holdsAll(@Nullable Object key, Object state) {
    List<@Nullable Object> held = new ArrayList<>(key instanceof List<?> list ? list : parts(key));
    held.addAll(key instanceof List || key instanceof Record ? List.of(key) : List.of());
    return key != null
        && parts(state).stream().allMatch(held::remove); // each in a place of its own
  }

  private static List<@Nullable Object> parts(@Nullable Object value) {
    return value instanceof Record ? ValueHash.components(value) : Collections.singletonList(value);
  }

  /** Another value, for the types that constant keys have; else the same. */
  private static @Nullable Object another(@Nullable Object value) {
    if (value instanceof Integer number) {
      return number + 1_000_003;
    } else if (value instanceof Long number) {
      return number + 1_000_003;
    } else if (value instanceof Boolean truth) {
      return !truth;
    }
    return value instanceof String text ? text + "/other" : value;
  }

  private static <T> T make(Class<T> type, List<@Nullable Object> parts)
      throws ReflectiveOperationException {
    Constructor<T> canonical =
        type.getDeclaredConstructor(
            Stream.of(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new));
    canonical.setAccessible(true);
    return canonical.newInstance(parts.toArray());
  }
}
