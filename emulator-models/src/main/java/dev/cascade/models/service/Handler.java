package dev.cascade.models.service;

import dev.cascade.models.call.CallClients;
import dev.cascade.models.call.CallPlan;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.limit.NamedLimits;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.Holder;
import dev.cascade.node.MemoryAccount;
import dev.cascade.node.Occupancy;
import dev.cascade.node.WorkerPool;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs one kind of work in one process, as an {@link Endpoint} describes it. The trigger is a
 * request, a schedule, a queue's message or a topic's record. It supplies the thread, waits for a
 * {@link #take} if there are limits, pays the cost that {@link #begin} returns, then invokes {@code
 * call}, and passes the result to {@link #end}.
 */
public final class Handler {
  /** The description of the key {@code takes}. */
  public static final String TAKES =
      "Named limits from which the work takes, in this order, before its cpu and hold time: locks, semaphores or token buckets. It holds them until its calls have ended.";

  /**
   * The random streams of one kind of work. Load on one kind does not change the draws of the
   * others, so runs with the same seed can be compared with and without part of the load.
   */
  public record Draws(RandomStream cpu, RandomStream hold, @Nullable RandomStream errors) {
    /** Returns the streams for one of an actor's endpoints. */
    public static Draws of(Env<?> env, Endpoint endpoint) {
      String path = endpoint.route();
      return new Draws(
          env.random("cpu " + path),
          env.random("hold " + path),
          endpoint.errorRate().value() > 0 ? env.random("error " + path) : null);
    }

    /** Returns the streams of an actor that has one kind of work, and no error rate. */
    public static Draws of(Env<?> env) {
      return new Draws(env.random("cpu"), env.random("hold"), null);
    }
  }

  private final Endpoint endpoint;
  private final CallPlan calls;
  private final NamedLimits limits;
  private final MemoryAccount memory;
  private final Holder ofMemory;
  private final HttpResponse answer;

  private Handler(Endpoint endpoint, CallPlan calls, NamedLimits limits, MemoryAccount memory) {
    this.limits = limits;
    this.endpoint = endpoint;
    this.calls = calls;
    this.memory = memory;
    this.ofMemory = new Holder("", Holder.Kind.OTHER, endpoint.route());
    this.answer = endpoint.answer();
  }

  /** Starts the clients of all calls, and returns a handler for each endpoint, in their order. */
  public static List<Handler> start(
      List<Endpoint> endpoints, CallClients clients, MemoryAccount memory) {
    List<CallPlan> plans = new ArrayList<>();
    endpoints.forEach(endpoint -> plans.add(clients.start(endpoint.calls())));
    List<Handler> handlers = new ArrayList<>();
    for (Endpoint endpoint : endpoints) {
      CallPlan plan = plans.get(handlers.size());
      String pool = endpoint.transaction();
      handlers.add(
          new Handler(
              endpoint,
              pool == null ? plan : clients.inTransaction(plan, pool),
              clients.limits(),
              memory));
      clients.limits().prepare(endpoint.takes());
    }
    return handlers;
  }

  /** Whether a run needs permits of named limits before it begins. */
  public boolean hasLimits() {
    return !endpoint.takes().isEmpty();
  }

  /**
   * Takes the permits of a run, for a handler that {@link #hasLimits}.
   *
   * @param deadlineNanos the latest end of the wait; negative if there is none
   * @param thread reports the wait
   * @param then runs later, in the turn of another actor. After a failure the run does not begin
   * @return the permits, to be released when the run is over
   */
  public NamedLimits.Claim take(
      long key, long deadlineNanos, Occupancy.Hold thread, Consumer<HttpResponse> then) {
    return limits
        .take(
            endpoint.takes(),
            new NamedLimits.Taker(thread.holder(), key, null, deadlineNanos),
            then)
        .blocking(thread);
  }

  /** Takes the memory of a run, and returns the cost that its thread pays first. */
  public Cost begin(Draws draws) {
    memory.change(ofMemory, endpoint.extraMemory().bytes());
    return new Cost(
        endpoint.cpu().sampleNanos(draws.cpu()), endpoint.hold().sampleNanos(draws.hold()));
  }

  /** Makes the calls of a request on a pool's worker, which stays occupied meanwhile. */
  void call(
      HttpRequest request,
      long deadlineNanos,
      WorkerPool.Worker worker,
      Consumer<HttpResponse> whenDone) {
    calls.run(deadlineNanos, request.key(), request.headers(), worker, whenDone);
  }

  /**
   * Makes the calls of a run that has a thread of its own.
   *
   * @param key passed on to the calls; negative if there is none
   * @param whenDone runs at once if no call is due, else in the turn of another actor
   */
  public void call(long key, Occupancy.Hold hold, Consumer<HttpResponse> whenDone) {
    calls.run(key, hold, whenDone);
  }

  /** Frees the memory of a run, and returns its result, given that of its calls. */
  public HttpResponse end(Draws draws, HttpResponse ofCalls) {
    RandomStream errors = draws.errors();
    boolean fails = errors != null && errors.chance(endpoint.errorRate().value());
    memory.change(ofMemory, -endpoint.extraMemory().bytes());
    if (!ofCalls.succeeded()) {
      return ofCalls;
    }
    return fails ? HttpResponse.SERVER_ERROR : answer;
  }
}
