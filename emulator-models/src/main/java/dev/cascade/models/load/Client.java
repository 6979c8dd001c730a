package dev.cascade.models.load;

import dev.cascade.models.discovery.ProgramStart;
import dev.cascade.models.discovery.Upstream;
import dev.cascade.models.http.Ending;
import dev.cascade.models.http.Headers;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.KeptConnections;
import dev.cascade.models.http.Retrier;
import dev.cascade.models.http.RetryOn;
import dev.cascade.models.http.StreamId;
import dev.cascade.models.keys.Keys;
import dev.cascade.node.Address;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.Overflow;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Purpose;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.RoundRobin;
import dev.cascade.node.WireMessage;
import dev.cascade.node.internal.ProgramEnv;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/** Generates one host's share of a load. */
final class Client extends AbstractBehavior<Client.Command> {
  interface Command {}

  /**
   * Operator command that ramps the total rate of all hosts linearly, starting now.
   *
   * @param value the new rate per second, or its factor of the configured rate
   */
  record ChangeRate(double value, boolean isFactor, long overNanos)
      implements Command, WireMessage {}

  /** An operator asks for requests beside those of the schedule. */
  record Send(int count) implements Command, WireMessage {}

  private enum ProgramsReady implements Command {
    INSTANCE
  }

  private enum Arrived implements Command {
    INSTANCE
  }

  private enum UserStepDue implements Command {
    INSTANCE
  }

  private enum TickDue implements Command {
    INSTANCE
  }

  private record Thought(int user) implements Command {}

  private record Answered(Call call, Outcome outcome) implements Command {}

  private record AnsweredOn(KeptConnections.Connection connection, Answered answered)
      implements Command {}

  private record ConnectionChanged(KeptConnections.Event event) implements Command {}

  private record Called(Call call, Ending ending) implements Command {}

  private record ResendDue(Call call) implements Command {}

  private record Moved(List<Address> targets) implements Command {}

  private enum SecondPassed implements Command {
    INSTANCE
  }

  /**
   * A user request, including all its attempts.
   *
   * @param number sequence number on this host
   * @param path index in the path mix
   * @param key requested key; negative if none
   * @param user the virtual user, or -1
   * @param retries number of retries so far
   */
  private record Call(long number, int path, long key, int user, long startNanos, int retries) {
    Call again() {
      return new Call(number, path, key, user, startNanos, retries + 1);
    }
  }

  /** User number of requests started by a rate or a timer, not by a virtual user. */
  private static final int NOBODY = -1;

  /** Keeps the count of requests across restarts, so that no number in a body repeats. */
  private static final String CALLS_FILE = "requests";

  private final Env<Command> env;
  private final TimerScheduler<Command> timers;
  private final LoadConfig config;
  private final LoadShare share;
  private final List<PathWeight> paths;

  private final RandomStream arrivalsRandom;
  private final RandomStream pathsRandom;
  private final RandomStream targetsRandom;
  private final RandomStream keysRandom;
  private final @Nullable Keys keys;
  private final PathMix mix;
  private final ClientMeter meter;
  private final Retrier retrier;
  private final RoundRobin turns;
  private final SortedMap<String, String> headers;
  private final @Nullable KeptConnections<Command> kept;
  private final long startNanos;
  private final @Nullable VirtualUsers users; // ramping-vus only

  private final @Nullable ClientStreams streams;
  private final @Nullable LoadCalls viaCall; // in place of retrier, kept and targets
  private RateSchedule schedule;
  private List<Address> targets;
  private @Nullable Ticks ticks;
  private boolean hasStarted;
  private long calls;
  private int open;

