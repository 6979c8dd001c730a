package dev.cascade.testkit;

import org.apache.commons.numbers.gamma.LogBeta;
import org.apache.commons.statistics.distribution.BetaDistribution;

/**
 * A sequential test of whether the true rate is above or below a threshold, using as few runs as
 * needed. Checking after every run does not raise the error rate above the stated level.
 *
 * <p>For each side it computes a likelihood ratio: the mean likelihood of the observations over all
 * rates on that side, against their likelihood at the threshold. If the true rate is on the other
 * side, the ratio exceeds 1/α with probability at most α, however many runs are made (Ville 1939;
 * Robbins 1970).
 */
final class SequentialTest {
  /** The decision so far. */
  enum Side {
    AT_LEAST,
    BELOW,
    UNDECIDED
  }

  private final double rate;
  private final double error;
  private int hits;
  private int misses;

  /**
   * A test of a rate.
   *
   * @param rate above 0 and below 1
   * @param confidence the required confidence, 0.5 or more and below 1
   */
  SequentialTest(double rate, double confidence) {
    if (!(rate > 0 && rate < 1)) {
      throw new IllegalArgumentException(
          "The rate ("
              + rate
              + ") must lie between 0 and 1; no number of runs can prove a rate of exactly 0 or"
              + " 1.");
    }
    if (!(confidence >= 0.5 && confidence < 1)) {
      throw new IllegalArgumentException(
          "The confidence (" + confidence + ") must be at least 0.5 and below 1. Maybe 0.99?");
    }
    this.rate = rate;
    this.error = 1 - confidence;
  }

  void add(boolean hit) {
    if (hit) {
      hits++;
    } else {
      misses++;
    }
  }

  int runs() {
    return hits + misses;
  }

  int hits() {
    return hits;
  }

  Side side() {
    double needed = -Math.log(error);
    double all =
        LogBeta.value(hits + 1.0, misses + 1.0)
            - hits * Math.log(rate)
            - misses * Math.log1p(-rate);
    if (all - Math.min(Math.log1p(-rate), Math.log(rate)) < needed) {
      return Side.UNDECIDED; // no probability exceeds 1, and those below are costly
    }
    BetaDistribution likely = BetaDistribution.of(hits + 1.0, misses + 1.0);
    if (all + Math.log(likely.survivalProbability(rate)) - Math.log1p(-rate) >= needed) {
      return Side.AT_LEAST;
    }
    if (all + Math.log(likely.cumulativeProbability(rate)) - Math.log(rate) >= needed) {
      return Side.BELOW;
    }
    return Side.UNDECIDED;
  }
}
