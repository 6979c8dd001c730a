package dev.cascade.models.queue;

import dev.cascade.models.http.ClientConnections;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.workload.Volume;
import dev.cascade.node.Address;
import dev.cascade.node.Cause;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Purpose;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/** The protocol of a work queue. It costs nothing, unless {@link QueueThreads} precede it. */
final class QueueServer extends AbstractBehavior<WireMessage> {
  /** The paths at which producers send messages: all. */
  static final String PATHS = "/**";

  /** How often ages are measured: a guess; CloudWatch has them each minute. */
  private static final Duration MEASURED = Duration.ofSeconds(5);

  /** RabbitMQ's heartbeat time-out, 60 s since 3.5.5. */
  private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(60);

  /**
   * Interval at which a Celery worker restores overdue messages, from when it connects: each tenth
   * call of a timer of 10 s (restore_visible in transport/redis.py, kombu 5.2 to 5.6).
   */
  private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(100);

  /** Less than the number of any connection. */
  private static final long NO_SESSION = -1;

  private record SweepDue(Address worker) implements WireMessage {}

  private record HeartbeatEnded(Address worker, long session, Outcome outcome)
      implements WireMessage {}

  private record WaitOver(Address worker, long poll) implements WireMessage {}

  private record MoveEnded(QueuedMessage.Id id, Outcome outcome) implements WireMessage {}

  private enum Due implements WireMessage {
    TIMEOUT,
    MEASURE
  }

  /** A worker's latest connection. */
  private record Connection(long session, boolean isOpen) {}

  /** The worker that runs a job whose message is deleted, and its connection at the job's start. */
  private record Runner(Address worker, long session) {}

  /** A pending long poll; at most one per worker. */
  private record Poll(long number, Wire.Receive request) {}

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final @Nullable Address deadLetterQueue;
  private final @Nullable QueueThreads server;
  private final String name;
  private final QueueConfig config;
  private final Messages messages;
  private final QueueMeter meter;
  private final Publishers publishers;
  private final ClientConnections producers;

  /** Whether overdue messages return only when a worker looks for them. */
  private final boolean workersSweep;

  private final TreeMap<Address, Connection> connections = new TreeMap<>();
  private final Map<Address, Poll> waiting = new LinkedHashMap<>(); // oldest first

  /** Jobs that were acknowledged early. A real queue forgets them; this only counts the lost. */
  private final Map<QueuedMessage.Id, Runner> running = new LinkedHashMap<>(0);

  private long polls;
  private long alarmNanos;

  private QueueServer(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      String queue,
      QueueConfig config,
      @Nullable Address deadLetterQueue,
      @Nullable QueueThreads server) {
    super(env.context());
    this.env = env;
    this.timers = timers;
    this.deadLetterQueue = deadLetterQueue;
    this.server = server;
    this.name = queue;
    this.config = config;
    this.messages = new Messages(config, Volume.of(env));
    this.meter = new QueueMeter(env.metrics(), queue);
    this.workersSweep = config.protocol() == Protocol.CELERY_REDIS;
    this.publishers =
        new Publishers(
            env, timers, config, queue, meter.blocked, this::isAtMaxMemory, this::enqueue);
    this.producers = new ClientConnections(env);
    QueueMeter.reportInFlight(env.metrics(), queue, config.inFlightLimit(), messages);
    timers.startTimerAtFixedRate(Due.MEASURE, MEASURED);
    deliver();
  }

