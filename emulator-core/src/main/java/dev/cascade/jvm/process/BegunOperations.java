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
  public static final int OPEN_MAX = 100_000;

  private final Set<Begun> open = new LinkedHashSet<>();

  private @Nullable Begun last;
  private @Nullable Throwable lastPlace;
  private @Nullable WaitTally tally;
  private long settledNanos;
  private long lastNanos;
  private long waits;
  private boolean hasEndedForOthers;

  /** One operation, as its process knows it. */
  public static final class Begun {
    public final GuestThread thread = GuestThread.current();

    /** The servers to which the process wrote right after its begin, each with its port. */
    public final Set<String> peers = new LinkedHashSet<>();

    private final Invocation<?> invocation;

    private Begun(Invocation<?> invocation) {
      this.invocation = invocation;
    }

    public RecordedOperation operation() {
      return OperationLog.recordOf(invocation);
    }

    public long timeNanos() {
      return operation().invoked().timeNanos();
    }

    public boolean isOpen() {
      return operation().ended() == null;
    }
  }

  BegunOperations(long startNanos) {
    lastNanos = startNanos;
  }

  /** Notes an invocation of the engine, whose stack an exception holds. */
  public Begun add(Invocation<?> invocation, Throwable place) {
    Begun begun = new Begun(invocation);
    if (open.size() < OPEN_MAX) {
      open.add(begun);
    }
    last = begun;
    lastNanos = begun.timeNanos();
    lastPlace = place;
    waits = 0;
    return begun;
  }

  /** Notes its outcome, and returns whether that is the first. */
  public boolean end(Begun begun) {
    return open.remove(begun);
  }

  /** Notes that the thread has reported an outcome, also of another thread's operation. */
  public void noteOutcome(Begun begun, long nowNanos) {
    lastNanos = nowNanos;
    hasEndedForOthers |= !begun.thread.operations().equals(this);
  }

  public boolean hasEndedForOthers() {
    return hasEndedForOthers;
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

  /** When the thread last began or ended an operation, or else when it started. */
  public long lastNanos() {
    return lastNanos;
  }

  /** Whether the thread has parked, slept or waited for a signal exactly once since then. */
  public boolean hasWaitedOnce() {
    return waits == 1;
  }

  /** Returns the stack that began an operation; null unless it is the last. */
  @SuppressWarnings("ReferenceEquality") // each operation has one object
  public @Nullable Throwable placeIfLast(Begun begun) {
    return begun == last ? lastPlace : null;
  }

  /** Returns the stack that began the last one; null unless that is open. */
  public @Nullable Throwable placeOfLastOpen() {
    return open.contains(last) ? lastPlace : null;
  }

  public boolean hasOpen() {
    return !open.isEmpty();
  }

  /** Whether the last one is open, or has ended only after a time. */
  public boolean isLastOpenAfter(long timeNanos) {
    if (last == null) {
      return false;
    }
    var end = last.operation().ended();
    return end == null || end.timeNanos() > timeNanos;
  }

  public Optional<Begun> latestOpen() {
    return open.stream().reduce((earlier, later) -> later);
  }
}
