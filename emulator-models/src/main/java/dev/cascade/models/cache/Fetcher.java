package dev.cascade.models.cache;

import dev.cascade.models.call.Caching;
import dev.cascade.models.call.CallClient;
import dev.cascade.models.call.CallEnding;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.node.Env;
import dev.cascade.node.Overflow;
import dev.cascade.node.ProcessSpec;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Fetches what a cache misses from its origin. No thread of the cache waits meanwhile. */
final class Fetcher extends AbstractBehavior<Fetcher.Command> {
  sealed interface Command {}

  /**
   * A request waits for an item.
   *
   * @param item the item's cache key
   * @param key the request's key
   */
  record Fetch(long item, long key, HttpRequest request) implements Command {}

  /** Refreshes an item in the background. */
  record Refresh(long item, long key) implements Command {}

  private record Fetched(Flight flight, CallEnding ending) implements Command {}

  private record LockTimedOut(Flight flight, Waiter waiter) implements Command {}

  /** Receives fetched items. */
  interface Sink {
    void put(long item, long lifeNanos);

    /** Reports a failed fetch, so that the next request may try again. */
    void failed(long item);
  }

  /**
   * A request that waits.
   *
   * @param number sequence number within this process
   */
  private record Waiter(long number, HttpRequest request) {}

  /** An item that is being fetched, and the requests that wait for it. */
  private static final class Flight {
    final long item;
    final long key;
    final long sinceNanos;
    final boolean isKept; // whether to cache the result; nginx does not after a lock timeout
    final List<Waiter> waiting = new ArrayList<>(1);

    Flight(long item, long key, long sinceNanos, boolean isKept) {
      this.item = item;
      this.key = key;
      this.sinceNanos = sinceNanos;
      this.isKept = isKept;
    }
  }

  private final Env<Command> env;
  private final TimerScheduler<Command> timers;
  private final Origin config;
  private final ActorRef<CallClient.Make> origin;
  private final CacheMeter meter;
  private final Sink sink;
  private final RandomStream jitter;

  private final Map<Long, Flight> flights = new TreeMap<>();
  private long waiters;
  private int waiting;
  private int refreshing;

  private Fetcher(
      Env<Command> env,
      TimerScheduler<Command> timers,
      Origin config,
      ActorRef<CallClient.Make> origin,
      CacheMeter meter,
      Sink sink) {
    super(env.context());
    this.env = env;
    this.timers = timers;
    this.config = config;
    this.origin = origin;
    this.meter = meter;
    this.sink = sink;
    this.jitter = env.random("ttl");
  }

  static ProcessSpec<Command> spec(
      Origin config, ActorRef<CallClient.Make> origin, CacheMeter meter, Sink sink) {
    ProcessSpec<Command> spec =
        ProcessSpec.of(
            env ->
                Behaviors.withTimers(
                    timers -> new Fetcher(env, timers, config, origin, meter, sink)));
    return spec.mailbox(5 * config.maxFetching() + 10, Overflow.DROP_NEWEST);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Fetch.class, this::onFetch)
        .onMessage(Refresh.class, this::onRefresh)
        .onMessage(Fetched.class, this::onFetched)
        .onMessage(LockTimedOut.class, this::onLockTimedOut)
        .build();
  }

  private Behavior<Command> onFetch(Fetch fetch) {
    HttpRequest request = fetch.request();
    if (waiting == config.maxFetching()) {
      env.dropped(request, "fetching");
      env.reply(request.replyTo(), HttpResponse.SERVICE_UNAVAILABLE);
      return this;
    }
    meter.fetching(++waiting);
    Waiter waiter = new Waiter(waiters++, request);
    long now = env.monotonicNanos();
    Flight under = config.cacheLock() ? flights.get(fetch.item()) : null;
    if (under != null && now - under.sinceNanos < config.cacheLockAge().toNanos()) {
      under.waiting.add(waiter);
      timers.startSingleTimer(
          waiter.number(), new LockTimedOut(under, waiter), config.cacheLockTimeout());
      return this;
    }
    Flight flight = new Flight(fetch.item(), fetch.key(), now, true);
    flight.waiting.add(waiter);
    if (config.cacheLock()) {
      flights.put(fetch.item(), flight);
    }
    fetch(flight);
    return this;
  }

  /** Starts a separate fetch for a request whose cache lock timed out. */
  private Behavior<Command> onLockTimedOut(LockTimedOut timeout) {
    Flight flight = timeout.flight();
    Waiter waiter = timeout.waiter();
    if (flight.waiting.remove(waiter)) { // else the response came in the same instant
      Flight own = new Flight(flight.item, flight.key, env.monotonicNanos(), false);
      own.waiting.add(waiter);
      env.serve(waiter.request().replyTo());
      fetch(own);
      env.serve(null);
    }
    return this;
  }

  private Behavior<Command> onRefresh(Refresh refresh) {
    if (refreshing == config.maxFetching()) {
      env.dropped(refresh, "refreshing");
      sink.failed(refresh.item());
      return this;
    }
    refreshing++;
    fetch(new Flight(refresh.item(), refresh.key(), env.monotonicNanos(), true));
    return this;
  }

  private Behavior<Command> onFetched(Fetched fetched) {
    Flight flight = fetched.flight();
    flights.remove(flight.item, flight);
    if (flight.waiting.isEmpty()) {
      refreshing--;
    }
    if (flight.isKept) {
      keep(flight, fetched.ending());
    }
    HttpResponse response =
        fetched.ending() == CallEnding.SUCCESS
            ? new HttpResponse(HttpResponse.OK.status(), (int) config.itemSize().bytes())
            : fetched.ending().response();
    for (Waiter waiter : flight.waiting) {
      timers.cancel(waiter.number());
      env.reply(waiter.request().replyTo(), response);
    }
    waiting -= flight.waiting.size();
    flight.waiting.clear();
    meter.fetching(waiting);
    return this;
  }

  private void keep(Flight flight, CallEnding ending) {
    if (ending == CallEnding.SUCCESS) {
      sink.put(
          flight.item,
          Caching.lifeNanos(
              config.ttl(), config.ttlJitter(), config.staleWhileRevalidate(), jitter));
    } else {
      sink.failed(flight.item);
    }
  }

  private void fetch(Flight flight) {
    ActorRef<Command> self = getContext().getSelf();
    origin.tell(
        new CallClient.Make(
            HttpRequest.UNKNOWN, flight.key, ending -> self.tell(new Fetched(flight, ending))));
  }
}
