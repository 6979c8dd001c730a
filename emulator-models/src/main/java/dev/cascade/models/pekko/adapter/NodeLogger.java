package dev.cascade.models.pekko.adapter;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Locale;
import org.apache.pekko.event.Logging;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.helpers.MessageFormatter;

/**
 * Takes the lines of SLF4J 1.7 or 2. The level that is printed enables none, so it cannot change a
 * run.
 */
record NodeLogger(Node node, Logger original) implements InvocationHandler {
  static String nameOf(Object logger) {
    return ((Logger) logger).getName();
  }

  static Object create(Node node, Object original) {
    return Proxy.newProxyInstance(
        Logger.class.getClassLoader(),
        new Class<?>[] {Logger.class},
        new NodeLogger(node, (Logger) original));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object[] values) throws Throwable {
    String called = method.getName();
    return switch (called) {
      case "getName" -> original.getName();
      case "isTraceEnabled" -> false;
      case "isDebugEnabled" -> isDebugging();
      case "isInfoEnabled", "isWarnEnabled", "isErrorEnabled" -> true;
      case "trace" -> null;
      case "debug", "info", "warn", "error" -> {
        if (!called.equals("debug") || isDebugging()) {
          log(method, values);
        }
        yield null;
      }
      default ->
          method.isDefault()
              ? InvocationHandler.invokeDefault(proxy, method, values)
              : method.invoke(this, values);
    };
  }

  /** Applications often leave the choice to their logging library. */
  private boolean isDebugging() {
    return node.hasSystem()
        && node.system().eventStream().logLevel() >= Logging.DebugLevel()
        && original.isDebugEnabled();
  }

  private void log(Method method, Object[] values) {
    int at = method.getParameterTypes()[0] == String.class ? 0 : 1; // behind a marker
    Object[] arguments =
        method.isVarArgs() && values[at + 1] instanceof Object[] many
            ? many
            : Arrays.copyOfRange(values, at + 1, values.length);
    node.link()
        .events()
        .logged(
            method.getName().toUpperCase(Locale.ROOT),
            original.getName(),
            String.valueOf(
                MessageFormatter.arrayFormat((String) values[at], arguments).getMessage()),
            arguments.length > 0 && arguments[arguments.length - 1] instanceof Throwable cause
                ? cause
                : null);
  }
}
