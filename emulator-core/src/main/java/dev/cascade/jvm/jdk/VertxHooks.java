package dev.cascade.jvm.jdk;

import static dev.cascade.jvm.hook.Hook.At.ENTRY;

import dev.cascade.jvm.classes.Loaders;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.VertxFutures;
import dev.cascade.jvm.process.Causes;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Outside;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Follows failed assertions through the futures of Vert.x. Libraries use these too, so only the
 * program's own code collects one. What a library takes out counts as caught by it.
 */
public final class VertxHooks {
  /** A guess above the errors that are under way at once. */
  private static final int COLLECTED_MAX = 64;

  /** Each dependent future fails with the same object, also after a handler has had it. */
  private final Deque<AssertionError> collected = new ArrayDeque<>();

  @Hook(at = ENTRY)
  public static void vertxFutureFailed(@Nullable Object thrown) {
    if (uncollectedIn(thrown) != null) {
      FutureHooks.failed((Throwable) thrown);
    }
  }

  @Hook(at = ENTRY)
  public static void vertxFutureRead(@Nullable Object thrown) {
    AssertionError error = uncollectedIn(thrown);
    if (error != null) {
      GuestThread.current().stack().stream()
          .skip(1)
          .findFirst()
          .ifPresent(caller -> pass(error, caller.getClassName()));
    }
  }

  @Hook(at = ENTRY)
  public static void vertxCallback(@Nullable Object callback, @Nullable Object thrown) {
    AssertionError error = uncollectedIn(thrown);
    if (error != null && callback != null) {
      pass(error, Loaders.sourceNameOf(callback.getClass()));
    }
  }

  private static void pass(AssertionError error, String reader) {
    if (VertxFutures.contains(reader)) {
      return;
    }
    GuestJvm jvm = GuestJvm.current();
    GuestThread.current().reportCollected(error);
    if (Outside.get(() -> jvm.part(Loaders.class).path().isOwn(reader, jvm.launch().mainClass()))) {
      Deque<AssertionError> collected = jvm.part(VertxHooks.class).collected;
      if (collected.size() == COLLECTED_MAX) {
        collected.remove();
      }
      collected.add(error);
    } else {
      GuestThread.current().reportCaught(error, true);
    }
  }

  @SuppressWarnings("ReferenceEquality") // equals would run the program's code
  private static @Nullable AssertionError uncollectedIn(@Nullable Object thrown) {
    AssertionError error = Causes.innermost(thrown, AssertionError.class);
    return error == null
            || GuestJvm.current().part(VertxHooks.class).collected.stream()
                .anyMatch(one -> one == error)
        ? null
        : error;
  }
}
