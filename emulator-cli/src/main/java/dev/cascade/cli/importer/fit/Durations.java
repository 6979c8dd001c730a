package dev.cascade.cli.importer.fit;

import dev.cascade.cli.importer.draft.Keys;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Writes a sample of durations as the simplest distribution that fits, with the sample's mean. */
final class Durations {
  /** The mean distance between fitted and measured quantiles may be this share of the mean. */
  private static final double TOLERANCE = 0.08;

  private static final int MAX_PARTS = 4;

  /** A part of a mixture needs this many observations. */
  private static final int MIN_PART = 5;

  /** A larger sample is reduced to the means of this many equal ranges. */
  private static final int MAX_POINTS = 500;

  private static final double Z99 = 2.326;
  private static final double Z_MILLION = 4.753;

  /** Keeps the p99 within the 200 medians that a scenario accepts. */
  private static final double MAX_SIGMA = 2.2;

  /**
   * A lognormal distribution for a range of the sorted sample.
   *
   * @param error the sum of the distances between its quantiles and the sample's
   */
  private record Part(int from, int to, double mean, double sigma, double error) {}

  /**
   * A distribution in the syntax of a scenario.
   *
   * @param mostMicros one draw in a million is longer
   */
  record Fitted(Object value, double mostMicros) {}

  private Durations() {}

  /**
   * Fits a sample of microseconds.
   *
   * @param scaleMicros errors are judged against this duration if it exceeds the sample's mean
   */
  static Fitted fit(double[] micros, double scaleMicros) {
    double[] sorted = reduced(micros);
    double mean = mean(sorted);
    double allowed = TOLERANCE * Math.max(mean, scaleMicros);
    if (sorted.length < MIN_PART
        || mean(Arrays.stream(sorted).map(x -> Math.abs(x - mean)).toArray()) <= allowed / 2) {
      return new Fitted(text(mean), mean);
    }
    // A sample differs from its own distribution by about this much.
    double noise = 0;
    for (int i = 1; i < sorted.length; i++) {
      double p = (double) i / sorted.length;
      noise += (sorted[i] - sorted[i - 1]) * Math.sqrt(p * (1 - p) / micros.length) / 2;
    }
    List<Part> parts = new ArrayList<>(List.of(part(sorted, 0, sorted.length)));
    while (parts.size() < MAX_PARTS
        && parts.stream().mapToDouble(Part::error).sum()
            > Math.max(allowed, noise) * sorted.length) {
      if (!split(parts, sorted)) {
        break;
      }
    }
    double most =
        parts.stream()
            .mapToDouble(p -> p.mean() * StrictMath.exp(p.sigma() * (Z_MILLION - p.sigma() / 2)))
            .max()
            .orElseThrow();
    if (parts.size() == 1) {
      return new Fitted(value(parts.get(0), 0), most);
    }
    List<Object> written = new ArrayList<>();
    for (Part part : parts) {
      double weight = 100.0 * (part.to() - part.from()) / sorted.length;
      written.add(Keys.map("weight", number(rounded(weight, 2)), "of", value(part, allowed / 2)));
    }
    return new Fitted(Keys.map("distribution", "mixture", "parts", written), most);
  }

  /** Makes the split that removes most error; returns false if none removes any. */
  private static boolean split(List<Part> parts, double[] sorted) {
    double bestGain = 0;
    int index = -1;
    List<Part> halves = List.of();
    for (int i = 0; i < parts.size(); i++) {
      Part whole = parts.get(i);
      for (int cut = whole.from() + MIN_PART;
          cut <= whole.to() - MIN_PART;
          cut += 1 + sorted.length / 110) {
        Part lower = part(sorted, whole.from(), cut);
        Part upper = part(sorted, cut, whole.to());
        double gain = whole.error() - lower.error() - upper.error();
        if (gain > bestGain) {
          bestGain = gain;
          index = i;
          halves = List.of(lower, upper);
        }
      }
    }
    if (index >= 0) {
      parts.remove(index);
      parts.addAll(index, halves);
    }
    return index >= 0;
  }

  private static Part part(double[] sorted, int from, int to) {
    int count = to - from;
    double sum = 0;
    double upper = 0;
    for (int i = 0; i < count; i++) {
      sum += sorted[from + i];
      upper += sorted[from + i] * (1 + Integer.signum(2 * i + 1 - count)) / 2;
    }
    // The upper half of a lognormal distribution has the share Φ(σ) of its sum.
    double sigma =
        sum == 0 ? 0 : Math.max(0, Math.min(MAX_SIGMA, normal(Math.min(1, upper / sum))));
    double error = 0;
    for (int i = 0; i < count; i++) {
      double quantile =
          sum / count * StrictMath.exp(sigma * (normal((i + 0.5) / count) - sigma / 2));
      error += Math.abs(quantile - sorted[from + i]);
    }
    return new Part(from, to, sum / count, sigma, error);
  }

  /** Returns a quantile of the standard normal distribution, by Tukey's lambda approximation. */
  private static double normal(double p) {
    return 4.91 * (StrictMath.pow(p, 0.14) - StrictMath.pow(1 - p, 0.14));
  }

  private static Object value(Part part, double negligibleMicros) {
    double median = part.mean() * StrictMath.exp(-part.sigma() * part.sigma() / 2);
    if (median < 1 || part.mean() * part.sigma() <= negligibleMicros) {
      return text(part.mean());
    }
    return Keys.map("p50", text(median), "p99", text(median * StrictMath.exp(Z99 * part.sigma())));
  }

  private static double[] reduced(double[] micros) {
    double[] sorted = Arrays.stream(micros).sorted().toArray();
    if (sorted.length <= MAX_POINTS) {
      return sorted;
    }
    double[] means = new double[MAX_POINTS];
    double width = (double) sorted.length / MAX_POINTS;
    for (int i = 0; i < MAX_POINTS; i++) {
      for (int j = (int) (i * width); j < Math.min(sorted.length, (i + 1) * width); j++) {
        means[i] += sorted[j] * (Math.min(j + 1, (i + 1) * width) - Math.max(j, i * width)) / width;
      }
    }
    return means;
  }

  static double mean(double[] values) {
    return Arrays.stream(values).average().orElse(0);
  }

  /** Returns a duration with two digits, or three if it begins with 1, so within 2.5 %. */
  static String text(double micros) {
    double value =
        rounded(
            micros,
            rounded(micros, 2) == 0
                    || BigDecimal.valueOf(micros).unscaledValue().toString().startsWith("1")
                ? 3
                : 2);
    if (value < 1000) {
      return Math.round(value) == 0 ? "0s" : Math.round(value) + "us";
    }
    return value < 1e6 ? plain(value / 1e3) + "ms" : plain(value / 1e6) + "s";
  }

  static double rounded(double value, int digits) {
    return BigDecimal.valueOf(value).round(new MathContext(digits)).doubleValue();
  }

  static String plain(double value) {
    return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
  }

  /** Returns a whole number as an integer, so that it is written without a point. */
  static Number number(double value) {
    if (value == Math.rint(value)) {
      return (int) value;
    }
    return value;
  }
}
