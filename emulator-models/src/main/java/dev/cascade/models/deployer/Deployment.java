package dev.cascade.models.deployer;

import java.time.Duration;
import java.util.List;

/** One deployment: its progress, and when it gives up. */
final class Deployment {
  /** Reaction to a call that failed, or that found no healthy instance yet. */
  enum Next {
    TRY_AGAIN,
    /** The call has failed as often as it may. */
    OUT_OF_TRIES,
    /** The next try would come after the end of the budget. */
    OUT_OF_BUDGET
  }

  private static final List<Step> STEPS = List.of(Step.values());

  final long number;
  final String cluster;
  final long startNanos;

  private final CallConfig calls;
  private final long deadlineNanos;
  private int done;
  private int failures;

  /** Node that runs the new instance; empty until one is chosen. */
  String node = "";

  Deployment(long number, String cluster, CallConfig calls, Duration budget, long nowNanos) {
    this.number = number;
    this.cluster = cluster;
    this.calls = calls;
    this.startNanos = nowNanos;
    this.deadlineNanos = nowNanos + budget.toNanos();
  }

  Step step() {
    return STEPS.get(done);
  }

  /** Time-out of a call that is made now. */
  Duration timeout(long nowNanos) {
    long leftNanos = Math.max(1, deadlineNanos - nowNanos);
    return Duration.ofNanos(Math.min(calls.timeout().toNanos(), leftNanos));
  }

  /** A call has succeeded; false if it was the last one. */
  boolean advance() {
    failures = 0;
    boolean isLast = done == STEPS.size() - 1;
    if (!isLast) {
      done++;
    }
    return !isLast;
  }

  /** A call has failed. */
  Next failed(long nowNanos) {
    failures++;
    return isLate(nowNanos)
        ? Next.OUT_OF_BUDGET
        : failures >= calls.tries() ? Next.OUT_OF_TRIES : Next.TRY_AGAIN;
  }

  /** Handles a response that shows no healthy instance yet. */
  Next notYet(long nowNanos) {
    failures = 0;
    return isLate(nowNanos) ? Next.OUT_OF_BUDGET : Next.TRY_AGAIN;
  }

  private boolean isLate(long nowNanos) {
    return nowNanos + calls.pause().toNanos() >= deadlineNanos;
  }
}
