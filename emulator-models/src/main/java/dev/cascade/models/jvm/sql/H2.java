package dev.cascade.models.jvm.sql;

import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reaches into H2 by reflection, as its version is the user's. A missing member is refused. */
final class H2 {
  /** INSERT, UPDATE and DELETE of org.h2.api.Trigger. */
  private static final int ALL_WRITES = 7;

  private interface Access<T> {
    T get() throws ReflectiveOperationException;
  }

  private H2() {}

  private static <T> T reach(Access<T> access) {
    try {
      return access.get();
    } catch (ReflectiveOperationException failed) {
      throw new UnsupportedSqlException(
          "A call into H2 failed (%s). Maybe use H2 2.3.232?"
              .formatted(Objects.requireNonNullElse(failed.getCause(), failed)));
    }
  }

  static Object call(Object target, String method) {
    return reach(() -> target.getClass().getMethod(method).invoke(target));
  }

  /** Calls a method whose parameter has just the argument's class, or its primitive type. */
  static Object call(Object target, String method, Object argument) {
    Class<?> type = MethodType.methodType(argument.getClass()).unwrap().returnType();
    return reach(() -> target.getClass().getMethod(method, type).invoke(target, argument));
  }

  /** Calls the method with this name and number of parameters. H2's own errors pass through. */
  static Object invoke(Object target, String name, @Nullable Object... arguments) {
    return reach(
        () -> {
          for (Method method : target.getClass().getMethods()) {
            if (method.getName().equals(name) && method.getParameterCount() == arguments.length) {
              try {
                return method.invoke(target, arguments);
              } catch (InvocationTargetException failed) {
                if (failed.getCause() instanceof RuntimeException error) {
                  throw error;
                }
                throw failed;
              }
            }
          }
          throw new NoSuchMethodException(name);
        });
  }

  static void tell(Object target, String method, Object argument) {
    var unused = call(target, method, argument);
  }

  static Object read(Object target, String name) {
    return reach(() -> field(target, name).get(target));
  }

  static void write(Object target, String name, Object value) {
    var unused =
        reach(
            () -> {
              field(target, name).set(target, value);
              return value;
            });
  }

  private static Field field(Object target, String name) throws NoSuchFieldException {
    Field field = target.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  /** Passes an implementation of one of H2's interfaces to a setter. */
  static void install(Object target, String setter, String type, InvocationHandler handler) {
    var unused =
        reach(
            () ->
                target
                    .getClass()
                    .getMethod(setter, Class.forName(type))
                    .invoke(target, proxy(type, handler)));
  }

  private static Object proxy(String type, InvocationHandler handler) {
    Class<?> api = reach(() -> Class.forName(type));
    return Proxy.newProxyInstance(api.getClassLoader(), new Class<?>[] {api}, handler);
  }

  /** Adds a row trigger that is not stored, and returns its removal. */
  static Runnable addTrigger(Object table, boolean isBefore, InvocationHandler handler) {
    Object trigger =
        reach(
            () ->
                Class.forName("org.h2.schema.TriggerObject")
                    .getConstructors()[0]
                    .newInstance(call(table, "getSchema"), 0, "locks", table));
    tell(trigger, "setBefore", isBefore);
    tell(trigger, "setRowBased", true);
    tell(trigger, "setTypeMask", ALL_WRITES);
    write(trigger, "triggerCallback", proxy("org.h2.api.Trigger", handler));
    tell(table, "addTrigger", trigger);
    return () -> tell(table, "removeTrigger", trigger);
  }

  /** Converts a stored row to the values that a trigger gets. */
  static Object[] valuesOf(Object row, Connection connection) {
    Object[] values = (Object[]) call(row, "getValueList");
    return Stream.of(values)
        .map(
            value ->
                reach(
                    () ->
                        Class.forName("org.h2.value.ValueToObjectConverter")
                            .getMethod(
                                "valueToDefaultObject",
                                values.getClass().getComponentType(),
                                connection.getClass(),
                                boolean.class)
                            .invoke(null, value, connection, false)))
        .toArray();
  }

  /**
   * Clears the sign of a partial rollback, with which H2 waits for a transaction in a busy loop.
   */
  static void forgetRollback(Object transaction) {
    int bit =
        (Integer) read(transaction, "STATUS_BITS") + (Integer) read(transaction, "LOG_ID_BITS1");
    ((AtomicLong) read(transaction, "statusAndLogId")).updateAndGet(state -> state & ~(1L << bit));
  }
}
