package dev.cascade.engine.copy;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Copies an object field by field. As in Java's serialization, a record is made by its canonical
 * constructor, and any other object without one.
 */
final class FieldCopier implements Copier {
  private final Class<?> type;
  private final List<Field> fields = new ArrayList<>();
  private final int[] changeable; // the fields whose types may hold something mutable
  private final boolean isRecord;
  private final boolean areAllFinal;
  private final Constructor<?> constructor;
  private final List<Object> constants = new ArrayList<>(); // may be compared with ==

  FieldCopier(Class<?> type) {
    this.type = type;
    this.isRecord = type.isRecord();
    try {
      if (isRecord) {
        for (RecordComponent component : type.getRecordComponents()) {
          fields.add(type.getDeclaredField(component.getName()));
        }
        constructor =
            type.getDeclaredConstructor(
                fields.stream().map(Field::getType).toArray(Class<?>[]::new));
      } else {
        fields.addAll(fieldsOf(type));
        constructor = blankConstructor(type);
      }
      addConstants(type, new LinkedHashSet<>());
    } catch (ReflectiveOperationException failed) {
      throw new UncopyableException(type, "inspecting its class threw " + failed);
    }
    constructor.setAccessible(true);
    fields.forEach(field -> field.setAccessible(true));
    changeable =
        IntStream.range(0, fields.size())
            .filter(i -> !Copiers.holdsImmutable(fields.get(i).getType(), new LinkedHashSet<>()))
            .toArray();
    areAllFinal = fields.stream().allMatch(field -> Modifier.isFinal(field.getModifiers()));
  }

  /** The fields of an instance, without the bookkeeping of the JDK's abstract collections. */
  static List<Field> fieldsOf(Class<?> type) {
    List<Field> all = new ArrayList<>();
    for (Class<?> at = type;
        at != null && at != AbstractList.class && at != AbstractMap.class;
        at = at.getSuperclass()) {
      for (Field field : at.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())) {
          all.add(field);
        }
      }
    }
    return all;
  }

  /** The JDK exports this factory for serializers (JEP 260), but javac warns of any direct use. */
  private static Constructor<?> blankConstructor(Class<?> type)
      throws ReflectiveOperationException {
    Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
    return (Constructor<?>)
        factory
            .getMethod("newConstructorForSerialization", Class.class, Constructor.class)
            .invoke(
                factory.getMethod("getReflectionFactory").invoke(null),
                type,
                Object.class.getConstructor());
  }

  /** Collects the instances in static final fields of a class, its supertypes and outer classes. */
  private void addConstants(@Nullable Class<?> owner, Set<Class<?>> seen)
      throws IllegalAccessException {
    if (owner == null || !seen.add(owner)) {
      return;
    }
    for (Field field : owner.getDeclaredFields()) {
      if (Modifier.isStatic(field.getModifiers())
          && Modifier.isFinal(field.getModifiers())
          && field.getType().isAssignableFrom(type)
          && field.trySetAccessible()
          && type.isInstance(field.get(null))) {
        constants.add(field.get(null));
      }
    }
    addConstants(owner.getEnclosingClass(), seen);
    addConstants(owner.getSuperclass(), seen);
    for (Class<?> implemented : owner.getInterfaces()) {
      addConstants(implemented, seen);
    }
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public Object copy(Object value, DeepCopy graph) throws ReflectiveOperationException {
    if (isAmong(constants, value)) {
      return value;
    }
    List<Object> open = graph.open();
    if (!areAllFinal || (!isRecord && isAmong(open, value))) {
      Object copy = graph.remember(value, constructor.newInstance());
      for (Field field : fields) {
        field.set(copy, part(field, field.get(value), graph));
      }
      return copy;
    }
    if (!isRecord) {
      open.add(value);
    }
    List<@Nullable Object> parts = null; // until one differs
    for (int i : changeable) {
      Object part = fields.get(i).get(value);
      Object copy = part(fields.get(i), part, graph);
      if (copy != part) {
        parts = parts == null ? partsOf(value) : parts;
        parts.set(i, copy);
      }
    }
    if (!isRecord) {
      open.remove(open.size() - 1);
    }
    return parts == null ? value : build(parts.toArray(), graph.known(value));
  }

  private List<@Nullable Object> partsOf(Object value) throws IllegalAccessException {
    List<@Nullable Object> parts = new ArrayList<>(fields.size());
    for (Field field : fields) {
      parts.add(field.get(value));
    }
    return parts;
  }

  @SuppressWarnings("ReferenceEquality")
  private static boolean isAmong(List<Object> objects, Object value) {
    for (Object one : objects) {
      if (one == value) {
        return true;
      }
    }
    return false;
  }

  private static @Nullable Object part(Field field, @Nullable Object part, DeepCopy graph) {
    try {
      return graph.part(part);
    } catch (UncopyableException refused) {
      throw refused.in(field);
    }
  }

  /**
   * Returns an instance with these parts.
   *
   * @param ofCycle the one that a cycle among the parts has made already, if any
   */
  private Object build(@Nullable Object[] parts, @Nullable Object ofCycle)
      throws ReflectiveOperationException {
    Object copy = ofCycle;
    if (copy == null) {
      copy = isRecord ? constructor.newInstance(parts) : constructor.newInstance();
    }
    for (int i = 0; i < parts.length; i++) {
      Field field = fields.get(i);
      if (!isRecord) {
        field.set(copy, parts[i]);
      } else if (!isKept(parts[i], field.get(copy))) {
        throw new UncopyableException(type, "its constructor changes " + field.getName());
      }
    }
    return copy;
  }

  private static boolean isKept(@Nullable Object given, @Nullable Object kept) {
    return Objects.deepEquals(given, kept)
        || (given instanceof Collection<?> before
            && kept instanceof Collection<?> after
            && Arrays.deepEquals(before.toArray(), after.toArray()));
  }
}
