package dev.cascade.engine.agent;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A static field of the application, and whether it has proved mutable. That outlasts a run, as the
 * value does: a later run may only repeat the changes of an earlier one.
 */
final class StaticField {
  /** The fields that can be named through a class, with the inherited ones. */
  private static final ClassValue<Map<String, StaticField>> BY_NAME =
      new ClassValue<>() {
        @Override
        protected Map<String, StaticField> computeValue(Class<?> type) {
          Map<String, StaticField> fields = new TreeMap<>();
          if (ApplicationCode.contains(type)) {
            Stream.<Class<?>>concat(
                    Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .forEach(parent -> fields.putAll(get(parent)));
            ObjectGraph.declaredIn(type)
                .filter(field -> Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
                .filter(field -> !field.getName().startsWith("scala$")) // as from the trait App
                .forEach(field -> fields.put(field.getName(), new StaticField(field)));
          }
          return fields;
        }
      };

  private final Field field;
  private final boolean isLazy;
  private final ChangeWatch contents = new ChangeWatch();
  private volatile boolean isMutable;
  private volatile boolean isInspected;

  private StaticField(Field field) {
    this.field = field;
    this.isLazy = ChangeWatch.isLazy(field);
  }

  static Optional<StaticField> of(Class<?> owner, String name) {
    return Optional.ofNullable(BY_NAME.get(owner).get(name));
  }

  /** The name as in the source; a Scala object stands for the fields that it inherits. */
  String name() {
    return (field.getDeclaringClass().getName()
            + "."
            + field.getName().replaceAll(".*\\$\\$|\\$lzy\\d+", ""))
        .replace(".MODULE$", "")
        .replaceAll("\\$(?=\\.|$)", "")
        .replace('$', '.');
  }

  boolean isMutable() {
    return isMutable;
  }

  boolean isInspected() {
    return isInspected;
  }

  void assigned() {
    if (!isMutable && !isLazy && !Sentry.isInitializingClass()) {
      isMutable = true;
    }
  }

  /** Compares its value with that of the last call. */
  void inspect() {
    if (!isMutable && !Sentry.isInitializingClass()) {
      isInspected = true;
      Sentry.outsideTurn(
          () -> {
            if (contents.isMutable(ChangeWatch.read(field, null))) {
              isMutable = true;
            }
          });
    }
  }
}
