package dev.cascade.engine.copy;

import dev.cascade.history.Invocation;
import dev.cascade.node.Address;
import dev.cascade.node.Alarm;
import dev.cascade.node.BufferedDisk;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.ImmutableValue;
import dev.cascade.node.Metrics;
import java.io.File;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.AbstractMap;
import java.util.BitSet;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** Chooses the copier of each class, once. */
final class Copiers {
  /** Types that are shared with all their subtypes, although their fields do not prove it safe. */
  private static final List<Class<?>> SHARED =
      List.of(
          String.class,
          Enum.class,
          Class.class,
          Throwable.class,
          BigInteger.class,
          BigDecimal.class,
          UUID.class,
          URI.class,
          InetAddress.class,
          InetSocketAddress.class,
          Pattern.class,
          Locale.class,
          Currency.class,
          Charset.class,
          Path.class,
          File.class,
          Address.class,
          ActorRef.class,
          org.apache.pekko.actor.ActorRef.class,
          ByteString.class);

  /** A copy of one of these would be cut off from the run. */
  private static final List<Class<?>> HANDLES =
      List.of(
          Env.class,
          ActorContext.class,
          TimerScheduler.class,
          Alarm.class,
          Disk.class,
          BufferedDisk.class,
          Invocation.class,
          Metrics.class,
          Metrics.Counter.class,
          Metrics.Gauge.class,
          Metrics.Histogram.class);

  private static final String CLOSED = "it may change, and its fields are closed to reflection";

  private static final ClassValue<Copier> BY_CLASS =
      new ClassValue<>() {
        @Override
        protected Copier computeValue(Class<?> type) {
          return choose(type);
        }
      };

  private Copiers() {}

  static Copier of(Class<?> type) {
    return BY_CLASS.get(type);
  }

  private static Copier choose(Class<?> type) {
    if (type.isArray()) {
      return Copiers::array;
    }
    if (isImmutable(type, new LinkedHashSet<>())) {
      return Copier.SHARING;
    }
    if (isAnyOf(HANDLES, type)) {
      return Copier.refusing("it belongs to a running process");
    }
    if (type.getModule().equals(Object.class.getModule())) {
      return Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)
          ? new CollectionCopier(type)
          : Copiers::ofJdk;
    }
    return FieldCopier.fieldsOf(type).stream().allMatch(Field::trySetAccessible)
        ? new FieldCopier(type)
        : Copier.refusing(CLOSED);
  }

  private static boolean isAnyOf(List<Class<?>> types, Class<?> type) {
    return types.stream().anyMatch(one -> one.isAssignableFrom(type));
  }

  /** Whether no instance of exactly this class can change. */
  private static boolean isImmutable(Class<?> type, Set<Class<?>> seen) {
    return !seen.add(type)
        || isAnyOf(SHARED, type)
        || type.isHidden() // a lambda
        || type.getPackageName().equals("java.time")
        || type.isAnnotationPresent(ImmutableValue.class)
        || FieldCopier.fieldsOf(type).stream()
            .allMatch(
                field ->
                    Modifier.isFinal(field.getModifiers())
                        && holdsImmutable(field.getType(), seen));
  }

  /** Whether all that a field of this type may hold is immutable. */
  static boolean holdsImmutable(Class<?> type, Set<Class<?>> seen) {
    if (type.isPrimitive() || isAnyOf(SHARED, type)) {
      return true;
    }
    if (type.isSealed()) {
      return isImmutable(type, seen)
          && Stream.of(type.getPermittedSubclasses()).allMatch(one -> holdsImmutable(one, seen));
    }
    return !type.isArray() && Modifier.isFinal(type.getModifiers()) && isImmutable(type, seen);
  }

  private static Object array(Object value, DeepCopy graph) {
    int length = Array.getLength(value);
    if (length == 0) {
      return value;
    }
    Object copy = Array.newInstance(value.getClass().getComponentType(), length);
    System.arraycopy(value, 0, copy, 0, length);
    if (copy instanceof Object[] elements) {
      graph.replaceAll(graph.remember(value, elements));
    }
    return copy;
  }

  @SuppressWarnings({
    "JavaUtilDate",
    "UnnecessaryStringBuilder",
    "ReferenceEquality"
  }) // users' values may have these
  private static Object ofJdk(Object value, DeepCopy graph) {
    if (value instanceof Optional<?> optional) {
      Object content = optional.orElse(null);
      Object copy = graph.part(content);
      return copy == content ? value : Optional.ofNullable(copy);
    } else if (value instanceof Map.Entry<?, ?> entry) {
      Map.Entry<?, ?> copy =
          new AbstractMap.SimpleEntry<>(graph.part(entry.getKey()), graph.part(entry.getValue()));
      return value instanceof AbstractMap.SimpleImmutableEntry
          ? new AbstractMap.SimpleImmutableEntry<>(copy)
          : copy;
    } else if (value instanceof AtomicReference<?> reference) {
      AtomicReference<@Nullable Object> copy = new AtomicReference<>();
      graph.remember(value, copy);
      copy.set(graph.part(reference.get()));
      return copy;
    } else if (value instanceof AtomicInteger number) {
      return new AtomicInteger(number.get());
    } else if (value instanceof AtomicLong number) {
      return new AtomicLong(number.get());
    } else if (value instanceof AtomicBoolean flag) {
      return new AtomicBoolean(flag.get());
    } else if (value instanceof StringBuilder text) {
      return new StringBuilder(text);
    } else if (value instanceof BitSet bits) {
      return bits.clone();
    } else if (value instanceof Date date) {
      return date.clone();
    } else if (value instanceof ByteBuffer bytes) {
      ByteBuffer copy = ByteBuffer.allocate(bytes.capacity()).put(bytes.duplicate().clear());
      copy.limit(bytes.limit()).position(bytes.position());
      return (bytes.isReadOnly() ? copy.asReadOnlyBuffer() : copy).order(bytes.order());
    }
    throw new UncopyableException(value.getClass(), CLOSED);
  }
}
