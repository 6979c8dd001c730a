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

  private @Nullable String first;

  /** Follows the objects that hold a test's code. */
  public SharedState(List<?> models) {
    add(models, null);
    walk();
  }

  /** A hash of that code, without its libraries. */
  public long codeHash() {
    return new OwnCode(List.copyOf(classes)).hash();
  }

  /**
   * Names one piece of shared state; empty if there is none. It initializes no class, so call it
   * after a run.
   *
   * @param isIsolated whether all processes have their own classes, so that unused ones do not
   *     count
   */
  public Optional<String> find(boolean isIsolated) {
    OwnCode code = new OwnCode(List.copyOf(classes));
    for (Class<?> type : code.classes().filter(code::isOwn).toList()) {
      boolean isInitialized = isInitialized(type);
      for (Field field : ObjectGraph.declaredIn(type).toList()) {
        if (!Modifier.isStatic(field.getModifiers()) || field.isSynthetic()) {
          continue;
        }
        if (isInitialized) {
          follow(field, null);
        } else if (!isIsolated
            && !(Modifier.isFinal(field.getModifiers()) && isConstant(field.getType()))) {
          note("the field " + nameOf(field));
        }
      }
    }
    walk();
    return Optional.ofNullable(first);
  }

  private static boolean isInitialized(Class<?> type) {
    try {
      return ObjectGraph.isInitialized(type);
    } catch (LinkageError withoutAgent) {
      return false;
    }
  }

  private void note(String shared) {
    first = first == null ? shared : first;
  }

  private void walk() {
    while (!open.isEmpty() && seen.size() < OBJECTS_MAX) {
      visit(open.remove());
    }
    if (!open.isEmpty()) {
      note("more objects than can be checked");
    }
  }

  private void visit(Held held) {
    Object one = held.object();
    Class<?> type = one.getClass();
    if (Origins.isCascades(type.getName(), type.getProtectionDomain())
        && !(held.holder() != null && one instanceof RandomStream)) {
      ObjectGraph.fieldsOf(type, false).forEach(field -> add(read(field, one), null));
    } else if (Origins.isUsers(type)
        && !type.isArray()
        && !(one instanceof Collection || one instanceof Map)) {
      if (held.holder() == null
          || type.isHidden()
          || Origins.isInFolder(type.getProtectionDomain())) {
        classes.add(type.getNestHost());
      }
      ObjectGraph.fieldsOf(type, false)
          .filter(field -> field.getDeclaringClass() != Enum.class)
          .forEach(field -> follow(field, one));
    } else if (held.holder() != null && !FIXED_CONTAINER.matcher(type.getName()).lookingAt()) {
      note(
          "the %s in %s"
              .formatted(type.isHidden() ? "function" : type.getSimpleName(), held.holder()));
    } else if (one instanceof Collection<?> all) {
      all.forEach(element -> add(element, held.holder()));
    } else if (one instanceof Map<?, ?> map) {
      map.values().forEach(value -> add(value, held.holder()));
    } else if (one instanceof Optional<?> optional) {
      add(optional.orElse(null), held.holder());
    } else if (type.isHidden() && type.getName().startsWith("java.util.function.")) {
      note("the parts of a composed function");
    }
  }

  private void follow(Field field, @Nullable Object owner) {
    if (!Modifier.isFinal(field.getModifiers()) || !field.trySetAccessible()) {
      note("the field " + nameOf(field));
    } else {
      add(read(field, owner), nameOf(field));
    }
  }

  private static String nameOf(Field field) {
    Class<?> type = field.getDeclaringClass();
    return type.isHidden()
        ? "a lambda of " + type.getNestHost().getSimpleName()
        : type.getSimpleName() + "." + field.getName();
  }

  private void add(@Nullable Object one, @Nullable String holder) {
    if (one != null
        && (!isConstant(one.getClass()) || (one instanceof Enum && Origins.isUsers(one.getClass())))
        && seen.add(one)) {
      open.add(new Held(one, holder));
    }
  }

  private static boolean isConstant(Class<?> type) {
    return type.isPrimitive()
        || Stream.of(Constable.class, ClassLoader.class, Logger.class, PrintStream.class)
            .anyMatch(kind -> kind.isAssignableFrom(type))
        || IMMUTABLE.matcher(type.getName()).lookingAt();
  }

  private static @Nullable Object read(Field field, @Nullable Object owner) {
    try {
      return field.trySetAccessible() ? field.get(owner) : null;
    } catch (IllegalAccessException | LinkageError failedInitializer) {
      return null;
    }
  }
}
