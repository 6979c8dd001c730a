package dev.cascade.models.pooler;

import dev.cascade.models.discovery.Upstream;
import dev.cascade.models.http.ConnectionReuse;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.http.KeptConnections;
import dev.cascade.models.http.KeptConnections.Connection;
import dev.cascade.models.http.KeptRequest;
import dev.cascade.models.http.Sessions;
import dev.cascade.models.http.TcpKeepalive;
import dev.cascade.node.Address;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Outcome;
import dev.cascade.node.Overflow;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Purpose;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.Timeout;
import dev.cascade.node.WireMessage;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Lends each query one of a few connections to a database, as PgBouncer 1.18 does (objects.c,
 * janitor.c). If a client gives up during its query, the pooler closes that connection and opens
 * another, while the database's session runs on. It does not read from a waiting client, so one
 * that has left keeps its place until its turn; its query is not sent.
 */
public final class Pooler extends AbstractBehavior<WireMessage> {
  /** The pooler's metrics. */
  public static final List<MetricInfo> METRICS = PoolerMeter.DOCUMENTATION;

  /** full_maint_period of janitor.c: waits are checked only this often. */
  private static final Duration JANITOR = Duration.ofSeconds(1).dividedBy(3);

  /** Default of server_connect_timeout. */
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15);

  /** Default of server_lifetime. */
  private static final Duration LIFETIME = Duration.ofHours(1);

  private record Waiting(HttpRequest query, long sinceNanos) {}

  private record LoggedIn(Connection connection, Outcome outcome) implements WireMessage {}

  private record Answered(HttpRequest query, Address server, Connection connection, Outcome outcome)
      implements WireMessage {}

  private record ConnectionChanged(KeptConnections.Event event) implements WireMessage {}

  private record Moved(List<Address> addresses) implements WireMessage {}

  private enum JanitorDue implements WireMessage {
    INSTANCE
  }

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final PoolerConfig config;
  private final PoolerMeter meter;
  private final RandomStream random;
  private final Sessions clients;
  private final KeptConnections<WireMessage> servers;
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>(); // bounded by maxClientConn

  /** In session mode, the clients that keep an idle connection to the database. */
  private final Set<ReplyTo> idleSessions = new LinkedHashSet<>();

  private List<Address> addresses;
  private int active;
  private boolean loggingIn;
  private boolean lastLoginFailed;
  private long lastLoginNanos;

  private Pooler(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      String name,
      PoolerConfig config,
      Upstream upstream) {
    super(env.context());
    this.env = env;
    this.timers = timers;
    this.config = config;
    this.meter = new PoolerMeter(env, name, config.target(), config.poolSize());
    this.random = env.random("targets");
    this.clients = new Sessions(env, config.maxClientConn(), null, TcpKeepalive.LINUX, meter);
    this.servers =
        new KeptConnections<>(
            env,
            timers,
            new ConnectionReuse(
                ConnectionReuse.Protocol.HTTP1, config.serverIdleTimeout(), LIFETIME, null),
            new KeptConnections.Usable(),
            ConnectionChanged::new);
    this.addresses = upstream.addresses();
    ActorRef<WireMessage> self = getContext().getSelf();
    upstream.watch(env, config.target(), null, now -> self.tell(new Moved(now)));
  }

  /**
   * Returns the process of a pooler.
   *
   * @param name metric label shared by all replicas
   */
  public static ProcessSpec<WireMessage> spec(String name, PoolerConfig config, Upstream upstream) {
    ProcessSpec<WireMessage> spec =
        ProcessSpec.of(
            env -> Behaviors.withTimers(timers -> new Pooler(env, timers, name, config, upstream)));
    Cost query = new Cost(config.cpu().toNanos(), 0);
    if (!query.isFree()) {
      spec =
          spec.cost(
              message ->
                  message instanceof HttpRequest || message instanceof KeptRequest
                      ? query
                      : Cost.FREE);
    }
    return spec.mailbox(ProcessSpec.DEFAULT_CAPACITY, Overflow.REFUSE);
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder().onAnyMessage(this::onMessage).build();
  }

  private Behavior<WireMessage> onMessage(WireMessage message) {
    if (message instanceof Answered answered) {
      answer(answered);
    } else if (message instanceof LoggedIn login) {
      loggingIn = false;
      lastLoginFailed = !servers.finishLogin(login.connection(), login.outcome());
      meter.login(!lastLoginFailed);
    } else if (message instanceof ConnectionChanged changed) {
      servers.handle(changed.event());
    } else if (message instanceof Moved moved) {
      addresses.stream().filter(old -> !moved.addresses().contains(old)).forEach(servers::leave);
      addresses = moved.addresses();
    } else if (message instanceof JanitorDue) {
      expire();
    } else {
      HttpRequest query = clients.accept(message);
      if (query != null) {
        admit(query);
      }
    }
    dispatch();
    return this;
  }

  private void admit(HttpRequest query) {
    if (!clients.hasSlot(query)) {
      meter.refused();
      env.refuse(query, "full");
      return;
    }
    clients.started(query);
    if (lastLoginFailed && servers.loggedIn() == 0) { // check_fast_fail
      reject(query, "server-login-retry");
      launch();
    } else if (idleSessions.remove(clients.connectionOf(query))) {
      waiting.addFirst(new Waiting(query, env.monotonicNanos()));
    } else {
      waiting.add(new Waiting(query, env.monotonicNanos()));
    }
  }

  /** Gives idle connections to the longest waiting queries, and opens one if some still wait. */
  private void dispatch() {
    endSessions();
    Address server = servers.lastUsed();
    while (server != null && !waiting.isEmpty() && (idleSessions.isEmpty() || spare() > 0)) {
      send(waiting.remove().query(), server);
      server = servers.lastUsed();
    }
    if (!waiting.isEmpty()) {
      launch();
      if (!timers.isTimerActive(JanitorDue.INSTANCE)) {
        long period = JANITOR.toNanos();
        timers.startSingleTimer(
            JanitorDue.INSTANCE, Duration.ofNanos(period - env.monotonicNanos() % period));
      }
    }
    meter.queries(active + idleSessions.size(), waiting.size());
  }

  private int spare() {
    return servers.loggedIn() - active - idleSessions.size();
  }

  /** A session ends with either of its connections. */
  private void endSessions() {
    idleSessions.removeIf(client -> !clients.isOpen(client));
    while (!idleSessions.isEmpty() && spare() < 0) {
      idleSessions.remove(idleSessions.iterator().next());
    }
    servers.keepIdle(idleSessions.size(), () -> {});
  }

  /** Opens one connection at a time, and none soon after a failure: launch_new_connection. */
  private void launch() {
    long now = env.monotonicNanos();
    boolean pauses = lastLoginFailed && now - lastLoginNanos < config.serverLoginRetry().toNanos();
    if (!loggingIn && !pauses && servers.open() < config.poolSize()) {
      loggingIn = true;
      lastLoginNanos = now;
      servers.login(random.pick(addresses), CONNECT_TIMEOUT, LoggedIn::new);
    }
  }

  /** Passes a query on until its deadline, at which its client closes the connection. */
  private void send(HttpRequest query, Address server) {
    Duration patience =
        query.deadlineNanos() < 0
            ? Timeout.NONE.duration()
            : Duration.ofNanos(query.deadlineNanos() - env.monotonicNanos());
    if (patience.isNegative() || patience.isZero() || clients.isAbandoned(query)) {
      reject(query, "client-gone");
      return;
    }
    active++;
    env.serve(query.replyTo());
    servers.request(
        Purpose.REQUEST,
        server,
        replyTo -> query.proxied(replyTo, HttpRequest.UNKNOWN),
        patience,
        (connection, outcome) -> new Answered(query, server, connection, outcome));
  }

  private void answer(Answered answered) {
    active--;
    servers.release(answered.connection(), answered.outcome());
    if (!addresses.contains(answered.server())) {
      servers.leave(answered.server());
    }
    ReplyTo client = clients.connectionOf(answered.query());
    if (config.keepsSessions() && client != null && answered.outcome() instanceof Outcome.Reply) {
      idleSessions.add(client);
    }
    end(
        answered.query(),
        answered.outcome() instanceof Outcome.Reply reply
            ? reply.message()
            : HttpResponse.BAD_GATEWAY);
  }

  private void expire() {
    long earliest = env.monotonicNanos() - config.queryWaitTimeout().duration().toNanos();
    while (!waiting.isEmpty() && waiting.element().sinceNanos() < earliest) {
      reject(waiting.remove().query(), "query-wait-timeout");
    }
  }

  private void reject(HttpRequest query, String reason) {
    meter.rejected(reason);
    env.dropped(query, reason);
    end(query, HttpResponse.SERVICE_UNAVAILABLE);
  }

  private void end(HttpRequest query, WireMessage answer) {
    env.reply(query.replyTo(), answer);
    clients.finished(query);
  }
}
