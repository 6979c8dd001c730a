package dev.cascade.run;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * Ends a run at the first of some times at which it has shown enough. Its result is then that of a
 * run of this duration, except for the sample of requests, the checkpoints, and thresholds, which
 * are judged only at the planned end.
 *
 * @param times virtual times of ticks, ascending
 * @param isEnough tests the result so far, whose series are valid only during the call. It is
 *     called in this JVM wherever the run is, and again from the first time if that is repeated
 */
public record EarlyEnd(List<Duration> times, Predicate<RunResult> isEnough) {
  /** The run has its whole duration. */
  public static final EarlyEnd NEVER = new EarlyEnd(List.of(), any -> false);

  public EarlyEnd {
    times = List.copyOf(times);
  }
}
