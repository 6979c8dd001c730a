package dev.cascade.models.kinesis;

import dev.cascade.models.records.LineKind;
import dev.cascade.models.records.Records;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.Vital;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Metrics of a consumer application on one host. */
final class StreamReaderMeter {
  static final List<MetricInfo> DOCUMENTATION =
      List.of(
          MetricInfo.counter(
              "kinesis_consumer_lines_total",
              "Lines that an application has processed.",
              "consumer"),
          MetricInfo.counter(
              "log_lines_visible_total",
              "Log lines visible to operators. Use only this metric in an operator's when:"
                  + " condition.",
              "consumer",
              "service",
              "kind"),
          MetricInfo.gauge(
                  "log_newest_visible_age_seconds",
                  "Age of the newest line that people can read, by the reader's clock. Each host has"
                      + " its own value, so take the minimum.",
                  "consumer")
              .vital(Vital.of(Vital.Way.LEAST, "newest log: #")));

  private final Metrics metrics;
  private final String application;
  private final boolean shows;
  private final Metrics.Counter lines;
  private final Map<LineKind, Metrics.Counter> visible = new LinkedHashMap<>();
  private long newestNanos = Long.MIN_VALUE;

  StreamReaderMeter(Metrics metrics, String application, boolean shows) {
    this.metrics = metrics;
    this.application = application;
    this.shows = shows;
    this.lines = metrics.counter("kinesis_consumer_lines_total", "consumer", application);
  }

  /** Counts processed records. */
  void done(Records records, long nowNanos) {
    lines.add(records.lines());
    if (shows) {
      LineKind kind = records.kind();
      visible
          .computeIfAbsent(
              kind,
              unseen ->
                  metrics.counter(
                      "log_lines_visible_total",
                      "consumer",
                      application,
                      "service",
                      kind.service(),
                      "kind",
                      kind.name()))
          .add(records.lines());
      newestNanos = Math.max(newestNanos, records.writtenNanos());
      age(nowNanos);
    }
  }

  /** Updates the age of the newest visible line. */
  void age(long nowNanos) {
    if (newestNanos != Long.MIN_VALUE) {
      metrics
          .gauge("log_newest_visible_age_seconds", "consumer", application)
          .set(Math.max(0, nowNanos - newestNanos) / 1e9);
    }
  }
}
