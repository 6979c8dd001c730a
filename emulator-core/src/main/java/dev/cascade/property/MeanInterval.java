package dev.cascade.property;

import java.util.List;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * A mean over seeds with its 95 % confidence interval, by Student's t: it assumes normally
 * distributed values.
 *
 * @param mean the sample mean
 * @param low the lower bound, at least 0 if no value is negative; the mean for a single value
 * @param high the upper bound
 * @param runs the number of values
 */
public record MeanInterval(double mean, double low, double high, int runs) {
  /** The confidence of the interval. */
  public static final double CONFIDENCE = 0.95;

  /** The interval of at least one value. */
  public static MeanInterval of(List<Double> values) {
    int count = values.size();
    double mean = values.stream().mapToDouble(Double::doubleValue).sum() / count;
    if (count == 1) {
      return new MeanInterval(mean, mean, mean, 1);
    }
    double variance =
        values.stream().mapToDouble(value -> (value - mean) * (value - mean)).sum() / (count - 1);
    double quantile = TDistribution.of(count - 1).inverseSurvivalProbability((1 - CONFIDENCE) / 2);
    double half = quantile * Math.sqrt(variance / count);
    boolean hasNegative = values.stream().anyMatch(value -> value < 0);
    return new MeanInterval(
        mean, hasNegative ? mean - half : Math.max(0, mean - half), mean + half, count);
  }

  /** Returns this interval clamped to the range 0 to 1. */
  public MeanInterval ofShares() {
    return new MeanInterval(mean, Math.max(0, low), Math.min(1, high), runs);
  }
}
