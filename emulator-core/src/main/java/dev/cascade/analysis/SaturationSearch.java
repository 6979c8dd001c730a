package dev.cascade.analysis;

import dev.cascade.metrics.CounterSeries;
import dev.cascade.metrics.GaugeSeries;
import dev.cascade.metrics.Series;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.node.MetricInfo;
import dev.cascade.run.RunResult;
import dev.cascade.run.result.Answer.Saturation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds saturated entries from the metrics of worker pools and connection pools: a backlog that
 * exceeds its earlier maximum for three consecutive ticks.
 */
final class SaturationSearch {
  /** Ticks for which work must wait: a burst is over sooner. */
  private static final int TICKS_MIN = 3;

  /**
   * Busy share at which a pool counts as full: between requests a thread idles for one message's
   * latency.
   */
  private static final double FULL = 0.9;

  /** Saturation later than this after the harm began is an effect, not a cause. */
  private static final Duration AFTER_MAX = Duration.ofSeconds(30);

  /**
   * Limit on counted dependencies; enough to distinguish the end of a call chain from its middle.
   */
  private static final int AWAITED_MAX = 1_000;

  private static final String SIZE = "_threads";
  private static final String BUSY = "_threads_busy";
  private static final String NO_THREADS = "ran out of threads";

  /** A metric name suffix and the symptom that a rise of the metric indicates. */
  private record Sign(String nameEnd, String lack) {}

  private static final List<Sign> SIGNS =
      List.of(
          new Sign("_queue_length", NO_THREADS),
          new Sign("_connections_pending", "ran out of connections"),
          new Sign("connection_pool_pending", "ran out of connections"),
          new Sign("_rejected_total", "turned requests away"),
          new Sign("_restarts_total", "restarted"));

  private final SeriesStore store;
  private final Map<String, MetricInfo> infos = new TreeMap<>();
  private final int first;

  SaturationSearch(RunResult.Recording recording, long warmupNanos) {
    this.store = recording.series();
    recording.metrics().forEach(info -> infos.put(info.name(), info));
    this.first = warmupNanos <= 0 ? 0 : store.tickAtOrBefore(warmupNanos - 1) + 1;
  }

  /**
   * The entries in the order in which they saturated.
   *
   * @param since time of the trigger; earlier values are the baseline
   * @param harmed when the harm began
   */
  List<Saturation> find(Duration since, Duration harmed) {
    int from = Math.max(first, store.tickAtOrBefore(since.toNanos()));
    int to = store.tickAtOrBefore(harmed.plus(AFTER_MAX).toNanos());
    Map<String, Saturation> byEntry = new TreeMap<>();
    for (Pool pool : pools()) {
      int tick = pool.busySince(from, to);
      if (tick >= 0) {
        add(byEntry, pool.entry(), tick, NO_THREADS);
      }
    }
    for (Series series : store.series()) {
      String lack = series.changes() == 0 ? null : lack(series.key().name());
      int tick = lack == null ? -1 : tick(series, from, to);
      if (tick >= 0 && lack != null) {
        add(byEntry, entry(series), tick, lack);
      }
    }
    List<Saturation> found = new ArrayList<>(byEntry.values());
    // Within a tick, callees come before their callers.
    Map<String, Set<String>> calls = calls();
    Map<String, Integer> awaited = new TreeMap<>();
    byEntry.keySet().forEach(entry -> awaited.put(entry, awaited(entry, calls)));
    found.sort(
        Comparator.comparing(Saturation::at)
            .thenComparing(one -> awaited.getOrDefault(one.entry(), 0)));
    return found;
  }

  /** The call graph, derived from the labels of call metrics. */
  private Map<String, Set<String>> calls() {
    Map<String, Set<String>> calls = new TreeMap<>();
    for (Series series : store.series()) {
      String service = series.key().label("service");
      String target = series.key().label("target");
      if (service != null && target != null) {
        calls.computeIfAbsent(service, name -> new TreeSet<>()).add(target);
      }
    }
    return calls;
  }

