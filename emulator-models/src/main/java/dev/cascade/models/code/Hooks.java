package dev.cascade.models.code;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The methods that rewritten classes call; no API. They do nothing outside a host's turn. */
public final class Hooks {
  private Hooks() {}

  /** Precedes a call that matches a rule; the values are its receiver and arguments. */
  public static void calling(@Nullable Object[] values, int rule, String call, String caller) {
    Sentry sentry = Sentry.current();
    if (sentry != null) {
      sentry.check(RealCall.ALL.get(rule), values, call, caller);
    }
  }

  /** Follows a call that has seeded a generator. */
  public static void seeded(Object generator) {
    Sentry sentry = Sentry.current();
    if (sentry != null) {
      sentry.own(generator);
    }
  }

  /** Wraps a method reference such as {@code System::nanoTime}, whose class cannot be rewritten. */
  public static Object referring(
      Object function,
      Class<?> type,
      @Nullable Object[] captured,
      int rule,
      String call,
      String caller) {
    return Proxy.newProxyInstance(
        function.getClass().getClassLoader(),
        new Class<?>[] {type},
        (proxy, method, given) -> {
          Object[] arguments = given == null ? new Object[0] : given;
          if (method.getName().equals("equals") && method.getDeclaringClass() == Object.class) {
            return proxy == arguments[0];
          }
          if (Modifier.isAbstract(method.getModifiers())) {
            @Nullable Object[] values = Arrays.copyOf(captured, captured.length + arguments.length);
            System.arraycopy(arguments, 0, values, captured.length, arguments.length);
            calling(values, rule, call, caller);
          }
          try {
            method.trySetAccessible();
            return method.invoke(function, arguments);
          } catch (InvocationTargetException thrown) {
            throw thrown.getTargetException();
          }
        });
  }
}
