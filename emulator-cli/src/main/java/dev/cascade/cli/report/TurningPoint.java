package dev.cascade.cli.report;

import dev.cascade.cli.report.Chart.Line;
import dev.cascade.cli.report.ChartChoice.Placed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The time at which a run went wrong, used to find the charts that changed most.
 *
 * @param before end of the healthy period: the last method step before the violation
 * @param at the first violation, or the first step if nothing was violated; NaN without either
 * @param span length of the window on each side
 * @param grid the charts' time grid
 * @param isViolation whether something was violated
 */
record TurningPoint(double before, double at, double span, Grid grid, boolean isViolation) {
  private static final int CHARTS = 6;

  /** Maximum charts per entry, and per metric. */
  private static final int ALIKE = 2;

  /** Window on each side, as a share of the run's length. */
  private static final double SPAN = 0.05;

  static TurningPoint of(FinishedRun run, Grid grid) {
    double violation = run.firstViolation();
    double step = Double.NaN;
    for (History.Step one : run.history().steps()) {
      boolean isBefore = Double.isNaN(violation) ? Double.isNaN(step) : one.from() <= violation;
      step = one.from() >= run.warmup() && isBefore ? one.from() : step;
    }
    double at = Double.isNaN(violation) ? step : violation;
    double before = Double.isNaN(step) ? at - SPAN * run.end() : step;
    return new TurningPoint(before, at, SPAN * run.end(), grid, !Double.isNaN(violation));
  }

  String title() {
    return "What changed most around %s at %s"
        .formatted(isViolation ? "the first violation" : "the first step", RunCharts.time(at));
  }

  /** The charts that changed most, a few of each entry at most; none if there was no turn. */
  List<Placed> mostChanged(List<Placed> charts, Tracks tracks) {
    if (Double.isNaN(at)) {
      return List.of();
    }
    Map<Placed, Double> changes = new LinkedHashMap<>();
    charts.forEach(placed -> changes.put(placed, change(placed.chart(), tracks)));
    Map<String, Integer> alike = new LinkedHashMap<>();
    List<Placed> most = new ArrayList<>();
    changes.entrySet().stream()
        .filter(one -> one.getValue() > 0)
        .sorted(Comparator.comparingDouble(one -> -one.getValue()))
        .map(Map.Entry::getKey)
        .forEach(
            placed -> {
              String entry = "of " + placed.name();
              String metric = placed.chart().title();
              if (most.size() < CHARTS
                  && alike.getOrDefault(entry, 0) < ALIKE
                  && alike.getOrDefault(metric, 0) < ALIKE) {
                alike.merge(entry, 1, Integer::sum);
                alike.merge(metric, 1, Integer::sum);
                most.add(placed);
              }
            });
    return most;
  }

  /** The change of the line that changed most, as a share of the greatest value of any line. */
  private double change(Chart chart, Tracks tracks) {
    double greatest = 0;
    double change = 0;
    for (Line line : chart.lines()) {
      double[] values =
          tracks.get(line.track()).columns().getOrDefault(line.column(), new double[0]);
      for (double value : values) {
        greatest = Double.isFinite(value) ? Math.max(greatest, Math.abs(value)) : greatest;
      }
      double earlier = mean(values, before - span, before);
      double later = mean(values, at, at + span);
      change = Math.max(change, Math.abs(later - earlier));
    }
    return greatest == 0 ? 0 : change / greatest;
  }

  /** Missing values count as 0, so a new series counts as a change. */
  private double mean(double[] values, double from, double to) {
    double[] times = grid.times();
    double sum = 0;
    int count = 0;
    for (int i = 0; i < values.length; i++) {
      if (times[i] > from && times[i] <= to) {
        sum += Double.isFinite(values[i]) ? values[i] : 0;
        count++;
      }
    }
    return count == 0 ? 0 : sum / count;
  }
}
