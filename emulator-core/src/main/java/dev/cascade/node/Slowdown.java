package dev.cascade.node;

import java.time.Duration;

/**
 * The effect of {@code slow} faults on the work for one request.
 *
 * @param factor multiplies each of its costs; 1 or more
 * @param extraNanos time without CPU that it takes once, in addition
 */
public record Slowdown(double factor, long extraNanos) {
  /** The work takes its usual time. */
  public static final Slowdown NONE = new Slowdown(1, 0);

  /** Longer than any run, and short enough for sums of many costs. */
  private static final long MAX_NANOS = Duration.ofDays(365).toNanos();

  /** Returns the effect of both: factors multiply, and extra times add up. */
  public Slowdown and(Slowdown other) {
    return new Slowdown(factor * other.factor, Math.min(MAX_NANOS, extraNanos + other.extraNanos));
  }

  /** Multiplies a time in nanoseconds by the factor. */
  public long stretch(long nanos) {
    return factor == 1 ? nanos : Math.max(nanos, Math.min(MAX_NANOS, Math.round(factor * nanos)));
  }

  /** Multiplies a cost's CPU and hold time by the factor. */
  public Cost stretch(Cost cost) {
    return factor == 1
        ? cost
        : new Cost(stretch(cost.workNanos()), stretch(cost.holdNanos()), cost.diskNanos());
  }

  /** Returns a request's first cost: multiplied by the factor, and with the extra time. */
  public Cost first(Cost cost) {
    return extraNanos == 0 ? stretch(cost) : stretch(cost).plus(new Cost(0, extraNanos));
  }
}
