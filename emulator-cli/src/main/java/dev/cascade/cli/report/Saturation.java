package dev.cascade.cli.report;

import dev.cascade.cli.report.Chart.Group;
import dev.cascade.cli.report.ChartChoice.Placed;
import dev.cascade.metrics.SeriesStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * When the threads of each entry were all busy for the first time.
 *
 * @param since time of first saturation in seconds, by entry name
 */
record Saturation(Map<String, Double> since) {
  private static final double FULL = 0.98;

  static Saturation of(CallGraph wiring, SeriesStore store, Grid grid, double warmup) {
    MapNumbers numbers = new MapNumbers(wiring, store, grid);
    Map<String, Double> since = new LinkedHashMap<>();
    double[] times = grid.times();
    for (CallGraph.Box box : wiring.boxes()) {
      double[] full = numbers.full(box.name());
      for (int i = 0; full != null && i < full.length; i++) {
        if (times[i] >= warmup && full[i] >= FULL) {
          since.putIfAbsent(box.name(), times[i]);
        }
      }
    }
    return new Saturation(since);
  }

  /**
   * Groups charts by subject: saturated entries first, by time of saturation, then the others in
   * order.
   */
  List<Group> groups(List<Placed> charts) {
    Map<String, List<Chart>> byName = new LinkedHashMap<>();
    charts.forEach(
        one -> byName.computeIfAbsent(one.name(), none -> new ArrayList<>()).add(one.chart()));
    return byName.entrySet().stream()
        .sorted(Comparator.comparingDouble(one -> since(one.getKey())))
        .map(one -> new Group(one.getKey(), false, one.getValue(), note(one.getKey())))
        .toList();
  }

  private double since(String name) {
    return since.getOrDefault(name, Double.POSITIVE_INFINITY);
  }

  private String note(String name) {
    Double at = since.get(name);
    return at == null ? "" : "all threads busy from " + RunCharts.time(at);
  }
}
