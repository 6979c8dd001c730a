package dev.cascade.jvm.classes;

import static dev.cascade.jvm.hook.Hook.At.AFTER;
import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.hook.JdkClasses;
import dev.cascade.jvm.process.IdentityHashes;
import dev.cascade.jvm.process.Stacks;
import dev.cascade.random.Hash64;
import java.lang.invoke.CallSite;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * Programs print and send stack traces and the names of classes, so these must not show how the
 * emulation runs them.
 */
public final class TraceHooks {

  private static final String LAMBDA = "$$Lambda";
  private static final long NAME = UNSAFE.objectFieldOffset(Class.class, "name");
  private static final long BODY =
      UNSAFE.objectFieldOffset(
          Internals.type("java/lang/invoke/AbstractValidatingLambdaMetafactory"), "implInfo");

  private TraceHooks() {}

  /** Real threads share the JDK's own lambdas, so only a program's view loses the address. */
  @Hook(
      at = AFTER,
      of = {"java/lang/Class.getName", "java/lang/Class.getSimpleName"})
  public static String withoutAddress(String name, Class<?> type) {
    int end =
        type.isHidden() && JdkClasses.contains(type.getModule()) ? name.lastIndexOf(LAMBDA) : -1;
    return end < 0 ? name : name.substring(0, end).concat(LAMBDA + "/0x0000000000000000");
  }

  /** Names the class of a program's lambda by its body, in place of its address. */
  @Hook(at = AFTER, of = "java/lang/invoke/InnerClassLambdaMetafactory.spinInnerClass")
  public static Class<?> named(Class<?> type, Object factory) {
    if (!JdkClasses.contains(type.getModule())) {
      String host = type.getName().substring(0, type.getName().lastIndexOf(LAMBDA));
      long number =
          Hash64.of(
              UNSAFE.getReference(factory, BODY) + " " + Arrays.toString(type.getInterfaces()));
      UNSAFE.putReference(
          type, NAME, (host + LAMBDA + "/0x" + HexFormat.of().toHexDigits(number)).intern());
    }
    return type;
  }

  /**
   * A lambda that captures nothing has one instance, which outlives a process with shared classes.
   */
  @Hook(at = AFTER, of = "java/lang/invoke/InnerClassLambdaMetafactory.buildCallSite")
  public static CallSite hashed(CallSite site) throws Throwable {
    Object only = site.type().parameterCount() == 0 ? site.getTarget().invoke() : null;
    if (only != null && !only.getClass().getModule().isNamed()) {
      IdentityHashes.stampWith(only, Hash64.of(only.getClass().getName()));
    }
    return site;
  }

  @Hook(at = AFTER, of = "java/lang/StackTraceElement.of")
  public static Object withoutEmulation(Object trace) {
    return trace instanceof StackTraceElement[] frames
        ? Stacks.withoutEmulation(List.of(frames)).toArray(new StackTraceElement[0])
        : trace;
  }
}
