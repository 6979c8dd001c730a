package dev.cascade.jvm.process;

import static dev.cascade.jvm.hook.Internals.UNSAFE;

import java.lang.reflect.InvocationTargetException;
import org.jspecify.annotations.Nullable;

/** Searches an exception's causes. It allocates nothing, and runs no code of the program. */
public final class Causes {
  /** The limit ends a cycle of causes. */
  private static final int DEPTH_MAX = 20;

  private static final long CAUSE = UNSAFE.objectFieldOffset(Throwable.class, "cause");
  private static final long TARGET =
      UNSAFE.objectFieldOffset(InvocationTargetException.class, "target");

  private Causes() {}

  /** Returns the deepest one of a type among an exception and its causes, or null. */
  @SuppressWarnings("ReferenceEquality") // an exception without a cause refers to itself
  public static <T extends Throwable> @Nullable T innermost(
      @Nullable Object thrown, Class<T> type) {
    T found = null;
    Object one = thrown;
    for (int i = 0; i < DEPTH_MAX && one instanceof Throwable; i++) {
      found = type.isInstance(one) ? type.cast(one) : found;
      Object cause =
          UNSAFE.getReference(one, one instanceof InvocationTargetException ? TARGET : CAUSE);
      one = cause == one ? null : cause;
    }
    return found;
  }
}
