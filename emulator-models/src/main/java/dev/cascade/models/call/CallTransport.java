package dev.cascade.models.call;

import dev.cascade.models.call.CallClient.Answered;
import dev.cascade.models.call.CallClient.AnsweredOn;
import dev.cascade.models.call.CallClient.AttemptTimedOut;
import dev.cascade.models.call.CallClient.Command;
import dev.cascade.models.call.CallClient.ConnectionChanged;
import dev.cascade.models.call.CallClient.Filling;
import dev.cascade.models.call.CallClient.Moved;
import dev.cascade.models.call.CallClient.SweepDue;
import dev.cascade.models.discovery.Upstream;
import dev.cascade.models.http.ConnectionReuse;
import dev.cascade.models.http.Headers;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.http.KeptConnections;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.Purpose;
import dev.cascade.node.ReplyTo;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Sends the attempts of a {@link CallClient}, in its turns: chooses their server, and opens and
 * closes connections.
 */
final class CallTransport {
  private final Env<Command> env;
  private final TimerScheduler<Command> timers;
  private final ActorRef<Command> self;
  private final Call config;
  private final CallMeter meter;
  private final Connections<Borrower> connections;
  private final @Nullable KeptConnections<Command> kept;
  private final @Nullable ActorRef<Reconnector.Command> reconnector; // in place of kept
  private final boolean keepsSessions; // each connection holds a slot at the target
  private final CallTargets targets;
  private final @Nullable Resolver resolver;
  private boolean closesSurplus; // a message to do so is on its way

  CallTransport(
      Env<Command> env,
      TimerScheduler<Command> timers,
      Call config,
      Upstream upstream,
      @Nullable SharedPool shared,
      Connections<Borrower> connections,
      CallProcess process,
      CallMeter meter) {
    this.env = env;
    this.timers = timers;
    this.self = env.context().getSelf();
    this.config = config;
    this.connections = connections;
    ConnectionPool pool = config.connectionPool();
    this.keepsSessions = pool != null && pool.keepsSessions(upstream.sessions());
    ConnectionReuse reuse = keepsSessions ? config.reuse().withoutDefaultAge() : config.reuse();
    PoolExtras extras = pool == null ? PoolExtras.NONE : pool.extras();
    KeptConnections.Usable usable = process.channels().of(config);
    Upstream nameServer = process.nameServer();
    this.resolver =
        nameServer == null ? null : new Resolver(env, timers, config, nameServer, meter.service());
    this.kept =
        reuse.keeps() && extras.offlineQueue() == null
            ? new KeptConnections<>(env, timers, reuse, usable, ConnectionChanged::new)
            : null;
    this.meter = meter;
    this.targets =
        new CallTargets(env, config, upstream, kept, meter, now -> self.tell(new Moved(now)));
    this.reconnector = extras.offlineQueue() == null ? null : reconnector(shared);
    if (kept != null && extras.exitOnBrokenConnection()) {
      kept.whenIdleEnds(this::exitIfBroken);
    }
    if (shared != null && extras.maxIdle() != null) {
      shared.whenTransactionEnds(this::closeSurplusSoon);
    }
    if (config.outlierDetection() != null) {
      timers.startTimerWithFixedDelay(SweepDue.INSTANCE, config.outlierDetection().interval());
    }
    if (kept != null
        && keepsSessions
        && pool != null
        && pool.minIdle() != null
        && !connections.isSupplied()) {
      new PoolFiller<>(env, timers, config, connections, kept, targets::resolve, Filling::new)
          .start();
    }
  }

  private ActorRef<Reconnector.Command> reconnector(@Nullable SharedPool shared) {
    Supplier<ActorRef<Reconnector.Command>> start =
        () -> env.spawn("connection", Reconnector.spec(config, meter, targets::resolve));
    return shared == null ? start.get() : shared.reconnector(start);
  }

  CallTargets targets() {
    return targets;
  }

