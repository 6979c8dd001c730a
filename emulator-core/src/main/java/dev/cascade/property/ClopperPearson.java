package dev.cascade.property;

import org.apache.commons.statistics.distribution.BetaDistribution;

/**
 * The exact confidence interval of a proportion (Clopper and Pearson 1934): its coverage is never
 * below the nominal level, even for few runs, at the price of being wide.
 *
 * @param low the lower bound
 * @param high the upper bound
 */
public record ClopperPearson(double low, double high) {
  /**
   * The interval after some runs.
   *
   * @param hits the number of runs with the outcome
   * @param runs the number of runs, at least one
   * @param missLow the probability, at most, that the true proportion is below {@code low}
   * @param missHigh the probability, at most, that it is above {@code high}
   */
  public static ClopperPearson of(int hits, int runs, double missLow, double missHigh) {
    double low =
        hits == 0 || missLow == 0
            ? 0
            : BetaDistribution.of(hits, runs - hits + 1.0).inverseCumulativeProbability(missLow);
    double high =
        hits == runs || missHigh == 0
            ? 1
            : BetaDistribution.of(hits + 1.0, runs - hits).inverseSurvivalProbability(missHigh);
    return new ClopperPearson(low, high);
  }
}
