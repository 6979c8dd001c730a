package dev.cascade.models.call;

import dev.cascade.models.discovery.Endpoints;
import dev.cascade.models.discovery.Upstream;
import dev.cascade.models.http.ConnectionReuse;
import dev.cascade.models.http.Ending;
import dev.cascade.models.http.Headers;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.KeptConnections;
import dev.cascade.models.http.Retrier;
import dev.cascade.models.http.RetryOn;
import dev.cascade.models.http.Sessions;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Outcome;
import dev.cascade.node.Overflow;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Purpose;
import dev.cascade.node.ReplyTo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * The client of one call in one server process, which all its threads share. An attempt gets a
 * breaker permit and a connection, then sends its request; a call makes as many as its retries or
 * its hedging allow. Its own work costs no CPU.
 */
public final class CallClient extends AbstractBehavior<CallClient.Command> {
  /** Messages that this actor handles. */
  public sealed interface Command {}

  /**
   * A thread makes the call.
   *
   * @param deadlineNanos when the thread's own caller stops waiting; negative if that is not known
   * @param key key of the requested item; negative if there is none
   * @param then receives the call's result
   * @param held whether it uses the connection that the thread's transaction holds
   * @param headers those of the request that the thread serves, which the call passes on
   */
  public record Make(
      long deadlineNanos,
      long key,
      Consumer<CallEnding> then,
      boolean held,
      SortedMap<String, String> headers)
      implements Command, LookAside.Command {
    /** A call for a request without headers. */
    public Make(long deadlineNanos, long key, Consumer<CallEnding> then, boolean held) {
      this(deadlineNanos, key, then, held, Collections.emptySortedMap());
    }

    /** A call that needs a connection. */
    public Make(long deadlineNanos, long key, Consumer<CallEnding> then) {
      this(deadlineNanos, key, then, false);
    }
  }

  /** An attempt has a connection of a shared pool. */
  private record Granted(Attempt attempt) implements Command {}

  private record Answered(Attempt attempt, Outcome outcome) implements Command {}

  private record AnsweredOn(KeptConnections.Connection connection, Answered answered)
      implements Command {}

  private record ConnectionChanged(KeptConnections.Event event) implements Command {}

  private record PendingTimedOut(Attempt attempt) implements Command {}

  /** An attempt's timeout is over, of which a slow handshake may have taken a part. */
  private record AttemptTimedOut(ReplyTo request) implements Command {}

  private record HedgeDue(Open call) implements Command {}

  private record ResendDue(Open call) implements Command {}

  private record Moved(Endpoints endpoints) implements Command {}

  /** A step that opens or closes connections of the pool. */
  private record Filling(Runnable step) implements Command {}

  private enum SweepDue implements Command {
    INSTANCE
  }

  /** A call under way. */
  private static final class Open {
    final long number;
    final long startNanos;
    final long deadlineNanos; // when the thread's own caller stops waiting
    final long limitNanos; // when the call ends at the latest
    final long key;
    final SortedMap<String, String> headers;
    final Consumer<CallEnding> then;
    final boolean held; // the connection is that of a transaction
    final @Nullable ReplyTo served; // the request that the thread serves
    final List<Attempt> attempts = new ArrayList<>(1); // still open
    int attemptsMade;
    boolean asked; // whether any request was sent to the target
    boolean ended;

    Open(long number, long startNanos, Call config, Make make, @Nullable ReplyTo served) {
      this.number = number;
      this.startNanos = startNanos;
      this.deadlineNanos = make.deadlineNanos() < 0 ? Long.MAX_VALUE : make.deadlineNanos();
      this.limitNanos = Math.min(deadlineNanos, startNanos + config.timeLimit().toNanos());
      this.key = make.key();
      SortedMap<String, String> given =
          Headers.overriding(Headers.passedOn(make.headers()), config.headers());
      boolean cancels =
          config.connectionPool() != null && config.connectionPool().cancelOnTimeout();
      this.headers =
          cancels
              ? Headers.overriding(given, Collections.singletonMap(Sessions.CANCELS, ""))
              : given;
      this.then = make.then();
      this.held = make.held();
      this.served = served;
    }
  }

