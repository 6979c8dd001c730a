package dev.cascade.models.service;

import dev.cascade.models.http.Connect;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.KeptRequest;
import dev.cascade.node.Env;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.ReplyTo;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * The connections that clients keep open to one server. The server closes a connection that was
 * idle for the timeout. A request that is on its way at that moment meets a RST, as its client did
 * not know.
 */
final class KeepAlive {
  /** An open connection. */
  private static final class Kept {
    final ReplyTo id;
    boolean accepted; // its Connect is here, and can be answered
    @Nullable ReplyTo request; // the latest
    long idleSinceNanos;

    Kept(ReplyTo id) {
      this.id = id;
    }
  }

  /** Looks for connections to close. */
  private enum Look {
    INSTANCE
  }

  private final Env<?> env;
  private final String service;
  private final String process;
  private final @Nullable Duration timeout;

  private final Map<ReplyTo, Kept> open = new LinkedHashMap<>(0);
  private final Map<ReplyTo, Kept> serving = new LinkedHashMap<>(0); // by their requests
  private final Map<ReplyTo, Kept> idle = new LinkedHashMap<>(0); // longest first

  private final @Nullable ActorRef<Look> closer; // null if there is no timeout
  private boolean looking;

  /**
   * Creates a tracker with no connections.
   *
   * @param timeout idle time before a connection is closed; null for one connection per request
   */
  KeepAlive(Env<?> env, String service, String process, @Nullable Duration timeout) {
    this.env = env;
    this.service = service;
    this.process = process;
    this.timeout = timeout;
    this.closer =
        timeout == null
            ? null
            : env.spawn(
                "keep-alive",
                ProcessSpec.<Look>of(own -> Behaviors.withTimers(timers -> closing(own, timers))));
  }

  static List<MetricInfo> metrics() {
    return List.of(
        MetricInfo.gauge(
            "http_server_connections",
            "Connections that clients keep open to a server with a keepAliveTimeout.",
            "service",
            "process"),
        MetricInfo.counter(
            "http_server_connections_closed_total",
            "Connections that the server closed after the keepAliveTimeout.",
            "service"),
        MetricInfo.counter(
            "http_server_requests_reset_total",
            "Requests that arrived on a connection that the server had closed.",
            "service"));
  }

  /** Reads a message; null if it needs no thread. */
  @Nullable HttpRequest accept(Object message) {
    if (message instanceof KeptRequest kept) {
      return request(kept);
    } else if (message instanceof Connect connect) {
      connect(connect.replyTo());
      return null;
    } else if (message instanceof Connect.Close close) {
      closedByClient(close.connection());
      return null;
    }
    return (HttpRequest) message;
  }

  private @Nullable HttpRequest request(KeptRequest request) {
    if (timeout == null) {
      return request.request(); // nobody would reuse its connection
    }
    Kept connection = open.get(request.connection());
    if (connection == null) {
      if (!request.first()) {
        counter("http_server_requests_reset_total").increment();
        env.reset(request, "connection-closed");
        return null;
      }
      connection = new Kept(request.connection());
      open.put(connection.id, connection);
    }
    idle.remove(connection.id);
    connection.request = request.replyTo();
    serving.put(request.replyTo(), connection);
    return request.request();
  }

  /** A request is answered, and its connection idle. */
  void answered(HttpRequest request) {
    Kept connection = serving.remove(request.replyTo());
    if (connection != null) { // else it had a connection of its own, or its client closed it
      rest(connection);
    }
  }

  private void connect(ReplyTo id) {
    if (timeout == null) {
      env.reply(id, new Connect.Closed());
      return;
    }
    Kept connection = open.get(id);
    if (connection == null) {
      connection = new Kept(id);
      open.put(id, connection);
      rest(connection);
    }
    connection.accepted = true;
    measure();
  }

  private void rest(Kept connection) {
    connection.idleSinceNanos = env.monotonicNanos();
    idle.put(connection.id, connection);
    if (!looking && closer != null) {
      looking = true;
      closer.tell(Look.INSTANCE);
    }
  }

  private void closedByClient(ReplyTo id) {
    Kept connection = open.remove(id);
    idle.remove(id);
    if (connection != null && connection.request != null) {
      serving.remove(connection.request); // a full queue may have dropped it
    }
    if (connection != null && connection.accepted) {
      env.reply(id, new Connect.Closed());
      measure();
    }
  }

  // ---- the time-out

  private Behavior<Look> closing(Env<Look> own, TimerScheduler<Look> timers) {
    return Behaviors.receiveMessage(
        look -> {
          long left = closeIdle(own);
          looking = left > 0;
          if (looking) {
            timers.startSingleTimer(look, Duration.ofNanos(left));
          }
          return Behaviors.same();
        });
  }

  /** Closes expired idle connections, and returns the time until the next expiry; 0 if none. */
  private long closeIdle(Env<Look> own) {
    long patience = timeout == null ? 0 : timeout.toNanos();
    Iterator<Kept> longest = idle.values().iterator();
    while (longest.hasNext()) {
      Kept connection = longest.next();
      long left = connection.idleSinceNanos + patience - own.monotonicNanos();
      if (left > 0) {
        return left;
      }
      longest.remove();
      open.remove(connection.id);
      if (connection.accepted) { // else its Connect was lost, and comes again
        own.reply(connection.id, new Connect.Closed());
      }
      counter("http_server_connections_closed_total").increment();
      measure();
    }
    return 0;
  }

  private Metrics.Counter counter(String name) {
    return env.metrics().counter(name, "service", service);
  }

  private void measure() {
    env.metrics()
        .gauge("http_server_connections", "service", service, "process", process)
        .set(open.size());
  }
}
