package dev.cascade.engine;

import com.fasterxml.jackson.annotation.JsonCreator;
import dev.cascade.models.cache.CacheConfig;
import dev.cascade.models.cache.CacheModel;
import dev.cascade.models.queue.WorkerConfig;
import dev.cascade.models.queue.WorkerModel;
import dev.cascade.node.Address;
import dev.cascade.node.WorkloadConfig;
import dev.cascade.scenario.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates values of records from the types of their components. Each value of each component is in
 * at least one of them, where the record's constructor accepts it.
 */
final class Samples {
  /** Ways to combine the components' values. */
  private static final int ROUNDS = 4;

  /** Random combinations to try for a record that accepted none of the others. */
  private static final int ATTEMPTS = 100_000;

  private final Map<Class<?>, List<Object>> made = new LinkedHashMap<>();

  /** All records and enums of an interface in the jar or folder that a class comes from. */
  static List<Class<?>> typesOf(Class<?> parent, Class<?> neighbour) {
    try {
      Path root = Path.of(neighbour.getProtectionDomain().getCodeSource().getLocation().toURI());
      List<Class<?>> found = new ArrayList<>();
      try (Stream<Path> files = Files.walk(root)) {
        for (Path file : files.sorted().toList()) {
          String name = root.relativize(file).toString();
          if (name.endsWith(".class") && !name.endsWith("-info.class")) {
            String type =
                name.substring(0, name.length() - ".class".length())
                    .replace(file.getFileSystem().getSeparator(), ".");
            Class<?> loaded = Class.forName(type, false, neighbour.getClassLoader());
            if (parent.isAssignableFrom(loaded) && !loaded.isInterface()) {
              found.add(loaded);
            }
          }
        }
      }
      return found;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (URISyntaxException | ClassNotFoundException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** Values of a type; none if its constructor accepts none. */
  List<Object> of(Class<?> type) {
    List<Object> present = made.get(type);
    if (present == null) {
      present = new ArrayList<>();
      made.put(type, present); // a recursive type reuses the values created so far
      if (type.isRecord()) {
        addRecords(present, type);
      } else if (type.isSealed()) {
        for (Class<?> permitted : type.getPermittedSubclasses()) {
          present.addAll(of(permitted));
        }
      } else {
        present.addAll(values(type));
      }
    }
    return present;
  }

  private List<Object> values(Class<?> type) {
    if (type.isEnum()) {
      return List.of(type.getEnumConstants());
    }
    if (type == int.class || type == Integer.class) {
      return List.of(0, 1, 3, 100, -1, Integer.MAX_VALUE);
    }
    if (type == long.class || type == Long.class) {
      return List.of(0L, 7L, -1L, 1L << 40, Long.MAX_VALUE);
    }
    if (type == double.class || type == Double.class) {
      return List.of(0.0, 0.1, 0.9, 2.0, -1.5e300, Double.POSITIVE_INFINITY, Double.NaN);
    }
    if (type == boolean.class || type == Boolean.class) {
      return List.of(true, false);
    }
    if (type == String.class) {
      return List.of("", "web-1", "/cart", "größer\n\uD83D\uDE00", "x".repeat(300));
    }
    if (type == Duration.class) {
      return List.of(
          Duration.ZERO,
          Duration.ofMillis(3),
          Duration.ofMillis(20),
          Duration.ofDays(400).plusNanos(3));
    }
    if (type == Address.class) {
      return List.of(Address.parse("node-17/pod-311/consul"), Address.parse("a/main"));
    }
    if (type == long[].class) {
      return List.of(new long[0], new long[] {0, 7, Long.MAX_VALUE});
    }
    if (type.isArray()) {
      List<Object> items = of(type.getComponentType());
      Object[] none = (Object[]) Array.newInstance(type.getComponentType(), 0);
      return List.of(none, items.toArray(none));
    }
    return factoryMade(type);
  }

  /** Values of a class that Jackson creates from one other value. */
  private List<Object> factoryMade(Class<?> type) {
    for (Method factory : type.getDeclaredMethods()) {
      if (factory.isAnnotationPresent(JsonCreator.class) && factory.getParameterCount() == 1) {
        factory.setAccessible(true);
        List<Object> values = new ArrayList<>();
        for (Object from : of(factory.getParameterTypes()[0])) {
          try {
            values.add(call(() -> factory.invoke(null, from)));
          } catch (IllegalStateException beyondItsLimits) {
            // as a gossip member with 2^40 incarnations; a type without any sample fails its test
          }
        }
        return values;
      }
    }
    throw new IllegalArgumentException("There are no samples of (%s).".formatted(type));
  }

  private List<@Nullable Object> of(AnnotatedType use) {
    List<@Nullable Object> values = new ArrayList<>(of(use.getType()));
    if (use.isAnnotationPresent(Nullable.class)) {
      values.add(0, null);
    }
    return values;
  }

  private List<Object> of(Type type) {
    if (type instanceof Class<?> plain) {
      return of(plain);
    }
    ParameterizedType generic = (ParameterizedType) type;
    Class<?> raw = (Class<?>) generic.getRawType();
    Type[] arguments = generic.getActualTypeArguments();
    if (raw == WorkloadConfig.class) {
      return List.of(
          new WorkloadConfig<>(new CacheModel(), Settings.defaults(CacheConfig.class)),
          new WorkloadConfig<>(
              new WorkerModel(), Settings.of(WorkerConfig.class, "{queue: jobs, threads: 2}")));
    }
    if (raw == List.class) {
      List<Object> items = of(arguments[0]);
      List<Object> lists = new ArrayList<>(List.of(List.of(), List.copyOf(items)));
      items.forEach(item -> lists.add(List.of(item)));
      return lists;
    }
    if (raw == Map.class || raw == SortedMap.class) {
      List<Object> keys = of(arguments[0]);
      List<Object> values = of(arguments[1]);
      Map<Object, Object> full = new TreeMap<>();
      for (int i = 0; i < keys.size() && !values.isEmpty(); i++) {
        full.put(keys.get(i), values.get(i % values.size()));
      }
      return List.of(new TreeMap<>(), full);
    }
    throw new IllegalArgumentException("There are no samples of (%s).".formatted(type));
  }

  private void addRecords(List<Object> found, Class<?> type) {
    List<List<@Nullable Object>> columns = new ArrayList<>();
    int rows = 1;
    for (RecordComponent component : type.getRecordComponents()) {
      List<@Nullable Object> column = of(component.getAnnotatedType());
      columns.add(column);
      rows = Math.max(rows, column.size());
    }
    if (columns.stream().anyMatch(List::isEmpty)) {
      return;
    }
    Set<Object> distinct = new LinkedHashSet<>();
    for (int round = 0; round < ROUNDS; round++) {
      for (int row = 0; row < rows; row++) {
        @Nullable Object[] values = new Object[columns.size()];
        for (int i = 0; i < values.length; i++) {
          values[i] = columns.get(i).get((row + round * i) % columns.get(i).size());
        }
        addRecord(distinct, type, values);
      }
    }
    Random random = new Random(1);
    for (int attempt = 0; attempt < ATTEMPTS && distinct.isEmpty(); attempt++) {
      addRecord(
          distinct,
          type,
          columns.stream().map(column -> column.get(random.nextInt(column.size()))).toArray());
    }
    found.addAll(distinct);
  }

  private static void addRecord(Set<Object> found, Class<?> type, @Nullable Object[] values) {
    Class<?>[] types =
        Arrays.stream(type.getRecordComponents())
            .map(RecordComponent::getType)
            .toArray(Class<?>[]::new);
    try {
      Constructor<?> constructor = type.getDeclaredConstructor(types);
      constructor.setAccessible(true);
      found.add(call(() -> constructor.newInstance(values)));
    } catch (IllegalArgumentException rejected) {
      // the record checks its components, and these do not fit
    } catch (NoSuchMethodException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private interface Reflection {
    Object run() throws ReflectiveOperationException;
  }

  private static Object call(Reflection reflection) {
    try {
      return reflection.run();
    } catch (InvocationTargetException thrown) {
      if (thrown.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw new IllegalStateException(thrown);
    } catch (ReflectiveOperationException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
