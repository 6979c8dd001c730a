package dev.cascade.models.pekko.store.plugin;

import dev.cascade.models.pekko.adapter.StoreClient;
import dev.cascade.models.pekko.store.Writer;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** The start of the latest recovery of each persistence id on a node. Thread-safe. */
final class Recoveries {
  private final StoreClient store;
  private final Map<String, Long> startNanos = new ConcurrentSkipListMap<>();

  Recoveries(StoreClient store) {
    this.store = store;
  }

  void begin(String id) {
    startNanos.put(id, store.runNanos());
  }

  /** The sender of a write at this instant. */
  Writer writer(String id) {
    long nowNanos = store.runNanos();
    return new Writer(store.host(), startNanos.getOrDefault(id, nowNanos), nowNanos);
  }
}
