package dev.cascade.engine.wire;

import dev.cascade.node.Address;
import dev.cascade.node.ImmutableValue;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Proves that a value can never change, unless one of its {@link View}s does. It is stricter than a
 * copy of a message, which shares exceptions and lambdas whatever they hold.
 */
final class Immutability {
  /** A proof gives up at this depth, which also ends a cycle. */
  private static final int DEPTH_MAX = 64;

  /** Immutable classes whose fields do not show it. */
  private static final List<Class<?>> VALUES =
      List.of(
          String.class,
          Address.class,
          Boolean.class,
          Byte.class,
          Short.class,
          Character.class,
          Integer.class,
          Long.class,
          Float.class,
          Double.class,
          BigInteger.class,
          BigDecimal.class,
          UUID.class);

  /** A sublist is not among them: a table would keep its whole list in memory. */
  private static final List<Class<?>> FIXED_CONTAINERS =
      List.of(
          List.of().getClass(),
          List.of(0).getClass(),
          Set.of().getClass(),
          Set.of(0).getClass(),
          Map.of().getClass(),
          Map.of(0, 0).getClass(),
          Collections.emptyList().getClass(),
          Collections.emptySet().getClass(),
          Collections.emptyMap().getClass(),
          Collections.singletonList(0).getClass(),
          Optional.class);

  private enum Kind {
    IMMUTABLE,
    MUTABLE,
    FIXED_CONTAINER,
    VIEW,
    FINAL_FIELDS
  }

  /** The kind of a class, and the fields whose values decide. */
  private record Shape(Kind kind, List<Field> fields) {}

  private static final ClassValue<Shape> SHAPES =
      new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
          return shape(type);
        }
      };

  private final Function<Object, @Nullable List<View>> proven;
  private Set<View> views = new LinkedHashSet<>();

  /** Takes the results of earlier proofs that still hold. */
  Immutability(Function<Object, @Nullable List<View>> proven) {
    this.proven = proven;
  }

  /** Whether the holder of such a container cannot add, remove or replace an element. */
  static boolean isReadOnly(Class<?> type) {
    Kind kind = SHAPES.get(type).kind();
    return kind == Kind.FIXED_CONTAINER || kind == Kind.VIEW;
  }

  /** Returns the views that a value holds; null if anything else in it may change. */
  @Nullable List<View> prove(Object value) throws IllegalAccessException {
    if (!views.isEmpty()) {
      views = new LinkedHashSet<>();
    }
    return holdsFor(value, 0) ? List.copyOf(views) : null;
  }

  private boolean holdsFor(@Nullable Object value, int depth) throws IllegalAccessException {
    if (value == null) {
      return true;
    }
    Shape shape = SHAPES.get(value.getClass());
    if (shape.kind() == Kind.IMMUTABLE) {
      return true;
    }
    if (shape.kind() == Kind.MUTABLE || depth == DEPTH_MAX) {
      return false;
    }
    List<View> known = proven.apply(value);
    if (known != null) {
      views.addAll(known);
      return true;
    }
    if (shape.kind() == Kind.VIEW) {
      views.add(new View(value));
    }
    if (shape.kind() != Kind.FINAL_FIELDS) {
      return holdsForContent(value, depth + 1);
    }
    for (Field field : shape.fields()) {
      if (!holdsFor(field.get(value), depth + 1)) {
        return false;
      }
    }
    return true;
  }

  private boolean holdsForContent(Object container, int depth) throws IllegalAccessException {
    for (Object element : View.elementsOf(container)) {
      if (!holdsFor(element, depth)) {
        return false;
      }
    }
    return true;
  }

  private static Shape shape(Class<?> type) {
    if (type.isArray()) {
      return new Shape(Kind.MUTABLE, List.of());
    }
    if (isValue(type)) {
      return new Shape(Kind.IMMUTABLE, List.of());
    }
    if (View.isView(type)) {
      return new Shape(Kind.VIEW, List.of());
    }
    if (FIXED_CONTAINERS.contains(type)) {
      return new Shape(Kind.FIXED_CONTAINER, List.of());
    }
    List<Field> open = new ArrayList<>();
    for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
      for (Field field : owner.getDeclaredFields()) {
        if (Modifier.isStatic(field.getModifiers())) {
          continue;
        }
        Class<?> held = field.getType();
        boolean isSettled =
            held.isPrimitive() || (Modifier.isFinal(held.getModifiers()) && isValue(held));
        if (!Modifier.isFinal(field.getModifiers()) || !(isSettled || field.trySetAccessible())) {
          return new Shape(Kind.MUTABLE, List.of());
        }
        if (!isSettled) {
          open.add(field);
        }
      }
    }
    return new Shape(open.isEmpty() ? Kind.IMMUTABLE : Kind.FINAL_FIELDS, open);
  }

  private static boolean isValue(Class<?> type) {
    return VALUES.contains(type)
        || Enum.class.isAssignableFrom(type)
        || (!type.isArray() && type.getPackageName().equals("java.time"))
        || type.isAnnotationPresent(ImmutableValue.class);
  }
}
