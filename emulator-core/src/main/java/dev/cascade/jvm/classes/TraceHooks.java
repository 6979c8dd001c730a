package dev.cascade.jvm.classes;

import static dev.cascade.jvm.hook.Hook.At.AFTER;

import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.process.Stacks;
import java.util.List;

/** Programs print and send stack traces, so these must not show how the emulation runs them. */
public final class TraceHooks {

  private TraceHooks() {}

  @Hook(at = AFTER, of = "java/lang/StackTraceElement.of")
  public static Object withoutEmulation(Object trace) {
    return trace instanceof StackTraceElement[] frames
        ? Stacks.withoutEmulation(List.of(frames)).toArray(new StackTraceElement[0])
        : trace;
  }
}
