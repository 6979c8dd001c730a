package dev.cascade.models.vault;

import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.Vital;
import java.util.List;

/** Metrics and events of a server's state and responses. */
final class VaultMeter {
  static final List<MetricInfo> METRICS =
      List.of(
          MetricInfo.gauge("vault_sealed", "1 while a server is sealed.", "entry")
              .vital(Vital.of(Vital.Way.SUM, "sealed servers: #").harmful()),
          MetricInfo.gauge("vault_active", "1 while a server is active.", "entry")
              .vital(Vital.of(Vital.Way.SUM, "active servers: #")),
          MetricInfo.counter(
              "vault_leadership_changes_total",
              "Times a server became active (gained) or lost the lock (lost).",
              "entry",
              "change"),
          MetricInfo.counter(
              "vault_requests_total",
              "Requests by HTTP status, without health checks. Both servers count a forwarded"
                  + " request.",
              "entry",
              "status"),
          MetricInfo.histogram(
              "vault_storage_seconds",
              "Duration of requests for keys in storage, including the wait for a free slot.",
              "entry",
              "op"),
          MetricInfo.counter(
              "vault_storage_errors_total", "Failed requests for keys in storage.", "entry", "op"),
          MetricInfo.gauge(
              "vault_storage_waiting",
              "Requests for keys in storage that wait for a free slot.",
              "entry"));

  static final List<EventInfo> EVENTS =
      List.of(
          new EventInfo(
              "vault-active", List.of("entry"), "A server becomes active and serves requests."),
          new EventInfo(
              "vault-leadership-lost",
              List.of("entry"),
              "The active server lost its lock and becomes a standby."),
          new EventInfo(
              "vault-sealed",
              List.of("entry"),
              "A server could not read its keys or leases and sealed itself."),
          new EventInfo("vault-unsealed", List.of("entry"), "Operators unsealed a server."),
          new EventInfo(
              "vault-unseal-failed",
              List.of("entry"),
              "A server had enough key shares, but could not read the keyring."));

  private final Env<?> env;
  private final String entry;
  private final Metrics.Gauge sealed;
  private final Metrics.Gauge active;

  VaultMeter(Env<?> env) {
    this.env = env;
    this.entry = env.host().entry();
    this.sealed = env.metrics().gauge("vault_sealed", "entry", entry);
    this.active = env.metrics().gauge("vault_active", "entry", entry);
  }

  void show(boolean isSealed, boolean isActive) {
    sealed.set(isSealed ? 1 : 0);
    active.set(isActive ? 1 : 0);
  }

  void answered(int status) {
    env.metrics()
        .counter("vault_requests_total", "entry", entry, "status", Integer.toString(status))
        .increment();
  }

  void activated() {
    changed("gained");
    event("vault-active");
  }

  void deposed() {
    changed("lost");
    event("vault-leadership-lost");
  }

  private void changed(String change) {
    env.metrics()
        .counter("vault_leadership_changes_total", "entry", entry, "change", change)
        .increment();
  }

  void sealed() {
    event("vault-sealed");
  }

  void event(String name) {
    env.event(name, "entry", entry);
  }
}
