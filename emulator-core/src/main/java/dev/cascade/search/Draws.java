package dev.cascade.search;

import dev.cascade.random.RandomStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

/** Draws that several strategies make. */
final class Draws {
  private Draws() {}

  /**
   * A time of two digits: mostly within a factor of 40 below a limit, else up to 400 times less.
   * The system's timeouts are unknown, so it is uniform in its logarithm.
   */
  static long time(RandomStream random, long mostNanos, double chanceOfShort) {
    double divisor =
        random.chance(chanceOfShort)
            ? 40 * StrictMath.pow(400, random.nextDouble())
            : StrictMath.pow(40, random.nextDouble());
    return twoDigits((long) (mostNanos / divisor));
  }

  static long twoDigits(long nanos) {
    return Math.max(
        1, BigDecimal.valueOf(nanos).round(new MathContext(2, RoundingMode.DOWN)).longValue());
  }

  /** This many elements, in a random order. */
  static <T> List<T> some(RandomStream random, List<T> all, int count) {
    List<T> shuffled = new ArrayList<>(all);
    random.shuffle(shuffled);
    return shuffled.subList(0, count);
  }

  /** Draws a subset of at least one element. */
  static <T> List<T> some(RandomStream random, List<T> all) {
    return some(random, all, 1 + random.nextInt(all.size()));
  }
}
