package dev.cascade.models.cache;

import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.Vital;
import dev.cascade.node.WorkerPool;
import java.util.List;
import java.util.stream.Stream;

/** The metrics of one cache server. */
final class CacheMeter {
  static final List<MetricInfo> DOCUMENTATION =
      Stream.concat(
              WorkerPool.Names.documentation("cache", "command", "cache").stream(),
              Stream.of(
                  MetricInfo.counter(
                          "cache_gets_total",
                          "Requests for items: hit or miss. A client that waits for a lease misses each"
                              + " time.",
                          "cache",
                          "result")
                      .vital(Vital.of(Vital.Way.SHARE, "found: #").part("result=hit")),
                  MetricInfo.counter(
                      "cache_sets_total",
                      "Requests to store items: stored, or full if there was no room.",
                      "cache",
                      "result"),
                  MetricInfo.counter(
                      "cache_deletes_total",
                      "Requests to delete items: hit, or miss if there was none.",
                      "cache",
                      "result"),
                  MetricInfo.counter(
                      "cache_evictions_total", "Items evicted for lack of room.", "cache"),
                  MetricInfo.gauge(
                      "cache_items",
                      "Items of a server, expired ones included.",
                      "cache",
                      "process"),
                  MetricInfo.gauge(
                      "cache_bytes",
                      "Memory of a server's items, expired ones included.",
                      "cache",
                      "process"),
                  MetricInfo.gauge(
                      "cache_fetching", "Requests that wait for the origin.", "cache", "process")))
          .toList();

  private final Metrics.Counter hits;
  private final Metrics.Counter misses;
  private final Metrics.Counter stored;
  private final Metrics.Counter full;
  private final Metrics.Counter evictions;
  private final Metrics.Gauge items;
  private final Metrics.Gauge bytes;
  private final Metrics.Gauge fetching;
  private final Metrics metrics;
  private final String cache;
  private long evicted;

  CacheMeter(Metrics metrics, String cache, String process) {
    this.metrics = metrics;
    this.cache = cache;
    hits = metrics.counter("cache_gets_total", "cache", cache, "result", "hit");
    misses = metrics.counter("cache_gets_total", "cache", cache, "result", "miss");
    stored = metrics.counter("cache_sets_total", "cache", cache, "result", "stored");
    full = metrics.counter("cache_sets_total", "cache", cache, "result", "full");
    evictions = metrics.counter("cache_evictions_total", "cache", cache);
    items = metrics.gauge("cache_items", "cache", cache, "process", process);
    bytes = metrics.gauge("cache_bytes", "cache", cache, "process", process);
    fetching = metrics.gauge("cache_fetching", "cache", cache, "process", process);
    items.set(0);
    bytes.set(0);
    fetching.set(0);
  }

  void got(boolean hit) {
    (hit ? hits : misses).increment();
  }

  void put(boolean wasStored) {
    (wasStored ? stored : full).increment();
  }

  void deleted(boolean hit) {
    metrics
        .counter("cache_deletes_total", "cache", cache, "result", hit ? "hit" : "miss")
        .increment();
  }

  void holds(ItemStore store) {
    items.set(store.size());
    bytes.set((double) store.bytes());
    evictions.add(store.evictions() - evicted);
    evicted = store.evictions();
  }

  void fetching(int now) {
    fetching.set(now);
  }
}
