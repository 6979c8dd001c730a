package dev.cascade.models.call;

import dev.cascade.models.http.Connect;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.KeptRequest;
import dev.cascade.models.http.Sessions;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.Outcome;
import dev.cascade.node.Overflow;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Purpose;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.Timeout;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * The one connection of a pool with an {@link OfflineQueue}, after {@code event_handler.ts} of
 * ioredis 5.4.1. It is ready once the server has answered a first command. When it ends, the
 * unanswered commands wait with the new ones, and all are sent on the next connection that is
 * ready.
 */
final class Reconnector extends AbstractBehavior<Reconnector.Command> {
  /** Linux 6.12 ends a connect() this long after the first SYN, with tcp_syn_retries of 6. */
  private static final Duration KERNEL_GIVES_UP = Duration.ofSeconds(131);

  static final List<MetricInfo> METRICS =
      List.of(
          MetricInfo.gauge(
              "offline_queue_length",
              "Commands that wait for their client to reconnect.",
              "service",
              "pool",
              "process"),
          MetricInfo.counter(
              "offline_queue_reconnects_total",
              "Attempts of a pool with an offlineQueue to connect again.",
              "service",
              "pool"),
          MetricInfo.counter(
              "offline_queue_dropped_total",
              "Commands that ended as refused, by reason: full (the capacity) or reconnects (maxReconnects).",
              "service",
              "pool",
              "reason"));

  /** Messages that this actor handles. */
  sealed interface Command {}

  /**
   * A command for the target.
   *
   * @param served the request that its thread serves
   * @param giveUpNanos when it times out, sent or not
   * @param then receives its one outcome
   */
  record Send(
      Purpose purpose,
      Function<ReplyTo, HttpRequest> request,
      @Nullable ReplyTo served,
      long giveUpNanos,
      Consumer<Outcome> then)
      implements Command {}

  private record Answered(Open command, Line line, Outcome outcome) implements Command {}

  private record WaitTimedOut(Open command) implements Command {}

  private record Greeted(Line line, Outcome outcome) implements Command {}

  private record Ended(Line line) implements Command {}

  private enum ReconnectDue implements Command {
    INSTANCE
  }

  /** A command without an outcome. */
  private static final class Open {
    final Send send;
    final long startNanos;
    @Nullable ReplyTo sent; // its latest request

    Open(Send send, long startNanos) {
      this.send = send;
      this.startNanos = startNanos;
    }
  }

  /** One connection, from the attempt to make it. */
  private static final class Line {
    final Address server;
    @Nullable ReplyTo id;
    @Nullable ReplyTo greeting;
    boolean ready;

    Line(Address server) {
      this.server = server;
    }

    ReplyTo id() {
      return Objects.requireNonNull(id, "it was opened");
    }
  }

  private final Env<Command> env;
  private final TimerScheduler<Command> timers;
  private final OfflineQueue config;
  private final Duration connectTimeout;
  private final Supplier<Address> servers;
  private final RandomStream random;

  private final Set<Open> open = new LinkedHashSet<>(); // oldest first; the pool bounds them
  private @Nullable Line line; // null between two attempts to connect
  private int ended; // connections since one was ready, that one included

  private final Metrics.Gauge length;
  private final Metrics.Counter reconnects;
  private final Metrics.Counter droppedFull;
  private final Metrics.Counter droppedLate;

  private Reconnector(
      Env<Command> env,
      TimerScheduler<Command> timers,
      Call call,
      CallMeter meter,
      Supplier<Address> servers) {
    super(env.context());
    ConnectionPool pool = Objects.requireNonNull(call.connectionPool(), "it has the queue");
    this.env = env;
    this.timers = timers;
    this.config = Objects.requireNonNull(pool.extras().offlineQueue(), "only such a pool has one");
    this.connectTimeout = Objects.requireNonNullElse(call.connectTimeout(), KERNEL_GIVES_UP);
    this.servers = servers;
    this.random = env.random("reconnect");
    Metrics metrics = env.metrics();
    String service = meter.service();
    String name = Objects.requireNonNullElse(pool.name(), call.name());
    Function<String, Metrics.Counter> dropped =
        why ->
            metrics.counter(
                "offline_queue_dropped_total", "service", service, "pool", name, "reason", why);
    this.length =
        metrics.gauge(
            "offline_queue_length", "service", service, "pool", name, "process", meter.process());
    this.reconnects =
        metrics.counter("offline_queue_reconnects_total", "service", service, "pool", name);
    this.droppedFull = dropped.apply("full");
    this.droppedLate = dropped.apply("reconnects");
    connect();
    measure();
  }

