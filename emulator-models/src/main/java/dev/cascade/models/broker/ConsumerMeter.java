package dev.cascade.models.broker;

import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import java.util.List;

/** The metrics of one consumer. */
final class ConsumerMeter {
  private static final String[] LABELS = {"group", "topic"};

  static final List<MetricInfo> DOCUMENTATION =
      List.of(
          MetricInfo.counter(
              "consumer_records_consumed_total", "Records processed, repeated ones too.", LABELS),
          MetricInfo.counter(
                  "consumer_records_lost_total",
                  "Records never read: deleted before, or skipped by a reset to the latest offset.",
                  LABELS)
              .role(MetricInfo.Role.MESSAGES_LOST),
          MetricInfo.counter(
              "consumer_poison_attempts_total", "Attempts at a record that is poison.", "consumer"),
          MetricInfo.counter(
              "consumer_records_failed_total", "Attempts at a record that failed.", LABELS),
          MetricInfo.counter(
                  "consumer_records_skipped_total",
                  "Records given up after their last failed attempt.",
                  LABELS)
              .role(MetricInfo.Role.MESSAGES_LOST),
          MetricInfo.histogram(
              "consumer_record_latency_seconds",
              "Time from when a producer took a record, or else a broker appended it, until it was processed, by both hosts' clocks.",
              LABELS),
          MetricInfo.counter(
              "consumer_poll_interval_exceeded_total",
              "How often a member left its group as its batch took too long.",
              LABELS),
          MetricInfo.counter(
              "consumer_commits_failed_total",
              "Commits that the coordinator did not take, or did not answer.",
              LABELS),
          MetricInfo.gauge(
              "consumer_assigned_partitions",
              "Partitions that a member has.",
              "group",
              "topic",
              "process"));

  final Metrics.Counter consumed;
  final Metrics.Counter lost;
  final Metrics.Counter failed;
  final Metrics.Counter skipped;
  final Metrics.Histogram latency;
  final Metrics.Counter exceeded;
  final Metrics.Counter commitsFailed;
  final Metrics.Gauge assigned;

  ConsumerMeter(Metrics metrics, String group, String topic, String process) {
    String[] labels = {"group", group, "topic", topic};
    consumed = metrics.counter("consumer_records_consumed_total", labels);
    lost = metrics.counter("consumer_records_lost_total", labels);
    failed = metrics.counter("consumer_records_failed_total", labels);
    skipped = metrics.counter("consumer_records_skipped_total", labels);
    latency = metrics.histogram("consumer_record_latency_seconds", labels);
    exceeded = metrics.counter("consumer_poll_interval_exceeded_total", labels);
    commitsFailed = metrics.counter("consumer_commits_failed_total", labels);
    assigned =
        metrics.gauge(
            "consumer_assigned_partitions", "group", group, "topic", topic, "process", process);
    assigned.set(0);
  }
}
