package dev.cascade.analysis;

import dev.cascade.metrics.CounterSeries;
import dev.cascade.metrics.GaugeSeries;
import dev.cascade.metrics.MetricIndex;
import dev.cascade.metrics.Series;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.node.MetricInfo.Role;
import dev.cascade.run.result.Answer.Saturation;
import dev.cascade.scenario.graph.SystemGraph;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The one definition of saturation. For three ticks in a row, 90 % of a process's workers are busy,
 * or more work waits than ever before; or requests are turned away, or a process restarts.
 */
public final class SaturationSearch {

  /** Ticks for which work must wait: a burst is over sooner. */
  private static final int TICKS_MIN = 3;

  /** Saturation later than this after the harm began is an effect, not a cause. */
  private static final Duration AFTER_MAX = Duration.ofSeconds(30);

  private static final List<Role> SIGNS =
      List.of(Role.WORKER_QUEUE, Role.CONNECTION_QUEUE, Role.REJECTIONS, Role.RESTARTS);

  private final SeriesStore store;
  private final MetricIndex metrics;
  private final int first;
  private final Collection<WorkerPool> pools;

  /** Searches the series after the warm-up. */
  public SaturationSearch(SeriesStore store, MetricIndex metrics, long warmupNanos) {
    this.store = store;
    this.metrics = metrics;
    this.pools =
        WorkerPool.of(
            metrics.series(store, Role.WORKERS), metrics.series(store, Role.WORKERS_BUSY), metrics);
    this.first = warmupNanos <= 0 ? 0 : store.tickAtOrBefore(warmupNanos - 1) + 1;
  }

  /** When a process of each entry first ran out of workers, by the entry's name. */
  public Map<String, Duration> fullSince() {
    Map<String, Saturation> byEntry = new TreeMap<>();
    for (WorkerPool pool : pools) {
      add(byEntry, pool.owner(), fullSince(pool, first, store.ticks()), Role.WORKERS_BUSY);
    }
    Map<String, Duration> since = new TreeMap<>();
    byEntry.forEach((entry, found) -> since.put(entry, found.at()));
    return since;
  }

  /**
   * The entries in the order in which they saturated.
   *
   * @param since time of the trigger; earlier values are the baseline
   * @param harmed when the harm began
   * @param graph orders entries that saturated in the same tick
   */
  public List<Saturation> find(Duration since, Duration harmed, SystemGraph graph) {
    int from = Math.max(first, store.tickAtOrBefore(since.toNanos()));
    int to = store.tickAtOrBefore(harmed.plus(AFTER_MAX).toNanos());
    Map<String, Saturation> byEntry = new TreeMap<>();
    for (WorkerPool pool : pools) {
      add(byEntry, pool.owner(), busySince(pool, from, to), Role.WORKERS_BUSY);
    }
    for (Series series : store.series()) {
      Role role = metrics.of(series).role();
      if (SIGNS.contains(role) && series.changes() > 0) {
        add(byEntry, metrics.owner(series), tick(series, from, to), role);
      }
    }
    // Within a tick, callees come before their callers.
    Map<String, Integer> awaited = new TreeMap<>();
    for (String entry : byEntry.keySet()) {
      SystemGraph.Node node = graph.labelled(entry, null);
      awaited.put(entry, node == null ? 0 : graph.calledBy(node.name()).size());
    }
    List<Saturation> found = new ArrayList<>(byEntry.values());
    found.sort(
        Comparator.comparing(Saturation::at)
            .thenComparing(one -> awaited.getOrDefault(one.entry(), 0)));
    return found;
  }

  /** Keeps an entry's earliest sign; a tick of -1 is none. */
  private void add(Map<String, Saturation> byEntry, String entry, int tick, Role sign) {
    if (tick >= 0) {
      Duration at = Duration.ofNanos(store.timeNanos(tick));
      byEntry.merge(
          entry,
          new Saturation(entry, at, lack(sign, entry, tick)),
          (one, other) -> other.at().compareTo(one.at()) < 0 ? other : one);
    }
  }

  private String lack(Role sign, String entry, int tick) {
    return switch (sign) {
      case CONNECTION_QUEUE -> "waited for connections";
      case REJECTIONS -> "rejected requests";
      case RESTARTS -> "restarted";
      default ->
          sign == Role.WORKER_QUEUE && hasFreeWorkers(entry, tick)
              ? "queued requests"
              : "had no free worker";
    };
  }

  /** Work also waits beside free workers, as behind a bulkhead. */
  private boolean hasFreeWorkers(String entry, int tick) {
    List<WorkerPool> own = pools.stream().filter(pool -> pool.owner().equals(entry)).toList();
    return !own.isEmpty() && own.stream().noneMatch(pool -> pool.isFull(tick));
  }

  /**
   * First tick of a period in which a pool was full; -1 if there is none, or the baseline has one
   * too.
   */
  private int busySince(WorkerPool pool, int from, int to) {
    boolean isConstant = pool.busy().stream().allMatch(gauge -> gauge.changes() < 2);
    return isConstant || fullSince(pool, first, from) >= 0
        ? -1
        : fullSince(pool, from, to + TICKS_MIN);
  }

  private int fullSince(WorkerPool pool, int from, int to) {
    int ticks = 0;
    int end = Math.min(Math.min(store.ticks(), to), pool.size().endTick());
    for (int tick = Math.max(from, pool.size().firstTick()); tick < end; tick++) {
      ticks = pool.isFull(tick) ? ticks + 1 : 0;
      if (ticks == TICKS_MIN) {
        return tick - TICKS_MIN + 1;
      }
    }
    return -1;
  }

  /** First tick at which the series shows saturation; -1 if it never does. */
  private int tick(Series series, int from, int to) {
    if (series instanceof CounterSeries counter) {
      int change = counter.changeAt(from) + 1;
      return change < counter.changes() && counter.tickOf(change) <= to
          ? counter.tickOf(change)
          : -1;
    }
    if (!(series instanceof GaugeSeries gauge) || gauge.changes() < 2) {
      return -1;
    }
    double usual = 0;
    for (int change = Math.max(0, gauge.changeAt(first));
        change < gauge.changes() && gauge.tickOf(change) <= from;
        change++) {
      usual = Math.max(usual, gauge.lastAt(gauge.tickOf(change)));
    }
    int waiting = 0;
    int end = Math.min(Math.min(store.ticks(), to + TICKS_MIN), gauge.endTick());
    for (int tick = Math.max(from, gauge.firstTick()); tick < end; tick++) {
      waiting = gauge.lastAt(tick) > usual ? waiting + 1 : 0;
      if (waiting == TICKS_MIN) {
        return tick - TICKS_MIN + 1;
      }
    }
    return -1;
  }
}
