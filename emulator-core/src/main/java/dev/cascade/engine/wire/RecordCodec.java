package dev.cascade.engine.wire;

import com.fasterxml.jackson.databind.JavaType;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Writes a record as its components, and reads it with its canonical constructor. */
final class RecordCodec implements Codec {
  /** A record of so few scalars takes a few bytes, and would only crowd the table. */
  private static final int SMALL_MAX = 4;

  private final JavaType type;
  private final Method[] accessors;
  private final Class<?>[] classes;
  private final Constructor<?> constructor;
  private final boolean isSmall;

  // Found on first use, as a record may contain itself. Threads that race find the same ones.
  private final @Nullable Codec[] codecs;

  RecordCodec(JavaType type) {
    this.type = type;
    RecordComponent[] components = type.getRawClass().getRecordComponents();
    accessors = new Method[components.length];
    classes = new Class<?>[components.length];
    codecs = new @Nullable Codec[components.length];
    boolean isFlat = true;
    for (int i = 0; i < components.length; i++) {
      accessors[i] = components[i].getAccessor();
      accessors[i].setAccessible(true);
      classes[i] = components[i].getType();
      isFlat &= classes[i].isEnum() || (Scalar.of(classes[i]) != null && !classes[i].isArray());
    }
    isSmall = isFlat && components.length <= SMALL_MAX;
    try {
      constructor = type.getRawClass().getDeclaredConstructor(classes);
    } catch (NoSuchMethodException missing) {
      throw new IllegalStateException(
          "The record (%s) has no canonical constructor.".formatted(type), missing);
    }
    constructor.setAccessible(true);
  }

  @Override
  public void write(Object value, ValueWriter to) throws IOException, ReflectiveOperationException {
    write(value, to, false);
  }

  /**
   * Writes the components.
   *
   * @param isTemporary whether the record and its collections were made only to be written
   */
  void write(Object value, ValueWriter to, boolean isTemporary)
      throws IOException, ReflectiveOperationException {
    for (int i = 0; i < accessors.length; i++) {
      Object component = accessors[i].invoke(value);
      if (classes[i].isPrimitive()) {
        codec(i).write(component, to);
      } else if (isTemporary && component instanceof Collection) {
        to.unnumbered(codec(i), component);
      } else {
        to.value(codec(i), component);
      }
    }
  }

  @Override
  public Object read(ValueReader from) throws IOException, ReflectiveOperationException {
    @Nullable Object[] components = components(from);
    try {
      return constructor.newInstance(components);
    } catch (InvocationTargetException failed) {
      if (failed.getCause() instanceof UnsupportedOperationException) {
        return withMutable(components); // it sorts a list, say, before it copies it
      }
      throw failed;
    }
  }

  /** Reads a record that was made only to be written; its reader may change the collections. */
  Object readTemporary(ValueReader from) throws IOException, ReflectiveOperationException {
    return withMutable(components(from));
  }

  private Object withMutable(@Nullable Object[] components) throws ReflectiveOperationException {
    for (int i = 0; i < components.length; i++) {
      components[i] = Containers.mutable(components[i]);
    }
    return constructor.newInstance(components);
  }

  private @Nullable Object[] components(ValueReader from)
      throws IOException, ReflectiveOperationException {
    @Nullable Object[] components = new @Nullable Object[accessors.length];
    for (int i = 0; i < components.length; i++) {
      components[i] = classes[i].isPrimitive() ? codec(i).read(from) : from.value(codec(i));
    }
    return components;
  }

  @Override
  public boolean isWorthNumbering() {
    return !isSmall;
  }

  private Codec codec(int component) {
    Codec codec = codecs[component];
    if (codec == null) {
      codec = Codecs.of(Codecs.resultOf(accessors[component], type));
      codecs[component] = codec;
    }
    return codec;
  }
}
