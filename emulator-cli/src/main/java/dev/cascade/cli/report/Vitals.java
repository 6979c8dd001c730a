package dev.cascade.cli.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Key health metrics for the system map, besides threads and queue: one or two labelled values for
 * each model that has no threads or has a better indicator.
 */
final class Vitals {
  /** How several series become one number. */
  enum Way {
    SUM,
    MEAN,
    LEAST,
    GREATEST,
    /** Increase per second. */
    RATE,
    /** Count since the start of the run. */
    TOTAL,
    /** Share of a counter's increase that has a given label value. */
    SHARE
  }

  /**
   * A number about an entry.
   *
   * @param metric its name
   * @param way how several series become one number
   * @param part a label filter such as {@code result=failed}: selects the numerator of a share,
   *     otherwise the series to include; empty for all
   * @param words with {@code #} for the number
   */
  record Vital(String metric, Way way, String part, String words) {
    /** The unit of its number. */
    String unit() {
      if (way == Way.SHARE || metric.endsWith("_ratio") || metric.equals("spartan_allocated")) {
        return MetricUnits.RATIO;
      }
      return metric.endsWith("_seconds")
          ? MetricUnits.SECONDS
          : way == Way.RATE ? MetricUnits.PER_SECOND : "";
    }
  }

  private static final Map<String, Vital> BY_METRIC = vitals();

  private Vitals() {}

  private static Map<String, Vital> vitals() {
    List<Vital> all = new ArrayList<>();
    all.add(new Vital("cache_gets_total", Way.SHARE, "result=hit", "found: #"));
    all.add(new Vital("kubernetes_nodes_ready", Way.SUM, "", "nodes ready: #"));
    all.add(new Vital("kubernetes_service_endpoints", Way.SUM, "", "pods ready: #"));
    all.add(new Vital("scaling_group_desired", Way.SUM, "", "machines: #"));
    all.add(new Vital("lb_healthy_targets", Way.LEAST, "", "healthy targets: #"));
    all.add(new Vital("balancer_healthy_hosts", Way.LEAST, "", "healthy hosts: #"));
    all.add(new Vital("autoscaler_ready_replicas", Way.SUM, "", "replicas ready: #"));
    all.add(new Vital("database_replica_lag_seconds", Way.GREATEST, "", "replica lags: #"));
    all.add(new Vital("database_locks_waiting", Way.SUM, "", "waiting for locks: #"));
    all.add(new Vital("broker_consumer_lag", Way.SUM, "", "records behind: #"));
    all.add(new Vital("queue_messages_visible", Way.SUM, "", "messages waiting: #"));
    all.add(new Vital("worker_jobs_done_total", Way.RATE, "", "jobs done: #"));
    all.add(new Vital("raft_leader", Way.SUM, "", "leaders: #"));
    all.add(new Vital("consul_catalog_critical_nodes", Way.GREATEST, "", "nodes critical: #"));
    all.add(new Vital("vault_active", Way.SUM, "", "active servers: #"));
    all.add(new Vital("vault_sealed", Way.SUM, "", "sealed servers: #"));
    all.add(new Vital("deployments_failed_total", Way.TOTAL, "", "failed deployments: #"));
    all.add(new Vital("gossip_members", Way.MEAN, "", "members known: #"));
    all.add(new Vital("gossip_queue", Way.GREATEST, "", "news to spread: #"));
    all.add(new Vital("kinesis_write_throttled_total", Way.RATE, "", "throttled: #"));
    all.add(new Vital("kinesis_oldest_unread_seconds", Way.GREATEST, "", "behind: #"));
    all.add(new Vital("log_newest_visible_age_seconds", Way.LEAST, "", "newest log: #"));
    all.add(new Vital("spartan_allocated", Way.MEAN, "", "with their data: #"));
    all.add(new Vital("spartan_requests_dropped_total", Way.RATE, "", "dropped: #"));
    all.add(new Vital("vip_away", Way.SUM, "", "addresses moved: #"));
    all.add(new Vital("vip_messages_total", Way.SHARE, "result=swallowed", "swallowed: #"));
    all.add(new Vital("gateway_batches_total", Way.SHARE, "result=swallowed", "swallowed: #"));
    all.add(new Vital("canary_probes_total", Way.SHARE, "result=failed", "failed probes: #"));
    all.add(new Vital("shipper_lines_waiting", Way.SUM, "", "log lines waiting: #"));
    all.add(new Vital("docker_containers", Way.SUM, "state=running", "containers: #"));
    all.add(new Vital("front_end_backends", Way.LEAST, "", "backends known: #"));
    all.add(new Vital("alarms_firing", Way.SUM, "", "alarms: #"));
    Map<String, Vital> byMetric = new LinkedHashMap<>();
    all.forEach(vital -> byMetric.put(vital.metric(), vital));
    return byMetric;
  }

  /** All of them, those that matter most first. */
  static List<Vital> all() {
    return List.copyOf(BY_METRIC.values());
  }
}
