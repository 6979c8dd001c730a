package dev.cascade.property;

import java.util.List;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * A mean and its confidence interval by Student's t, for measurements over seeds.
 *
 * @param mean the sample mean
 * @param low the lower bound; equal to the mean for a single measurement
 * @param high the upper bound
 */
public record MeanInterval(double mean, double low, double high) {
  /**
   * The interval of some measurements.
   *
   * @param values at least one
   * @param confidence 0 to 1
   */
  public static MeanInterval of(List<Double> values, double confidence) {
    int count = values.size();
    double mean = values.stream().mapToDouble(Double::doubleValue).sum() / count;
    if (count == 1) {
      return new MeanInterval(mean, mean, mean);
    }
    double squares =
        values.stream().mapToDouble(value -> (value - mean) * (value - mean)).sum() / (count - 1);
    double quantile = TDistribution.of(count - 1).inverseSurvivalProbability((1 - confidence) / 2);
    double off = quantile * Math.sqrt(squares / count);
    return new MeanInterval(mean, mean - off, mean + off);
  }

  /** Returns this interval clamped to the range 0 to 1. */
  public MeanInterval ofShares() {
    return new MeanInterval(mean, Math.max(0, low), Math.min(1, high));
  }
}
