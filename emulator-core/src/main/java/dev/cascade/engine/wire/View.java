package dev.cascade.engine.wire;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An unmodifiable view, with the elements that it had when it was sent. Such a view of a private
 * copy is Java's only ordered map that cannot change, but nothing shows that the copy is private.
 */
final class View {
  private static final List<Class<?>> CLASSES =
      List.of(
          Collections.unmodifiableCollection(new ArrayList<>()).getClass(),
          Collections.unmodifiableMap(new TreeMap<>()).getClass());

  private final Object view;
  private final List<@Nullable Object> elements;

  View(Object view) {
    this.view = view;
    this.elements = elementsOf(view);
  }

  static boolean isView(Class<?> type) {
    for (Class<?> one : CLASSES) {
      if (one.isAssignableFrom(type)) {
        return true;
      }
    }
    return false;
  }

  /** Lists the content of a collection or an optional, or a map's keys and values. */
  static List<@Nullable Object> elementsOf(Object container) {
    if (container instanceof Optional<?> optional) {
      return Collections.singletonList(optional.orElse(null));
    }
    if (container instanceof Map<?, ?> map) {
      List<@Nullable Object> elements = new ArrayList<>();
      map.forEach(
          (key, value) -> {
            elements.add(key);
            elements.add(value);
          });
      return Collections.unmodifiableList(elements);
    }
    return Arrays.asList(((Collection<?>) container).toArray());
  }

  /** Whether it still shows the same objects in the same order. */
  @SuppressWarnings("ReferenceEquality")
  boolean isUnchanged() {
    List<@Nullable Object> now = elementsOf(view);
    if (now.size() != elements.size()) {
      return false;
    }
    for (int i = 0; i < now.size(); i++) {
      if (now.get(i) != elements.get(i)) {
        return false;
      }
    }
    return true;
  }
}
