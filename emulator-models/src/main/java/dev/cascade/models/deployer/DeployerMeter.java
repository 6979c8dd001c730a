package dev.cascade.models.deployer;

import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.Vital;
import java.util.List;

/** Reports deployments. */
final class DeployerMeter {
  static final List<MetricInfo> METRICS =
      List.of(
          MetricInfo.counter("deployments_requested_total", "Deployments that arrived.", "entry"),
          MetricInfo.counter(
              "deployments_succeeded_total", "Deployments with a healthy instance.", "entry"),
          MetricInfo.counter(
                  "deployments_failed_total",
                  "Failed deployments by the call that gave up, or queue if too many waited.",
                  "entry",
                  "reason")
              .vital(Vital.of(Vital.Way.TOTAL, "failed deployments: #").harmful()),
          MetricInfo.histogram(
              "deployment_duration_seconds",
              "Duration of successful deployments, from their first call to a healthy instance.",
              "entry"),
          MetricInfo.gauge("deployments_running", "Deployments under way.", "entry"),
          MetricInfo.gauge("deployments_waiting", "Deployments that wait for others.", "entry"));

  static final List<EventInfo> EVENTS =
      List.of(
          new EventInfo(
              "deployment-succeeded",
              List.of("cluster", "node"),
              "The new instance of a cluster is healthy."),
          new EventInfo(
              "deployment-failed",
              List.of("cluster", "reason", "cause"),
              "A deployment failed. The reason is the call that gave up, the cause its last error,"
                  + " with out of time if the budget ended."));

  private final Env<?> env;
  private final String entry;
  private final Metrics.Gauge running;
  private final Metrics.Gauge waiting;

  DeployerMeter(Env<?> env) {
    this.env = env;
    this.entry = env.host().entry();
    this.running = env.metrics().gauge("deployments_running", "entry", entry);
    this.waiting = env.metrics().gauge("deployments_waiting", "entry", entry);
  }

  void requested() {
    env.metrics().counter("deployments_requested_total", "entry", entry).increment();
  }

  void succeeded(Deployment deployment, long nanos) {
    env.metrics().counter("deployments_succeeded_total", "entry", entry).increment();
    env.metrics().histogram("deployment_duration_seconds", "entry", entry).recordNanos(nanos);
    env.event("deployment-succeeded", "cluster", deployment.cluster, "node", deployment.node);
  }

  void failed(String cluster, String reason, String cause) {
    env.metrics().counter("deployments_failed_total", "entry", entry, "reason", reason).increment();
    env.event("deployment-failed", "cluster", cluster, "reason", reason, "cause", cause);
  }

  void show(DeploymentQueue queue) {
    running.set(queue.running());
    waiting.set(queue.waiting());
  }
}
