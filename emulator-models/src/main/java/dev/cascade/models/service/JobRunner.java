package dev.cascade.models.service;

import dev.cascade.models.discovery.ProgramStart;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.limit.NamedLimits;
import dev.cascade.node.Address;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.Holder;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.Occupancy;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Timeout;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Starts the runs of one job, creating threads on demand. */
final class JobRunner extends AbstractBehavior<JobRunner.Command> {
  /** Leaked jobs beyond which a program crashes, as at a limit of its threads: a guess. */
  static final int MAX_LEAKED = 4096;

  sealed interface Command {}

  private enum Due implements Command {
    INSTANCE
  }

  /** A thread has spent the costs of its run. */
  private record Spent(ActorRef<Cost> thread, String path) implements Command {}

  /** A thread has done its run. */
  private record Free(ActorRef<Cost> thread, HttpResponse result) implements Command {}

  private final Env<Command> env;
  private final ProgramStart.Gate<Command> programs;
  private final Job job;
  private final Address server;
  private final Handler handler;
  private final Handler.Draws draws;
  private final Metrics.Counter runs;
  private final Metrics.Counter skipped;
  private final Metrics.Counter failed;
  private final ArrayDeque<ActorRef<Cost>> free = new ArrayDeque<>();
  private final Occupancy.Account account;
  private final Map<ActorRef<Cost>, Occupancy.Hold> holds = new LinkedHashMap<>();
  private final Map<ActorRef<Cost>, NamedLimits.Claim> permits = new LinkedHashMap<>();
  private int threads;

  private JobRunner(
      Env<Command> env,
      TimerScheduler<Command> timers,
      String service,
      Address server,
      Job job,
      Handler handler) {
    super(env.context());
    this.env = env;
    this.programs = new ProgramStart.Gate<>(env);
    this.job = job;
    Holder holder = new Holder(service, Holder.Kind.JOB, job.name());
    env.worksFor(holder);
    this.account =
        new Occupancy(env.metrics(), service, Occupancy.Kind.THREADS, job.name(), 0).of(holder);
    this.server = server;
    this.handler = handler;
    this.draws = Handler.Draws.of(env);
    this.runs =
        env.metrics().counter("service_jobs_started_total", "service", service, "job", job.name());
    this.skipped =
        env.metrics().counter("service_jobs_skipped_total", "service", service, "job", job.name());
    this.failed =
        env.metrics().counter("service_jobs_failed_total", "service", service, "job", job.name());
    timers.startTimerAtFixedRate(Due.INSTANCE, first(), job.every());
  }

  static ProcessSpec<Command> spec(String service, Address server, Job job, Handler handler) {
    return ProcessSpec.of(
        env ->
            Behaviors.withTimers(
                timers -> new JobRunner(env, timers, service, server, job, handler)));
  }

  /** Returns the parent of leaked jobs, which starts one more copy of each job that it is sent. */
  static ProcessSpec<Job> leaks(Function<Job, ProcessSpec<?>> runner) {
    return ProcessSpec.of(env -> leaks(env, runner, 0));
  }

  private static Behavior<Job> leaks(
      Env<Job> env, Function<Job, ProcessSpec<?>> runner, int count) {
    return Behaviors.receiveMessage(
        job -> {
          if (count == MAX_LEAKED) {
            env.crash();
          } else {
            env.spawn(job.name() + "-" + count, runner.apply(job));
          }
          return leaks(env, runner, count + 1);
        });
  }

  static List<MetricInfo> metrics() {
    return List.of(
        MetricInfo.counter(
            "service_jobs_started_total", "Runs of a server's jobs that began.", "service", "job"),
        MetricInfo.counter(
            "service_jobs_failed_total",
            "Runs whose call or endpoint failed, or whose wait for permits failed.",
            "service",
            "job"),
        MetricInfo.counter(
            "service_jobs_skipped_total",
            "Runs skipped because maxConcurrency runs were in progress, or, once started, at a limit with whenEmpty: fail.",
            "service",
            "job"));
  }

  private Duration first() {
    Duration delay = job.initialDelay();
    if (delay != null) {
      return delay;
    }
    long every = job.every().toNanos();
    return Duration.ofNanos(
        job.inStep()
            ? every - Math.floorMod(env.nowNanos(), every)
            : (long) (env.random("phase").nextDouble() * every));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Due.class, this::onDue)
        .onMessage(Spent.class, this::onSpent)
        .onMessage(Free.class, this::onFree)
        .build();
  }

  private Behavior<Command> onDue(Due due) {
    if ((job.path() != null || !job.calls().isEmpty()) && programs.defers(due)) {
      return this;
    }
    if (free.isEmpty() && threads == job.maxConcurrency()) {
      skipped.increment();
      return this;
    }
    runs.increment();
    ActorRef<Cost> thread = free.isEmpty() ? newThread() : free.remove();
    Occupancy.Hold hold = account.take();
    holds.put(thread, hold);
    if (handler.hasLimits()) {
      permits.put(
          thread,
          handler.take(
              HttpRequest.UNKNOWN, HttpRequest.UNKNOWN, hold, result -> taken(thread, result)));
    } else {
      thread.tell(handler.begin(draws));
    }
    return this;
  }

  private void taken(ActorRef<Cost> thread, HttpResponse result) {
    if (result.succeeded()) {
      thread.tell(handler.begin(draws));
    } else {
      (Objects.requireNonNull(permits.get(thread)).foundEmpty() ? skipped : failed).increment();
      release(thread);
    }
  }

  private void release(ActorRef<Cost> thread) {
    free.add(thread);
    Objects.requireNonNull(holds.remove(thread)).release();
    NamedLimits.Claim claim = permits.remove(thread);
    if (claim != null) {
      claim.release();
    }
  }

  private Behavior<Command> onSpent(Spent spent) {
    env.request(
        server,
        replyTo -> new HttpRequest(spent.path(), replyTo),
        Timeout.NONE.duration(),
        outcome ->
            new Free(
                spent.thread(),
                outcome instanceof Outcome.Reply reply
                        && reply.message() instanceof HttpResponse response
                    ? response
                    : HttpResponse.SERVICE_UNAVAILABLE));
    return this;
  }

  private Behavior<Command> onFree(Free over) {
    release(over.thread());
    if (!handler.end(draws, over.result()).succeeded()) {
      failed.increment();
    }
    return this;
  }

  private ActorRef<Cost> newThread() {
    ActorRef<Command> self = getContext().getSelf();

    return env.spawn(
        "thread-" + ++threads,
        ProcessSpec.<Cost>of(
                thread ->
                    Behaviors.receiveMessage(
                        run -> {
                          ActorRef<Cost> own = thread.context().getSelf();
                          handler.call(
                              HttpRequest.UNKNOWN,
                              Objects.requireNonNull(holds.get(own)),
                              result -> self.tell(after(own, result)));
                          return Behaviors.same();
                        }))
            .cost(run -> run));
  }

  private Command after(ActorRef<Cost> thread, HttpResponse ofCalls) {
    String path = job.path();
    return path == null || !ofCalls.succeeded()
        ? new Free(thread, ofCalls)
        : new Spent(thread, path);
  }
}
