package dev.cascade.models.shipper;

import dev.cascade.node.EventInfo;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.Vital;
import java.util.List;

/** Metrics and events of one shipper. */
final class ShipperMeter {
  static final String CUT_OFF = "shippers-cut-off";
  static final String RECONNECTED = "shippers-reconnected";

  static final List<MetricInfo> METRICS =
      List.of(
          MetricInfo.counter(
              "shipper_lines_shipped_total", "Lines that the broker acknowledged.", "shipper"),
          MetricInfo.counter(
              "shipper_lines_dropped_total",
              "Lines dropped because the buffer was full.",
              "shipper"),
          MetricInfo.gauge(
                  "shipper_lines_waiting",
                  "Lines that wait, as of the shipper's last activity.",
                  "shipper",
                  "process")
              .vital(Vital.of(Vital.Way.SUM, "log lines waiting: #").rank(2)),
          MetricInfo.counter(
              "shipper_reconnects_total", "Connections made after an outage.", "shipper"),
          MetricInfo.counter(
              "shipper_connect_failures_total", "Failed attempts to connect.", "shipper"),
          MetricInfo.counter(
              "shipper_cpu_nanoseconds_total",
              "CPU time of shipping and connecting. Its rate divided by 1e9 is in cores.",
              "shipper"));

  static final List<EventInfo> EVENTS =
      List.of(
          new EventInfo(
              CUT_OFF,
              List.of("shipper"),
              "The first shipper of a host lost its connection; reported once per host and"
                  + " outage."),
          new EventInfo(
              RECONNECTED,
              List.of("shipper", "waiting"),
              "The first shipper of a host reconnected; waiting is its number of unsent lines."));

  final Metrics.Counter shipped;
  final Metrics.Counter dropped;
  final Metrics.Gauge waiting;
  final Metrics.Counter reconnects;
  final Metrics.Counter failures;
  final Metrics.Counter cpu;

  ShipperMeter(Metrics metrics, String shipper, String process) {
    String[] labels = {"shipper", shipper};
    shipped = metrics.counter("shipper_lines_shipped_total", labels);
    dropped = metrics.counter("shipper_lines_dropped_total", labels);
    waiting = metrics.gauge("shipper_lines_waiting", "shipper", shipper, "process", process);
    reconnects = metrics.counter("shipper_reconnects_total", labels);
    failures = metrics.counter("shipper_connect_failures_total", labels);
    cpu = metrics.counter("shipper_cpu_nanoseconds_total", labels);
  }
}
