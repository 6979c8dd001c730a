package dev.cascade.models.consul;

import dev.cascade.node.Metrics;
import java.util.LinkedHashMap;
import java.util.Map;

/** Publishes gauges of a server's catalog and sessions. */
final class CatalogMeter {
  private final Metrics metrics;
  private final String service;
  private final Metrics.Gauge nodes;
  private final Metrics.Gauge critical;
  private final Metrics.Gauge sessions;
  private final Metrics.Gauge locks;
  private final Map<String, Metrics.Gauge> healthy = new LinkedHashMap<>();
  private final Metrics.Counter added;
  private int size;
  private long shown = -1;

  CatalogMeter(Metrics metrics, String service) {
    this.metrics = metrics;
    this.service = service;
    this.nodes = metrics.gauge("consul_catalog_nodes", "service", service);
    this.added = metrics.counter("consul_catalog_growth_total", "service", service);
    this.critical = metrics.gauge("consul_catalog_critical_nodes", "service", service);
    this.sessions = metrics.gauge("consul_sessions", "service", service);
    this.locks = metrics.gauge("consul_locks", "service", service);
  }

  /** Returns whether it has counted a growth. */
  boolean show(ServerState state, boolean hasLed) {
    if (state.version() == shown) {
      return false;
    }
    shown = state.version();
    boolean hasGrown = hasLed && state.catalog.size() > size;
    if (hasGrown) {
      added.add(state.catalog.size() - size);
    }
    size = state.catalog.size();
    nodes.set(size);
    critical.set(state.catalog.critical());
    sessions.set(state.sessions.size());
    locks.set(state.sessions.locks());
    state.catalog.takeHealthyChanges().forEach((name, number) -> of(name).set(number));
    return hasGrown;
  }

  private Metrics.Gauge of(String name) {
    return healthy.computeIfAbsent(
        name, of -> metrics.gauge("consul_healthy_instances", "service", service, "of", of));
  }
}