  /** One attempt of a call. */
  private final class Attempt implements Borrower {
    final Open call;
    final int number;
    final Breaker.@Nullable Permit permit;
    CallTargets.@Nullable Receiver receiver; // null until it is sent
    long giveUpNanos;
    @Nullable ReplyTo timedRequest; // null unless its handshake has a timeout
    boolean unreached; // that timeout ended it
    boolean pending;
    boolean connected;

    Attempt(Open call, long giveUpNanos, Breaker.@Nullable Permit permit) {
      this.call = call;
      this.number = call.attemptsMade++;
      this.giveUpNanos = giveUpNanos;
      this.permit = permit;
    }

    @Override
    public void granted() {
      pending = false;
      if (shared == null) {
        timers.cancel(pendingTimer());
        send(this);
      } else {
        connected = true;
        self.tell(new Granted(this)); // another client may have given it back
      }
    }

    String pendingTimer() {
      return "pending " + call.number + " " + number;
    }
  }

  private final Env<Command> env;
  private final TimerScheduler<Command> timers;
  private final Call config;
  private final String service;
  private final Retrier retrier;
  private final ActorRef<Command> self;
  private final @Nullable SharedPool shared;
  private final Connections<Borrower> connections;
  private final @Nullable KeptConnections<Command> kept;
  private final @Nullable ActorRef<Reconnector.Command> reconnector; // in place of kept
  private final boolean keepsSessions; // each connection holds a slot at the target
  private final @Nullable Breaker breaker;
  private final CallMeter meter;
  private final CallTargets targets;

  private long calls;
  private boolean closesSurplus; // a message to do so is on its way

  private CallClient(
      Env<Command> env,
      TimerScheduler<Command> timers,
      Call config,
      Upstream upstream,
      @Nullable SharedPool shared,
      KeptConnections.Usable usable,
      CallMeter meter) {
    super(env.context());
    this.env = env;
    this.timers = timers;
    this.config = config;
    this.service = meter.service();
    this.retrier = new Retrier(config.retries(), env.random("backoff"));
    this.self = getContext().getSelf();
    this.shared = shared;
    this.connections =
        shared == null ? new Connections<>(config.connectionPool()) : shared.connections();
    ConnectionPool pool = config.connectionPool();
    this.keepsSessions = pool != null && pool.keepsSessions(upstream.sessions());
    ConnectionReuse reuse = keepsSessions ? config.reuse().withoutDefaultAge() : config.reuse();
    PoolExtras extras = pool == null ? PoolExtras.NONE : pool.extras();
    this.kept =
        reuse.keeps() && extras.offlineQueue() == null
            ? new KeptConnections<>(env, timers, reuse, usable, ConnectionChanged::new)
            : null;
    this.breaker = config.circuitBreaker() == null ? null : new Breaker(config.circuitBreaker());
    this.meter = meter;
    this.targets =
        new CallTargets(env, config, upstream, kept, meter, now -> self.tell(new Moved(now)));
    this.reconnector = extras.offlineQueue() == null ? null : reconnector();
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

  private ActorRef<Reconnector.Command> reconnector() {
    Supplier<ActorRef<Reconnector.Command>> start =
        () -> env.spawn("connection", Reconnector.spec(config, meter, targets::resolve));
    return shared == null ? start.get() : shared.reconnector(start);
  }

  /** The client as a child of its server, with a connection pool of its own. */
  public static ProcessSpec<Command> spec(
      String service, String process, Call call, int threads, Upstream upstream) {
    return spec(service, process, call, threads, upstream, null, new Channels());
  }

  /**
   * The client as a child of its server.
   *
   * @param service metric label shared by all replicas
   * @param process the server's name on its host
   * @param threads maximum number of concurrent calls
   * @param upstream the target's addresses
   * @param shared the pool that it shares with other calls; null if it has its own
   * @param channels the HTTP/2 connections of its process
   */
  static ProcessSpec<Command> spec(
      String service,
      String process,
      Call call,
      int threads,
      Upstream upstream,
      @Nullable SharedPool shared,
      Channels channels) {
    ProcessSpec<Command> spec =
        ProcessSpec.of(
            env -> {
              CallMeter meter = new CallMeter(env, process, service, call);
              return Behaviors.withTimers(
                  timers ->
                      new CallClient(
                          env, timers, call, upstream, shared, channels.of(call), meter));
            });
    // Room for each thread's call, its timers and connection close events, in case the process is
    // paused.
    ConnectionPool pool = call.connectionPool();
    boolean keepsSessions = pool != null && pool.keepsSessions(upstream.sessions());
    int each = (call.reuse().keeps() ? 5 : 3) + Hedging.MAX_ATTEMPTS;
    long idle = pool != null && keepsSessions ? 2L * pool.maxConnections() + 1 : 0;
    return spec.mailbox(
        (int) Math.min(Integer.MAX_VALUE, (long) threads * each + idle + 1), Overflow.DROP_NEWEST);
  }

  /** The metrics that a client keeps. */
  public static List<MetricInfo> metrics() {
    return Stream.concat(CallMeter.DOCUMENTATION.stream(), Reconnector.METRICS.stream()).toList();
  }

  /** The events that a client records. */
  public static List<EventInfo> events() {
    return List.of(
        CallMeter.BREAKER_CHANGED, CallMeter.EJECTED, CallMeter.UNEJECTED, CallMeter.EXITED);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Make.class, this::onMake)
        .onMessage(Granted.class, this::onGranted)
        .onMessage(Answered.class, this::onAnswered)
        .onMessage(AnsweredOn.class, this::onAnsweredOn)
        .onMessage(ConnectionChanged.class, this::onConnectionChanged)
        .onMessage(PendingTimedOut.class, this::onPendingTimedOut)
        .onMessage(AttemptTimedOut.class, this::onAttemptTimedOut)
        .onMessage(HedgeDue.class, this::onHedgeDue)
        .onMessage(ResendDue.class, this::onResendDue)
        .onMessage(Moved.class, this::onMoved)
        .onMessage(Filling.class, this::onFilling)
        .onMessage(SweepDue.class, this::onSweepDue)
        .build();
  }

