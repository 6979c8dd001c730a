package dev.cascade.metrics;

/** Combines several series into one number. */
public enum Aggregation {
  SUM,
  AVG,
  MIN,
  MAX;

  /** Starts an empty aggregation. Add values in series order, so that rounding is reproducible. */
  Running start() {
    return new Running(this);
  }

  /** Combines two partial results; those of an average are sums. */
  double combine(double one, double other) {
    return switch (this) {
      case SUM, AVG -> one + other;
      case MIN -> Math.min(one, other);
      case MAX -> Math.max(one, other);
    };
  }

  /** One aggregation under way. */
  static final class Running {
    private final Aggregation aggregation;
    private double value;
    private int count;

    private Running(Aggregation aggregation) {
      this.aggregation = aggregation;
    }

    void add(double next) {
      count++;
      if (count == 1) {
        value = next;
        return;
      }
      value = aggregation.combine(value, next);
    }

    int count() {
      return count;
    }

    /** The result; requires at least one value. */
    double result() {
      return aggregation == AVG ? value / count : value;
    }
  }
}
