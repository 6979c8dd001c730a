package dev.cascade.engine.copy;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One copy of a graph of objects. Parts that cannot change keep their identity; the others keep
 * their cycles, their aliases and their order of iteration.
 */
public final class DeepCopy {
  /** Deeper values are refused, so that the size of a thread's stack decides nothing. */
  static final int DEPTH_MAX = 500;

  /**
   * Beyond this many parts the unchanged ones are remembered too, or shared parts could take
   * exponential time. A small message needs no table.
   */
  private static final int SMALL = 256;

  private final List<Object> open = new ArrayList<>();
  private @Nullable IdentityHashMap<Object, Object> copies; // lookups only
  private int depth;
  private long parts;

  private DeepCopy() {}

  /**
   * Returns a value that no later change of the given one affects.
   *
   * @throws UncopyableException if a part may change and cannot be copied
   */
  @SuppressWarnings("ReferenceEquality")
  public static Object of(Object value) {
    return Copiers.of(value.getClass()) == Copier.SHARING
        ? value
        : Objects.requireNonNull(new DeepCopy().part(value));
  }

  @SuppressWarnings("ReferenceEquality")
  @Nullable Object part(@Nullable Object value) {
    if (value == null) {
      return null;
    }
    Copier copier = Copiers.of(value.getClass());
    Object known = copier == Copier.SHARING ? value : known(value);
    if (known != null) {
      return known;
    }
    if (++depth > DEPTH_MAX) {
      throw new UncopyableException(
          value.getClass(), "it is nested more than " + DEPTH_MAX + " levels deep");
    }
    try {
      Object copy = copier.copy(value, this);
      depth--;
      return ++parts > SMALL || copy != value ? remember(value, copy) : copy;
    } catch (UncopyableException ofPart) {
      throw ofPart;
    } catch (ReflectiveOperationException | RuntimeException failed) {
      throw new UncopyableException(
          value.getClass(),
          "building the copy threw " + Objects.requireNonNullElse(failed.getCause(), failed));
    }
  }

  /** Replaces each element by its copy; false if all stay the same. */
  @SuppressWarnings("ReferenceEquality")
  boolean replaceAll(@Nullable Object[] elements) {
    boolean isChanged = false;
    for (int i = 0; i < elements.length; i++) {
      Object copy = part(elements[i]);
      isChanged |= copy != elements[i];
      elements[i] = copy;
    }
    return isChanged;
  }

  /** Returns the copy that was made or begun; null if there is none. */
  @Nullable Object known(Object value) {
    return copies == null ? null : copies.get(value);
  }

  /** Registers a copy. Doing so before it is filled lets a cycle lead back to it. */
  <T> T remember(Object value, T copy) {
    if (copies == null) {
      copies = new IdentityHashMap<>(4);
    }
    copies.put(value, copy);
    return copy;
  }

  /** Objects with only final fields that are no records, while their parts are copied. */
  List<Object> open() {
    return open;
  }
}
