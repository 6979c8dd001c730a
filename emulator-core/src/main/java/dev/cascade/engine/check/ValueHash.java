package dev.cascade.engine.check;

import dev.cascade.random.Hash64;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Hashes a user's value alike in every JVM. Objects of unknown classes count as equal, since their
 * {@code hashCode} and {@code toString} may depend on identities.
 */
final class ValueHash {
  /** Levels of nesting that count; the limit ends a cycle. */
  private static final int DEPTH_MAX = 8;

  private static final int FIRST_PARTS = 16;

  /** The readable fields of a record, in the order of its components. */
  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          return Stream.of(type.getRecordComponents())
              .flatMap(
                  part ->
                      Stream.of(type.getDeclaredFields())
                          .filter(field -> field.getName().equals(part.getName())))
              .filter(Field::trySetAccessible)
              .toList();
        }
      };

  private ValueHash() {}

  static long of(@Nullable Object value) {
    return of(value, DEPTH_MAX, Integer.MAX_VALUE);
  }

  /** Hashes only the first parts of each list and array, so that a large payload costs little. */
  static long ofBeginning(@Nullable Object value) {
    return of(value, DEPTH_MAX, FIRST_PARTS);
  }

  private static long of(@Nullable Object value, int depth, int width) {
    if (value == null || depth == 0) {
      return 0;
    } else if (value instanceof Enum<?> constant) {
      return Hash64.of(constant.name());
    } else if (isPlain(value)) {
      return Hash64.of(value.toString());
    }
    boolean isOrdered =
        value instanceof List
            || value instanceof scala.collection.Seq
            || !(value instanceof Collection
                || value instanceof Map
                || value instanceof scala.collection.Iterable);
    boolean isTagged =
        value instanceof Record
            || (value instanceof scala.Product && !(value instanceof scala.collection.Iterable));
    long hash = isTagged ? Hash64.of(ReleasedNames.of(value.getClass())) : 1;
    for (Object part : parts(value, width)) {
      long own = of(part, depth - 1, width);
      hash = isOrdered ? Hash64.combine(hash, own) : hash + Hash64.mix(own);
    }
    return hash;
  }

  private static boolean isPlain(Object value) {
    return value instanceof String
        || value instanceof Boolean
        || value instanceof Character
        || value instanceof UUID
        || value instanceof scala.math.ScalaNumber
        || ((value instanceof Number
                || value instanceof TemporalAccessor
                || value instanceof TemporalAmount)
            && value.getClass().getName().startsWith("java."));
  }

  private static Iterable<?> parts(Object value, int width) {
    if (value instanceof List<?> list && list.size() > width) {
      return list.subList(0, width);
    } else if (value instanceof Collection<?> elements) {
      return elements;
    } else if (value.getClass().isArray()) {
      return IntStream.range(0, Math.min(width, Array.getLength(value)))
          .mapToObj(i -> Array.get(value, i))
          .toList();
    } else if (value instanceof Map<?, ?> map) {
      return map.entrySet();
    } else if (value instanceof Map.Entry<?, ?> entry) {
      return Arrays.asList(entry.getKey(), entry.getValue());
    } else if (value instanceof Optional<?> optional) {
      return optional.stream().toList();
    } else if (value instanceof scala.collection.Iterable<?> elements) {
      return CollectionConverters.asJava(elements);
    } else if (value instanceof scala.Product product) {
      return CollectionConverters.asJava(product.productIterator().toList());
    }
    return value instanceof Record ? components(value) : List.of();
  }

  /** The values of a record. */
  static List<@Nullable Object> components(Object value) {
    List<@Nullable Object> all = new ArrayList<>();
    for (Field field : FIELDS.get(value.getClass())) {
      try {
        all.add(field.get(value));
      } catch (ReflectiveOperationException impossible) {
        throw new IllegalStateException(impossible);
      }
    }
    return all;
  }
}
