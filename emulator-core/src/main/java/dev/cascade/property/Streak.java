package dev.cascade.property;

import org.jspecify.annotations.Nullable;

/**
 * The unbroken series of ticks that ends with the newest one.
 *
 * @param trueSince the first of the ticks in which the condition was true; null if the newest is
 *     not
 * @param notFalseSince the same for ticks that were true or had no data
 */
record Streak(@Nullable Long trueSince, @Nullable Long notFalseSince) {
  static final Streak NONE = new Streak(null, null);

  /** Returns the streak after one more tick. */
  Streak next(long timeNanos, Truth truth) {
    return new Streak(
        truth == Truth.TRUE ? since(trueSince, timeNanos) : null,
        truth == Truth.FALSE ? null : since(notFalseSince, timeNanos));
  }

  private static Long since(@Nullable Long since, long now) {
    return since == null ? (Long) now : since;
  }

  /** Whether the true ticks began at or before a time. */
  boolean isTrueFrom(long timeNanos) {
    return trueSince != null && trueSince <= timeNanos;
  }
}