  private Behavior<Command> onMake(Make make) {
    retrier.requested();
    attempt(new Open(calls++, env.monotonicNanos(), config, make, env.serving()));
    return this;
  }

  private Behavior<Command> onGranted(Granted granted) {
    Attempt attempt = granted.attempt();
    timers.cancel(attempt.pendingTimer());
    if (attempt.connected) { // else its call ended meanwhile
      send(attempt);
    }
    return this;
  }

  private Behavior<Command> onAnswered(Answered answered) {
    finish(answered.attempt(), answered.outcome());
    return this;
  }

  private Behavior<Command> onAnsweredOn(AnsweredOn on) {
    if (kept != null) {
      kept.release(on.connection(), on.answered().outcome());
    }
    finish(on.answered().attempt(), on.answered().outcome());
    closeSurplus();
    return this;
  }

  private Behavior<Command> onConnectionChanged(ConnectionChanged changed) {
    if (kept != null) {
      kept.handle(changed.event());
    }
    return this;
  }

  private Behavior<Command> onPendingTimedOut(PendingTimedOut timeout) {
    Attempt attempt = timeout.attempt();
    if (attempt.pending) { // else a connection came in the same instant
      connections.leave(attempt);
      attempt.pending = false;
      noteConnections();
      record(attempt, false);
      fail(attempt, CallEnding.OVERFLOW, null);
    }
    return this;
  }

  private Behavior<Command> onAttemptTimedOut(AttemptTimedOut timeout) {
    env.giveUp(timeout.request());
    return this;
  }

  private Behavior<Command> onHedgeDue(HedgeDue due) {
    if (!due.call().ended) {
      meter.hedged();
      attempt(due.call());
    }
    return this;
  }

  private Behavior<Command> onResendDue(ResendDue due) {
    meter.retried();
    attempt(due.call());
    return this;
  }

  private Behavior<Command> onMoved(Moved moved) {
    targets.moved(moved.endpoints());
    return this;
  }

  private Behavior<Command> onFilling(Filling filling) {
    filling.step().run();
    noteConnections();
    return this;
  }

  private Behavior<Command> onSweepDue(SweepDue due) {
    targets.sweep();
    return this;
  }

  // ---- an attempt, from its permit to its end