  /**
   * Sends an attempt that has its connection; the client gets {@link Answered} or {@link
   * AnsweredOn}.
   */
  void send(Attempt attempt) {
    attempt.connected = true;
    attempt.sent = true;
    attempt.giveUpNanos =
        Math.min(attempt.giveUpNanos, env.monotonicNanos() + config.timeout().toNanos());
    if (resolver == null || (kept != null && kept.lastUsed() != null)) {
      transmit(attempt);
    } else {
      attempt.waitsForLookup = true;
      resolver.resolve(
          attempt, () -> lookedUp(attempt, null), failure -> lookedUp(attempt, failure));
    }
  }

  private void lookedUp(Attempt attempt, @Nullable Outcome failure) {
    attempt.waitsForLookup = false;
    if (attempt.call.ended) {
      return; // another attempt was first, and this one has given back what it held
    }
    if (failure == null) {
      transmit(attempt);
    } else {
      unresolved(attempt, failure);
    }
  }

  private void unresolved(Attempt attempt, Outcome failure) {
    attempt.unresolved = true;
    if (attempt.receiver != null) {
      targets.unused(attempt.receiver);
      attempt.receiver = null;
    }
    self.tell(new Answered(attempt, failure));
  }

  private void transmit(Attempt attempt) {
    if (reconnector != null) {
      meter.attempted();
      attempt.call.tellAsker(Asker::attempted);
      reconnector.tell(
          new Reconnector.Send(
              purpose(attempt.call),
              request(attempt),
              attempt.call.served,
              attempt.giveUpNanos,
              outcome -> self.tell(new Answered(attempt, outcome))));
      attempt.call.asked = true;
      return;
    }
    if (keepsSessions && kept != null) {
      attempt.receiver = new CallTargets.Receiver(session(kept), null);
    } else {
      choose(attempt);
    }
    if (attempt.receiver == null) {
      meter.nobodyToAsk();
      self.tell(new Answered(attempt, new Outcome.Refused()));
      return;
    }
    meter.attempted();
    attempt.call.tellAsker(Asker::attempted);
    ReplyTo before = env.serving(); // may be the request that released the connection
    env.serve(attempt.call.served);
    Address target = attempt.receiver.address();
    Function<ReplyTo, HttpRequest> request = request(attempt);
    Duration patience = Duration.ofNanos(attempt.giveUpNanos - env.monotonicNanos());
    Duration connectTimeout = config.connectTimeout();
    if (connectTimeout != null && connectTimeout.compareTo(patience) < 0) {
      sendTimingHandshake(attempt, target, connectTimeout, patience);
    } else if (kept == null) {
      env.request(
          purpose(attempt.call),
          target,
          request,
          patience,
          outcome -> new Answered(attempt, outcome));
    } else {
      kept.request(
          purpose(attempt.call),
          target,
          request,
          patience,
          (connection, outcome) -> new AnsweredOn(connection, new Answered(attempt, outcome)));
    }
    env.serve(before);
    attempt.call.asked = true;
  }

  /** Chooses an attempt's server, unless it has one; returns null if none is healthy. */
  @Nullable Address choose(Attempt attempt) {
    if (attempt.receiver == null) {
      Address replica = attempt.call.replica;
      attempt.receiver =
          replica == null
              ? targets.choose(attempt.call.headers)
              : new CallTargets.Receiver(replica, null);
    }
    return attempt.receiver == null ? null : attempt.receiver.address();
  }

  private Function<ReplyTo, HttpRequest> request(Attempt attempt) {
    return replyTo ->
        new HttpRequest(
            attempt.call.asker == null ? config.path() : attempt.call.asker.path(),
            replyTo,
            HttpRequest.UNKNOWN,
            attempt.giveUpNanos,
            attempt.call.key,
            attempt.call.asker == null
                ? attempt.call.headers
                : Headers.overriding(attempt.call.headers, attempt.call.asker.headers()),
            meter.service());
  }

