package dev.cascade.models.call;

import dev.cascade.models.http.KeptConnections;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Opens the connections of a pool with {@code minIdle} in the background, one at a time, as {@code
 * HikariPool.PoolEntryCreator} of HikariCP 5.1 does. Borrowers get only connections that are open,
 * so they wait, and do not fail, while the database refuses more.
 *
 * @param <C> message type of the actor in which it runs
 */
final class PoolFiller<C> {
  /** HikariCP's sleep after it has added a connection. */
  private static final Duration AFTER_SUCCESS = Duration.ofMillis(30);

  /** HikariCP's first sleep after a failure; it doubles up to {@link #MAX_BACKOFF}. */
  private static final Duration FIRST_BACKOFF = Duration.ofMillis(10);

  private static final Duration MAX_BACKOFF = Duration.ofSeconds(5);

  private final Env<C> env;
  private final TimerScheduler<C> timers;
  private final ConnectionPool config;
  private final @Nullable Duration connectTimeout;
  private final Connections<Borrower> connections;
  private final KeptConnections<C> kept;
  private final Supplier<Address> server;
  private final Function<Runnable, C> inOwnTurn;

  private boolean working; // a login or a sleep is under way, or about to begin
  private boolean hasConnected;
  private Duration backoff = FIRST_BACKOFF;

  /**
   * Takes over the opening of a pool's connections.
   *
   * @param inOwnTurn wraps a task in a message that makes the actor run it
   */
  PoolFiller(
      Env<C> env,
      TimerScheduler<C> timers,
      Call call,
      Connections<Borrower> connections,
      KeptConnections<C> kept,
      Supplier<Address> server,
      Function<Runnable, C> inOwnTurn) {
    this.env = env;
    this.timers = timers;
    this.config = Objects.requireNonNull(call.connectionPool(), "it is the one to fill");
    this.connectTimeout = call.connectTimeout();
    this.connections = connections;
    this.kept = kept;
    this.server = server;
    this.inOwnTurn = inOwnTurn;
  }

  /** Opens the first connections, and from now on whichever are missing. */
  void start() {
    var self = env.context().getSelf();
    Runnable wake = // runs in the turn of any actor that uses the pool
        () -> {
          if (!working && isShort()) {
            working = true;
            self.tell(inOwnTurn.apply(this::fill));
          }
        };
    connections.supply(kept::loggedIn, wake);
    kept.keepIdle(minIdle(), wake);
    wake.run();
  }

  private int minIdle() {
    return Objects.requireNonNull(config.minIdle(), "only such a pool has a filler");
  }

  private boolean isShort() {
    int idle = kept.loggedIn() - connections.inUse();
    return kept.loggedIn() < config.maxConnections()
        && (idle < minIdle()
            || connections.pending() > 0
            || (config.requiredAtStart() && !hasConnected));
  }

  private void fill() {
    working = isShort();
    BiFunction<KeptConnections.Connection, Outcome, C> whenDone =
        (connection, outcome) -> inOwnTurn.apply(() -> answered(connection, outcome));
    if (!working) {
      backoff = FIRST_BACKOFF;
    } else if (connectTimeout == null || connectTimeout.compareTo(config.patience()) >= 0) {
      kept.login(server.get(), config.patience(), whenDone);
    } else {
      kept.login(server.get(), connectTimeout, config.patience(), whenDone);
    }
  }

  private void answered(KeptConnections.Connection connection, Outcome outcome) {
    Duration sleep = AFTER_SUCCESS;
    if (kept.finishLogin(connection, outcome)) {
      hasConnected = true;
      backoff = FIRST_BACKOFF;
      for (Borrower next = connections.grant(); next != null; next = connections.grant()) {
        next.granted();
      }
    } else if (config.requiredAtStart() && !hasConnected) {
      env.crash();
      return;
    } else {
      sleep = backoff;
      Duration doubled = backoff.multipliedBy(2);
      backoff = doubled.compareTo(MAX_BACKOFF) < 0 ? doubled : MAX_BACKOFF;
    }
    timers.startSingleTimer("fill", inOwnTurn.apply(this::fill), sleep);
  }
}
