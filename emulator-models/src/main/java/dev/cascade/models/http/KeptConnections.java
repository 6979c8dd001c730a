package dev.cascade.models.http;

import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.Purpose;
import dev.cascade.node.ReplyTo;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * One client's pool of keep-alive connections. Each carries one request at a time, as in HTTP/1.1.
 * A request takes the most recently used idle connection, as in Envoy 1.31 ({@code
 * conn_pool_base.cc}) and nginx, or opens a new one, so connections to a server never exceed the
 * peak of concurrent requests.
 *
 * <p>The client learns that a server has closed a connection when the FIN arrives. A request sent
 * before then gets a RST.
 *
 * @param <C> message type of the client's actor
 */
public final class KeptConnections<C> {
  /** Maximum connection lifetime: keepalive_time of nginx 1.19.10. */
  private static final Duration MAX_AGE = Duration.ofHours(1);

  /** A connection as its client sees it. */
  public static final class Connection {
    private final Address server;
    private @Nullable ReplyTo id;
    private boolean used;
    private boolean closed;

    private Connection(Address server) {
      this.server = server;
    }
  }

  /** An event of a connection; the client's actor hands it to {@link #handle}. */
  public sealed interface Event {}

  private record Ended(Connection connection, Outcome outcome) implements Event {}

  private record IdleTimedOut(Connection connection) implements Event {}

  private final Env<C> env;
  private final TimerScheduler<C> timers;
  private final Duration idleTimeout;
  private final Function<Event, C> toClient;

  private final Map<Address, ArrayDeque<Connection>> idle = new TreeMap<>(); // latest first
  private int open;
  private long opened;

  /**
   * Creates an empty pool.
   *
   * @param idleTimeout idle time after which the client closes a connection
   * @param toClient wraps an event in a message to the client's actor
   */
  public KeptConnections(
      Env<C> env, TimerScheduler<C> timers, Duration idleTimeout, Function<Event, C> toClient) {
    this.env = env;
    this.timers = timers;
    this.idleTimeout = idleTimeout;
    this.toClient = toClient;
  }

  /**
   * Sends a request on a pooled connection. The client's actor must pass the connection and the
   * outcome to {@link #release}.
   *
   * @param whenDone turns the outcome into a message to the client's actor
   */
  public void request(
      Address server,
      Function<ReplyTo, HttpRequest> request,
      Duration timeout,
      BiFunction<Connection, Outcome, ? extends C> whenDone) {
    request(Purpose.REQUEST, server, request, timeout, whenDone);
  }

  /** Sends a request with the given purpose on a pooled connection. */
  public void request(
      Purpose purpose,
      Address server,
      Function<ReplyTo, HttpRequest> request,
      Duration timeout,
      BiFunction<Connection, Outcome, ? extends C> whenDone) {
    ArrayDeque<Connection> free = idle.get(server);
    Connection last = free == null ? null : free.poll();
    Connection connection = last == null ? open(server) : last;
    timers.cancel(connection);
    ReplyTo id = Objects.requireNonNull(connection.id, "it is open");
    boolean first = !connection.used;
    connection.used = true;
    env.request(
        purpose,
        server,
        replyTo -> new KeptRequest(request.apply(replyTo), id, first),
        timeout,
        outcome -> whenDone.apply(connection, outcome));
  }

  private Connection open(Address server) {
    Connection connection = new Connection(server);
    ReplyTo served = env.serving();
    env.serve(null); // the connection outlives the request that opens it
    env.request(
        Purpose.CONNECTION,
        server,
        replyTo -> {
          connection.id = replyTo;
          return new Connect(replyTo);
        },
        MAX_AGE,
        outcome -> toClient.apply(new Ended(connection, outcome)));
    env.serve(served);
    open++;
    opened++;
    return connection;
  }

  /** Returns a connection to the pool after a request, or closes it if there was no reply. */
  public void release(Connection connection, Outcome outcome) {
    if (connection.closed) {
      return; // its FIN came first
    }
    if (outcome instanceof Outcome.Reply) {
      idle.computeIfAbsent(connection.server, server -> new ArrayDeque<>()).push(connection);
      timers.startSingleTimer(
          connection, toClient.apply(new IdleTimedOut(connection)), idleTimeout);
    } else if (outcome instanceof Outcome.Reset) {
      closed(connection);
    } else {
      close(connection);
    }
  }

  /** Handles an idle timeout or the end of a connection. */
  public void handle(Event event) {
    if (event instanceof IdleTimedOut timeout) {
      forget(timeout.connection());
      close(timeout.connection());
    } else if (event instanceof Ended ended && !ended.connection().closed) {
      forget(ended.connection());
      if (ended.outcome() instanceof Outcome.TimedOut) {
        close(ended.connection()); // it is too old
      } else {
        closed(ended.connection());
      }
    }
  }

  /** Closes the idle connections to a server that is no longer used. */
  public void closeIdle(Address server) {
    ArrayDeque<Connection> free = idle.remove(server);
    if (free != null) {
      free.forEach(timers::cancel);
      free.forEach(this::close);
    }
  }

  private void forget(Connection connection) {
    timers.cancel(connection);
    ArrayDeque<Connection> free = idle.get(connection.server);
    if (free != null) {
      free.remove(connection);
    }
  }

  private void close(Connection connection) {
    env.send(
        connection.server,
        new Connect.Close(Objects.requireNonNull(connection.id, "it was opened")));
    closed(connection);
  }

  private void closed(Connection connection) {
    connection.closed = true;
    open--;
  }

  /** Connections that are open as far as the client knows, idle or not. */
  public int open() {
    return open;
  }

  /** Connections opened so far. */
  public long opened() {
    return opened;
  }
}