  /**
   * A queue as a process.
   *
   * @param deadLetterQueue where messages go that were received too often; null if nowhere
   */
  static ProcessSpec<WireMessage> spec(
      String queue,
      QueueConfig config,
      @Nullable Address deadLetterQueue,
      @Nullable QueueThreads server) {
    return ProcessSpec.of(
        env ->
            Behaviors.withTimers(
                timers -> new QueueServer(env, timers, queue, config, deadLetterQueue, server)));
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(HttpRequest.class, this::onSend)
        .onMessage(WireMessage.class, ClientConnections::isKept, this::onKept)
        .onMessage(Publishers.Flushed.class, this::onFlushed)
        .onMessage(Wire.Poison.class, this::onPoison)
        .onMessage(Wire.Purge.class, this::onPurge)
        .onMessage(Wire.Move.class, this::onMove)
        .onMessage(Wire.Receive.class, this::onReceive)
        .onMessage(WaitOver.class, this::onWaitOver)
        .onMessage(Wire.Settle.class, this::onSettle)
        .onMessage(Wire.Retry.class, this::onRetry)
        .onMessage(HeartbeatEnded.class, this::onHeartbeatEnded)
        .onMessage(SweepDue.class, due -> onSweepDue())
        .onMessage(MoveEnded.class, this::onMoveEnded)
        .onMessage(Due.class, this::onDue)
        .build();
  }

  // ---- producers

  private Behavior<WireMessage> onSend(HttpRequest request) {
    if (config.isRead(request.path())) {
      env.reply(request.replyTo(), HttpResponse.OK);
    } else {
      publishers.publish(request);
    }
    return this;
  }

  private Behavior<WireMessage> onKept(WireMessage message) {
    HttpRequest request = producers.acceptOrReset(message);
    return request == null ? this : onSend(request);
  }

  private Behavior<WireMessage> onFlushed(Publishers.Flushed flushed) {
    publishers.onFlushed(flushed);
    return this;
  }

  private void enqueue(HttpRequest request) {
    long now = env.monotonicNanos();
    if (server != null && server.rejects(request.path())) {
      env.reply(request.replyTo(), HttpResponse.SERVICE_UNAVAILABLE);
    } else if (!isAtMaxMemory() && messages.send(request.path(), request.key(), now, now)) {
      if (server != null) {
        server.published(request.path());
      }
      meter.sent.increment();
      env.reply(request.replyTo(), HttpResponse.OK);
      deliver();
    } else {
      full(request);
      env.reply(request.replyTo(), HttpResponse.SERVICE_UNAVAILABLE);
    }
  }

  private boolean isAtMaxMemory() {
    return server != null && server.isAtMaxMemory();
  }

  private Behavior<WireMessage> onPurge(Wire.Purge purge) {
    QueueMeter.purged(env.metrics(), name).add(messages.purge(purge.paths()));
    deliver();
    return this;
  }

  private Behavior<WireMessage> onPoison(Wire.Poison poison) {
    long now = env.monotonicNanos();
    for (int i = 0; i < poison.messages(); i++) {
      if (messages.send(Wire.Poison.PATH, HttpRequest.UNKNOWN, now, now)) {
        meter.sent.increment();
      } else {
        full(poison);
      }
    }
    deliver();
    return this;
  }

  private Behavior<WireMessage> onMove(Wire.Move move) {
    boolean taken = messages.send(move.path(), move.key(), move.sentNanos(), env.monotonicNanos());
    if (taken) {
      meter.sent.increment();
    } else {
      full(move);
    }
    env.reply(move.replyTo(), new Wire.Moved(taken));
    deliver();
    return this;
  }

  private void full(WireMessage message) {
    meter.rejected.increment();
    publishers.refused();
    env.dropped(message, "full");
  }

  // ---- workers

  private Behavior<WireMessage> onReceive(Wire.Receive receive) {
    Address worker = receive.worker();
    Connection known = connections.get(worker);
    if (known == null || receive.session() > known.session()) {
      end(worker);
      connections.put(worker, new Connection(receive.session(), true));
      listen(worker, receive.session());
      if (workersSweep) {
        timers.startTimerAtFixedRate(new SweepDue(worker), Duration.ZERO, SWEEP_INTERVAL);
      }
    } else if (receive.session() < known.session() || !known.isOpen()) {
      env.reply(receive.replyTo(), new Wire.ConnectionClosed());
      return this;
    }
    Poll poll = new Poll(polls++, receive);
    waiting.put(worker, poll);
    timers.startSingleTimer(
        worker, new WaitOver(worker, poll.number()), Duration.ofNanos(receive.waitNanos()));
    deliver();
    return this;
  }

