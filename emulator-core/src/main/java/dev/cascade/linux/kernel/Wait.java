package dev.cascade.linux.kernel;

import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A call that may block. The machine repeats its attempt until that gives a result.
 *
 * @param attempt returns {@link #GOES_ON} while it has none
 * @param onSignal null if no signal ends it
 */
public record Wait(
    LongSupplier attempt,
    long deadlineNanos,
    LongSupplier onTimeout,
    @Nullable LongSupplier onSignal) {
  public static final long NEVER = Long.MAX_VALUE;

  /** In place of a result: the call waits. */
  public static final long GOES_ON = Long.MIN_VALUE;

  /** In place of a result: the thread makes the call again, after its signal's handler. */
  static final long RESTARTS = GOES_ON + 1;

  /** In place of a result: the thread keeps its register, which may hold any of these values. */
  static final long NO_RESULT = GOES_ON + 2;

  Wait endingAt(long nanos) {
    return new Wait(attempt, nanos, onTimeout, onSignal);
  }

  /** A wait that neither time nor a signal ends. */
  public static Wait until(LongSupplier attempt) {
    return new Wait(attempt, NEVER, () -> GOES_ON, null);
  }

  /** A wait without a deadline. */
  public static Wait until(LongSupplier attempt, LongSupplier onSignal) {
    return new Wait(attempt, NEVER, () -> GOES_ON, onSignal);
  }
}