  /**
   * The connection as a child of a call's client.
   *
   * @param servers chooses the server of each new connection
   */
  static ProcessSpec<Command> spec(Call call, CallMeter meter, Supplier<Address> servers) {
    ProcessSpec<Command> spec =
        ProcessSpec.of(
            env ->
                Behaviors.withTimers(timers -> new Reconnector(env, timers, call, meter, servers)));
    // A few messages for each open command, which the pool's maxConnections bound.
    return spec.mailbox(Integer.MAX_VALUE, Overflow.DROP_NEWEST);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Send.class, this::onSend)
        .onMessage(Answered.class, this::onAnswered)
        .onMessage(WaitTimedOut.class, this::onWaitTimedOut)
        .onMessage(Greeted.class, this::onGreeted)
        .onMessage(Ended.class, this::onEnded)
        .onMessage(ReconnectDue.class, due -> onReconnectDue())
        .build();
  }

  private Behavior<Command> onSend(Send send) {
    Open command = new Open(send, env.monotonicNanos());
    if (line != null && line.ready) {
      open.add(command);
      send(command, line);
    } else if (config.capacity() != null && open.size() >= config.capacity()) {
      droppedFull.increment();
      send.then().accept(new Outcome.Refused());
    } else {
      open.add(command);
      awaitTimeout(command);
      measure();
    }
    return this;
  }

  private Behavior<Command> onAnswered(Answered answered) {
    Outcome outcome = answered.outcome();
    if (outcome instanceof Outcome.Refused || outcome instanceof Outcome.Reset) {
      lose(answered.line());
    } else if (outcome instanceof Outcome.Reply || answered.line() == line) {
      finish(answered.command(), outcome);
    } // else the command was sent again, or waits under a timer
    return this;
  }

  private Behavior<Command> onWaitTimedOut(WaitTimedOut timeout) {
    Open command = timeout.command();
    finish(
        command, new Outcome.TimedOut(Duration.ofNanos(env.monotonicNanos() - command.startNanos)));
    return this;
  }

  private Behavior<Command> onGreeted(Greeted greeted) {
    Line greeter = greeted.line();
    if (greeter == line && greeted.outcome() instanceof Outcome.Reply) {
      greeter.ready = true;
      ended = 0;
      for (Open command : open) {
        timers.cancel(command);
        send(command, greeter);
      }
      measure();
    } else {
      lose(greeter);
    }
    return this;
  }

  private Behavior<Command> onEnded(Ended end) {
    lose(end.line());
    return this;
  }

  private Behavior<Command> onReconnectDue() {
    reconnects.increment();
    connect();
    return this;
  }

  // ---- the connection

  private void connect() {
    Line next = new Line(servers.get());
    line = next;
    env.serve(null);
    env.request(
        Purpose.CONNECTION,
        next.server,
        replyTo -> {
          next.id = replyTo;
          return new Connect(replyTo, true);
        },
        Timeout.NONE.duration(),
        outcome -> new Ended(next));
    env.request(
        Purpose.CONNECTION,
        next.server,
        replyTo -> {
          next.greeting = replyTo;
          return new KeptRequest(new HttpRequest(Sessions.LOGIN, replyTo), next.id(), true, true);
        },
        connectTimeout,
        Timeout.NONE.duration(),
        (outcome, connected) -> new Greeted(next, outcome));
  }

  /** Closes a connection at the first sign of its end, and schedules the next one. */
  private void lose(Line lost) {
    if (lost != line) {
      return; // each request on it reports the same end
    }
    line = null;
    env.serve(null);
    env.send(lost.server, new Connect.Close(lost.id()));
    env.giveUp(lost.id());
    abandon(lost.greeting);
    ended++;
    if (config.givesUpAfter(ended)) {
      droppedLate.add(open.size());
      List.copyOf(open).forEach(command -> finish(command, new Outcome.Refused()));
    } else if (lost.ready) {
      open.forEach(this::awaitTimeout);
    }
    measure();
    timers.startSingleTimer(
        ReconnectDue.INSTANCE, Duration.ofNanos(config.reconnect().delayNanos(ended, random)));
  }

  // ---- commands

  private void send(Open command, Line on) {
    Purpose purpose = command.sent == null ? command.send.purpose() : Purpose.RETRY;
    abandon(command.sent);
    env.serve(command.send.served());
    env.request(
        purpose,
        on.server,
        replyTo -> {
          command.sent = replyTo;
          return new KeptRequest(command.send.request().apply(replyTo), on.id(), false, true);
        },
        left(command),
        outcome -> new Answered(command, on, outcome));
  }

  private void awaitTimeout(Open command) {
    timers.startSingleTimer(command, new WaitTimedOut(command), left(command));
  }

  private Duration left(Open command) {
    return Duration.ofNanos(Math.max(1, command.send.giveUpNanos() - env.monotonicNanos()));
  }

  private void finish(Open command, Outcome outcome) {
    if (open.remove(command)) { // else it has had its outcome
      timers.cancel(command);
      abandon(command.sent);
      measure();
      env.serve(command.send.served());
      command.send.then().accept(outcome);
    }
  }

  private void abandon(@Nullable ReplyTo request) {
    if (request != null) {
      env.giveUp(request);
    }
  }

  private void measure() {
    length.set(line != null && line.ready ? 0 : open.size());
  }
}
