package dev.cascade.models.load;

import dev.cascade.random.RandomStream;
import java.util.Arrays;

/** Firing times of a host's timers, which all repeat at the same interval. */
final class Ticks {
  private final long[] phases;
  private final long intervalNanos;
  private long roundNanos;
  private int next;

  private Ticks(long startNanos, long[] phases, long intervalNanos) {
    this.phases = phases;
    this.intervalNanos = intervalNanos;
    this.roundNanos = startNanos;
  }

  /**
   * Creates timers that first fire at random times within the spread, which is at most the
   * interval. With a spread of 0 they fire together.
   */
  static Ticks of(
      long startNanos, int timers, long intervalNanos, long spreadNanos, RandomStream random) {
    long[] phases = new long[timers];
    if (spreadNanos > 0) {
      Arrays.setAll(phases, timer -> random.nextLong(spreadNanos));
      Arrays.sort(phases);
    }
    return new Ticks(startNanos, phases, intervalNanos);
  }

  /** Returns the next firing time; {@link RateSchedule#NEVER} without timers. */
  long nextNanos() {
    return phases.length == 0 ? RateSchedule.NEVER : roundNanos + phases[next];
  }

  /** Consumes all ticks up to now, including missed ones, and returns their number. */
  int take(long nowNanos) {
    int due = 0;
    while (nextNanos() <= nowNanos) {
      due++;
      next++;
      if (next == phases.length) {
        next = 0;
        roundNanos += intervalNanos;
      }
    }
    return due;
  }
}
