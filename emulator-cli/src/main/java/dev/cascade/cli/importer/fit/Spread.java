package dev.cascade.cli.importer.fit;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.stream.DoubleStream;

/**
 * Makes up for correlation. The parts of a real request tend to be slow together, while a scenario
 * draws each by itself, which narrows their sum. So all durations under an entry are raised to one
 * power and scaled back to their means; the power is the one that best gives the entry's quantiles.
 */
final class Spread {
  /** Fewer requests say too little about their quantiles. */
  private static final int MIN_REQUESTS = 50;

  private static final double[] QUANTILES = {0.25, 0.4, 0.5, 0.6, 0.75, 0.85, 0.9, 0.95, 0.98};
  private static final double[] POWERS = {0.7, 0.8, 0.9, 1.05, 1.1, 1.15, 1.2, 1.25, 1.3, 1.4, 1.5};

  /** A power must lower the mean relative error of the quantiles by this much. */
  private static final double MIN_GAIN = 0.005;

  /** Limits of one estimate, in requests and in calls. */
  private static final int MAX_REQUESTS = 10_000;

  private static final int MAX_CALLS = 100_000;

  /** Every estimate draws the same numbers, so that only the power differs. */
  private final Random random = new Random(1);

  private final Map<Object, double[]> samples = new LinkedHashMap<>();
  private long calls;

  private Spread() {}

  /** Sets the spread of each operation, for the most frequent entry that leads to it. */
  static void fit(Collection<Node> entries) {
    Set<Node> done = new LinkedHashSet<>();
    for (Node entry :
        entries.stream().sorted(Comparator.comparingInt(node -> -node.own.length)).toList()) {
      List<Node> free = entry.reached().stream().filter(done::add).toList();
      if (entry.own.length < MIN_REQUESTS || entry.calls.isEmpty()) {
        continue;
      }
      double[] measured =
          entry.typical.stream().mapToDouble(i -> entry.visits.get(i).micros()).sorted().toArray();
      double best = 1;
      double least = error(entry, measured) - MIN_GAIN;
      for (double power : POWERS) {
        free.forEach(node -> node.spread = power);
        double error = error(entry, measured);
        if (error < least) {
          least = error;
          best = power;
        }
      }
      for (Node node : free) {
        node.spread = best;
      }
    }
  }

  private static double error(Node entry, double[] measured) {
    double[] drawn = draw(entry, MAX_REQUESTS);
    double sum = 0;
    for (double q : QUANTILES) {
      sum +=
          Math.abs(
              StrictMath.log(
                  (1 + drawn[(int) (q * drawn.length)])
                      / (1 + measured[(int) (q * measured.length)])));
    }
    return sum / QUANTILES.length;
  }

  /**
   * Returns sorted durations of an operation in microseconds, with its parts drawn independently.
   */
  static double[] draw(Node node, int most) {
    Spread spread = new Spread();
    DoubleStream.Builder drawn = DoubleStream.builder();
    for (int i = 0; i < most && spread.calls < (long) most * MAX_CALLS / MAX_REQUESTS; i++) {
      drawn.add(spread.visit(node));
    }
    return drawn.build().sorted().toArray();
  }

  /** Returns a sample raised to a power, with its mean unchanged. */
  static double[] applied(double[] micros, double power) {
    if (power == 1) {
      return micros;
    }
    double[] raised = Arrays.stream(micros).map(x -> StrictMath.pow(x, power)).toArray();
    double factor = Durations.mean(micros) / Math.max(Double.MIN_NORMAL, Durations.mean(raised));
    return Arrays.stream(raised).map(x -> x * factor).toArray();
  }

  private double visit(Node node) {
    return pick(samples.computeIfAbsent(node, n -> applied(node.own, node.spread)))
        + sequence(node.calls, node.spread);
  }

  private double sequence(List<Step> steps, double power) {
    double sum = 0;
    double longest = 0;
    for (Step step : steps) {
      if (!step.isParallel) {
        sum += longest;
        longest = 0;
      }
      if (step.isAwaited && random.nextDouble() < step.share) {
        longest = Math.max(longest, repetitions(step, power));
      }
    }
    return sum + longest;
  }

  private double repetitions(Step step, double power) {
    double[] work = samples.computeIfAbsent(step, s -> applied(step.work(), power));
    PriorityQueue<Double> ends = new PriorityQueue<>();
    double last = 0;
    for (int left = (int) (step.repeat + random.nextDouble()); left > 0; left--) {
      calls++;
      double start = ends.size() < step.concurrency ? 0 : ends.remove();
      double end =
          start
              + 2 * OwnTimes.LINK_MICROS
              + visit(step.callee)
              + pick(work)
              + sequence(step.then, power);
      ends.add(end);
      last = Math.max(last, end);
    }
    return last;
  }

  private double pick(double[] sample) {
    return sample[random.nextInt(sample.length)];
  }
}