  private void attempt(Open call) {
    long now = env.monotonicNanos();
    if (now >= call.limitNanos) {
      endUnlessOthersRun(
          call, now >= call.deadlineNanos ? CallEnding.DEADLINE : CallEnding.TIMEOUT);
      return;
    }
    Breaker.Permit permit = null;
    if (breaker != null) {
      Breaker.State before = breaker.state();
      permit = breaker.tryAcquire(now);
      noteBreaker(before);
      if (permit == null) {
        failFast(call);
        return;
      }
    }
    long giveUp = Math.min(now + config.attemptLimit().toNanos(), call.limitNanos);
    Attempt attempt = new Attempt(call, giveUp, permit);
    call.attempts.add(attempt);
    awaitHedge(call);
    switch (call.held ? Connections.Grant.TAKEN : connections.acquire(attempt)) {
      case TAKEN -> send(attempt);
      case PENDING -> awaitConnection(attempt);
      case OVERFLOW -> {
        record(attempt, false);
        fail(attempt, CallEnding.OVERFLOW, null);
      }
    }
    noteConnections();
  }

  /** Handles a denied permit: only a retry with backoff can find the breaker in another state. */
  private void failFast(Open call) {
    if (config.retries() == null || config.retries().backoff() == null) {
      endUnlessOthersRun(call, CallEnding.CIRCUIT_OPEN);
    } else {
      call.attemptsMade++;
      retry(call, CallEnding.CIRCUIT_OPEN, RetryOn.CIRCUIT_OPEN, null);
    }
  }

  private void awaitHedge(Open call) {
    if (config.hedging() != null && call.attemptsMade < config.hedging().maxAttempts()) {
      timers.startSingleTimer(
          "hedge " + call.number, new HedgeDue(call), config.hedging().hedgingDelay());
    }
  }

  private void awaitConnection(Attempt attempt) {
    attempt.pending = true;
    Duration left = Duration.ofNanos(attempt.giveUpNanos - env.monotonicNanos());
    Duration patience =
        config.connectionPool() == null ? null : config.connectionPool().pendingTimeout();
    timers.startSingleTimer(
        attempt.pendingTimer(),
        new PendingTimedOut(attempt),
        patience == null || patience.compareTo(left) > 0 ? left : patience);
  }

