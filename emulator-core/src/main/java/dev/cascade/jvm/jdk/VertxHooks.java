package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.ENTRY;

import dev.cascade.jvm.classes.Loaders;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.VertxFutures;
import dev.cascade.jvm.process.GuestThread;
import org.jspecify.annotations.Nullable;

/** Follows failed assertions through the futures of Vert.x. */
public final class VertxHooks {
  private VertxHooks() {}

  @Hook(at = ENTRY)
  public static void vertxFutureFailed(@Nullable Object thrown) {
    HandedErrors.keep(thrown);
  }

  @Hook(at = ENTRY)
  public static void vertxFutureRead(@Nullable Object thrown) {
    AssertionError error = HandedErrors.uncollectedIn(thrown);
    if (error != null) {
      GuestThread.current().stack().stream()
          .skip(1)
          .findFirst()
          .filter(caller -> !handsOn(caller))
          .ifPresent(caller -> pass(error, caller.getClassName()));
    }
  }

  @Hook(at = ENTRY)
  public static void vertxCallback(@Nullable Object callback, @Nullable Object thrown) {
    AssertionError error = HandedErrors.uncollectedIn(thrown);
    if (error != null && callback != null) {
      String reader = Loaders.sourceNameOf(callback.getClass());
      if (!VertxFutures.isAdapter(reader)) {
        pass(error, reader);
      }
    }
  }

  /** The interface's lambdas read an error only to give it to a callback or another future. */
  private static boolean handsOn(StackTraceElement caller) {
    return VertxFutures.isAdapter(caller.getClassName())
        && caller.getMethodName().startsWith("lambda$");
  }

  private static void pass(AssertionError error, String reader) {
    if (!VertxFutures.contains(reader)) {
      HandedErrors.pass(error, reader);
    }
  }
}
