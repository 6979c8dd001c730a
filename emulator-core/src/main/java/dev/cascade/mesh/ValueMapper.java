package dev.cascade.mesh;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.util.NameTransformer;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Configures Jackson to write records as CBOR that another JVM of the same version reads. A reader
 * creates only the type that it asks for and the types of its components.
 */
public final class ValueMapper {
  private ValueMapper() {}

  /** A mapper without further settings. Other modules use this one, as the jar relocates CBOR. */
  public static ObjectMapper plain() {
    return builder().build();
  }

  /** A mapper to which a caller may add its own settings. */
  public static CBORMapper.Builder builder() {
    return builder(new CBORFactory());
  }

  /** A mapper whose factory has settings of its own. */
  public static CBORMapper.Builder builder(CBORFactory factory) {
    return CBORMapper.builder(factory)
        .addModule(new Jdk8Module())
        .addModule(new JavaTimeModule())
        .annotationIntrospector(new RecordsAsLists())
        .disable(MapperFeature.AUTO_DETECT_IS_GETTERS); // a record's isX() is not a component
  }

  /**
   * Writes records as lists of their components: half the bytes and two thirds of the reading time
   * of named ones. Records that have another form in scenario files keep it, and those that contain
   * themselves keep the names, as Jackson could not read the inner ones.
   */
  private static final class RecordsAsLists extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1;

    @Override
    public JsonFormat.@Nullable Value findFormat(Annotated annotated) {
      JsonFormat.Value declared = super.findFormat(annotated);
      return declared == null
              && annotated instanceof AnnotatedClass type
              && type.getRawType().isRecord()
              && !hasOwnForm(type)
              && !containsItself(type.getRawType())
          ? JsonFormat.Value.forShape(JsonFormat.Shape.ARRAY)
          : declared;
    }

    /** An unwrapped component is flat in scenario files only: a list cannot be. */
    @Override
    public @Nullable NameTransformer findUnwrappingNameTransformer(AnnotatedMember member) {
      return null;
    }

    private static boolean hasOwnForm(AnnotatedClass type) {
      return type.hasAnnotation(JsonTypeInfo.class)
          || Arrays.stream(type.getRawType().getDeclaredMethods())
              .anyMatch(
                  method ->
                      method.isAnnotationPresent(JsonValue.class)
                          || method.isAnnotationPresent(JsonCreator.class));
    }

    private static boolean containsItself(Class<?> type) {
      Set<Type> seen = new LinkedHashSet<>();
      addComponents(seen, type);
      return seen.contains(type);
    }

    /** Adds the types of all that a value of a type may hold, but not the type itself. */
    private static void addComponents(Set<Type> seen, Type type) {
      List<Type> parts = new ArrayList<>();
      if (type instanceof ParameterizedType generic) {
        parts.add(generic.getRawType());
        parts.addAll(List.of(generic.getActualTypeArguments()));
      } else if (type instanceof Class<?> plain && plain.isRecord()) {
        for (RecordComponent component : plain.getRecordComponents()) {
          parts.add(component.getGenericType());
        }
      } else if (type instanceof Class<?> plain && plain.isSealed()) {
        parts.addAll(List.of(plain.getPermittedSubclasses()));
      }
      for (Type part : parts) {
        if (seen.add(part)) {
          addComponents(seen, part);
        }
      }
    }
  }
}
