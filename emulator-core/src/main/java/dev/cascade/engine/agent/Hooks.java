package dev.cascade.engine.agent;

import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The methods that rewritten classes call; no API. They do nothing outside a host's turn. */
public final class Hooks {
  /** Below any emulated time, even one in seconds; it spares most comparisons the look-up. */
  private static final long LEAST_TIME = 1L << 28;

  private Hooks() {}

  /** Precedes a call that matches a rule; the values are its receiver and arguments. */
  public static void calling(@Nullable Object[] values, int rule, String call, String caller) {
    Sentry sentry = Sentry.current();
    if (sentry != null) {
      sentry.check(RealCall.ALL.get(rule), values, call, caller);
    }
  }

  /** Links a redirected call, which outside a turn costs one look at the thread. */
  public static CallSite link(
      MethodHandles.Lookup from,
      String name,
      MethodType type,
      MethodHandle called,
      int redirect,
      int rule,
      String call,
      String caller)
      throws ReflectiveOperationException {
    MethodHandles.Lookup own = MethodHandles.lookup();
    MethodHandle inTurn =
        own.bind(
            new RedirectedCall(called, redirect, rule, call, caller),
            "inTurn",
            MethodType.methodType(Object.class, Object[].class));
    return new ConstantCallSite(
        MethodHandles.guardWithTest(
            own.findStatic(Hooks.class, "isInTurn", MethodType.methodType(boolean.class)),
            inTurn.asCollector(Object[].class, type.parameterCount()).asType(type),
            called.asFixedArity().asType(type)));
  }

  /** The same for a class without invokedynamic, which asks before each call. */
  public static MethodHandle linkOld(MethodHandles.Lookup from, int number)
      throws ReflectiveOperationException {
    return OldCall.numbered(number).target(from);
  }

  static boolean isInTurn() {
    return Sentry.current() != null;
  }

  /** Precedes each backward jump, and the body of each lambda. */
  public static void looping() {
    StuckThreads.poll();
    RealThreads.poll();
  }

  /** Ends each method of the user's own that may be the task of a pool or timer. */
  public static void running() {
    RealThreads.poll();
  }

  /** Begins a static initializer. */
  public static void initializing() {
    Sentry sentry = Sentry.current();
    if (sentry != null) {
      sentry.initializerBegins();
    }
  }

  /** Precedes a comparison or subtraction, and returns its first operand. */
  public static long comparing(long first, long second, String caller) {
    if (first > LEAST_TIME || second > LEAST_TIME) {
      report((double) first, (double) second, caller);
    }
    return first;
  }

  public static double comparing(double first, double second, String caller) {
    if (first > LEAST_TIME || second > LEAST_TIME) {
      report(first, second, caller);
    }
    return first;
  }

  public static void comparing(@Nullable Object first, @Nullable Object second, String caller) {
    if (isInTurn()) {
      report(RealClock.numberOf(first), RealClock.numberOf(second), caller);
    }
  }

  private static void report(double first, double second, String caller) {
    Sentry sentry = Sentry.current();
    Sentry.Emulator emulator = sentry == null ? null : sentry.emulator();
    if (emulator != null) {
      emulator.comparing(first, second, caller);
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
  @SuppressWarnings("ReferenceEquality")
  public static Object referring(
      Object function,
      Class<?> type,
      MethodHandle called,
      int redirect,
      boolean seedsResult,
      Object[] captured,
      int rule,
      String call,
      String caller) {
    RedirectedCall redirected =
        redirect == CallTable.NONE
            ? null
            : new RedirectedCall(called, redirect, rule, call, caller);
    return Proxy.newProxyInstance(
        function.getClass().getClassLoader(),
        new Class<?>[] {type},
        (proxy, method, given) -> {
          Object[] arguments = given == null ? new Object[0] : given;
          if (method.getName().equals("equals") && method.getDeclaringClass() == Object.class) {
            return proxy == arguments[0];
          }
          if (Modifier.isAbstract(method.getModifiers())) {
            Object[] values = Arrays.copyOf(captured, captured.length + arguments.length);
            System.arraycopy(arguments, 0, values, captured.length, arguments.length);
            if (redirected != null && redirected.isAnswered()) {
              return redirected.inTurn(values);
            } else if (rule != CallTable.NONE) {
              calling(values, rule, call, caller);
            }
          }
          try {
            method.trySetAccessible();
            Object result = method.invoke(function, arguments);
            if (seedsResult && result != null) {
              seeded(result);
            }
            return result;
          } catch (InvocationTargetException thrown) {
            throw thrown.getTargetException();
          }
        });
  }
}
