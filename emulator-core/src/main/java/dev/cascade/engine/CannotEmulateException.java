package dev.cascade.engine;

import dev.cascade.mesh.RemoteException;
import org.jspecify.annotations.Nullable;

/**
 * A user's code cannot start, or has left the emulation. A search does not count that as a find.
 */
public final class CannotEmulateException extends IllegalStateException {
  public CannotEmulateException(RuntimeException cause) {
    super(
        cause.getClass() == IllegalStateException.class ? cause.getMessage() : cause.toString(),
        cause);
  }

  /** Whether it is the cause of a failure, in this JVM or in a worker's. */
  public static boolean caused(@Nullable RunFailure failure) {
    Throwable cause = failure == null ? null : failure.cause();
    return cause instanceof CannotEmulateException
        || (cause instanceof RemoteException remote && remote.isOf(CannotEmulateException.class));
  }
}
