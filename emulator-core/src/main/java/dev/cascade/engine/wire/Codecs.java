package dev.cascade.engine.wire;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.type.ResolvedRecursiveType;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the codec of each declared type, once. Plain values are taken apart, so that their parts
 * can be numbered. Jackson writes all others whole, as in {@link WireFormat}.
 */
final class Codecs {
  /** Annotations that concern only scenario files. */
  private static final List<Class<?>> FOR_FILES =
      List.of(JsonProperty.class, JsonPropertyDescription.class, JsonUnwrapped.class);

  /** One entry for each type that messages declare. */
  private static final Map<JavaType, Codec> BY_TYPE = new LinkedHashMap<>();

  private Codecs() {}

  static synchronized Codec of(JavaType type) {
    Codec codec = BY_TYPE.get(type);
    if (codec == null) {
      codec = choose(type);
      BY_TYPE.put(type, codec);
    }
    return codec;
  }

  /** Returns a method's result type, with the type arguments of its owner. */
  static JavaType resultOf(Method method, JavaType owner) {
    return WireFormat.MAPPER
        .getTypeFactory()
        .resolveMemberType(method.getGenericReturnType(), owner.getBindings());
  }

  private static Codec choose(JavaType type) {
    Class<?> raw = type.getRawClass();
    Codec scalar = Scalar.of(raw);
    if (scalar != null) {
      return scalar;
    }
    if (raw.isEnum()) {
      return new OfEnum(List.of(raw.getEnumConstants()));
    }
    if (hasObjectIds(type, new LinkedHashSet<>())) {
      return whole(type);
    }
    if (isPlainRecord(raw)) {
      return new RecordCodec(type);
    }
    Codec container = Containers.of(type);
    if (container != null) {
      return container;
    }
    Codec delegating = delegating(type);
    return delegating == null ? whole(type) : delegating;
  }

  /** Whether Jackson writes the values of a type. */
  static boolean isWhole(JavaType type) {
    return of(type) instanceof Whole;
  }

  /** Jackson's object ids hold within one document, so what leads to them cannot be taken apart. */
  private static boolean hasObjectIds(JavaType type, Set<Class<?>> seen) {
    List<JavaType> parts = new ArrayList<>(type.getBindings().getTypeParameters());
    if (type.isArrayType()) {
      parts.add(type.getContentType());
    }
    Class<?> raw = type.getRawClass();
    if (raw.getClassLoader() != null && seen.add(raw)) {
      parts.addAll(type.getInterfaces());
      if (type.getSuperClass() != null) {
        parts.add(type.getSuperClass());
      }
      for (Field field : raw.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())) {
          parts.add(WireFormat.MAPPER.constructType(field.getGenericType()));
        }
      }
    }
    parts.removeIf(part -> part instanceof ResolvedRecursiveType);
    return raw.isAnnotationPresent(JsonIdentityInfo.class)
        || parts.stream().anyMatch(part -> hasObjectIds(part, seen));
  }

  private static Codec whole(JavaType type) {
    // Jackson writes an element by its own class, as it does a component, but a root by the
    // declared one.
    JavaType list = WireFormat.MAPPER.getTypeFactory().constructCollectionType(List.class, type);
    return new Whole(WireFormat.MAPPER.writer().forType(list), WireFormat.MAPPER.readerFor(list));
  }

  private static boolean isPlainRecord(Class<?> type) {
    return type.isRecord()
        && !JsonSerializable.class.isAssignableFrom(type)
        && customizations(type) == 0;
  }

  /** Counts the annotations that change how Jackson treats a type, also inherited ones. */
  private static int customizations(Class<?> type) {
    List<AnnotatedElement> places = new ArrayList<>();
    places.add(type);
    Collections.addAll(places, type.getDeclaredFields());
    Collections.addAll(places, type.getDeclaredMethods());
    for (Constructor<?> constructor : type.getDeclaredConstructors()) {
      places.add(constructor);
      Collections.addAll(places, constructor.getParameters());
    }
    int count = 0;
    for (AnnotatedElement place : places) {
      for (Annotation annotation : place.getDeclaredAnnotations()) {
        Class<?> kind = annotation.annotationType();
        boolean isJacksons =
            kind.isAnnotationPresent(JacksonAnnotation.class)
                || kind.isAnnotationPresent(JacksonAnnotationsInside.class);
        count += isJacksons && !FOR_FILES.contains(kind) ? 1 : 0;
      }
    }
    for (Class<?> implemented : type.getInterfaces()) {
      count += customizations(implemented);
    }
    return type.getSuperclass() == null ? count : count + customizations(type.getSuperclass());
  }

  /** Returns null unless a final class only converts itself to a plain record and back. */
  private static @Nullable Codec delegating(JavaType type) {
    Method toForm = null;
    Method fromForm = null;
    for (Method method : type.getRawClass().getDeclaredMethods()) {
      JsonCreator creator = method.getAnnotation(JsonCreator.class);
      if (creator != null && creator.mode() == JsonCreator.Mode.DELEGATING) {
        fromForm = method;
      } else if (method.isAnnotationPresent(JsonValue.class)) {
        toForm = method;
      }
    }
    if (toForm == null
        || fromForm == null
        || !type.isFinal()
        || customizations(type.getRawClass()) != 2
        || !isPlainRecord(toForm.getReturnType())
        || fromForm.getParameterCount() != 1
        || !fromForm.getGenericParameterTypes()[0].equals(toForm.getGenericReturnType())) {
      return null;
    }
    toForm.setAccessible(true);
    fromForm.setAccessible(true);
    return new Delegating(toForm, fromForm, new RecordCodec(resultOf(toForm, type)));
  }

  private record OfEnum(List<?> constants) implements Codec {
    @SuppressWarnings("EnumOrdinal") // read by the same version of the code
    @Override
    public void write(Object value, ValueWriter to) {
      to.out.number(((Enum<?>) value).ordinal());
    }

    @Override
    public Object read(ValueReader from) {
      return constants.get((int) from.in.number());
    }

    @Override
    public boolean isWorthNumbering() {
      return false;
    }
  }

  private record Delegating(Method toForm, Method fromForm, RecordCodec form) implements Codec {
    @Override
    public void write(Object value, ValueWriter to)
        throws IOException, ReflectiveOperationException {
      form.write(toForm.invoke(value), to, true);
    }

    @Override
    public Object read(ValueReader from) throws IOException, ReflectiveOperationException {
      return fromForm.invoke(null, form.readTemporary(from));
    }
  }

  private record Whole(ObjectWriter writer, ObjectReader reader) implements Codec {
    @Override
    public void write(Object value, ValueWriter to) throws IOException {
      to.out.bytes(writer.writeValueAsBytes(List.of(value)));
    }

    @Override
    public Object read(ValueReader from) throws IOException {
      List<?> one = reader.readValue(from.in.bytes());
      return one.get(0);
    }
  }
}