  private Client(
      Env<Command> env,
      TimerScheduler<Command> timers,
      LoadConfig config,
      Tables tables,
      LoadShare share,
      Function<String, Upstream> upstreams) {
    super(env.context());
    this.env = env;
    this.timers = timers;
    this.config = config;
    this.share = share;
    Upstream upstream = upstreams.apply(config.target());
    this.targets = upstream.addresses();
    this.paths = config.mix();
    this.arrivalsRandom = env.random("arrivals");
    this.pathsRandom = env.random("paths");
    this.targetsRandom = env.random("targets");
    this.keysRandom = env.random("keys");
    this.keys = tables.keys();
    this.mix = new PathMix(paths);
    this.meter = new ClientMeter(env.metrics(), env.host().entry(), config.pathNames());
    this.retrier = new Retrier(config.retries(), env.random("backoff"));
    this.turns = RoundRobin.after(targetsRandom.nextInt(targets.size()));
    Streaming stream = config.stream();
    this.streams = stream == null ? null : new ClientStreams(env, timers, stream, config.timeout());
    this.headers = Headers.of(config.headers());
    this.viaCall = config.makesCalls() ? new LoadCalls(env, config, meter, upstreams) : null;
    this.kept =
        viaCall == null && config.reuse().keeps()
            ? new KeptConnections<>(
                env, timers, config.reuse(), new KeptConnections.Usable(), ConnectionChanged::new)
            : null;
    this.startNanos = env.monotonicNanos();
    this.users = tables.users() == null ? null : new VirtualUsers(tables.users(), share);
    this.calls = env.disk(Disk.Lifetime.VOLUME).read(CALLS_FILE, Long.class).orElse(0L);
    this.schedule = config.schedule(env.monotonicNanos());
    ActorRef<Command> self = getContext().getSelf();
    if (viaCall == null) {
      upstream.watch(env, config.target(), config.dns(), now -> self.tell(new Moved(now)));
    }
    timers.startTimerAtFixedRate(SecondPassed.INSTANCE, Duration.ofSeconds(1));
    if (!ProgramStart.await(env, () -> self.tell(ProgramsReady.INSTANCE))) {
      start();
    }
  }

  /** Begins to send. Stages keep their times, as the scenario's steps do. */
  private void start() {
    hasStarted = true;
    ticks = ticks(config.timers());
    if (config.executor() == LoadConfig.Executor.CONSTANT_VUS) {
      for (int user = 0; user < share.users(config); user++) {
        think(user);
      }
      meter.users(share.users(config));
    } else if (users != null) {
      awaitUserStep(users);
    } else if (ticks != null) {
      awaitTick(ticks);
    } else {
      // Evenly spaced requests start at a random phase, so that hosts are not synchronized.
      awaitArrival(
          config.arrivals() == LoadConfig.Arrivals.CONSTANT ? arrivalsRandom.nextDouble() : gap());
    }
  }

  /**
   * Returns the load generator process of one host.
   *
   * @param tables tables precomputed from the configuration
   * @param share this host's share of the load
   * @param upstreams resolves the target, and the keepers of shared limits
   */
  static ProcessSpec<Command> spec(
      LoadConfig config, Tables tables, LoadShare share, Function<String, Upstream> upstreams) {
    ProcessSpec<Command> spec =
        ProcessSpec.of(
            env ->
                Behaviors.withTimers(
                    timers -> new Client(env, timers, config, tables, share, upstreams)));
    // The mailbox holds every possible timer message, so a paused host loses no user: one per open
    // request and per idle connection, plus a few for the host.
    return spec.mailbox(
        (config.reuse().keeps() ? 3 : 2)
                * (config.makesCalls() || config.stream() != null
                    ? Math.max(config.maxVus(), config.peakUsers())
                    : config.maxVus())
            + 10,
        Overflow.DROP_NEWEST);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(ChangeRate.class, this::onChangeRate)
        .onMessage(Send.class, this::onSend)
        .onMessage(ProgramsReady.class, ready -> onProgramsReady())
        .onMessage(Arrived.class, arrived -> onArrived())
        .onMessage(UserStepDue.class, due -> onUserStepDue())
        .onMessage(TickDue.class, due -> onTickDue())
        .onMessage(Thought.class, this::onThought)
        .onMessage(Answered.class, this::onAnswered)
        .onMessage(AnsweredOn.class, this::onAnsweredOn)
        .onMessage(ConnectionChanged.class, this::onConnectionChanged)
        .onMessage(Called.class, this::onCalled)
        .onMessage(ResendDue.class, this::onResendDue)
        .onMessage(ClientStreams.Heard.class, this::onHeard)
        .onMessage(ClientStreams.Expired.class, expired -> closeStream(expired.user()))
        .onMessage(Moved.class, this::onMoved)
        .onMessage(SecondPassed.class, second -> onSecondPassed())
        .build();
  }

  private Behavior<Command> onProgramsReady() {
    start();
    return this;
  }

  private Behavior<Command> onChangeRate(ChangeRate change) {
    if (!config.isOpen()) {
      return this; // virtual users and timers have no rate
    }
    long now = env.monotonicNanos();
    double configured = config.schedule(startNanos).perSecondAt(now);
    schedule =
        RateSchedule.change(
            schedule,
            now,
            new NewRate(change.value(), change.isFactor()).perSecond(configured),
            change.overNanos());
    if (hasStarted) {
      // Poisson arrivals are memoryless, so redrawing the gap keeps their distribution.
      awaitArrival(gap());
    }
    return this;
  }

