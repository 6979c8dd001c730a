package dev.cascade.models.queue;

import dev.cascade.models.service.Endpoint;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.Vital;
import java.util.List;

/** Metrics of the workers of one entry. */
final class WorkerMeter {
  private static final String LABEL = "worker";

  static final List<MetricInfo> DOCUMENTATION =
      List.of(
          MetricInfo.counter("worker_jobs_done_total", "Jobs that succeeded.", LABEL)
              .vital(Vital.of(Vital.Way.RATE, "jobs done: #")),
          MetricInfo.counter(
              "worker_poison_attempts_total", "Jobs whose message was poison.", "worker"),
          MetricInfo.counter("worker_jobs_failed_total", "Jobs that failed.", LABEL),
          MetricInfo.counter(
              "worker_jobs_repeated_total",
              "Jobs that ended, and whose message had been delivered before.",
              LABEL),
          MetricInfo.histogram(
                  "worker_job_latency_seconds",
                  "Time from when a message was sent until its job succeeded, by the path of its endpoint.",
                  LABEL,
                  "path")
              .role(MetricInfo.Role.JOB_LATENCY),
          MetricInfo.gauge(
              "worker_messages_held",
              "Messages that a worker runs or keeps waiting.",
              LABEL,
              "process"));

  final Metrics.Counter done;
  final Metrics.Counter failed;
  final Metrics.Counter repeated;
  final List<Metrics.Histogram> latency; // by endpoint
  final Metrics.Gauge held;

  WorkerMeter(Metrics metrics, String worker, String process, List<Endpoint> endpoints) {
    done = metrics.counter("worker_jobs_done_total", LABEL, worker);
    failed = metrics.counter("worker_jobs_failed_total", LABEL, worker);
    repeated = metrics.counter("worker_jobs_repeated_total", LABEL, worker);
    latency =
        endpoints.stream()
            .map(
                one ->
                    metrics.histogram(
                        "worker_job_latency_seconds", LABEL, worker, "path", one.path()))
            .toList();
    held = metrics.gauge("worker_messages_held", LABEL, worker, "process", process);
    held.set(0);
  }
}
