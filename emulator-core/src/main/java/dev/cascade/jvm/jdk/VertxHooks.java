package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.ENTRY;

import dev.cascade.jvm.classes.Loaders;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.VertxFutures;
import dev.cascade.jvm.process.GuestThread;
import java.util.List;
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
      List<String> callers =
          GuestThread.current().stack().stream()
              .skip(1)
              .map(StackTraceElement::getClassName)
              .toList();
      if (!handsOn(callers)) {
        pass(error, callers.getFirst());
      }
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

  /**
   * Whether the implementation has asked for an error, perhaps through an adapter of the interface.
   * It then only gives the error to a callback or another future.
   */
  private static boolean handsOn(List<String> callers) {
    return callers.stream()
        .dropWhile(VertxFutures::isAdapter)
        .findFirst()
        .map(VertxFutures::contains)
        .orElse(true);
  }

  private static void pass(AssertionError error, String reader) {
    if (!VertxFutures.contains(reader)) {
      HandedErrors.pass(error, reader);
    }
  }
}
