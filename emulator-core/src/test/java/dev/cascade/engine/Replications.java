package dev.cascade.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * A confidence interval for a mean, from independently seeded runs of one world. Uses Student's t
 * with an error probability of one in 10,000.
 */
record Replications(double mean, double halfWidth) {
  /** Enough that Student's quantile, 4.9, is not far above the normal law's 3.9. */
  static final int COUNT = 20;

  private static final double ERROR = 1e-4;

  /** A wider interval would accept too many wrong values to be useful. */
  private static final double WIDEST_SHARE = 0.2;

  /** The runs, in the order of their seeds, on as many cores as there are. */
  static <T> List<T> run(LongFunction<T> ofSeed) {
    return LongStream.rangeClosed(1, COUNT).parallel().mapToObj(ofSeed).toList();
  }

  /** Computes the interval from one value per run. */
  static <T> Replications of(List<T> runs, ToDoubleFunction<T> number) {
    double[] numbers = runs.stream().mapToDouble(number).toArray();
    double mean = Arrays.stream(numbers).average().orElseThrow();
    double squares = Arrays.stream(numbers).map(x -> (x - mean) * (x - mean)).sum();
    double quantile = TDistribution.of(numbers.length - 1.0).inverseSurvivalProbability(ERROR / 2);
    return new Replications(
        mean, quantile * Math.sqrt(squares / (numbers.length - 1) / numbers.length));
  }

  /**
   * Pools several systems, each given as per-run ratios of measured to exact value, so that 1 is
   * expected. The pooled interval (Welch-Satterthwaite) is far narrower than any single one and
   * exposes a shared bias.
   */
  static Replications pooled(List<double[]> systems) {
    double mean = 0;
    double variance = 0;
    double squaredOverFreedom = 0;
    for (double[] runs : systems) {
      double own = Arrays.stream(runs).average().orElseThrow();
      double squares = Arrays.stream(runs).map(x -> (x - own) * (x - own)).sum();
      double share = squares / (runs.length - 1) / runs.length / systems.size() / systems.size();
      mean += own / systems.size();
      variance += share;
      squaredOverFreedom += share * share / (runs.length - 1);
    }
    double freedom = variance * variance / squaredOverFreedom;
    double quantile = TDistribution.of(freedom).inverseSurvivalProbability(ERROR / 2);
    return new Replications(mean, quantile * Math.sqrt(variance));
  }

  void assertMean(double exact) {
    assertThat(halfWidth)
        .as("half width, which is inconclusive if it is too large for %s", exact)
        .isLessThan(WIDEST_SHARE * exact);
    assertThat(mean).isBetween(exact - halfWidth, exact + halfWidth);
  }
}
