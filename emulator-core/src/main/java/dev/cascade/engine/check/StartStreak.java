package dev.cascade.engine.check;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;

/** The failed starts of one program, and the time from which others can expect no more of it. */
public final class StartStreak {
  /** Equal failures that show a wrong setting; a guess. Each further one costs a start. */
  static final int LENGTH = 3;

  /**
   * A program without a sign of readiness has started, and is no job, once it has run this long; a
   * guess above the 30 s for which pools and drivers try to connect.
   */
  private static final long TRIAL_NANOS = 60_000_000_000L;

  private static final long NEVER = Long.MAX_VALUE;

  /** The times at which the last starts began that have failed alike. */
  private final Deque<Long> begins = new ArrayDeque<>();

  private String way = "";
  private Supplier<String> cause = () -> "";
  private long beginNanos;
  private long provenNanos = NEVER;
  private long steadyNanos = NEVER;

  /** Notes that it waits for other programs or the run's end, so it changes nothing by itself. */
  public void heldBack() {
    steadyNanos = 0;
  }

  /** Notes that a start is planned or under way. */
  public void coming() {
    steadyNanos = NEVER;
  }

  void began(long nowNanos) {
    beginNanos = nowNanos;
    ended(nowNanos);
  }

  /** Notes that it has given its sign of readiness, or has ended for good. */
  public void succeeded(long steadyFromNanos) {
    provenNanos = 0;
    steadyNanos = steadyFromNanos;
  }

  /** Notes that it counts as ready only because it has run for a while. */
  public void presumedReady(long steadyFromNanos, boolean mayBeJob) {
    provenNanos = Math.min(provenNanos, beginNanos + TRIAL_NANOS);
    steadyNanos = Math.max(steadyFromNanos, mayBeJob ? beginNanos + TRIAL_NANOS : 0);
  }

  /** Notes an exit with an error. Its last words are compared without numbers and times. */
  public void failed(long nowNanos, int status, String words, Supplier<String> description) {
    ended(nowNanos);
    String kind = status + " " + RecentErrors.withoutNumbers(words);
    if (!kind.equals(way)) {
      begins.clear();
    } else if (begins.size() == LENGTH) {
      begins.remove();
    }
    begins.add(beginNanos);
    way = kind;
    cause = description;
  }

  private void ended(long nowNanos) {
    provenNanos = provenNanos <= nowNanos ? provenNanos : NEVER;
    coming();
  }

  boolean isComplete(long nowNanos) {
    return begins.size() == LENGTH && nowNanos < provenNanos;
  }

  /** The begin of the first start of a complete streak. */
  long fromNanos() {
    return begins.element();
  }

  /** The time from which it is as ready as it will get; the largest long if that is unknown. */
  long steadyNanos() {
    return steadyNanos;
  }

  String way() {
    return way;
  }

  String cause() {
    return cause.get();
  }
}
