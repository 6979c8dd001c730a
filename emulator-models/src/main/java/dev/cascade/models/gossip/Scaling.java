package dev.cascade.models.gossip;

import java.util.stream.IntStream;

/**
 * How memberlist adapts to the number of members, dead ones included until they are forgotten
 * (util.go and suspicion.go, v0.1.0 to v0.5).
 */
final class Scaling {
  private static final int PUSH_PULL_THRESHOLD = 32;
  private static final double NANOS_PER_SECOND = 1e9;
  private static final long NANOS_PER_MILLI = 1_000_000;

  /** Natural logarithms of small numbers: each confirmation of a suspicion asks for two. */
  private static final double[] LOGS =
      IntStream.range(0, 16).mapToDouble(StrictMath::log).toArray();

  private Scaling() {}

  private static double log(int number) {
    return number < LOGS.length ? LOGS[number] : StrictMath.log(number);
  }

  /** How often an agent sends each broadcast. */
  static int retransmitLimit(int multiplier, int members) {
    int digits = 0; // the logarithm of members + 1 to base 10, rounded up
    for (long power = 1; power < members + 1L; power *= 10) {
      digits++;
    }
    return multiplier * digits;
  }

  /** The minimum suspicion timeout. */
  static long suspicionNanos(int multiplier, int members, long probeIntervalNanos) {
    double scale = Math.max(1, StrictMath.log10(Math.max(1, members)));
    long thousandths = (long) (scale * 1000);
    return multiplier * thousandths * probeIntervalNanos / 1000;
  }

  /** Time between two exchanges of whole tables. */
  static long pushPullNanos(long intervalNanos, int members) {
    if (members <= PUSH_PULL_THRESHOLD) {
      return intervalNanos;
    }
    double doublings =
        (StrictMath.log(members) - StrictMath.log(PUSH_PULL_THRESHOLD)) / StrictMath.log(2);
    // The logarithm of a power of two may come out a hair above the whole number.
    long factor = (long) StrictMath.ceil(doublings - 1e-9) + 1;
    return factor * intervalNanos;
  }

  /**
   * The suspicion timeout: it falls from maximum to minimum with the logarithm of the
   * confirmations, and is rounded down to milliseconds.
   *
   * @param expected number of confirmations that give the minimum
   */
  static long suspicionNanos(int confirmations, int expected, long leastNanos, long mostNanos) {
    if (expected < 1) {
      return leastNanos;
    }
    double least = leastNanos / NANOS_PER_SECOND;
    double most = mostNanos / NANOS_PER_SECOND;
    double share = log(confirmations + 1) / log(expected + 1);
    long millis = (long) StrictMath.floor(1000 * (most - share * (most - least)));
    return Math.max(leastNanos, millis * NANOS_PER_MILLI);
  }
}