  private Behavior<WireMessage> onWaitOver(WaitOver over) {
    Poll poll = waiting.get(over.worker());
    if (poll != null && poll.number() == over.poll()) {
      waiting.remove(over.worker());
      env.reply(poll.request().replyTo(), new Wire.Received(List.of()));
    }
    return this;
  }

  private Behavior<WireMessage> onSettle(Wire.Settle settle) {
    long now = env.monotonicNanos();
    switch (settle.verdict()) {
      case STARTED -> started(settle);
      case DONE -> done(settle.id(), settle.receipt());
      case FAILED -> {
        messages.blame(settle.id(), settle.receipt(), env.cause());
        if (messages.fail(settle.id(), settle.receipt(), now)) {
          meter.dropped.increment();
        }
      }
      case DROPPED -> dropped(settle.id(), settle.receipt());
      case EXTEND -> messages.extend(settle.id(), settle.receipt(), now);
    }
    env.reply(settle.replyTo(), new Wire.Settled());
    deliver();
    return this;
  }

  private void started(Wire.Settle settle) {
    if (!messages.delete(settle.id(), settle.receipt())) {
      meter.ignored.increment();
      return;
    }
    meter.deleted.increment();
    Address worker = settle.replyTo().client();
    Connection known = connections.get(worker);
    long session = known == null ? NO_SESSION : known.session();
    running.put(settle.id(), new Runner(worker, session));
    if (known == null) {
      listen(worker, session); // the news of its death may have come first
    }
  }

  private void dropped(QueuedMessage.Id id, int receipt) {
    if (running.remove(id) != null) {
      meter.dropped.increment();
    } else if (messages.delete(id, receipt)) {
      meter.deleted.increment();
      meter.dropped.increment();
    }
  }

  private void done(QueuedMessage.Id id, int receipt) {
    if (running.remove(id) == null) {
      (messages.delete(id, receipt) ? meter.deleted : meter.ignored).increment();
    }
  }

  private Behavior<WireMessage> onRetry(Wire.Retry retry) {
    if (server != null && !server.isNew(retry)) {
      env.reply(retry.replyTo(), new Wire.Settled());
      return this;
    }
    Wire.Delivery failed = retry.delivery();
    done(failed.id(), failed.receipt());
    if (messages.sendAgain(failed, env.monotonicNanos() + retry.delayNanos())) {
      meter.retried.increment();
    } else {
      full(retry);
    }
    env.reply(retry.replyTo(), new Wire.Settled());
    deliver();
    return this;
  }

  private Behavior<WireMessage> onSweepDue() {
    messages.timeOut(env.monotonicNanos());
    deliver();
    return this;
  }

  /** Detects a lost worker: at once if its process died, otherwise by a missed heartbeat. */
  private void listen(Address worker, long session) {
    env.request(
        Purpose.HEALTH_CHECK,
        worker,
        replyTo -> new Wire.Heartbeat(HEARTBEAT_TIMEOUT.toNanos() / 2, replyTo),
        HEARTBEAT_TIMEOUT,
        outcome -> new HeartbeatEnded(worker, session, outcome));
  }

  private Behavior<WireMessage> onHeartbeatEnded(HeartbeatEnded ended) {
    Cause failure = env.cause();
    if (!(ended.outcome() instanceof Outcome.Reply)) {
      int before = running.size();
      running
          .values()
          .removeIf(job -> job.worker().equals(ended.worker()) && job.session() <= ended.session());
      meter.lost.add(before - running.size());
    }
    Connection known = connections.get(ended.worker());
    if (known == null || known.session() != ended.session()) {
      return this; // the worker has another connection
    }
    if (ended.outcome() instanceof Outcome.Reply) {
      listen(ended.worker(), ended.session());
    } else {
      messages.blame(ended.worker(), failure);
      end(ended.worker());
      connections.remove(ended.worker());
      deliver();
    }
    return this;
  }

  /** Cancels the poll of an ended connection and, with RabbitMQ, requeues its messages. */
  private void end(Address worker) {
    waiting.remove(worker);
    timers.cancel(worker);
    timers.cancel(new SweepDue(worker));
    messages.disconnect(worker, env.monotonicNanos());
  }

