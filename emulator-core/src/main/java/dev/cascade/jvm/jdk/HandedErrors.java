package dev.cascade.jvm.jdk;

import dev.cascade.jvm.classes.Loaders;
import dev.cascade.jvm.process.Causes;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Outside;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Follows failed assertions through futures that libraries use too, so that only the program's own
 * code collects one. What a library takes out counts as caught by it.
 */
public final class HandedErrors {
  /** A guess above the errors that are under way at once. */
  private static final int COLLECTED_MAX = 64;

  /** Each dependent future fails with the same object, also after a handler has had it. */
  private final Deque<AssertionError> collected = new ArrayDeque<>();

  /** Notes that a future has failed. */
  static void keep(@Nullable Object thrown) {
    if (uncollectedIn(thrown) != null) {
      FutureHooks.failed((Throwable) thrown);
    }
  }

  /** Notes that the code of a class has taken an error out. */
  static void pass(AssertionError error, String reader) {
    GuestJvm jvm = GuestJvm.current();
    if (Outside.get(() -> jvm.part(Loaders.class).path().isOwn(reader, jvm.launch().mainClass()))) {
      collect(error);
    } else {
      GuestThread.current().reportCollected(error);
      GuestThread.current().reportCaught(error, true);
    }
  }

  static void collect(AssertionError error) {
    GuestThread.current().reportCollected(error);
    Deque<AssertionError> collected = ofProcess();
    if (collected.size() == COLLECTED_MAX) {
      collected.remove();
    }
    collected.add(error);
  }

  /** Lets a collected error count anew, as its reader has declined it or thrown it again. */
  @SuppressWarnings("ReferenceEquality") // equals would run the program's code
  static void forget(AssertionError error) {
    ofProcess().removeIf(one -> one == error);
  }

  @SuppressWarnings("ReferenceEquality") // equals would run the program's code
  static @Nullable AssertionError uncollectedIn(@Nullable Object thrown) {
    AssertionError error = Causes.innermost(thrown, AssertionError.class);
    return error == null || ofProcess().stream().anyMatch(one -> one == error) ? null : error;
  }

  private static Deque<AssertionError> ofProcess() {
    return GuestJvm.current().part(HandedErrors.class).collected;
  }
}
