package dev.cascade.models.call;

import dev.cascade.models.breaker.Breaker;
import dev.cascade.models.breaker.Breakers;
import dev.cascade.models.discovery.Dns;
import dev.cascade.models.discovery.Endpoints;
import dev.cascade.models.discovery.Upstream;
import dev.cascade.models.http.Ending;
import dev.cascade.models.http.KeptConnections;
import dev.cascade.models.http.Retrier;
import dev.cascade.models.http.RetryOn;
import dev.cascade.models.limit.NamedLimits;
import dev.cascade.models.limit.Take;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.Holder;
import dev.cascade.node.MemoryAccount;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Outcome;
import dev.cascade.node.Overflow;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.ReplyTo;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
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
 * breaker permit and a connection, then {@link CallTransport} sends it; a call makes as many as its
 * retries or its hedging allow. Its own work costs no CPU.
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
   * @param held the transaction whose connection it uses; null if it needs one
   * @param headers those of the request that the thread serves, which the call passes on
   */
  public record Make(
      long deadlineNanos,
      long key,
      Consumer<CallEnding> then,
      Transactions.@Nullable Transaction held,
      SortedMap<String, String> headers)
      implements Command, LookAside.Command {

    /** A call that needs a connection. */
    public Make(long deadlineNanos, long key, Consumer<CallEnding> then) {
      this(deadlineNanos, key, then, null, Collections.emptySortedMap());
    }
  }

  /** A call to one server for an asker, which is called in the turns of this actor. */
  public record MakeFor(Asker asker, Make make) implements Command {}

  /** An attempt has a connection of a shared pool. */
  private record Granted(Attempt attempt) implements Command {}

  /** The named limits have granted or refused an attempt's permits. */
  private record Permitted(Attempt attempt, boolean isGranted) implements Command {}

  record Answered(Attempt attempt, Outcome outcome) implements Command {}

  record AnsweredOn(KeptConnections.Connection connection, Answered answered) implements Command {}

  record ConnectionChanged(KeptConnections.Event event) implements Command {}

  private record PendingTimedOut(Attempt attempt) implements Command {}

  /** An attempt's timeout is over, of which a slow handshake may have taken a part. */
  record AttemptTimedOut(ReplyTo request) implements Command {}

  private record HedgeDue(OpenCall call) implements Command {}

  private record ResendDue(OpenCall call) implements Command {}

  record Moved(Endpoints endpoints) implements Command {}

  /** A step that opens or closes connections of the pool, or resolves a name for one. */
  record Filling(Runnable step) implements Command {}

  enum SweepDue implements Command {
    INSTANCE
  }

  /** Wait after an answer that lacks a Retry-After: a guess. */
  private static final long DEFAULT_WAIT_NANOS = Duration.ofSeconds(1).toNanos();

  /** The open requests that a process may have (see {@link Env#request}). */
  private static final int MAX_LEFT_OPEN = 524_288;

  private final Env<Command> env;
  private final TimerScheduler<Command> timers;
  private final Call config;
  private final Retrier retrier;
  private final ActorRef<Command> self;
  private final @Nullable SharedPool shared;
  private final Connections<Borrower> connections;
  private final Breakers.@Nullable Handle breaker;
  private final CallMeter meter;
  private final CallTransport transport;
  private final CallProcess process;
  private final boolean takesByCallee;

  private long calls;

  private CallClient(
      Env<Command> env,
      TimerScheduler<Command> timers,
      Call config,
      Upstream upstream,
      @Nullable SharedPool shared,
      CallProcess process,
      CallMeter meter) {
    super(env.context());
    this.env = env;
    this.timers = timers;
    this.config = config;
    this.retrier = new Retrier(config.retries(), env.random("backoff"));
    this.self = getContext().getSelf();
    this.shared = shared;
    this.connections =
        shared == null ? new Connections<>(config.connectionPool()) : shared.connections();
    ConnectionPool own = config.connectionPool();
    if (shared == null && own != null) {
      PoolHolders.report(env.metrics(), meter.service(), config.name(), own, connections);
    }
    this.breaker =
        config.circuitBreaker() == null
            ? null
            : process
                .breakers()
                .of(env, config.name(), config.circuitBreaker().config(), meter.breaker());
    this.meter = meter;
    this.transport =
        new CallTransport(env, timers, config, upstream, shared, connections, process, meter);
    this.process = process;
    this.takesByCallee = config.extras().takesByCallee();
  }

  /**
   * The client as a child of its server, with a connection pool and limits of its own.
   *
   * @throws IllegalArgumentException if the call takes from a shared limit
   */
  public static ProcessSpec<Command> spec(
      Env<?> server, String service, String process, Call call, int threads, Upstream upstream) {
    if (!Take.references(call.takes()).isEmpty()) {
      throw new IllegalArgumentException(
          "The call (%s) takes from a shared limit, whose address this client lacks. Maybe start it with CallClients?"
              .formatted(call.name()));
    }
    Dns.requireNoLookup(call.dns(), "a client that CallClients has not started");
    NamedLimits limits = new NamedLimits(server, service, process, target -> upstream);
    limits.prepare(call.takes());
    MemoryAccount memory = MemoryAccount.open(server, null);
    return spec(
        new CallProcess(
            service, process, new Channels(), limits, new Breakers(service), memory, null),
        call,
        threads,
        upstream,
        null);
  }

  /**
   * The client as a child of its server.
   *
   * @param threads maximum number of concurrent calls
   * @param upstream the target's addresses
   * @param shared the pool that it shares with other calls; null if it has its own
   */
  static ProcessSpec<Command> spec(
      CallProcess process, Call call, int threads, Upstream upstream, @Nullable SharedPool shared) {
    ProcessSpec<Command> spec =
        ProcessSpec.of(
            env -> {
              CallMeter meter = new CallMeter(env, process.name(), process.service(), call);
              return Behaviors.withTimers(
                  timers -> new CallClient(env, timers, call, upstream, shared, process, meter));
            });
    // Room for each thread's call, its timers and connection close events, in case the process is
    // paused.
    ConnectionPool pool = call.connectionPool();
    boolean keepsSessions = pool != null && pool.keepsSessions(upstream.sessions());
    int each = (call.reuse().keeps() ? 5 : 3) + Hedging.MAX_ATTEMPTS;
    long idle = pool != null && keepsSessions ? 2L * pool.maxConnections() + 1 : 0;
    long open = call.copies() == 1 ? threads : (long) threads * call.copies() + MAX_LEFT_OPEN;
    return spec.mailbox(
        (int) Math.min(Integer.MAX_VALUE, open * each + idle + 1), Overflow.DROP_NEWEST);
  }

  /** The metrics that a client keeps. */
  public static List<MetricInfo> metrics() {
    return Stream.of(
            CallMeter.DOCUMENTATION, Reconnector.METRICS, Resolver.METRICS, NamedLimits.metrics())
        .flatMap(List::stream)
        .toList();
  }

  /** The events that a client records. */
  public static List<EventInfo> events() {
    return List.of(Breakers.CHANGED, CallMeter.EJECTED, CallMeter.UNEJECTED, CallMeter.EXITED);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Make.class, this::onMake)
        .onMessage(MakeFor.class, this::onMakeFor)
        .onMessage(Permitted.class, this::onPermitted)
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
    if (config.extras().replicas() == null) {
      attempt(open(make));
    } else {
      callReplicas(make);
    }
    return this;
  }

  private OpenCall open(Make make) {
    retrier.requested();
    return new OpenCall(calls++, env.monotonicNanos(), config, make, env.serving());
  }

  private void callReplicas(Make make) {
    long startNanos = env.monotonicNanos();
    Consumer<CallEnding> then =
        ending -> {
          meter.ended(ending, env.monotonicNanos() - startNanos);
          make.then().accept(ending);
        };
    List<Address> replicas = transport.targets().select(config.copies(), make.key());
    int need = config.needed();
    if (replicas.size() < need) {
      meter.nobodyToAsk();
      then.accept(CallEnding.REFUSED);
      return;
    }
    Quorum quorum = new Quorum(replicas.size(), need, process.memory(), meter, then);
    for (Address replica : replicas) {
      OpenCall call = open(make);
      call.replica = replica;
      call.quorum = quorum;
      attempt(call);
    }
  }

  private Behavior<Command> onPermitted(Permitted permitted) {
    Attempt attempt = permitted.attempt();
    long now = env.monotonicNanos();
    if (attempt.call.ended) {
      return this;
    }
    if (permitted.isGranted() && now < attempt.call.limitNanos) {
      attempt.waitsForLimits = false;
      attempt.giveUpNanos =
          Math.min(now + config.attemptLimit().toNanos(), attempt.call.limitNanos);
      connect(attempt);
    } else {
      if (breaker != null && attempt.permit != null) {
        breaker.limited(attempt.permit);
      }
      fail(attempt, CallEnding.LIMITED, null);
    }
    return this;
  }

  private Behavior<Command> onMakeFor(MakeFor asked) {
    OpenCall call = open(asked.make());
    call.asker = asked.asker();
    attempt(call);
    return this;
  }

  private Behavior<Command> onGranted(Granted granted) {
    Attempt attempt = granted.attempt();
    timers.cancel(attempt.pendingTimer());
    if (attempt.connected) { // else its call ended meanwhile
      transport.send(attempt);
    }
    return this;
  }

  private Behavior<Command> onAnswered(Answered answered) {
    finish(answered.attempt(), answered.outcome());
    return this;
  }

  private Behavior<Command> onAnsweredOn(AnsweredOn on) {
    Outcome outcome = transport.outcome(on);
    transport.release(on, reaction(on.answered().attempt(), outcome));
    finish(on.answered().attempt(), outcome);
    transport.closeSurplus();
    return this;
  }

  private Behavior<Command> onConnectionChanged(ConnectionChanged changed) {
    transport.handle(changed);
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
    transport.targets().moved(moved.endpoints());
    return this;
  }

  private Behavior<Command> onFilling(Filling filling) {
    filling.step().run();
    noteConnections();
    return this;
  }

  private Behavior<Command> onSweepDue(SweepDue due) {
    transport.targets().sweep();
    return this;
  }

  // ---- an attempt, from its permit to its end

  private void attempt(OpenCall call) {
    long now = env.monotonicNanos();
    if (now >= call.limitNanos) {
      endUnlessOthersRun(
          call, now >= call.deadlineNanos ? CallEnding.DEADLINE : CallEnding.TIMEOUT);
      return;
    }
    Breaker.Permit permit = null;
    if (breaker != null) {
      permit = breaker.tryAcquire();
      if (permit == null) {
        failFast(call);
        return;
      }
    }
    long giveUp = Math.min(now + config.attemptLimit().toNanos(), call.limitNanos);
    Attempt attempt = new Attempt(call, giveUp, permit, this::granted);
    call.attempts.add(attempt);
    awaitHedge(call);
    if (config.takes().isEmpty()) {
      connect(attempt);
    } else {
      take(attempt);
    }
  }

  private void take(Attempt attempt) {
    OpenCall call = attempt.call;
    Address callee = takesByCallee ? transport.choose(attempt) : null;
    Holder holder =
        new Holder(
            process.service(), call.asked ? Holder.Kind.RETRY : Holder.Kind.CALL, config.target());
    attempt.waitsForLimits = true;
    ReplyTo before = env.serving();
    env.serve(call.served);
    attempt.claim =
        process
            .limits()
            .take(
                config.takes(),
                new NamedLimits.Taker(holder, call.key, callee, call.limitNanos),
                result -> self.tell(new Permitted(attempt, result.succeeded())));
    env.serve(before);
  }

  private void connect(Attempt attempt) {
    switch (attempt.call.held != null ? Connections.Grant.TAKEN : connections.acquire(attempt)) {
      case TAKEN -> transport.send(attempt);
      case PENDING -> awaitConnection(attempt);
      case OVERFLOW -> {
        record(attempt, false);
        fail(attempt, CallEnding.OVERFLOW, null);
      }
    }
    noteConnections();
  }

  /** Handles a denied permit: only a retry with backoff can find the breaker in another state. */
  private void failFast(OpenCall call) {
    CallMeter.failed(env, config);
    if (config.retries() == null || config.retries().backoff() == null) {
      endUnlessOthersRun(call, CallEnding.CIRCUIT_OPEN);
    } else {
      call.attemptsMade++;
      retry(call, CallEnding.CIRCUIT_OPEN, RetryOn.CIRCUIT_OPEN, null);
    }
  }

  private void awaitHedge(OpenCall call) {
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

  private void granted(Attempt attempt) {
    if (shared == null) {
      timers.cancel(attempt.pendingTimer());
      transport.send(attempt);
    } else {
      attempt.connected = true;
      self.tell(new Granted(attempt)); // another client may have given it back
    }
  }

  /** An attempt that lost to a hedge has given its connection back, and has no reaction. */
  private Reaction reaction(Attempt attempt, Outcome outcome) {
    return attempt.call.ended || attempt.unresolved
        ? Reaction.NONE
        : Reaction.to(outcome, config.extras().reactions());
  }

  private void finish(Attempt attempt, Outcome outcome) {
    transport.ended(attempt, outcome);
    Reaction reaction = reaction(attempt, outcome);
    if (reaction != Reaction.NONE) {
      meter.reacted(reaction);
    }
    if (reaction == Reaction.LEAK_CONNECTION) {
      leak(attempt);
    }
    if (Ending.failure(outcome) == RetryOn.TOO_MANY_REQUESTS) {
      meter.rateLimited();
      attempt.call.tellAsker(Asker::rateLimited);
    }
    Ending ending = Ending.of(outcome);
    record(attempt, breaker == null || breaker.config().accepts(outcome));
    if (ending == Ending.SUCCESS && !attempt.call.ended) {
      end(attempt.call, CallEnding.SUCCESS); // which gives its connection back, too
      return;
    }
    disconnect(attempt);
    if (!attempt.call.ended) { // else another attempt was first
      fail(attempt, attempt.unresolved ? CallEnding.UNRESOLVED : CallEnding.of(ending), outcome);
    }
  }

  /**
   * Handles a failed attempt: starts another or gives up.
   *
   * @param outcome null if the attempt was never sent
   */
  private void fail(Attempt attempt, CallEnding ending, @Nullable Outcome outcome) {
    OpenCall call = attempt.call;
    call.attempts.remove(attempt);
    releaseLimits(attempt);
    if (outcome != null && reaction(attempt, outcome) == Reaction.WAIT) {
      long asked = Retrier.retryAfterNanos(outcome);
      call.waits++;
      resend(call, ending, asked > 0 ? asked : DEFAULT_WAIT_NANOS);
      return;
    }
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
      OpenCall call, CallEnding last, @Nullable RetryOn failure, @Nullable Outcome outcome) {
    if (env.monotonicNanos() >= call.limitNanos) {
      end(call, last); // without spending a token of the retry budget
      return;
    }
    CallMeter.failed(env, config);
    int failed = call.attemptsMade - call.waits;
    switch (retrier.decide(failed - 1, failure)) {
      case RETRY -> resend(call, last, retrier.waitNanos(failed, outcome));
      case DENIED -> {
        meter.retryDenied();
        call.tellAsker(Asker::retryDenied);
        end(call, last);
      }
      case GIVE_UP -> end(call, last);
    }
  }

  private void resend(OpenCall call, CallEnding last, long wait) {
    if (wait >= call.limitNanos - env.monotonicNanos()) {
      end(call, last); // it would come too late
    } else if (wait == 0) {
      meter.retried();
      attempt(call);
    } else {
      timers.startSingleTimer("resend " + call.number, new ResendDue(call), Duration.ofNanos(wait));
    }
  }

  private void endUnlessOthersRun(OpenCall call, CallEnding ending) {
    boolean hedgeComes = timers.isTimerActive("hedge " + call.number);
    if (call.attempts.isEmpty() && !hedgeComes) {
      end(call, ending);
    }
  }

  private void end(OpenCall call, CallEnding ending) {
    call.ended = true;
    timers.cancel("hedge " + call.number);
    // Dequeue waiting attempts first, so that they do not get the released connections.
    call.attempts.forEach(this::leave);
    call.attempts.forEach(this::disconnect);
    call.attempts.forEach(this::releaseLimits);
    call.attempts.clear();
    noteConnections();
    if (call.quorum != null) {
      call.quorum.ended(ending);
      return;
    }
    meter.ended(ending, env.monotonicNanos() - call.startNanos);
    call.then.accept(ending);
  }

  // ---- connections and the breaker

  private void releaseLimits(Attempt attempt) {
    if (attempt.claim != null) {
      attempt.claim.release();
    }
    if ((!attempt.sent || attempt.waitsForLookup) && attempt.receiver != null) {
      transport.targets().unused(attempt.receiver);
    }
  }

  /** Cancels an attempt's wait for permits, a connection or a lookup. */
  private void leave(Attempt attempt) {
    if (!attempt.pending && !attempt.waitsForLimits && !attempt.waitsForLookup) {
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
    if (attempt.call.held != null) {
      return;
    }
    connections.disown(attempt);
    Borrower next = connections.release();
    if (next != null) {
      next.granted();
    }
    noteConnections();
  }

  private void leak(Attempt attempt) {
    attempt.connected = false;
    if (attempt.call.held == null) {
      connections.disown(attempt);
    } else {
      attempt.call.held.leaks = true;
    }
  }

  private void record(Attempt attempt, boolean success) {
    if (breaker != null && attempt.permit != null) {
      breaker.record(attempt.permit, success);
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
