package dev.cascade.node;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Documentation of one metric, which properties may name.
 *
 * @param name the Prometheus-style name, with its unit: {@code http_request_duration_seconds}
 * @param kind counter, gauge or histogram
 * @param labels the keys of its labels; the first names the entry that it is about
 * @param help one sentence
 * @param unit what its values measure; for a counter, what it counts
 * @param role what it means to analyses and pages
 * @param vital how the system map shows it; null if it does not
 */
public record MetricInfo(
    String name,
    Kind kind,
    List<String> labels,
    String help,
    Unit unit,
    Role role,
    @Nullable Vital vital) {
  /** The metric type. */
  public enum Kind {
    COUNTER,
    GAUGE,
    HISTOGRAM
  }

  /** The unit of a metric's values. */
  public enum Unit {
    /** Things that are counted, or anything else. */
    NONE,
    SECONDS,
    BYTES,
    /** 0 to 1. */
    RATIO;

    /**
     * The unit that a name ends in, as Prometheus has it: {@code _seconds}, {@code _bytes}, {@code
     * _ratio}.
     */
    public static Unit ofName(String name) {
      return name.endsWith("_seconds")
          ? SECONDS
          : name.endsWith("_bytes") ? BYTES : name.endsWith("_ratio") ? RATIO : NONE;
    }
  }

  /**
   * What a metric means. Counters of requests have a label {@code outcome}, {@code result} or
   * {@code status}; docs/reference/run/report.md lists the values that are no failure.
   */
  public enum Role {
    /** Only charts show it. */
    NONE(null),
    /** Counts the requests of users that have ended, by outcome. */
    USER_REQUESTS("http_client_requests_total"),
    /** Counts the data that users have sent, by outcome. Totals use it if there are no requests. */
    USER_DATA(null),
    /** The durations of users' requests. */
    USER_LATENCY("http_client_request_duration_seconds"),
    /** Counts the requests of users that were due, but not sent. */
    USER_REQUESTS_UNSENT("http_client_dropped_iterations_total"),
    /** Counts the attempts of users: their requests and retries. */
    USER_ATTEMPTS("http_client_attempts_total"),
    /** The requests of users that have been sent and have not ended. */
    USER_REQUESTS_OPEN("http_client_requests_open"),
    /** The users of a closed load, who wait for each answer. */
    VIRTUAL_USERS("http_client_vus"),
    /** Counts calls by outcome; a label {@code target} or {@code cache} names the callee. */
    CALLS("http_client_calls_total"),
    /** The durations of calls, with the same labels. */
    CALL_LATENCY("http_client_call_duration_seconds"),
    /** Counts the retries of calls, with the same labels. */
    CALL_RETRIES("http_client_call_retries_total"),
    /** Counts the requests that calls sent, with the same labels. */
    CALL_ATTEMPTS("http_client_call_attempts_total"),
    /** Counts the failed calls that a fallback replaced, with the same labels. */
    CALL_FALLBACKS("http_client_call_fallbacks_total"),
    /** Counts the attempts that were answered with 429, with the same labels. */
    CALLS_RATE_LIMITED("http_client_call_rate_limited_total"),
    /** Counts the queries that a server has ended, by {@code query} and outcome. */
    QUERIES("database_queries_total"),
    /** Counts the attempts at poison messages. */
    POISON_ATTEMPTS("_poison_attempts_total"),
    /** Counts the clients of streams that connected again. */
    RECONNECTS("http_client_reconnects_total"),
    /** Counts the attempts of calls by their label {@code reaction}. */
    CALL_REACTIONS("http_client_call_reactions_total"),
    /** Counts the attempts of calls that failed on a spoiled connection. */
    CALLS_SPOILED("http_client_call_spoiled_total"),
    /** Counts the consumers that left their group because a batch took too long. */
    OVERDUE_BATCHES("consumer_poll_interval_exceeded_total"),

    /** Counts the deliveries of a queue. */
    DELIVERIES("queue_messages_received_total"),
    /** Counts the deliveries of messages that had been delivered before. */
    REDELIVERIES("queue_messages_redelivered_total"),
    /** Counts the successful writes that a failover lost. */
    WRITES_LOST("database_writes_lost_total"),
    /** The pods of a cluster that wait for a node. */
    PENDING_PODS("kubernetes_pods_pending"),
    /** The replicas that receive requests. */
    READY_REPLICAS("kubernetes_service_endpoints"),
    /** The replicas that an autoscaler wants for the workload in the label {@code service}. */
    DESIRED_REPLICAS("autoscaler_desired_replicas"),
    /** The hosts that a proxy takes for healthy. */
    HEALTHY_HOSTS("balancer_healthy_hosts"),
    /**
     * Counts the requests that a proxy has passed on; a label {@code target} may name the callee.
     */
    FORWARDED(null),
    /**
     * Counts what makes some work long or costly. The value of a label is the name of the holder
     * that does this work.
     */
    COSTLY_WORK(null),
    /** Counts the deadlines that a program has missed while other work had its CPU. */
    STARVED(null),
    /** The size of a process's pool of workers. */
    WORKERS("_threads"),
    /** The busy workers of a pool; several series of one process are added up. */
    WORKERS_BUSY("_threads_busy"),
    /** The workers of a pool that idle connections keep from other clients. */
    WORKERS_HELD(null),
    /** The requests that wait for a worker. */
    WORKER_QUEUE("_queue_length"),
    /** The calls that wait for a connection. */
    CONNECTION_QUEUE("_connections_pending"),
    /** Counts requests that were turned away. */
    REJECTIONS("_rejected_total"),
    /** Counts the requests for which a proxy found no healthy host. */
    NO_HEALTHY_HOST(null),
    /** Counts restarts. */
    RESTARTS("_restarts_total"),
    /** The workers that wait for a lock. */
    LOCK_QUEUE("_locks_waiting"),
    /** Counts the seconds in which hosts had no free core. */
    CPU_SATURATION(null),
    /** Counts the periods in which containers waited for their CPU quota. */
    CPU_THROTTLING(null),
    /** Counts the containers that were killed for exceeding their memory limit. */
    MEMORY_KILLS(null),
    /** Counts the connections that found no free port. */
    PORT_EXHAUSTION(null),
    /** Counts the seconds in which messages of hosts queued for bandwidth. */
    NETWORK_SATURATION(null),
    /** Counts the writes that found too little disk space. */
    DISK_EXHAUSTION(null),
    /** The writers that wait for a slow disk. */
    DISK_QUEUE(null),
    /** The workers that wait until replicas acknowledge a write. */
    REPLICA_QUEUE(null),
    /** Counts the lookups of a cache, with the outcome {@code hit} or {@code miss}. */
    CACHE_LOOKUPS("cache_gets_total"),
    /** Counts the messages that a queue has taken; a label {@code topic} may divide them. */
    MESSAGES_ACCEPTED(null),
    /** The messages that wait for a consumer, by {@code topic} and {@code group} if it has any. */
    MESSAGES_WAITING(null),
    /** Counts the accepted messages that will never be processed. */
    MESSAGES_LOST(null),
    /** Counts the messages that were moved to a dead-letter queue. */
    DEAD_LETTERS(null),
    /** Counts the health checks that an entry sends. */
    HEALTH_CHECKS("_health_checks_total"),
    /** Counts the requests for a {@code target} at a proxy that never sees their responses. */
    RELAYED(null),
    /** The durations of lookups in the cache that the label {@code cache} names. */
    LOOKUP_LATENCY(null),
    /** The times from when a message was sent until a worker had processed it. */
    JOB_LATENCY(null),
    /** The virtual users that have a stream. */
    CONNECTED_USERS("http_client_streams"),
    /** The virtual users that want a stream and have none. */
    DISCONNECTED_USERS("http_client_streams_missing"),
    /** Whether a proxy has a stream to the control plane that the label {@code target} names. */
    CONNECTED_PROXIES("sidecar_connected"),
    /** Whether a proxy waits for its first configuration. */
    UNCONFIGURED_PROXIES("sidecar_unconfigured"),
    /** The services whose current endpoints a proxy lacks. */
    STALE_SERVICES("sidecar_stale_services"),
    /**
     * Counts the uses of the setting that its first label names. A series that stays at zero gives
     * a warning.
     */
    SETTING_USES(null),
    /**
     * Counts the occasions on which the settings act that name it in {@link ActsAfter}. A series
     * exists only once it has counted.
     */
    OCCASIONS(null);

    private final @Nullable String usualEnding;

    Role(@Nullable String usualEnding) {
      this.usualEnding = usualEnding;
    }

    private static Role ofName(String name) {
      return Stream.of(values())
          .filter(role -> role.usualEnding != null && name.endsWith(role.usualEnding))
          .findFirst()
          .orElse(NONE);
    }
  }

  /** A metric with the unit and the role that are usual for the ending of its name. */
  public MetricInfo(String name, Kind kind, List<String> labels, String help) {
    this(
        name,
        kind,
        labels,
        help,
        kind == Kind.HISTOGRAM
            ? Unit.SECONDS
            : Unit.ofName(
                name.endsWith("_total") ? name.substring(0, name.lastIndexOf('_')) : name),
        Role.ofName(name),
        null);
  }

  /** Returns a copy with another unit. */
  public MetricInfo unit(Unit newUnit) {
    return new MetricInfo(name, kind, labels, help, newUnit, role, vital);
  }

  /** Returns a copy with another role. */
  public MetricInfo role(Role newRole) {
    return new MetricInfo(name, kind, labels, help, unit, newRole, vital);
  }

  /** Returns a copy that the system map shows in its entry's box. */
  public MetricInfo vital(Vital newVital) {
    return new MetricInfo(name, kind, labels, help, unit, role, newVital);
  }

  /** A counter; its name ends in {@code _total}. */
  public static MetricInfo counter(String name, String help, String... labels) {
    return new MetricInfo(name, Kind.COUNTER, List.of(labels), help);
  }

  /** A gauge. */
  public static MetricInfo gauge(String name, String help, String... labels) {
    return new MetricInfo(name, Kind.GAUGE, List.of(labels), help);
  }

  /** A histogram of seconds; its name ends in {@code _seconds}. */
  public static MetricInfo histogram(String name, String help, String... labels) {
    return new MetricInfo(name, Kind.HISTOGRAM, List.of(labels), help);
  }
}