  /** Closes the connection of a worker that took too long; it opens another one. */
  private void close(Address worker) {
    env.resume(Cause.NONE);
    meter.closed.increment();
    messages.blame(worker, env.cause());
    Poll poll = waiting.get(worker);
    if (poll != null) {
      env.reply(poll.request().replyTo(), new Wire.ConnectionClosed());
    }
    end(worker);
    connections.computeIfPresent(worker, (same, known) -> new Connection(known.session(), false));
  }

  // ---- deliveries

  /**
   * Delivers messages to waiting workers and schedules the next timeout; runs after each change.
   */
  private void deliver() {
    long now = env.monotonicNanos();
    Cause outer = env.cause();
    env.resume(Cause.NONE);
    meter.expired.add(messages.expire(now));
    messages.releaseDelayed(now);
    if (!workersSweep) {
      messages.timeOut(now).forEach(this::close);
    }
    Iterator<Poll> oldest = waiting.values().iterator();
    while (oldest.hasNext() && messages.canReceive()) {
      Poll next = oldest.next();
      Messages.Received received =
          messages.receive(
              next.request().max(), next.request().paths(), next.request().worker(), now);
      received.exhausted().forEach(this::moveAway);
      if (!received.messages().isEmpty()) {
        oldest.remove();
        timers.cancel(next.request().worker());
        boolean isJustSent = received.messages().get(0).id().sentNanos() == now;
        env.resume(isJustSent ? outer : Cause.NONE);
        answer(next.request(), received.messages(), now);
      }
    }
    env.resume(Cause.NONE);
    int stored = messages.visible() + messages.inFlight() + messages.delayed();
    if (server != null) {
      server.holds(stored, connections.size());
    }
    publishers.stored(stored);
    meter.failed.set(messages.failed());
    meter.visible.set(messages.visible());
    meter.inFlight.set(messages.inFlight());
    meter.delayed.set(messages.delayed());
    long timeout =
        Math.min(
            messages.nextReleaseNanos(),
            workersSweep ? Long.MAX_VALUE : messages.nextTimeoutNanos());
    if (timeout != Long.MAX_VALUE && timeout != alarmNanos) {
      timers.startSingleTimer(Due.TIMEOUT, Due.TIMEOUT, Duration.ofNanos(timeout - now));
    }
    alarmNanos = timeout;
    env.resume(outer);
  }

  private void answer(Wire.Receive request, List<QueuedMessage> received, long now) {
    for (QueuedMessage message : received) {
      meter.received.increment();
      if (message.receives() == 1) {
        meter.wait.recordNanos(now - message.placeNanos());
      } else {
        env.resume(messages.takeFailure(message.id()));
        meter.redelivered.increment();
      }
    }
    env.reply(
        request.replyTo(),
        new Wire.Received(
            received.stream()
                .map(
                    one ->
                        new Wire.Delivery(
                            one.id(), one.receives(), one.path(), one.key(), one.retries()))
                .toList()));
  }

  private void moveAway(QueuedMessage message) {
    env.resume(messages.takeFailure(message.id()));
    if (deadLetterQueue == null) {
      meter.dropped.increment();
      messages.left(message.id());
      return;
    }
    env.request(
        deadLetterQueue,
        replyTo -> new Wire.Move(message.id().sentNanos(), message.path(), message.key(), replyTo),
        Duration.ofNanos(Messages.MOVE_NANOS - 1), // before it is visible here again
        outcome -> new MoveEnded(message.id(), outcome));
  }

  private Behavior<WireMessage> onMoveEnded(MoveEnded ended) {
    if (ended.outcome() instanceof Outcome.Reply reply
        && reply.message() instanceof Wire.Moved moved
        && moved.taken()) {
      meter.deadLettered.increment();
      messages.left(ended.id());
      deliver();
    }
    return this;
  }

  private Behavior<WireMessage> onDue(Due due) {
    deliver();
    if (due == Due.MEASURE) {
      meter.age.set(messages.oldestNanos(env.monotonicNanos()) / 1e9);
    }
    return this;
  }
}
