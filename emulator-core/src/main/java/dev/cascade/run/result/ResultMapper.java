package dev.cascade.run.result;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.EnumNamingStrategy;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.property.Stretch;
import dev.cascade.text.Masking;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Maps result records to JSON and back: durations in seconds, numbers alike in every JVM, constants
 * as words. Fields that another version wrote are ignored, and lists that it lacks are empty.
 */
public final class ResultMapper {

  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  @JsonPropertyOrder({"from", "to"})
  private interface AsPair {}

  private static final JsonSetter.Value EMPTY = JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY);

  private static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .addModule(
              new SimpleModule()
                  .addSerializer(Duration.class, number(JsonNumbers::seconds))
                  .addSerializer(Double.class, number(JsonNumbers::of))
                  .addSerializer(double.class, number(JsonNumbers::of))
                  .addDeserializer(Duration.class, new Seconds()))
          .addMixIn(Stretch.class, AsPair.class)
          .annotationIntrospector(new ConstantsAsWords())
          .withConfigOverride(List.class, list -> list.setSetterInfo(EMPTY))
          .withConfigOverride(Map.class, map -> map.setSetterInfo(EMPTY))
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .build();

  private ResultMapper() {}

  /** A record as JSON. */
  public static ObjectNode tree(Record result) {
    return MAPPER.valueToTree(result);
  }

  /**
   * Reads a record.
   *
   * @throws IOException if the text is no such record, or lacks a field that it must have
   */
  public static <T extends Record> T read(String json, Class<T> type) throws IOException {
    T result = MAPPER.readValue(json, type);
    requireWhole(result, "the content");
    return result;
  }

  private static void requireWhole(@Nullable Object value, String name) throws IOException {
    if (value == null) {
      throw new IOException(name + " is missing");
    } else if (value instanceof List<?> list) {
      for (Object element : list) {
        requireWhole(element, "an element of " + name);
      }
    } else if (value instanceof Record) {
      for (RecordComponent component : value.getClass().getRecordComponents()) {
        Object part = valueOf(component, value);
        if (part != null || !component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
          requireWhole(part, "(" + component.getName() + ")");
        }
      }
    }
  }

  private static @Nullable Object valueOf(RecordComponent component, Object record) {
    try {
      return component.getAccessor().invoke(record);
    } catch (ReflectiveOperationException notPublic) {
      throw new IllegalStateException(notPublic);
    }
  }

  private static <T> JsonSerializer<T> number(Function<T, @Nullable BigDecimal> written) {
    return new JsonSerializer<>() {
      @Override
      public void serialize(T value, JsonGenerator json, SerializerProvider all)
          throws IOException {
        BigDecimal number = written.apply(value);
        if (number == null) {
          json.writeNull();
        } else {
          json.writeNumber(number);
        }
      }
    };
  }

  /** Writes {@code TIMED_OUT} as {@code timed-out}. Jackson's own way to do so needs 2.19. */
  private static final class ConstantsAsWords extends JacksonAnnotationIntrospector
      implements EnumNamingStrategy {
    @Override
    public Object findEnumNamingStrategy(MapperConfig<?> config, AnnotatedClass type) {
      return this;
    }

    @Override
    public String convertEnumToExternalName(String name) {
      String word = name.toLowerCase(Locale.ROOT).replace('_', '-');
      Masking.exempt(List.of(word)); // with a mask in its place, the file could not be read
      return word;
    }
  }

  private static final class Seconds extends JsonDeserializer<Duration> {
    @Override
    public Duration deserialize(JsonParser json, DeserializationContext all) throws IOException {
      return Duration.ofNanos(json.getDecimalValue().movePointRight(9).longValue());
    }
  }
}
