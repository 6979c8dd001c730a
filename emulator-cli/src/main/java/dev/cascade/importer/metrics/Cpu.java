package dev.cascade.importer.metrics;

import dev.cascade.importer.metrics.Recording.Series;
import dev.cascade.scenario.config.Metric.Meaning;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The CPU time of a service: the slope over its load, and what it uses when idle. */
final class Cpu {
  /** The cores that all replicas used in each step. */
  final double[] cores;

  final double idleCores;

  private final Regression slopes;
  private final double[] weights;

  private Cpu(double[] cores, List<Endpoint> endpoints, int[] steps) {
    this.cores = cores;
    List<double[]> rates = endpoints.stream().map(one -> one.timer.rate).toList();
    int[] measured = Arrays.stream(steps).filter(step -> cores[step] > 0).toArray();
    Regression each = Regression.of(cores, rates, measured);
    // No request is free, so the slopes tell the operations apart only if each has one.
    slopes =
        Arrays.stream(each.factors).allMatch(factor -> factor > 0)
            ? each
            : Regression.alike(cores, rates, measured);
    idleCores = slopes.constant;
    weights = endpoints.stream().mapToDouble(one -> one.timer.perSecond(steps)).toArray();
  }

  /** That of a service or group; null if no metric has it. */
  static @Nullable Cpu of(Traffic traffic, String name, int[] steps) {
    double[] cores = cores(traffic, name);
    return Regression.mean(cores, steps) > 0 ? new Cpu(cores, traffic.of(name), steps) : null;
  }

  /** The cores that a service or group used in each step; 0 where no metric has them. */
  static double[] cores(Traffic traffic, String name) {
    List<Series> series = traffic.subjects.of(name, Meaning.CPU);
    if (series.isEmpty()) {
      series =
          traffic.subjects.behind(name).stream()
              .flatMap(member -> traffic.subjects.of(member.name, Meaning.CPU).stream())
              .toList();
    }
    return Timer.sum(traffic.recording.steps(), series.stream().map(Timer::of).toList()).rate;
  }

  /** The CPU time of a request of each operation, as far as possible within its own time. */
  double[] within(double[] ownSeconds) {
    return Portions.withMean(
        Portions.mean(slopes.factors, weights), slopes.factors, ownSeconds, weights);
  }
}