  /** Number of an entry's direct and transitive dependencies; the search is bounded. */
  private static int awaited(String entry, Map<String, Set<String>> calls) {
    Set<String> seen = new TreeSet<>();
    ArrayDeque<String> next = new ArrayDeque<>(List.of(entry));
    while (!next.isEmpty() && seen.size() < AWAITED_MAX) {
      for (String target : calls.getOrDefault(next.remove(), Set.of())) {
        if (seen.add(target)) {
          next.add(target);
        }
      }
    }
    return seen.size();
  }

  private void add(Map<String, Saturation> byEntry, String entry, int tick, String lack) {
    Saturation found = new Saturation(entry, Duration.ofNanos(store.timeNanos(tick)), lack);
    byEntry.merge(entry, found, (one, other) -> other.at().compareTo(one.at()) < 0 ? other : one);
  }

  /** The worker pool of one process, with one busy gauge for each kind of work. */
  private final class Pool {
    private final String entry;
    private final GaugeSeries size;
    private final List<GaugeSeries> busy = new ArrayList<>();

    Pool(String entry, GaugeSeries size) {
      this.entry = entry;
      this.size = size;
    }

    String entry() {
      return entry;
    }

    /**
     * First tick of a period in which the pool was full; -1 if there is none, or the baseline has
     * one too.
     */
    int busySince(int from, int to) {
      if (busy.stream().allMatch(gauge -> gauge.changes() < 2) || since(first, from) >= 0) {
        return -1;
      }
      return since(from, to + TICKS_MIN);
    }

    private int since(int from, int to) {
      int ticks = 0;
      for (int tick = from; tick < Math.min(store.ticks(), to); tick++) {
        double working = 0;
        for (GaugeSeries gauge : busy) {
          working += Math.max(0, gauge.lastAt(tick));
        }
        ticks = working > 0 && working >= FULL * size.lastAt(tick) ? ticks + 1 : 0;
        if (ticks == TICKS_MIN) {
          return tick - TICKS_MIN + 1;
        }
      }
      return -1;
    }
  }

  private Collection<Pool> pools() {
    Map<String, Pool> pools = new TreeMap<>();
    for (Series series : store.series()) {
      if (series instanceof GaugeSeries gauge && series.key().name().endsWith(SIZE)) {
        pools.put(poolOf(series, SIZE), new Pool(entry(series), gauge));
      }
    }
    for (Series series : store.series()) {
      if (series instanceof GaugeSeries gauge && series.key().name().endsWith(BUSY)) {
        Pool pool = pools.get(poolOf(series, BUSY));
        if (pool != null) {
          pool.busy.add(gauge);
        }
      }
    }
    return pools.values();
  }

  private static String poolOf(Series series, String suffix) {
    String name = series.key().name();
    return String.join(
        "/",
        name.substring(0, name.length() - suffix.length()),
        series.key().label("host"),
        series.key().label("process"));
  }

  private static @Nullable String lack(String name) {
    return SIGNS.stream()
        .filter(sign -> name.endsWith(sign.nameEnd()))
        .map(Sign::lack)
        .findFirst()
        .orElse(null);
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
    for (int tick = from; tick < Math.min(store.ticks(), to + TICKS_MIN); tick++) {
      waiting = gauge.lastAt(tick) > usual ? waiting + 1 : 0;
      if (waiting == TICKS_MIN) {
        return tick - TICKS_MIN + 1;
      }
    }
    return -1;
  }

  /** The entry that owns a series, by convention the metric's first label. */
  private String entry(Series series) {
    MetricInfo info = infos.get(series.key().name());
    String label =
        info == null || info.labels().isEmpty() ? null : series.key().label(info.labels().get(0));
    String host = series.key().label("host");
    return label != null ? label : host != null ? host : series.key().name();
  }
}
