package dev.cascade.models.validation;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;

/** The kinds of figures, and how near the mean of a prediction has to come to the real mean. */
enum Aim {
  /** The share of requests that failed: within 3 points. */
  FAILED("failed, %", 100, 0.03),

  /** The median duration: within 20 ms, which the real clients and servers add to their work. */
  P50("p50, ms", 1000, 0.02),

  /** The 99th percentile. It rests on a few requests, so it has no aim, but it can mislead. */
  P99("p99, ms", 1000, Double.POSITIVE_INFINITY),

  /** The time from the fault to the last bad request: within the scatter of the real runs. */
  RECOVERY("recovery, s", 1, 0),

  /** The number of elections. */
  ELECTIONS("elections", 1, 0);

  /** A figure within this share of the real one meets its aim in any case. */
  private static final double TOLERANCE = 0.15;

  final String heading;
  private final double scale;
  private final double allowed;

  Aim(String heading, double scale, double allowed) {
    this.heading = heading;
    this.scale = scale;
    this.allowed = allowed;
  }

  static Aim of(String figure) {
    return valueOf(figure.substring(figure.lastIndexOf('_') + 1).toUpperCase(Locale.ROOT));
  }

  String figureOf(String load) {
    return load + "_" + name().toLowerCase(Locale.ROOT);
  }

  boolean isMet(List<Double> real, List<Double> predicted) {
    DoubleSummaryStatistics runs = statistics(real);
    double scatter = this == RECOVERY ? runs.getMax() - runs.getMin() : 0;
    double limit = Math.max(Math.max(allowed, scatter), TOLERANCE * runs.getAverage());
    return Math.abs(mean(predicted) - runs.getAverage()) <= limit;
  }

  /**
   * Whether the prediction tells another story: it is off by a factor, and by an amount that
   * matters. The factor is 2, or 3 for durations, which grow steeply near saturation.
   */
  boolean misleads(List<Double> real, List<Double> predicted) {
    double low = Math.min(mean(real), mean(predicted));
    double high = Math.max(mean(real), mean(predicted));
    return switch (this) {
      case FAILED -> high > 2 * low && high - low > 0.01;
      case P50, P99 -> high > 3 * low && high - low > 0.1;
      case RECOVERY -> high > 2 * low && high - low > 5;
      case ELECTIONS -> high > 2 * low && high - low > 0.5;
    };
  }

  String text(List<Double> values) {
    double value = scale * mean(values);
    boolean isFine = this == FAILED || (scale == 1 && value < 10);
    return String.format(Locale.ROOT, isFine && value > 0 ? "%.1f" : "%.0f", value);
  }

  private static double mean(List<Double> values) {
    return values.isEmpty() ? Double.NaN : statistics(values).getAverage();
  }

  static DoubleSummaryStatistics statistics(List<Double> values) {
    return values.stream().mapToDouble(Double::doubleValue).summaryStatistics();
  }
}
