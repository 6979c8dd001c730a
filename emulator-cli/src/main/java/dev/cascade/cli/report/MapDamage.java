package dev.cascade.cli.report;

import dev.cascade.analysis.UserRequests;
import dev.cascade.cli.report.MapNumbers.Line;
import dev.cascade.property.Stretch;
import dev.cascade.run.result.PropertyReport;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Severity of each moment of a run, measured by failed requests or else by violated properties.
 *
 * @param line ratios, 0 to 1
 * @param worst the moment that the picture shows first
 */
record MapDamage(Line line, int worst) {
  /** Failure ratio from which failed requests are shown instead of violations. */
  private static final double FELT = 0.02;

  /** Failed requests weigh most, then violated properties; busy threads break ties. */
  private static final double VIOLATED_WEIGHT = 0.2;

  private static final double BUSY_WEIGHT = 0.1;

  /**
   * The damage of a run.
   *
   * @param full how busy each box was; null for those without threads
   */
  static MapDamage of(FinishedRun run, Grid grid, List<double @Nullable []> full) {
    double[] times = grid.times();
    double[] felt = felt(run, grid);
    double[] violated = violated(times, run.properties());
    int worst = 0;
    double most = 0;
    for (int at = 0; at < times.length; at++) {
      double score = felt[at] + VIOLATED_WEIGHT * violated[at] + BUSY_WEIGHT * busy(full, at);
      if (times[at] >= run.warmup() && score > most + 1e-9) {
        worst = at;
        most = score;
      }
    }
    return Arrays.stream(felt).max().orElse(0) >= FELT
        ? of("failed requests", felt, worst)
        : of("violated part of the properties", violated, worst);
  }

  /** Returns the caption that follows the time of the initial moment. */
  String called() {
    boolean isBad = Arrays.stream(line.columns().get(0)).anyMatch(ratio -> ratio > 0);
    return isBad ? ", the worst moment" : ", the busiest moment";
  }

  private static MapDamage of(String words, double[] column, int worst) {
    return new MapDamage(new Line(words, MetricUnits.RATIO, List.of(column), false), worst);
  }

  private static double busy(List<double @Nullable []> full, int at) {
    double busy = 0;
    for (double[] one : full) {
      busy += one == null || Double.isNaN(one[at]) ? 0 : one[at] / full.size();
    }
    return busy;
  }

  private static double[] felt(FinishedRun run, Grid grid) {
    UserRequests users = UserRequests.counted(run.series().store(), run.metrics());
    double[] times = grid.times();
    double[] felt = new double[times.length];
    for (int at = 0; at < times.length; at++) {
      long all = users.ended(grid.after(at), grid.until(at));
      if (times[at] >= run.warmup() && all > 0) {
        felt[at] = (double) users.failed(grid.after(at), grid.until(at)) / all;
      }
    }
    return felt;
  }

  /**
   * Returns the share of violated properties at each moment; even the shortest violation covers one
   * moment.
   */
  private static double[] violated(double[] times, List<PropertyReport> properties) {
    double[] violated = new double[times.length];
    for (PropertyReport property : properties) {
      boolean[] its = new boolean[times.length];
      for (Stretch stretch : property.violations()) {
        for (int at = 0; at < times.length; at++) {
          double before = at == 0 ? -1 : times[at - 1];
          boolean within =
              times[at] >= Amounts.seconds(stretch.from())
                  && before < Amounts.seconds(stretch.to());
          its[at] |= within;
        }
      }
      for (int at = 0; at < times.length; at++) {
        violated[at] += its[at] ? 1.0 / properties.size() : 0;
      }
    }
    return violated;
  }
}
