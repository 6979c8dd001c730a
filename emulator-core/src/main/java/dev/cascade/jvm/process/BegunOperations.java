package dev.cascade.jvm.process;

import dev.cascade.engine.check.OperationLog;
import dev.cascade.history.Invocation;
import dev.cascade.history.RecordedOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The operations that one thread has begun. */
public final class BegunOperations {
  /** The newest open ones that are kept; a guess at the depth to which a driver nests them. */
  private static final int KEPT_MAX = 8;

  private final List<Invocation<?>> newest = new ArrayList<>();
  private @Nullable Throwable lastPlace;
  private long lastNanos;
  private long waits;

  BegunOperations() {}

  /** Notes and returns an invocation of the engine, whose stack an exception holds. */
  public <R> Invocation<R> add(Invocation<R> invocation, Throwable place) {
    newest.removeIf(one -> OperationLog.recordOf(one).ended() != null);
    if (newest.size() == KEPT_MAX) {
      newest.remove(0);
    }
    newest.add(invocation);
    lastNanos = OperationLog.recordOf(invocation).invoked().timeNanos();
    lastPlace = place;
    waits = 0;
    return invocation;
  }

  void countWait() {
    waits++;
  }

  /** When the last one began. */
  public long lastNanos() {
    return lastNanos;
  }

  /** Whether the thread has parked, slept or waited for a signal exactly once since then. */
  public boolean hasWaitedOnce() {
    return waits == 1;
  }

  /** Returns the stack that began the last one; null unless that is open. */
  public @Nullable Throwable placeOfLastOpen() {
    return isLastOpen() ? lastPlace : null;
  }

  @SuppressWarnings("ReferenceEquality") // each operation has one invocation
  public boolean isLast(Invocation<?> invocation) {
    return !newest.isEmpty() && newest.get(newest.size() - 1) == invocation;
  }

  public boolean hasAny() {
    return !newest.isEmpty();
  }

  public boolean isLastOpen() {
    return !newest.isEmpty()
        && OperationLog.recordOf(newest.get(newest.size() - 1)).ended() == null;
  }

  public Optional<RecordedOperation> latestOpen() {
    return newest.stream()
        .map(OperationLog::recordOf)
        .filter(one -> one.ended() == null)
        .reduce((earlier, later) -> later);
  }
}
