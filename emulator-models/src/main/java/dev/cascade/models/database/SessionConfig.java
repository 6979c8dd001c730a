package dev.cascade.models.database;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.Sessions;
import dev.cascade.models.http.TcpKeepalive;
import dev.cascade.node.Durations;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.QueueSpec;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Settings of a database's sessions. */
public record SessionConfig(
    @Scales(Scaling.BUFFER)
        @JsonPropertyDescription(
            "Connections of maxConnections that clients cannot have: superuser_reserved_connections. If absent, 3 with the preset postgresql, and else 0.")
        @Nullable Integer reservedConnections,
    @Means(Meaning.TIME_LIMIT)
        @JsonPropertyDescription(
            "Time after which the server closes an idle connection: idle_session_timeout, or MySQL's wait_timeout. If absent, it never does.")
        @Nullable Duration idleSessionTimeout,
    @JsonPropertyDescription(
            "Interval at which a running or waiting query checks that its client has not timed out, and else ends: client_connection_check_interval. If absent, the query runs on, as in PostgreSQL.")
        @Nullable Duration clientConnectionCheckInterval,
    @Scales(Scaling.SAME)
        @JsonPropertyDescription(
            "Probes that end the sessions of a client whose machine is gone. If absent, Linux's, which take 2h11m15s.")
        @Nullable TcpKeepalive tcpKeepalive) {
  /** Default of superuser_reserved_connections in PostgreSQL 15. */
  private static final int POSTGRESQL_RESERVED = 3;

  public SessionConfig {
    if (reservedConnections != null && reservedConnections < 0) {
      throw new IllegalArgumentException(
          "The reservedConnections (" + reservedConnections + ") cannot be negative. Maybe 0?");
    }
    if (idleSessionTimeout != null) {
      Durations.requirePositive("idleSessionTimeout", idleSessionTimeout);
    }
    if (clientConnectionCheckInterval != null) {
      Durations.requirePositive("clientConnectionCheckInterval", clientConnectionCheckInterval);
    }
  }

  int reserved(@Nullable Preset preset) {
    if (reservedConnections != null) {
      return reservedConnections;
    }
    return preset == Preset.POSTGRESQL ? POSTGRESQL_RESERVED : 0;
  }

  /** Checks these settings against the others of their database. */
  void check(@Nullable Preset preset, int maxConnections, QueueSpec queue) {
    boolean isPooled = preset != null && queue.capacity() > 0;
    if (isPooled && queue.discipline() != QueueSpec.Discipline.FIFO) {
      throw new IllegalArgumentException(
          "With a preset the queue is that of a pooler, whose discipline cannot be lifo. Maybe leave that out?");
    }
    if (!isPooled && reserved(preset) >= maxConnections) {
      throw new IllegalArgumentException(
          "The maxConnections (%d) must be more than the reservedConnections (%d). Maybe reservedConnections: 0?"
              .formatted(maxConnections, reserved(preset)));
    }
  }

  /**
   * Returns when a query that starts now ends because its client has given up; {@link
   * Long#MAX_VALUE} if it runs on.
   */
  long cancelAtNanos(HttpRequest request, long nowNanos) {
    long deadline = request.deadlineNanos();
    if (deadline >= 0 && request.headers().containsKey(Sessions.CANCELS)) {
      return deadline;
    }
    if (deadline < 0 || clientConnectionCheckInterval == null) {
      return Long.MAX_VALUE;
    }
    long interval = clientConnectionCheckInterval.toNanos();
    return nowNanos + (Math.max(0, deadline - nowNanos) / interval + 1) * interval;
  }
}
