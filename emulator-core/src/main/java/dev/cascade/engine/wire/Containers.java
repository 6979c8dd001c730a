package dev.cascade.engine.wire;

import com.fasterxml.jackson.databind.JavaType;
import java.io.IOException;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The codecs of collections, arrays and optionals. Each keeps the order of its elements. */
final class Containers {
  private Containers() {}

  /** Returns null for any other type. */
  static @Nullable Codec of(JavaType type) {
    Class<?> raw = type.getRawClass();
    if (raw == List.class || raw == Collection.class || raw == Set.class) {
      return new OfCollection(Codecs.of(type.getContentType()), raw == Set.class);
    }
    if (raw == Map.class && !Codecs.isWhole(type.getKeyType())) { // Jackson writes keys as text
      return new OfMap(Codecs.of(type.getKeyType()), Codecs.of(type.getContentType()));
    }
    if (raw == Optional.class) {
      return new OfOptional(Codecs.of(type.containedTypeOrUnknown(0)));
    }
    if (raw.isArray() && !raw.getComponentType().isPrimitive()) {
      return new OfArray(Codecs.of(type.getContentType()), raw.getComponentType());
    }
    return null;
  }

  /** Returns a copy of a read-only collection or map that can be changed; else the value itself. */
  static @Nullable Object mutable(@Nullable Object value) {
    if (value == null || value instanceof Optional || !Immutability.isReadOnly(value.getClass())) {
      return value;
    }
    if (value instanceof Map<?, ?> map) {
      Map<@Nullable Object, @Nullable Object> copy = new LinkedHashMap<>();
      map.forEach((key, one) -> copy.put(key, mutable(one)));
      return copy;
    }
    Collection<@Nullable Object> copy =
        value instanceof Set ? new LinkedHashSet<>() : new ArrayList<>();
    for (Object element : (Collection<?>) value) {
      copy.add(mutable(element));
    }
    return copy;
  }

  private record OfCollection(Codec elements, boolean isSet) implements Codec {
    @Override
    public void write(Object value, ValueWriter to)
        throws IOException, ReflectiveOperationException {
      Collection<?> collection = (Collection<?>) value;
      to.out.number(Immutability.isReadOnly(value.getClass()) ? 1 : 0);
      to.out.number(collection.size());
      for (Object element : collection) {
        to.value(elements, element);
      }
    }

    @Override
    public Object read(ValueReader from) throws IOException, ReflectiveOperationException {
      boolean isReadOnly = from.in.number() == 1;
      int size = from.in.length();
      List<@Nullable Object> list = new ArrayList<>(size);
      for (int i = 0; i < size; i++) {
        list.add(from.value(elements));
      }
      if (isSet) {
        Set<@Nullable Object> set = new LinkedHashSet<>(list);
        return isReadOnly ? Collections.unmodifiableSet(set) : set;
      }
      return isReadOnly ? list.stream().toList() : list; // List.copyOf refuses null
    }
  }

  private record OfMap(Codec keys, Codec values) implements Codec {
    @Override
    public void write(Object value, ValueWriter to)
        throws IOException, ReflectiveOperationException {
      Map<?, ?> map = (Map<?, ?>) value;
      to.out.number(Immutability.isReadOnly(value.getClass()) ? 1 : 0);
      to.out.number(map.size());
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        to.value(keys, entry.getKey());
        to.value(values, entry.getValue());
      }
    }

    @Override
    public Object read(ValueReader from) throws IOException, ReflectiveOperationException {
      boolean isReadOnly = from.in.number() == 1;
      Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
      for (int left = from.in.length(); left > 0; left--) {
        map.put(from.value(keys), from.value(values));
      }
      return isReadOnly ? Collections.unmodifiableMap(map) : map;
    }
  }

  private record OfOptional(Codec content) implements Codec {
    @Override
    public void write(Object value, ValueWriter to)
        throws IOException, ReflectiveOperationException {
      to.value(content, ((Optional<?>) value).orElse(null));
    }

    @Override
    public Object read(ValueReader from) throws IOException, ReflectiveOperationException {
      return Optional.ofNullable(from.value(content));
    }

    @Override
    public boolean isWorthNumbering() {
      return false;
    }
  }

  private record OfArray(Codec elements, Class<?> elementType) implements Codec {
    @Override
    public void write(Object value, ValueWriter to)
        throws IOException, ReflectiveOperationException {
      Object[] array = (Object[]) value;
      to.out.number(array.length);
      for (Object element : array) {
        to.value(elements, element);
      }
    }

    @Override
    public Object read(ValueReader from) throws IOException, ReflectiveOperationException {
      @Nullable Object[] array = (Object[]) Array.newInstance(elementType, from.in.length());
      for (int i = 0; i < array.length; i++) {
        array[i] = from.value(elements);
      }
      return array;
    }

    @Override
    public boolean isWorthNumbering() {
      return false;
    }
  }
}
