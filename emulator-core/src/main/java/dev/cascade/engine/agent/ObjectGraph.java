package dev.cascade.engine.agent;

import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows fields to the mutable objects that some code can reach. It calls none of their methods.
 */
final class ObjectGraph {
  /** Fields in a row; a pool's thread is nine away from the object of a scheduled task. */
  private static final int DEPTH_MAX = 14;

  /** Objects in one walk; some milliseconds. */
  private static final int OBJECTS_MAX = 20_000;

  /** The JDK's threads, pools and containers. */
  private static final List<String> CONTAINERS =
      List.of("java.lang", "java.util", "java.util.concurrent", "java.util.concurrent.atomic");

  /** These lead to most objects of a JVM. */
  private static final List<Class<?>> ENDS =
      List.of(
          Class.class,
          ClassLoader.class,
          Module.class,
          ThreadGroup.class,
          Reference.class,
          Enum.class,
          String.class);

  private static final String INTERNALS = "jdk.internal.misc";

  /** A copy of this class has access to the JDK, so that the user's class path gets none. */
  public static final class Opener implements Predicate<AccessibleObject> {
    @Override
    public boolean test(AccessibleObject member) {
      return member.trySetAccessible();
    }
  }

  private static final class OpenerLoader extends ClassLoader implements Origins.Isolated {
    static final Predicate<AccessibleObject> OPENER = new OpenerLoader().create();

    @SuppressWarnings("unchecked")
    Predicate<AccessibleObject> create() {
      Map<String, Set<Module>> opens = new TreeMap<>();
      Stream.concat(CONTAINERS.stream(), Stream.of(INTERNALS))
          .forEach(name -> opens.put(name, Set.of(getUnnamedModule())));
      Agent.use(
          jvm ->
              jvm.redefineModule(
                  Object.class.getModule(), Set.of(), Map.of(), opens, Set.of(), Map.of()),
          IllegalStateException::new);
      try {
        byte[] file = ClassFiles.of(Opener.class).orElseThrow();
        return (Predicate<AccessibleObject>)
            defineClass(null, file, 0, file.length).getConstructor().newInstance();
      } catch (IOException | ReflectiveOperationException failed) {
        throw new IllegalStateException(failed);
      }
    }
  }

  private ObjectGraph() {}

  /** Returns the mutable objects among those that are followed, the nearest first. */
  static List<Object> mutableFrom(List<?> roots, Predicate<Object> isFollowed) {
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    List<Object> mutable = new ArrayList<>();
    List<?> level = roots;
    for (int depth = 0; depth <= DEPTH_MAX; depth++) {
      List<Object> next = new ArrayList<>();
      for (Object one : level) {
        if (seen.size() < OBJECTS_MAX
            && seen.add(one)
            && isFollowed.test(one)
            && ENDS.stream().noneMatch(end -> end.isInstance(one))) {
          Stream<Object> held =
              one instanceof Object[] array
                  ? Arrays.stream(array).filter(Objects::nonNull)
                  : valuesOf(fieldsOf(one.getClass(), false), one);
          held.limit(OBJECTS_MAX - next.size()).forEach(next::add);
          if (isMutable(one)) {
            mutable.add(one);
          }
        }
      }
      level = next;
    }
    return mutable;
  }

  static boolean isContainer(Object object) {
    return object instanceof Object[]
        || object instanceof Thread
        || CONTAINERS.contains(object.getClass().getPackageName());
  }

  private static boolean isMutable(Object object) {
    Class<?> type = object.getClass();
    if (type.isArray()) {
      return Array.getLength(object) > 0
          && !(object instanceof Enum<?>[]); // all EnumMaps share their keys
    } else if (isContainer(object)) {
      return Modifier.isPublic(type.getModifiers())
          && (object instanceof Collection<?>
              || object instanceof Map<?, ?>
              || object instanceof Future<?>
              || object instanceof CountDownLatch
              || type.getName().startsWith("java.util.concurrent.atomic."));
    }
    return fieldsOf(type, false)
        .anyMatch(field -> (field.getModifiers() & (Modifier.FINAL | Modifier.TRANSIENT)) == 0);
  }

  /** Returns the values of a class's static fields, without initializing it. */
  static Stream<Object> staticsOf(Class<?> type) {
    return valuesOf(
        fieldsOf(type, true).filter(field -> isInitialized(field.getDeclaringClass())), null);
  }

  static boolean isInitialized(Class<?> type) {
    try {
      Class<?> unsafe = Class.forName(INTERNALS + ".Unsafe");
      Method instance = unsafe.getMethod("getUnsafe");
      Method isPending = unsafe.getMethod("shouldBeInitialized", Class.class);
      return OpenerLoader.OPENER.test(instance)
          && OpenerLoader.OPENER.test(isPending)
          && !(boolean) isPending.invoke(instance.invoke(null), type);
    } catch (ReflectiveOperationException otherJdk) {
      return false;
    }
  }

  static Stream<Field> fieldsOf(Class<?> type, boolean areStatic) {
    return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
        .flatMap(ObjectGraph::declaredIn)
        .filter(field -> Modifier.isStatic(field.getModifiers()) == areStatic);
  }

  static Stream<Field> declaredIn(Class<?> type) {
    try {
      return Stream.of(type.getDeclaredFields());
    } catch (LinkageError optionalDependency) {
      return Stream.empty();
    }
  }

  private static Stream<Object> valuesOf(Stream<Field> fields, @Nullable Object owner) {
    return fields
        .filter(field -> !field.getType().isPrimitive() && OpenerLoader.OPENER.test(field))
        .flatMap(
            field -> {
              try {
                return Stream.ofNullable(field.get(owner));
              } catch (IllegalAccessException impossible) {
                throw new IllegalStateException(impossible);
              }
            });
  }
}
