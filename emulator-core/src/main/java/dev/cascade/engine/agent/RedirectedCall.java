package dev.cascade.engine.agent;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Modifier;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One place in the code whose call a {@link Redirect} answers. */
public final class RedirectedCall {
  /** Treats a call that names a subclass of a future, lock, queue or pool as one of the JDK's. */
  static final Redirect INHERITED =
      Redirect.everywhere(
              "(?!(java|scala|org\\.apache\\.pekko)\\.).*",
              // Linking loads the types of a method, which a library may lack.
              "(?=\\w+\\(([IJ]|Ljava/[^;]+;)*\\)([VZIJ]|Ljava/))"
                  + "((get|join|take\\w*)\\(\\)Ljava/lang/Object|put\\w*\\(Ljava/lang/Object;\\)V"
                  + "|(get|poll\\w*|offer\\w*)\\(.*TimeUnit|acquire|await|try(Acquire|\\w*Lock)"
                  + "|(execute|submit|schedule\\w*|invoke(All|Any))\\(Ljava/(util|lang/Runnable)"
                  + "|getQueueLength|hasQueuedThreads|\\w+(Async|Timeout)\\(.*CompletableFuture;$)",
              (call, all) -> call.asInherited(all))
          .alsoInPlainProcesses();

  private static final Redirect UNCHANGED = Redirect.everywhere("", "", RedirectedCall::proceed);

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
  private @Nullable RedirectedCall inherited;

  RedirectedCall(MethodHandle original, int redirect, int rule, String call, String caller) {
    this.original = original.asFixedArity();
    this.redirect = redirect == CallTable.NONE ? UNCHANGED : CallTable.current().redirect(redirect);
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
      declarer = method().<Class<?>>map(MethodHandleInfo::getDeclaringClass).orElse(Void.class);
    }
    return type.equals(declarer);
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
            .treatment(
                caller.substring(0, caller.lastIndexOf('.')),
                owner.getName(),
                name + method.getMethodType().toMethodDescriptorString());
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
      QueueWorkers.noteUnanswered(this, values);
      return proceed(values);
    }
    return redirect.answer().to(this, values);
  }
}
