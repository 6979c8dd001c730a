package dev.cascade.study.sweep;

import dev.cascade.property.Result;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;

/** Points whose curves and edges are known. */
final class Synthetic {
  static final String MEASURE = "y";
  static final String PROPERTY = "p";

  private Synthetic() {}

  static List<SweptValue> levels(int count) {
    return IntStream.range(0, count).mapToObj(i -> new SweptValue("" + i, i)).toList();
  }

  /** Returns a curve over {@code seeds} seeds, with {@code noise} as its standard deviation. */
  static List<Point> curve(int levels, int seeds, double noise, DoubleUnaryOperator curve) {
    RandomStream random = RandomStream.of(7);
    List<Point> points = new ArrayList<>();
    for (SweptValue level : levels(levels)) {
      List<RunOutcome> outcomes = new ArrayList<>();
      for (long seed = 1; seed <= seeds; seed++) {
        double y = curve.applyAsDouble(level.value()) + noise * random.nextGaussian();
        outcomes.add(outcome(seed, Result.HOLDS, y));
      }
      points.add(new Point(List.of(level), outcomes));
    }
    return points;
  }

  /** Returns a point at which {@code violated} of {@code runs} runs violate the property. */
  static Point point(SweptValue level, int violated, int runs) {
    List<RunOutcome> outcomes = new ArrayList<>();
    for (int seed = 1; seed <= runs; seed++) {
      outcomes.add(outcome(seed, seed <= violated ? Result.VIOLATED : Result.HOLDS, 0));
    }
    return new Point(List.of(level), outcomes);
  }

  static RunOutcome outcome(long seed, Result result, double y) {
    return new RunOutcome(
        seed, "completed", true, Map.of(PROPERTY, result), Map.of(MEASURE, y), "0");
  }
}
