package dev.cascade.engine.agent;

import dev.cascade.random.RandomStream;
import java.io.PrintStream;
import java.lang.constant.Constable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Finds the state that the runs of a test share: mutable objects that its code has captured, and
 * static fields of its own classes. An object of an unknown kind counts as mutable.
 */
public final class SharedState {
  /** Objects in one walk; some milliseconds. */
  private static final int OBJECTS_MAX = 100_000;

  private static final Pattern IMMUTABLE =
      Pattern.compile(
          "java\\.(time\\.|math\\.|nio\\.charset\\.|net\\.UR|io\\.File$|util\\.(UUID|Locale|regex\\.Pattern|logging\\.))|sun\\.nio\\.[cf]s\\.|com\\.typesafe\\.config\\.");

  private static final Pattern FIXED_CONTAINER =
      Pattern.compile(
          "java\\.util\\.(ImmutableCollections|Optional$|Collections\\$(Empty|Singleton))");

  /**
   * An object that the walk has reached.
   *
   * @param holder the user's field or lambda that leads to it; null if Cascade holds it
   */
  private record Held(Object object, @Nullable String holder) {}

  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Deque<Held> open = new ArrayDeque<>();
  private final Set<Class<?>> classes = new LinkedHashSet<>();

  private SharedState() {}

  /**
   * Names one piece of shared state; empty if there is none.
   *
   * @param models the objects that hold the test's code
   * @param followsClasses whether the classes that this code names run in the test's class loader
   */
  public static Optional<String> of(List<?> models, boolean followsClasses) {
    SharedState walk = new SharedState();
    walk.add(models, null);
    return walk.inObjects().or(() -> walk.inStatics(followsClasses));
  }

  private Optional<String> inStatics(boolean followsClasses) {
    OwnCode code = new OwnCode(List.copyOf(classes));
    Stream<Class<?>> own = followsClasses ? code.classes().filter(code::isOwn) : classes.stream();
    return own.flatMap(ObjectGraph::declaredIn)
        .filter(field -> Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
        .flatMap(field -> follow(field, null).stream())
        .findFirst()
        .or(this::inObjects);
  }

  private Optional<String> inObjects() {
    Optional<String> found = Optional.empty();
    while (found.isEmpty() && !open.isEmpty()) {
      found =
          seen.size() < OBJECTS_MAX
              ? visit(open.remove())
              : Optional.of("more objects than can be checked");
    }
    return found;
  }

  private Optional<String> visit(Held held) {
    Object one = held.object();
    Class<?> type = one.getClass();
    if (Origins.isCascades(type.getName(), type.getProtectionDomain())
        && !(held.holder() != null && one instanceof RandomStream)) {
      ObjectGraph.fieldsOf(type, false).forEach(field -> add(ChangeWatch.read(field, one), null));
    } else if (Origins.isUsers(type)
        && !type.isArray()
        && !(one instanceof Collection || one instanceof Map)) {
      classes.add(type.getNestHost());
      return ObjectGraph.fieldsOf(type, false)
          .filter(field -> field.getDeclaringClass() != Enum.class)
          .flatMap(field -> follow(field, one).stream())
          .findFirst();
    } else if (held.holder() != null && !FIXED_CONTAINER.matcher(type.getName()).lookingAt()) {
      return Optional.of(
          "the %s in %s"
              .formatted(type.isHidden() ? "function" : type.getSimpleName(), held.holder()));
    } else if (one instanceof Collection<?> all) {
      all.forEach(element -> add(element, held.holder()));
    } else if (one instanceof Map<?, ?> map) {
      map.values().forEach(value -> add(value, held.holder()));
    } else if (one instanceof Optional<?> optional) {
      add(optional.orElse(null), held.holder());
    } else if (type.isHidden() && type.getName().startsWith("java.util.function.")) {
      return Optional.of("the parts of a composed function");
    }
    return Optional.empty();
  }

  private Optional<String> follow(Field field, @Nullable Object owner) {
    Class<?> type = field.getDeclaringClass();
    String name =
        type.isHidden()
            ? "a lambda of " + type.getNestHost().getSimpleName()
            : type.getSimpleName() + "." + field.getName();
    if (!Modifier.isFinal(field.getModifiers()) || !field.trySetAccessible()) {
      return Optional.of("the field " + name);
    }
    add(ChangeWatch.read(field, owner), name);
    return Optional.empty();
  }

  private void add(@Nullable Object one, @Nullable String holder) {
    if (one != null && !isHarmless(one) && seen.add(one)) {
      open.add(new Held(one, holder));
    }
  }

  private static boolean isHarmless(Object one) {
    return (one instanceof Constable && !Origins.isUsers(one.getClass()))
        || one instanceof ClassLoader
        || one instanceof Logger
        || one instanceof PrintStream
        || IMMUTABLE.matcher(one.getClass().getName()).lookingAt();
  }
}
