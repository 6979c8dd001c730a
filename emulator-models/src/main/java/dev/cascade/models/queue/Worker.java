package dev.cascade.models.queue;

import dev.cascade.models.discovery.ProgramStart;
import dev.cascade.models.discovery.Upstream;
import dev.cascade.models.heartbeat.Heartbeats;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.http.Retrier;
import dev.cascade.models.http.RetryOn;
import dev.cascade.models.service.MessageEndpoints;
import dev.cascade.models.service.Server;
import dev.cascade.models.workload.OnPoison;
import dev.cascade.node.Address;
import dev.cascade.node.Cause;
import dev.cascade.node.Env;
import dev.cascade.node.Facility;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Purpose;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import dev.cascade.node.WorkerPool;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * A worker: it receives messages while it has room for them, has its child run a job for each, and
 * acknowledges them. The child is a server, as behind the daemon of an Elastic Beanstalk worker
 * environment, which posts messages to a server on its host.
 */
final class Worker extends AbstractBehavior<WireMessage> {
  private static final String JOBS = "jobs";

  /** The longest that SQS lets a ReceiveMessage wait. */
  private static final Duration LONG_POLL = Duration.ofSeconds(20);

  /** Maximum number of messages per ReceiveMessage. */
  private static final int BATCH = 10;

  /** Time limit of a request to the queue, beside the wait of a long poll: a guess. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Attempts to acknowledge a message: those of the AWS SDKs' standard mode. */
  private static final int ATTEMPTS = 3;

  /** Delay before polling again after the queue did not answer: a guess. */
  private static final Duration RETRY = Duration.ofSeconds(1);

  /** A job has no time limit of its own; this is longer than any run. */
  private static final Duration NO_LIMIT = Duration.ofDays(365);

  private record Polled(Outcome outcome) implements WireMessage {}

  private record JobEnded(Wire.Delivery delivery, Outcome outcome) implements WireMessage {}

  private record SettleEnded(Function<ReplyTo, WireRequest> report, int attempt, Outcome outcome)
      implements WireMessage {}

  private record ExtensionDue(Wire.Delivery delivery) implements WireMessage {}

  private record AliveDue(ReplyTo queue) implements WireMessage {}

  private enum PollDue implements WireMessage {
    INSTANCE
  }

  private final Env<WireMessage> env;
  private final ProgramStart.Gate<WireMessage> programs;
  private final TimerScheduler<WireMessage> timers;
  private final String name;
  private final WorkerConfig config;
  private final MessageEndpoints endpoints;
  private final Address queue;
  private final WorkerMeter meter;
  private final Retrier retrier;

  /** Held messages that are acknowledged when a thread takes them; oldest first. */
  private final ArrayDeque<Wire.Delivery> unstarted = new ArrayDeque<>();

  private long session;
  private int held;
  private int settling;
  private boolean isPolling;
  private boolean isFinishing;

  private Worker(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      String name,
      WorkerConfig config,
      Address queue,
      Function<String, Upstream> upstreams) {
    super(env.context());
    if (config.program().facilities().contains(Facility.CPU)) {
      // Keys of the timers that answer a heartbeat, and that extend a delivery.
      Heartbeats.charge(env, ReplyTo.class, Wire.Delivery.class);
    }
    this.env = env;
    this.programs = new ProgramStart.Gate<>(env);
    this.timers = timers;
    this.name = name;
    this.config = config;
    this.queue = queue;
    this.endpoints = config.handlers();
    this.meter = new WorkerMeter(env.metrics(), name, env.self().topProcess(), endpoints.all());
    this.retrier = new Retrier(config.jobRetries(), env.random("job retries"));
    this.session = env.monotonicNanos(); // a restarted worker has another connection
    env.spawn(JOBS, Server.forMessages(name, config.program(), upstreams));
    poll();
  }

  /**
   * Returns a worker process.
   *
   * @param name metric label shared by all replicas
   * @param queue address of the queue to poll
   * @param upstreams resolves a call's target to its addresses
   */
  static ProcessSpec<WireMessage> spec(
      String name, WorkerConfig config, Address queue, Function<String, Upstream> upstreams) {
    return ProcessSpec.of(
        env ->
            Behaviors.withTimers(
                timers -> new Worker(env, timers, name, config, queue, upstreams)));
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(Polled.class, this::onPolled)
        .onMessage(PollDue.class, due -> onPollDue())
        .onMessage(JobEnded.class, this::onJobEnded)
        .onMessage(ExtensionDue.class, this::onExtensionDue)
        .onMessage(SettleEnded.class, this::onSettleEnded)
        .onMessage(Wire.Heartbeat.class, this::onHeartbeat)
        .onMessage(AliveDue.class, this::onAliveDue)
        .onMessage(WorkerPool.Finish.class, finish -> onFinish())
        .build();
  }

  // ---- messages

  private void poll() {
    int room = config.places() - held;
    if (isPolling || isFinishing || room == 0 || programs.defers(PollDue.INSTANCE)) {
      return;
    }
    isPolling = true;
    env.resume(Cause.NONE); // it would poll whatever became of the last job

    env.request(
        queue,
        replyTo ->
            new Wire.Receive(
                env.self(),
                session,
                Math.min(room, BATCH),
                LONG_POLL.toNanos(),
                config.consumes(),
                replyTo),
        LONG_POLL.plus(TIMEOUT),
        Polled::new);
  }

  private Behavior<WireMessage> onPolled(Polled polled) {
    if (polled.outcome() instanceof Outcome.Reply reply
        && reply.message() instanceof Wire.Received received) {
      startAll(received.messages());
      isPolling = false;
      poll();
    } else if (polled.outcome() instanceof Outcome.Reply) {
      session++;
      isPolling = false;
      poll();
    } else {
      session++; // the connection is gone
      timers.startSingleTimer(PollDue.INSTANCE, RETRY);
    }
    return this;
  }

