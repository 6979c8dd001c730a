package dev.cascade.engine.agent;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.jspecify.annotations.Nullable;

/** One place in the code whose call a {@link Redirect} answers. */
public final class RedirectedCall {
  private final MethodHandle original;
  private final Redirect redirect;
  private final int rule;
  private final String call;
  private final String name;
  private final String caller;
  private final boolean needsWholeJvm;

  // Made on first use; threads may race, and make equal ones.
  private @Nullable MethodHandle spread;
  private @Nullable MethodHandle alternative;
  private @Nullable Class<?> declarer;

  RedirectedCall(MethodHandle original, int redirect, int rule, String call, String caller) {
    this.original = original.asFixedArity();
    this.redirect = CallTable.current().redirect(redirect);
    this.rule = rule;
    this.call = call;
    this.name = call.substring(call.lastIndexOf('.') + 1);
    this.caller = caller;
    this.needsWholeJvm = this.redirect.needsWholeJvm() || Origins.isRuntime(caller);
  }

  /** Finds a method that does the work of the called one. */
  public interface Finder {
    /** The type is that of the call, with its receiver as the first parameter. */
    MethodHandle find(String name, MethodType type) throws ReflectiveOperationException;
  }

  /** The class and method that make the call. */
  public String caller() {
    return caller;
  }

  /** The name of the called method. */
  public String name() {
    return name;
  }

  /** Whether the called method is a public one of this class, whichever type the call names. */
  public boolean isDeclaredBy(Class<?> type) {
    if (declarer == null) {
      try {
        declarer = MethodHandles.publicLookup().revealDirect(original).getDeclaringClass();
      } catch (IllegalArgumentException notPublic) {
        declarer = Void.class;
      }
    }
    return type.equals(declarer);
  }

  /** Makes the call, unless a {@link RealCall} forbids it. */
  public Object proceed(Object[] values) throws Throwable {
    if (rule != CallTable.NONE) {
      Hooks.calling(values, rule, call, caller);
    }
    MethodHandle target = spread;
    if (target == null) {
      target = spreading(original);
      spread = target;
    }
    return (Object) target.invokeExact(values);
  }

  /** Calls another method, which must be the same each time. */
  public Object instead(Finder finder, Object[] values) throws Throwable {
    MethodHandle target = alternative;
    if (target == null) {
      target = spreading(finder.find(name, original.type()));
      alternative = target;
    }
    return (Object) target.invokeExact(values);
  }

  private static MethodHandle spreading(MethodHandle method) {
    return method
        .asType(method.type().generic())
        .asSpreader(Object[].class, method.type().parameterCount());
  }

  /** Whether the emulation answers the call on this thread. */
  boolean isAnswered() {
    Sentry sentry = Sentry.current();
    Sentry.Emulator emulator = sentry == null ? null : sentry.emulator();
    return emulator != null && emulator.isInTurn() && (emulator.isWholeJvm() || !needsWholeJvm);
  }

  @Nullable Object inTurn(Object[] values) throws Throwable {
    if (!isAnswered()) {
      return proceed(values);
    }
    return redirect.answer().to(this, values);
  }
}
