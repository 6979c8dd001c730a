package dev.cascade.models.logs;

import dev.cascade.models.records.Level;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Logging metrics of one process. */
final class LogMeter {
  static final List<MetricInfo> DOCUMENTATION =
      List.of(
          MetricInfo.counter(
              "log_lines_written_total",
              "Lines that programs wanted to write, by level.",
              "service",
              "level"),
          MetricInfo.counter(
              "log_lines_dropped_total",
              "Lines lost before a stream had them, by place: rate-limit, discarded (little room in"
                  + " the appender's queue), refused (none, with neverBlock), rotated, disk-full or crash.",
              "service",
              "place"),
          MetricInfo.gauge(
              "log_lines_queued",
              "Lines in an appender's queue, with its thread, or blocked outside of the queue.",
              "service",
              "process"),
          MetricInfo.gauge(
              "log_blocked",
              "Calls that wait until the appender's queue has room for their lines.",
              "service",
              "process"),
          MetricInfo.histogram(
              "log_blocked_seconds",
              "Time for which calls waited until the appender's queue had room for their lines.",
              "service"));

  private final Map<Level, Metrics.Counter> written = new EnumMap<>(Level.class);
  private final Metrics metrics;
  private final String service;
  final Metrics.Counter suppressed;
  final Metrics.Counter discarded;
  final Metrics.Counter refused;
  final Metrics.Counter rotated;
  final Metrics.Counter lostInCrash;
  final Metrics.Gauge queued;
  final Metrics.Gauge blocked;
  final Metrics.Histogram blockedTime;

  LogMeter(Metrics metrics, String service, String process) {
    this.metrics = metrics;
    this.service = service;
    for (Level level : Level.values()) {
      String label = level.name().toLowerCase(Locale.ROOT);
      written.put(
          level, metrics.counter("log_lines_written_total", "service", service, "level", label));
    }
    suppressed = dropped(metrics, service, "rate-limit");
    discarded = dropped(metrics, service, "discarded");
    refused = dropped(metrics, service, "refused");
    rotated = dropped(metrics, service, "rotated");
    lostInCrash = dropped(metrics, service, "crash");
    queued = metrics.gauge("log_lines_queued", "service", service, "process", process);
    blocked = metrics.gauge("log_blocked", "service", service, "process", process);
    blockedTime = metrics.histogram("log_blocked_seconds", "service", service);
    queued.set(0);
    blocked.set(0);
  }

  static Metrics.Counter dropped(Metrics metrics, String service, String place) {
    return metrics.counter("log_lines_dropped_total", "service", service, "place", place);
  }

  void diskFull(int lines) {
    dropped(metrics, service, "disk-full").add(lines);
  }

  void written(Level level, int lines) {
    Metrics.Counter counter = written.get(level);
    if (counter != null) {
      counter.add(lines);
    }
  }
}
