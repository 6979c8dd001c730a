package dev.cascade.engine.agent;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Modifier;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One place in the code whose call a {@link Redirect} answers. */
final class RedirectedCall {
  /** Treats a call that names a subclass of a future, lock, queue or pool as one of the JDK's. */
  static final Redirect INHERITED =
      Redirect.of(
          "(?!(java|scala|org\\.apache\\.pekko)\\.).*",
          // Linking loads the types of a method, which a library may lack.
          "(?=\\w+\\(([IJ]|Ljava/[^;]+;)*\\)([VZIJ]|Ljava/))"
              + "((get|join|take\\w*)\\(\\)Ljava/lang/Object|put\\w*\\(Ljava/lang/Object;\\)V"
              + "|(get|poll\\w*|offer\\w*)\\(.*TimeUnit|acquire|await|try(Acquire|\\w*Lock)"
              + "|(execute|submit|schedule\\w*|invoke(All|Any))\\(Ljava/(util|lang/Runnable)"
              + "|getQueueLength|hasQueuedThreads|\\w+(Async|Timeout)\\(.*CompletableFuture;$)",
          (call, all) -> call.asInherited(all));

  private static final Redirect UNCHANGED = Redirect.of("", "", RedirectedCall::proceed);

  private final MethodHandle original;
  private final Redirect redirect;
  private final int rule;
  private final String call;
  private final String name;
  private final String caller;

  // Made on first use; threads may race, and make equal ones.
  private @Nullable MethodHandle spread;
  private @Nullable MethodHandle alternative;
  private @Nullable RedirectedCall inherited;

  RedirectedCall(MethodHandle original, int redirect, int rule, String call, String caller) {
    this.original = original.asFixedArity();
    this.redirect = redirect == CallTable.NONE ? UNCHANGED : CallTable.current().redirect(redirect);
    this.rule = rule;
    this.call = call;
    this.name = call.substring(call.lastIndexOf('.') + 1);
    this.caller = caller;
  }

  /** Finds a method that does the work of the called one. */
  interface Finder {
    /** The type is that of the call, with its receiver as the first parameter. */
    MethodHandle find(String name, MethodType type) throws ReflectiveOperationException;
  }

  /** The class and method that make the call. */
  String caller() {
    return caller;
  }

  private Optional<MethodHandleInfo> method() {
    try {
      return Optional.of(MethodHandles.publicLookup().revealDirect(original));
    } catch (IllegalArgumentException notPublic) {
      return Optional.empty();
    }
  }

  private @Nullable Object asInherited(Object[] values) throws Throwable {
    RedirectedCall target = inherited;
    if (target == null) {
      target =
          method()
              .filter(method -> method.getDeclaringClass().getName().startsWith("java.util."))
              .map(this::naming)
              .orElse(this);
      inherited = target;
    }
    return equals(target) ? proceed(values) : target.inTurn(values);
  }

  private RedirectedCall naming(MethodHandleInfo method) {
    Class<?> owner = method.getDeclaringClass();
    CallTable.Treatment treatment =
        CallTable.current()
            .treatment(owner.getName(), name + method.getMethodType().toMethodDescriptorString());
    return new RedirectedCall(
        Modifier.isStatic(method.getModifiers())
            ? original
            : original.asType(original.type().changeParameterType(0, owner)),
        treatment.redirect(),
        treatment.rule(),
        call,
        caller);
  }

  /** Makes the call, unless a {@link RealCall} forbids it. */
  Object proceed(Object[] values) throws Throwable {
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
  Object instead(Finder finder, Object[] values) throws Throwable {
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
    return emulator != null && emulator.isInTurn();
  }

  @Nullable Object inTurn(Object[] values) throws Throwable {
    return isAnswered() ? redirect.answer().to(this, values) : proceed(values);
  }
}
