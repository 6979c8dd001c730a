package dev.cascade.engine.agent;

import java.io.ByteArrayOutputStream;
import java.lang.constant.Constable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.Buffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.Date;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells mutable values from constants. An object that exists to be changed, such as an AtomicLong
 * or an empty HashMap, is mutable at once. Any other, such as an array or a filled HashMap, is a
 * constant until it differs from an earlier look. It reads no private field of the JDK.
 */
final class ChangeWatch {
  /** Objects that one look follows, the nearest first; some milliseconds. */
  private static final int OBJECTS_MAX = 5_000;

  /** Libraries whose objects change only their caches. */
  private static final Pattern STEADY =
      Pattern.compile(
          "com.typesafe.config|com.fasterxml.jackson|tools.jackson|com.google.(gson|protobuf)"
              + "|org.apache.pekko|org.joda|scala.(Enumeration|math|reflect|concurrent.duration)");

  private static final Pattern MUTABLE =
      Pattern.compile("java.util.concurrent|scala.collection.(mutable|concurrent)");

  /** The fields in which messages of Protocol Buffers keep their size and hash. */
  private static final Pattern CACHES = Pattern.compile("memoized.*|__serializedSize.*");

  private record Layout(List<Field> compared, List<Field> lazy) {}

  private static final ClassValue<Layout> LAYOUTS =
      new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
          Layout layout = new Layout(new ArrayList<>(), new ArrayList<>());
          ObjectGraph.fieldsOf(type, false)
              .filter(field -> isOpen(field.getDeclaringClass()))
              .forEach(
                  field ->
                      (isLazy(field) || isCache(field) ? layout.lazy() : layout.compared())
                          .add(field));
          return layout;
        }
      };

  /** A hash of each object's own parts, at the last look. */
  private IdentityHashMap<Object, Integer> hashes = new IdentityHashMap<>();

  synchronized boolean isMutable(@Nullable Object value) {
    IdentityHashMap<Object, Integer> before = hashes;
    hashes = new IdentityHashMap<>();
    Deque<Object> open = new ArrayDeque<>(Stream.ofNullable(value).toList());
    try {
      while (!open.isEmpty() && hashes.size() < OBJECTS_MAX) {
        Object one = open.remove();
        if (!hashes.containsKey(one) && !isPerNode(one)) {
          if (existsToChange(one)) {
            return true;
          }
          int hash = hashOf(one, open);
          if (before.getOrDefault(one, hash) != hash) {
            return true;
          }
          hashes.put(one, hash);
        }
      }
      return false;
    } catch (ConcurrentModificationException byAnotherRun) {
      return true;
    }
  }

  /** The emulation gives each node its own pools and secure random numbers. */
  private static boolean isPerNode(Object one) {
    return (one instanceof Executor
            || one instanceof ThreadFactory
            || (one instanceof Random && one.getClass() != Random.class))
        && !Origins.isUsers(one.getClass());
  }

  private static boolean existsToChange(Object one) {
    Class<?> type = one.getClass();
    if (one instanceof Future<?> future && isOfJdk(type)) {
      return !future.isDone();
    } else if (one instanceof scala.concurrent.Future<?> future) {
      return !future.isCompleted();
    }
    return type == Random.class // with a seed, real nodes would all draw the same
        || one instanceof org.apache.pekko.actor.ActorRef
        || one instanceof org.apache.pekko.actor.typed.RecipientRef<?>
        || one instanceof org.apache.pekko.actor.ClassicActorSystemProvider
        || (MUTABLE.matcher(type.getName()).lookingAt()
            && !(one instanceof Enum<?> || one instanceof Throwable))
        || (isOfJdk(type)
            && (Modifier.isPublic(type.getModifiers()) || type.getName().contains("Synchronized"))
            && ((one instanceof Collection<?> all && all.isEmpty())
                || (one instanceof Map<?, ?> map && map.isEmpty())));
  }

  /** Hashes the parts of an object, and adds those that may have parts themselves. */
  private static int hashOf(Object one, Deque<Object> open) {
    if (one.getClass().isArray() && !(one instanceof Object[])) {
      return Arrays.deepHashCode(new Object[] {one});
    }
    Layout layout = LAYOUTS.get(one.getClass());
    layout.lazy().forEach(field -> Optional.ofNullable(read(field, one)).ifPresent(open::add));
    List<@Nullable Object> parts = partsInJdk(one);
    layout.compared().forEach(field -> parts.add(read(field, one)));
    int hash = 1;
    for (Object part : parts) {
      hash *= 31;
      if (part instanceof Constable) { // as strings and boxes are
        hash += part.hashCode();
      } else {
        hash += System.identityHashCode(part);
      }
      if (part != null && (part instanceof Enum<?> || !(part instanceof Constable))) {
        open.add(part);
      }
    }
    return hash;
  }

  /** A library's collection may compute its elements, so only its fields are read. */
  private static List<@Nullable Object> partsInJdk(Object one) {
    Class<?> base = one.getClass();
    while (!isOfJdk(base)) {
      base = Objects.requireNonNull(base.getSuperclass());
    }
    List<@Nullable Object> parts = new ArrayList<>();
    if (one instanceof Object[] array) {
      parts.addAll(Arrays.asList(array));
    } else if (base == Object.class || Modifier.isAbstract(base.getModifiers())) {
      return parts;
    } else if (one instanceof Collection<?> all) {
      parts.addAll(all);
    } else if (one instanceof Map<?, ?> map) {
      parts.addAll(map.keySet());
      parts.addAll(map.values());
    } else if (one instanceof Optional<?> optional) {
      optional.ifPresent(parts::add);
    } else if (one instanceof AtomicReference<?> reference) {
      parts.add(reference.get());
    } else if (one instanceof BitSet
        || one instanceof Date
        || one instanceof Calendar
        || one instanceof Buffer) {
      parts.add(one.hashCode());
    } else if (one instanceof Appendable
        || one instanceof Number
        || one instanceof ByteArrayOutputStream) {
      parts.add(String.valueOf(one));
    }
    return parts;
  }

  private static boolean isOfJdk(Class<?> type) {
    return type.getName().startsWith("java.");
  }

  /** Loggers and the test's tools are among the classes that the agent does not check. */
  private static boolean isOpen(Class<?> type) {
    return Origins.isChecked(type) && !STEADY.matcher(type.getName()).lookingAt();
  }

  private static boolean isCache(Field field) {
    return CACHES.matcher(field.getName()).matches()
        || field.getDeclaringClass().getName().matches(".*\\.collect\\.\\w*Immutable.*");
  }

  /** Whether Scala assigns it once, for a lazy value or an inner object. */
  static boolean isLazy(Field field) {
    String name = field.getName();
    if (name.contains("bitmap$") || name.contains("$lzy") || name.endsWith("$module")) {
      return true;
    }
    try {
      return !Modifier.isFinal(field.getModifiers())
          && Stream.of(field.getDeclaringClass().getDeclaredMethods())
              .anyMatch(method -> ("$" + name + "$lzycompute").endsWith("$" + method.getName()));
    } catch (LinkageError optionalDependency) {
      return false;
    }
  }

  static @Nullable Object read(Field field, @Nullable Object owner) {
    try {
      return field.trySetAccessible() ? field.get(owner) : null;
    } catch (IllegalAccessException | LinkageError failedInitializer) {
      return null;
    }
  }
}
