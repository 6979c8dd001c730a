package dev.cascade.jvm.process;

import dev.cascade.engine.check.OperationLog;
import dev.cascade.history.Invocation;
import dev.cascade.history.RecordedOperation;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The operations that one thread has begun. Change them outside the emulation. */
public final class BegunOperations {
  /** Further open ones are not judged; a guess far above any driver's window. */
  private static final int OPEN_MAX = 100_000;

  private final Set<Invocation<?>> open = new LinkedHashSet<>();

  private @Nullable Invocation<?> last;
  private @Nullable Throwable lastPlace;
  private @Nullable WaitTally tally;
  private long settledNanos;
  private long lastNanos;
  private long waits;

  BegunOperations() {}

  /** Notes and returns an invocation of the engine, whose stack an exception holds. */
  public <R> Invocation<R> add(Invocation<R> invocation, Throwable place) {
    if (open.size() < OPEN_MAX) {
      open.add(invocation);
    }
    last = invocation;
    lastNanos = OperationLog.recordOf(invocation).invoked().timeNanos();
    lastPlace = place;
    waits = 0;
    return invocation;
  }

  /** Notes its outcome, and returns whether that is the first. */
  public boolean end(Invocation<?> invocation) {
    return open.remove(invocation);
  }

  void countWait() {
    waits++;
  }

  /** Notes that none is open from now on, to count when the thread's present wait ends. */
  public void settleDuringWait(WaitTally ofPlace, long nowNanos) {
    tally = ofPlace;
    settledNanos = nowNanos;
  }

  void endWait(long nowNanos) {
    if (tally != null) {
      tally.add(nowNanos - settledNanos);
      tally = null;
    }
  }

  /** When the last one began. */
  public long lastNanos() {
    return lastNanos;
  }

  /** Whether the thread has parked, slept or waited for a signal exactly once since then. */
  public boolean hasWaitedOnce() {
    return waits == 1;
  }

  /** Returns the stack that began an operation; null unless it is the last. */
  @SuppressWarnings("ReferenceEquality") // each operation has one invocation
  public @Nullable Throwable placeIfLast(Invocation<?> invocation) {
    return invocation == last ? lastPlace : null;
  }

  /** Returns the stack that began the last one; null unless that is open. */
  public @Nullable Throwable placeOfLastOpen() {
    return open.contains(last) ? lastPlace : null;
  }

  public boolean hasAny() {
    return last != null;
  }

  public boolean hasOpen() {
    return !open.isEmpty();
  }

  /** Whether the last one is open, or has ended only after a time. */
  public boolean isLastOpenAfter(long timeNanos) {
    if (last == null) {
      return false;
    }
    var end = OperationLog.recordOf(last).ended();
    return end == null || end.timeNanos() > timeNanos;
  }

  public Optional<RecordedOperation> latestOpen() {
    return open.stream().reduce((earlier, later) -> later).map(OperationLog::recordOf);
  }
}