  private Behavior<Command> onSend(Send send) {
    for (int i = 0; i < send.count(); i++) {
      beginUnlessFull();
    }
    return this;
  }

  private Behavior<Command> onArrived() {
    awaitArrival(gap());
    beginUnlessFull();
    return this;
  }

  private Behavior<Command> onTickDue() {
    if (ticks != null) {
      for (int due = ticks.take(env.monotonicNanos()); due > 0; due--) {
        beginUnlessFull();
      }
      awaitTick(ticks);
    }
    return this;
  }

  private void beginUnlessFull() {
    if (open >= config.maxVus()) {
      meter.droppedIteration();
    } else {
      begin(NOBODY);
    }
  }

  private Behavior<Command> onUserStepDue() {
    if (users != null) {
      UserSchedule.Step step = users.next();
      if (step != null && users.advance()) {
        think(step.user());
      } else if (step != null && !step.comes()) {
        closeStream(step.user());
      }
      meter.users(users.present());
      awaitUserStep(users);
    }
    return this;
  }

  private Behavior<Command> onThought(Thought thought) {
    if (goesOn(thought.user())) {
      begin(thought.user());
    }
    return this;
  }

  private Behavior<Command> onAnswered(Answered answered) {
    Call call = answered.call();
    RetryOn failure = Ending.failure(answered.outcome());
    if (failure == RetryOn.TOO_MANY_REQUESTS) {
      meter.rateLimited();
    }
    if (streams != null) {
      endHandshake(streams, call, answered.outcome());
      return this;
    }
    switch (retrier.decide(call.retries(), failure)) {
      case RETRY -> resend(call.again(), answered.outcome());
      case DENIED -> {
        meter.retryDenied();
        end(call, Ending.of(answered.outcome()));
      }
      case GIVE_UP -> end(call, Ending.of(answered.outcome()));
    }
    return this;
  }

  private Behavior<Command> onAnsweredOn(AnsweredOn on) {
    if (kept != null) {
      kept.release(on.connection(), on.answered().outcome());
    }
    return onAnswered(on.answered());
  }

  private Behavior<Command> onConnectionChanged(ConnectionChanged changed) {
    if (kept != null) {
      kept.handle(changed.event());
    }
    return this;
  }

  private Behavior<Command> onCalled(Called called) {
    end(called.call(), called.ending());
    return this;
  }

  private Behavior<Command> onResendDue(ResendDue due) {
    send(due.call());
    return this;
  }

  private Behavior<Command> onMoved(Moved moved) {
    targets = moved.targets();
    return this;
  }

  private Behavior<Command> onSecondPassed() {
    meter.secondPassed(open);
    if (streams != null) {
      streams.secondPassed();
    }
    return this;
  }

  // ---- arrivals

  private double gap() {
    return config.arrivals() == LoadConfig.Arrivals.POISSON ? arrivalsRandom.nextExponential() : 1;
  }

  /** Schedules this host's next arrival; the gap is measured in expected requests. */
  private void awaitArrival(double requests) {
    long now = env.monotonicNanos();
    long due = schedule.dueNanos(now, requests * share.hosts());
    if (due == RateSchedule.NEVER) {
      timers.cancel(Arrived.INSTANCE);
    } else {
      timers.startSingleTimer(Arrived.INSTANCE, Arrived.INSTANCE, Duration.ofNanos(due - now));
    }
  }

  private @Nullable Ticks ticks(@Nullable Timers of) {
    return of == null
        ? null
        : Ticks.of(
            env.monotonicNanos(),
            share.of(of.count()),
            of.interval().toNanos(),
            of.spread().toNanos(),
            arrivalsRandom);
  }

  private void awaitTick(Ticks these) {
    long due = these.nextNanos();
    if (due != RateSchedule.NEVER) {
      Duration wait = Duration.ofNanos(Math.max(0, due - env.monotonicNanos()));
      timers.startSingleTimer(TickDue.INSTANCE, TickDue.INSTANCE, wait);
    }
  }