  private void send(Attempt attempt) {
    attempt.connected = true;
    attempt.giveUpNanos =
        Math.min(attempt.giveUpNanos, env.monotonicNanos() + config.timeout().toNanos());
    if (reconnector != null) {
      meter.attempted();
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
    attempt.receiver =
        keepsSessions && kept != null
            ? new CallTargets.Receiver(session(kept), null)
            : targets.choose(attempt.call.headers);
    if (attempt.receiver == null) {
      meter.nobodyToAsk();
      self.tell(new Answered(attempt, new Outcome.Refused()));
      return;
    }
    meter.attempted();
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

  private Function<ReplyTo, HttpRequest> request(Attempt attempt) {
    return replyTo ->
        new HttpRequest(
            config.path(),
            replyTo,
            HttpRequest.UNKNOWN,
            attempt.giveUpNanos,
            attempt.call.key,
            attempt.call.headers,
            service);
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

  private Purpose purpose(Open call) {
    if (!call.asked) {
      return Purpose.REQUEST;
    }
    return config.hedging() == null ? Purpose.RETRY : Purpose.HEDGE;
  }

  private void finish(Attempt attempt, Outcome outcome) {
    if (attempt.timedRequest != null) {
      timers.cancel(attempt);
    }
    if (attempt.receiver != null) {
      targets.ended(attempt.receiver, outcome);
    }
    if (Ending.failure(outcome) == RetryOn.TOO_MANY_REQUESTS) {
      meter.rateLimited();
    }
    Ending ending = Ending.of(outcome);
    record(attempt, ending == Ending.SUCCESS);
    if (ending == Ending.SUCCESS && !attempt.call.ended) {
      end(attempt.call, CallEnding.SUCCESS); // which gives its connection back, too
      return;
    }
    disconnect(attempt);
    if (!attempt.call.ended) { // else another attempt was first
      fail(attempt, CallEnding.of(ending), outcome);
    }
  }

  /**
   * Handles a failed attempt: starts another or gives up.
   *
   * @param outcome null if the attempt was never sent
   */
  private void fail(Attempt attempt, CallEnding ending, @Nullable Outcome outcome) {
    Open call = attempt.call;
    call.attempts.remove(attempt);
    if (config.hedging() != null) {
      boolean isLate = env.monotonicNanos() >= call.limitNanos;
      boolean another = outcome != null && call.attemptsMade < config.hedging().maxAttempts();
      if (isLate || another) {
        timers.cancel("hedge " + call.number);
      }
      if (another && !isLate) {
        meter.hedged();
        attempt(call);
      } else {
        endUnlessOthersRun(call, ending);
      }
      return;
    }
    RetryOn failure = outcome == null ? null : Ending.failure(outcome);
    retry(call, ending, attempt.unreached ? RetryOn.CONNECT_FAILURE : failure, outcome);
  }

  /**
   * Retries a failed attempt, or ends the call with that attempt's result.
   *
   * @param failure null if the failure is never retryable
   * @param outcome null if the attempt was never sent
   */
  private void retry(
      Open call, CallEnding last, @Nullable RetryOn failure, @Nullable Outcome outcome) {
    if (env.monotonicNanos() >= call.limitNanos) {
      end(call, last); // without spending a token of the retry budget
      return;
    }
    switch (retrier.decide(call.attemptsMade - 1, failure)) {
      case RETRY -> resend(call, last, retrier.waitNanos(call.attemptsMade, outcome));
      case DENIED -> {
        meter.retryDenied();
        end(call, last);
      }
      case GIVE_UP -> end(call, last);
    }
  }

  private void resend(Open call, CallEnding last, long wait) {
    if (wait >= call.limitNanos - env.monotonicNanos()) {
      end(call, last); // it would come too late
    } else if (wait == 0) {
      meter.retried();
      attempt(call);
    } else {
      timers.startSingleTimer("resend " + call.number, new ResendDue(call), Duration.ofNanos(wait));
    }
  }

  private void endUnlessOthersRun(Open call, CallEnding ending) {
    boolean hedgeComes = timers.isTimerActive("hedge " + call.number);
    if (call.attempts.isEmpty() && !hedgeComes) {
      end(call, ending);
    }
  }

  private void end(Open call, CallEnding ending) {
    call.ended = true;
    timers.cancel("hedge " + call.number);
    // Dequeue waiting attempts first, so that they do not get the released connections.
    call.attempts.forEach(this::leave);
    call.attempts.forEach(this::disconnect);
    call.attempts.clear();
    noteConnections();
    meter.ended(ending, env.monotonicNanos() - call.startNanos);
    call.then.accept(ending);
  }

  // ---- connections and the breaker

  /** Cancels an attempt's wait for a connection. */
  private void leave(Attempt attempt) {
    if (!attempt.pending) {
      return;
    }
    timers.cancel(attempt.pendingTimer());
    connections.leave(attempt);
    attempt.pending = false;
    if (breaker != null && attempt.permit != null) {
      breaker.release(attempt.permit);
    }
  }

  /** Releases the attempt's connection. A late response is still recorded by the breaker. */
  private void disconnect(Attempt attempt) {
    if (!attempt.connected) {
      return;
    }
    attempt.connected = false;
    if (attempt.call.held) {
      return;
    }
    Borrower next = connections.release();
    if (next != null) {
      next.granted();
    }
    noteConnections();
  }

  /** Closes the idle connections beyond maxIdle; that of a transaction counts as in use. */
  private void closeSurplus() {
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

  private void record(Attempt attempt, boolean success) {
    if (breaker != null && attempt.permit != null) {
      Breaker.State before = breaker.state();
      breaker.record(attempt.permit, success, env.monotonicNanos());
      noteBreaker(before);
    }
  }

  private void noteBreaker(Breaker.State before) {
    if (breaker != null && breaker.state() != before) {
      meter.breakerChanged(before, breaker.state());
    }
  }

  private void noteConnections() {
    if (shared == null) {
      meter.connections(connections.inUse(), connections.pending());
    } else {
      shared.measure();
    }
  }
}
