package dev.cascade.models.call;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.cascade.models.http.ConnectionReuse;
import dev.cascade.node.IdleKey;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Offer;
import dev.cascade.node.PoolClaim;
import dev.cascade.node.Reference;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.SessionLimit;
import dev.cascade.node.Surroundings;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the connections of one call of one server process, or of several that share a pool. Names
 * and defaults are those of Envoy's circuit_breakers.
 */
@RecordBuilder
public record ConnectionPool(
    @Means(Meaning.POOL)
        @Scales(Scaling.LIMIT)
        @JsonProperty(defaultValue = "1024")
        @JsonPropertyDescription(
            "Maximum number of requests open at once. The default is that of Envoy's"
                + " circuit_breakers.")
        int maxConnections,
    @Scales(Scaling.BUFFER)
        @JsonProperty(defaultValue = "1024")
        @JsonPropertyDescription(
            "Maximum number of requests that wait for a connection, the oldest served first;"
                + " further requests fail at once. The default is that of Envoy's"
                + " circuit_breakers.")
        int maxPendingRequests,
    @Means(Meaning.TIME_LIMIT)
        @JsonPropertyDescription(
            "Maximum time that a request waits for a connection; only the call's timeout limits it if absent. If it is longer than that timeout, the timeout starts after the wait, as a driver's does.")
        @Nullable Duration pendingTimeout,
    @JsonPropertyDescription(
            "Name of a pool that several calls of a server share, all with the same settings; the"
                + " call has its own pool if absent.")
        @Nullable String name,
    @JsonUnwrapped ConnectionReuse reuse,
    @Scales(Scaling.BUFFER)
        @JsonPropertyDescription(
            "Idle connections to a database that the pool keeps open from its start: HikariCP's minimumIdle, whose default is the maximum. Such a pool connects in the background, and requests wait while the database refuses. If absent, a request opens a connection itself, and fails if that is refused.")
        @Nullable Integer minIdle,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether the process exits if the pool's first connection fails, as with HikariCP's default initializationFailTimeout. It requires minIdle.")
        boolean requiredAtStart,
    @Means(Meaning.TIME_LIMIT)
        @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether a timeout also cancels the query at the database, as a driver's query timeout does. If not, it only closes the socket, and the query runs on.")
        boolean cancelOnTimeout,
    @JsonUnwrapped PoolExtras extras) {
  /** connectionTimeout of HikariCP 5.1. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  public ConnectionPool {
    if (maxConnections < 1) {
      throw new IllegalArgumentException(
          "The maxConnections ("
              + maxConnections
              + ") must be at least 1: no request would be sent. Maybe leave the call out?");
    }
    if (maxPendingRequests < 0) {
      throw new IllegalArgumentException(
          "The maxPendingRequests ("
              + maxPendingRequests
              + ") cannot be negative. Maybe 0, if none may wait?");
    }
    if (name != null && !name.matches("[A-Za-z0-9]([A-Za-z0-9_/-]*[A-Za-z0-9])?")) {
      throw new IllegalArgumentException(
          "The name ("
              + name
              + ") of a connectionPool may hold only letters, digits and, inside, -, _ and /.");
    }
    if (pendingTimeout != null && (pendingTimeout.isNegative() || pendingTimeout.isZero())) {
      throw new IllegalArgumentException(
          "The pendingTimeout ("
              + pendingTimeout
              + ") must be longer than zero. Maybe maxPendingRequests: 0, if none may wait?");
    }
    if (minIdle != null && (minIdle < 0 || minIdle > maxConnections)) {
      throw new IllegalArgumentException(
          "The minIdle (%d) must be from 0 to the maxConnections (%d). Maybe %d, as in HikariCP?"
              .formatted(minIdle, maxConnections, maxConnections));
    }
    if (minIdle != null && reuse.multiplexes()) {
      throw new IllegalArgumentException(
          "The minIdle is for connections that carry one query at a time. Maybe leave the protocol out?");
    }
    if (minIdle != null && minIdle == 0 && maxPendingRequests == 0) {
      throw new IllegalArgumentException(
          "With minIdle (0) and maxPendingRequests (0) the pool would never connect. Maybe leave minIdle out?");
    }
    if (requiredAtStart && minIdle == null) {
      throw new IllegalArgumentException(
          "The requiredAtStart needs a pool that connects at its start. Maybe minIdle: %d?"
              .formatted(maxConnections));
    }
    if (minIdle != null && extras.maxIdle() != null && extras.maxIdle() < minIdle) {
      throw new IllegalArgumentException(
          "The maxIdle (%d) must not be less than the minIdle (%d). Maybe leave one out?"
              .formatted(extras.maxIdle(), minIdle));
    }
    if (extras.offlineQueue() != null && (minIdle != null || reuse.keeps())) {
      throw OfflineQueue.excludes(minIdle != null ? "minIdle" : reuse.cause());
    }
  }

  /** A pool that opens connections only for requests. */
  public ConnectionPool(
      int maxConnections,
      int maxPendingRequests,
      @Nullable Duration pendingTimeout,
      @Nullable String name,
      ConnectionReuse reuse) {
    this(
        maxConnections,
        maxPendingRequests,
        pendingTimeout,
        name,
        reuse,
        null,
        false,
        false,
        PoolExtras.NONE);
  }

  /** Returns a copy that is shared by all calls using this name. */
  public ConnectionPool named(String newName) {
    return ConnectionPoolCopy.of(this).name(newName).build();
  }

  /** Returns a copy that keeps connections open, with the given idle timeout. */
  public ConnectionPool idleTimeout(Duration newTimeout) {
    return ConnectionPoolCopy.of(this)
        .reuse(
            new ConnectionReuse(
                reuse.protocol(), newTimeout, reuse.maxConnectionAge(), reuse.silenceTimeout()))
        .build();
  }

  /** Returns a pool of the given size without a pending queue. */
  public static ConnectionPool withoutPending(int maxConnections) {
    return new ConnectionPool(maxConnections, 0, null, null, ConnectionReuse.NONE);
  }

  /** The longest wait of a transaction for a connection, and of a login for its answer. */
  Duration patience() {
    return pendingTimeout == null ? PATIENCE : pendingTimeout;
  }

  /** The settings by which it keeps connections, whichever key makes it do so. */
  ConnectionReuse effectiveReuse() {
    return extras.cause() == null ? reuse : reuse.withoutDefaultAge();
  }

  /** Returns the reference to a target, whose model must keep connections if the pool does. */
  Reference reference(String target) {
    Reference reference = effectiveReuse().reference(target);
    String cause = extras.cause();
    return cause == null || reuse.keeps() ? reference : reference.becauseOf(cause);
  }

  /** Whether it keeps connections open to a target with this limit, each holding a slot. */
  boolean keepsSessions(@Nullable SessionLimit target) {
    return target != null
        && !target.isProxied()
        && (effectiveReuse().keeps() || minIdle != null || target.isKeptByPools());
  }

  private static IdleKey needsSessions(String key, Call call) {
    return new IdleKey(
        key,
        call.target(),
        "The %s has no effect: it needs a database or a pooler as the target, not (%s). Maybe leave it out?"
            .formatted(key, call.target()));
  }

  /** Reports settings that a call's target does not allow, and declares the slots that it holds. */
  void check(String entry, Call call, int processes, Surroundings others) {
    Offer offer = others.offer(call.target());
    SessionLimit limit = offer.sessions();
    if (minIdle != null && !keepsSessions(limit)) {
      others.warning(entry, needsSessions("minIdle", call));
    }
    if (cancelOnTimeout && limit == null) {
      others.warning(entry, needsSessions("cancelOnTimeout", call));
    }
    if (extras.offlineQueue() != null && keepsSessions(limit)) {
      others.problem(
          entry,
          "offlineQueue",
          "The offlineQueue sends all commands on one connection, but one to (%s) carries one query at a time. Maybe minIdle, with which queries wait for a connection?"
              .formatted(call.target()));
    } else if (limit != null
        && limit.isProxied()
        && (effectiveReuse().keeps() || limit.isKeptByPools())) {
      others.warning(
          entry,
          "connectionPool",
          "The idle connections of the connectionPool hold no slot of the database: (%s) passes on queries, not connections. Maybe call the database, or its writer?"
              .formatted(call.target()));
    } else if ((keepsSessions(limit) || extras.offlineQueue() != null) && call.balances()) {
      others.problem(
          entry,
          Objects.requireNonNull(call.balancingKey()),
          "A pool's connection to (%s) stays with its host, so the call cannot balance. Maybe leave that out?"
              .formatted(call.target()));
    } else if (keepsSessions(limit) && !offer.closesConnections()) { // else it has a queue
      int replicas = others.replicas(entry);
      others.claim(
          new PoolClaim(
              entry,
              name == null ? "call " + call.name() : name,
              call.target(),
              times(processes, Objects.requireNonNullElse(minIdle, 0)),
              times(processes, maxConnections),
              replicas,
              replicas));
    }
  }

  private static int times(int processes, int connections) {
    return (int) Math.min(Integer.MAX_VALUE, (long) processes * connections);
  }
}