  /** A redelivery is no cause of the new messages that come with it. */
  private void startAll(List<Wire.Delivery> deliveries) {
    Cause brought = env.cause();
    boolean areAllNew =
        brought.equals(Cause.NONE) || deliveries.stream().allMatch(one -> one.receipt() == 1);
    for (Wire.Delivery delivery : deliveries) {
      env.resume(areAllNew || delivery.receipt() > 1 ? brought : Cause.NONE);
      start(delivery);
    }
  }

  private Behavior<WireMessage> onPollDue() {
    isPolling = false;
    poll();
    return this;
  }

  private void start(Wire.Delivery delivery) {
    held++;
    meter.held.set(held);
    env.request(
        env.self().child(JOBS),
        replyTo ->
            new HttpRequest(
                path(delivery),
                replyTo,
                HttpRequest.UNKNOWN,
                HttpRequest.UNKNOWN,
                delivery.key(),
                Collections.emptySortedMap(),
                name),
        NO_LIMIT,
        outcome -> new JobEnded(delivery, outcome));
    if (config.heartbeatInterval() != null) {
      timers.startTimerAtFixedRate(
          delivery, new ExtensionDue(delivery), config.heartbeatInterval());
    }
    if (delivery.retries() == 0) {
      retrier.requested();
    }
    if (config.acknowledgesEarly()) {
      unstarted.add(delivery);
      acknowledgeStarted();
    }
  }

  /** The child's threads take messages in the order of their arrival. */
  private void acknowledgeStarted() {
    while (!unstarted.isEmpty() && held - unstarted.size() < config.threads()) {
      Wire.Delivery started = unstarted.remove();
      timers.cancel(started);
      settle(started, Wire.Verdict.STARTED);
    }
  }

  /**
   * Without an endpoint for this path, a thread takes the message in its turn, and fails at once.
   */
  private String path(Wire.Delivery delivery) {
    return endpoints.isShortForm() && !isPoison(delivery) ? "/" : delivery.path();
  }

  private static boolean isPoison(Wire.Delivery delivery) {
    return delivery.path().equals(Wire.Poison.PATH);
  }

  private Behavior<WireMessage> onJobEnded(JobEnded ended) {
    Wire.Delivery delivery = ended.delivery();
    if (isPoison(delivery)) {
      env.metrics().counter("worker_poison_attempts_total", "worker", name).increment();
    }
    if (isPoison(delivery) && config.onPoison() == OnPoison.CRASH) {
      env.crash();
      return this;
    }
    timers.cancel(delivery);
    held--;
    meter.held.set(held);
    boolean done =
        ended.outcome() instanceof Outcome.Reply reply
            && reply.message() instanceof HttpResponse response
            && response.succeeded()
            && endpoints.indexOf(delivery.path()) >= 0;
    if (done) {
      meter.done.increment();
      meter
          .latency
          .get(endpoints.indexOf(delivery.path()))
          .recordNanos(env.monotonicNanos() - delivery.id().sentNanos());
    } else {
      meter.failed.increment();
    }
    if (delivery.receipt() > 1) {
      meter.repeated.increment();
    }
    if (!done
        && retrier.decide(delivery.retries(), RetryOn.SERVER_ERROR) == Retrier.Verdict.RETRY) {
      long delay = retrier.waitNanos(delivery.retries() + 1, null);
      report(replyTo -> new Wire.Retry(delivery, delay, replyTo), 1);
    } else {
      Wire.Verdict failed = config.acknowledgesEarly() ? Wire.Verdict.DROPPED : Wire.Verdict.FAILED;
      settle(delivery, done ? Wire.Verdict.DONE : failed);
    }
    unstarted.remove(delivery); // a job without duration can overtake the end of the one before it
    acknowledgeStarted();
    poll();
    return this;
  }

  // ---- acknowledgements

  private Behavior<WireMessage> onExtensionDue(ExtensionDue due) {
    settle(due.delivery(), Wire.Verdict.EXTEND);
    return this;
  }

  private void settle(Wire.Delivery delivery, Wire.Verdict verdict) {
    report(replyTo -> new Wire.Settle(delivery.id(), delivery.receipt(), verdict, replyTo), 1);
  }

  private void report(Function<ReplyTo, WireRequest> report, int attempt) {
    settling++;
    env.request(
        attempt == 1 ? Purpose.REQUEST : Purpose.RETRY,
        queue,
        report,
        TIMEOUT,
        outcome -> new SettleEnded(report, attempt, outcome));
  }

  private Behavior<WireMessage> onSettleEnded(SettleEnded ended) {
    settling--;
    if (!(ended.outcome() instanceof Outcome.Reply) && ended.attempt() < ATTEMPTS) {
      report(ended.report(), ended.attempt() + 1);
    }
    return stopIfFinished();
  }

  // ---- SIGTERM

  /** Asks for no more messages, and stops once those that it holds are acknowledged. */
  private Behavior<WireMessage> onFinish() {
    isFinishing = true;
    return stopIfFinished();
  }

  private Behavior<WireMessage> stopIfFinished() {
    return isFinishing && held == 0 && settling == 0 ? Behaviors.stopped() : this;
  }

  // ---- the connection

  private Behavior<WireMessage> onHeartbeat(Wire.Heartbeat heartbeat) {
    timers.startSingleTimer(
        heartbeat.replyTo(),
        new AliveDue(heartbeat.replyTo()),
        Duration.ofNanos(heartbeat.answerAfterNanos()));
    return this;
  }

  private Behavior<WireMessage> onAliveDue(AliveDue due) {
    env.reply(due.queue(), new Wire.Alive());
    return this;
  }
}