  private void awaitUserStep(VirtualUsers these) {
    UserSchedule.Step next = these.next();
    if (next != null) {
      long due = Math.max(0, startNanos + next.nanos() - env.monotonicNanos());
      timers.startSingleTimer(UserStepDue.INSTANCE, UserStepDue.INSTANCE, Duration.ofNanos(due));
    }
  }

  private boolean goesOn(int user) {
    if (users == null) {
      return true;
    }
    boolean goesOn = users.goesOn(user);
    meter.users(users.present());
    return goesOn;
  }

  private void think(int user) {
    beginAfter(user, config.thinkTime().sampleNanos(arrivalsRandom));
  }

  private void beginAfter(int user, long nanos) {
    timers.startSingleTimer("user " + user, new Thought(user), Duration.ofNanos(nanos));
  }

  // ---- streams

  private void endHandshake(ClientStreams these, Call call, Outcome outcome) {
    StreamId stream = StreamId.of(outcome);
    Ending ending = Ending.of(outcome);
    boolean isIgnored = stream == null && ending == Ending.SUCCESS; // by a target without streams
    open--;
    meter.ended(
        call.path(), isIgnored ? Ending.ERROR : ending, env.monotonicNanos() - call.startNanos());
    if (stream != null) {
      these.opened(call.user(), stream);
    }
    if (!goesOn(call.user())) {
      these.close(call.user());
    } else if (stream == null) {
      beginAfter(call.user(), these.backOffNanos(call.user()));
    }
  }

  private Behavior<Command> onHeard(ClientStreams.Heard heard) {
    if (streams != null && streams.breaks(heard)) {
      beginAfter(heard.user(), streams.backOffNanos(heard.user()));
    }
    return this;
  }

  private Behavior<Command> closeStream(int user) {
    if (streams != null && streams.close(user) && goesOn(user)) {
      think(user);
    }
    return this;
  }

  // ---- request lifecycle

  private void begin(int user) {
    if (((ProgramEnv) env).awaitsLastCheck()) {
      return;
    }
    open++;
    retrier.requested();
    long key = keys == null ? HttpRequest.UNKNOWN : keys.draw(keysRandom);
    if (config.body() != null) {
      env.disk(Disk.Lifetime.VOLUME).write(CALLS_FILE, calls + 1);
    }
    send(new Call(calls++, mix.draw(pathsRandom), key, user, env.monotonicNanos(), 0));
  }

  private void send(Call call) {
    String path = paths.get(call.path()).path();
    Map<String, String> body =
        RequestBody.of(config.body(), path, call.number() * share.hosts() + share.host() + 1);
    if (viaCall != null) {
      ActorRef<Command> self = getContext().getSelf();
      viaCall.make(call.path(), call.key(), body, ending -> self.tell(new Called(call, ending)));
      return;
    }
    meter.attempted(call.path());
    long deadline = env.monotonicNanos() + config.timeout().toNanos();
    Purpose first = streams == null ? Purpose.REQUEST : streams.connecting(call.user());
    Purpose purpose = call.retries() == 0 ? first : Purpose.RETRY;
    Function<ReplyTo, HttpRequest> request =
        replyTo ->
            new HttpRequest(
                path,
                replyTo,
                HttpRequest.UNKNOWN,
                deadline,
                call.key(),
                streams == null
                    ? Headers.overriding(headers, body)
                    : StreamId.asking(headers, first == Purpose.RECONNECT),
                env.host().entry());
    if (kept == null) {
      env.request(
          purpose, target(), request, config.timeout(), outcome -> new Answered(call, outcome));
    } else {
      kept.request(
          purpose,
          target(),
          request,
          config.timeout(),
          (connection, outcome) -> new AnsweredOn(connection, new Answered(call, outcome)));
    }
  }

  private Address target() {
    Address pinned = kept == null ? null : kept.pinned();
    if (pinned != null) {
      return pinned;
    }
    if (config.pick() == LoadConfig.Pick.RANDOM) {
      return targetsRandom.pick(targets);
    }
    return turns.next(targets);
  }

  private void resend(Call call, Outcome last) {
    long wait = retrier.waitNanos(call.retries(), last);
    if (wait == 0) {
      send(call);
    } else {
      timers.startSingleTimer(
          "resend " + call.number(), new ResendDue(call), Duration.ofNanos(wait));
    }
  }

  private void end(Call call, Ending ending) {
    open--;
    meter.ended(call.path(), ending, env.monotonicNanos() - call.startNanos());
    if (call.user() != NOBODY && goesOn(call.user())) {
      think(call.user());
    }
  }
}