  /** The kernel counts the patience from the handshake's end, so a timer keeps the timeout. */
  private void sendTimingHandshake(
      Attempt attempt, Address target, Duration connectTimeout, Duration patience) {
    Function<ReplyTo, HttpRequest> request =
        replyTo -> {
          attempt.timedRequest = replyTo;
          timers.startSingleTimer(attempt, new AttemptTimedOut(replyTo), patience);
          return request(attempt).apply(replyTo);
        };
    BiFunction<Outcome, Boolean, Answered> answered =
        (outcome, connected) -> {
          attempt.unreached = !connected;
          return new Answered(attempt, outcome);
        };
    Purpose purpose = purpose(attempt.call);
    if (kept == null) {
      env.request(purpose, target, request, connectTimeout, patience, answered);
    } else {
      kept.request(
          purpose,
          target,
          request,
          connectTimeout,
          patience,
          connection -> answered.andThen(answer -> new AnsweredOn(connection, answer)));
    }
  }

  /** Returns the server of a pooled connection to a database, which stays with its host. */
  private Address session(KeptConnections<Command> pool) {
    Address server = pool.lastUsed();
    // A transaction's connection looks idle between its queries, but is not for others to take.
    if (server == null || pool.loggedIn() < connections.inUse()) {
      server = targets.resolve();
      pool.connect(server);
    }
    return server;
  }

  private Purpose purpose(OpenCall call) {
    if (!call.asked) {
      return Purpose.REQUEST;
    }
    return config.hedging() == null ? Purpose.RETRY : Purpose.HEDGE;
  }

  /** Stops the timer of an attempt, and counts its outcome for its server. */
  void ended(Attempt attempt, Outcome outcome) {
    if (attempt.timedRequest != null) {
      timers.cancel(attempt);
    }
    if (attempt.receiver != null) {
      targets.ended(attempt.receiver, outcome);
    }
  }

  /** The outcome as the client sees it: an answer on a spoiled connection is an error. */
  Outcome outcome(AnsweredOn on) {
    Outcome outcome = on.answered().outcome();
    if (on.connection().isSpoiled() && outcome instanceof Outcome.Reply) {
      meter.spoiled();
      return new Outcome.Reply(HttpResponse.SERVER_ERROR);
    }
    return outcome;
  }

  /**
   * Frees an attempt's connection. A leaked one stays open and taken, unless further requests need
   * it: those of its transaction, or of HTTP/2.
   */
  void release(AnsweredOn on, Reaction reaction) {
    if (kept == null) {
      return;
    }
    if (reaction == Reaction.CLOSE_CONNECTION) {
      kept.discard(on.connection(), on.answered().outcome());
    } else if (reaction == Reaction.SPOIL_CONNECTION) {
      kept.spoil(on.connection(), on.answered().outcome());
    } else if (reaction != Reaction.LEAK_CONNECTION
        || on.answered().attempt().call.held != null
        || config.reuse().multiplexes()) {
      kept.release(on.connection(), on.answered().outcome());
    }
  }

  void handle(ConnectionChanged changed) {
    if (kept != null) {
      kept.handle(changed.event());
    }
  }

  /** Closes the idle connections beyond maxIdle; that of a transaction counts as in use. */
  void closeSurplus() {
    closesSurplus = false;
    ConnectionPool pool = config.connectionPool();
    Integer maxIdle = pool == null ? null : pool.extras().maxIdle();
    if (kept != null && maxIdle != null) {
      kept.shrinkTo((long) connections.inUse() + maxIdle);
    }
  }

  /** Like {@link #closeSurplus}, from the turn of another actor. */
  private void closeSurplusSoon() {
    if (!closesSurplus) {
      closesSurplus = true;
      self.tell(new Filling(this::closeSurplus));
    }
  }

  /** An HTTP server may close an idle connection; to a database's driver that is an error. */
  private void exitIfBroken(Outcome end) {
    if (keepsSessions || !(end instanceof Outcome.Reply)) {
      meter.exits();
      env.crash();
    }
  }
}
