package dev.cascade.analysis;

import dev.cascade.metrics.GaugeSeries;
import dev.cascade.metrics.MetricIndex;
import dev.cascade.metrics.Series;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The workers of one process.
 *
 * @param owner the entry or workload, as its metrics name it
 * @param busy a gauge for each kind of work
 */
record WorkerPool(String owner, GaugeSeries size, List<GaugeSeries> busy) {
  /** Busy share at which a pool is full: between requests a thread idles for one message. */
  static final double FULL = 0.9;

  /** Groups the gauges of pools by process. */
  static Collection<WorkerPool> of(List<Series> sizes, List<Series> busy, MetricIndex metrics) {
    Map<String, WorkerPool> pools = new TreeMap<>();
    for (Series series : sizes) {
      if (series instanceof GaugeSeries gauge) {
        pools.put(
            processOf(series, metrics),
            new WorkerPool(metrics.owner(series), gauge, new ArrayList<>()));
      }
    }
    for (Series series : busy) {
      WorkerPool pool = pools.get(processOf(series, metrics));
      if (pool != null && series instanceof GaugeSeries gauge) {
        pool.busy.add(gauge);
      }
    }
    return pools.values();
  }

  private static String processOf(Series series, MetricIndex metrics) {
    return String.join(
        "/", metrics.owner(series), series.key().label("host"), series.key().label("process"));
  }

  /** Whether it is full at the end of a tick. */
  boolean isFull(int tick) {
    double working = RunSeries.sum(busy, tick);
    return working > 0 && working >= FULL * size.lastAt(tick);
  }

  /** Whether it may have been full at some time within a tick. */
  boolean wasFull(int tick) {
    return busy.stream().mapToDouble(gauge -> gauge.maxAt(tick)).filter(most -> most > 0).sum()
        >= size.lastAt(tick);
  }
}
