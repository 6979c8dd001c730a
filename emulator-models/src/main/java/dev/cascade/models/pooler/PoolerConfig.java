package dev.cascade.models.pooler;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.workload.ProgramLog;
import dev.cascade.node.Durations;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Presets;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.Timeout;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A connection pooler. Names and defaults are those of PgBouncer 1.18, but for the poolMode. */
@Presets(Presets.Role.POOLER)
@RecordBuilder
@Scales.Complete
public record PoolerConfig(
    @Means(Meaning.SHAPE)
        @JsonPropertyDescription("Name of the database, or of its writer or reader.")
        String target,
    @Means(Meaning.POOL)
        @Scales(Scaling.LIMIT)
        @JsonProperty(defaultValue = "20")
        @JsonPropertyDescription(
            "Connections that each replica may open to the database: default_pool_size.")
        int poolSize,
    @Means(Meaning.POOL)
        @Scales(Scaling.LIMIT)
        @JsonProperty(defaultValue = "100")
        @JsonPropertyDescription(
            "Connections that each replica takes from clients, idle ones included: max_client_conn.")
        int maxClientConn,
    @Means(Meaning.TIME_LIMIT)
        @JsonProperty(defaultValue = "120s")
        @JsonPropertyDescription(
            "Time after which a query that waits for a connection fails, or none: query_wait_timeout.")
        Timeout queryWaitTimeout,
    @JsonProperty(defaultValue = "15s")
        @JsonPropertyDescription(
            "Time after a failed login at the database in which no other is tried: server_login_retry.")
        Duration serverLoginRetry,
    @Means(Meaning.TIME_LIMIT)
        @JsonProperty(defaultValue = "10m")
        @JsonPropertyDescription(
            "Time after which an idle connection to the database is closed: server_idle_timeout.")
        Duration serverIdleTimeout,
    @Means(Meaning.WORK)
        @Scales(Scaling.COST)
        @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "CPU time of each query, on the pooler's one thread. An hpa needs it.")
        Duration cpu,
    @Scales(Scaling.UNFIT) @JsonPropertyDescription(ProgramLog.DESCRIPTION)
        @Nullable LogConfig logs,
    @JsonProperty(defaultValue = "transaction")
        @JsonPropertyDescription(
            "Time for which a client has a connection to the database: one query (transaction), or from its first query until it disconnects (session, PgBouncer's own default): pool_mode.")
        PoolMode poolMode) {
  /** The time for which a client has a connection to the database. */
  enum PoolMode {
    /** One query. */
    TRANSACTION,
    /** Until the client disconnects. */
    SESSION
  }

  public PoolerConfig {
    if (cpu.isNegative()) {
      throw new IllegalArgumentException("The cpu (" + cpu + ") cannot be negative. Maybe 50us?");
    }
    if (poolSize < 1) {
      throw new IllegalArgumentException(
          "The poolSize (" + poolSize + ") must be at least 1. Maybe 20?");
    }
    if (maxClientConn < 1) {
      throw new IllegalArgumentException(
          "The maxClientConn (" + maxClientConn + ") must be at least 1. Maybe 100?");
    }
    Durations.requirePositive("queryWaitTimeout", queryWaitTimeout.duration());
    Durations.requirePositive("serverLoginRetry", serverLoginRetry);
    Durations.requirePositive("serverIdleTimeout", serverIdleTimeout);
  }

  /** Returns a pooler with these limits; without a wait, queries wait for ever. */
  public static PoolerConfig of(
      String target, int poolSize, int maxClientConn, @Nullable Duration wait) {
    return withDefaults(PoolerConfigCopy.builder())
        .target(target)
        .poolSize(poolSize)
        .maxClientConn(maxClientConn)
        .queryWaitTimeout(wait == null ? Timeout.NONE : new Timeout(wait))
        .build();
  }

  boolean keepsSessions() {
    return poolMode == PoolMode.SESSION;
  }
}
