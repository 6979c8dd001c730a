package dev.cascade.jvm.process;

import dev.cascade.engine.check.OperationLog;
import dev.cascade.history.Invocation;
import dev.cascade.history.RecordedOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The operations that one thread has begun. */
public final class BegunOperations {
  /** The newest open ones that are kept; a guess at the depth to which a driver nests them. */
  private static final int KEPT_MAX = 8;

  private final List<Invocation<?>> newest = new ArrayList<>();
  private long lastNanos;
  private long waits;

  BegunOperations() {}

  /** Notes and returns an invocation of the engine. */
  public <R> Invocation<R> add(Invocation<R> invocation) {
    newest.removeIf(one -> OperationLog.recordOf(one).ended() != null);
    if (newest.size() == KEPT_MAX) {
      newest.remove(0);
    }
    newest.add(invocation);
    lastNanos = OperationLog.recordOf(invocation).invoked().timeNanos();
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
