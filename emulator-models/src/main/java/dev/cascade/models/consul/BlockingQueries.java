package dev.cascade.models.consul;

import dev.cascade.node.Env;
import dev.cascade.node.WireMessage;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * A server's blocking queries for the health of a service (blockingQuery in agent/consul/rpc.go,
 * Consul 1.2.2). The server builds the whole list, and answers if its index is above the client's.
 * Otherwise the query blocks, and each change that wakes it costs another list. It stays with this
 * server even if another becomes the leader.
 */
final class BlockingQueries {
  /** A wait is up to this fraction longer than asked for (jitterFraction). */
  private static final int JITTER_FRACTION = 16;

  /**
   * A query looks up each instance's node and two sets of checks, and watches a channel of each.
   */
  private static final int LOOKUPS_PER_INSTANCE = 3;

  /** Further channels of a query: the store, and the service's instances. */
  private static final int CHANNELS_PER_QUERY = 2;

  /** A server's internal message about a query; pass it to {@link #on}. */
  sealed interface Notice extends WireMessage {}

  private record Built(long query) implements Notice {}

  private record Woken(long query) implements Notice {}

  private record WaitOver(long query) implements Notice {}

  private static final class Open {
    final ConsulCall.WatchHealth call;
    final long deadlineNanos;
    long listIndex;
    long wakeIndex;

    Open(ConsulCall.WatchHealth call, long deadlineNanos) {
      this.call = call;
      this.deadlineNanos = deadlineNanos;
    }
  }

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final ServerState state;
  private final CatalogConfig config;
  private final ListThreads threads;
  private final int capacity;
  private final RandomStream jitter;

  private final Map<Long, Open> open = new LinkedHashMap<>();
  private final Map<Long, Open> blocked = new LinkedHashMap<>();
  private long lastNumber;
  private long seenVersion;

  BlockingQueries(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      ServerState state,
      CatalogConfig config,
      ListThreads threads,
      int capacity) {
    this.env = env;
    this.timers = timers;
    this.state = state;
    this.config = config;
    this.threads = threads;
    this.capacity = capacity;
    this.jitter = env.random("blocking-queries");
  }

  int size() {
    return open.size();
  }

  boolean isFull() {
    return open.size() >= capacity;
  }

  void take(ConsulCall.WatchHealth call) {
    long waitNanos = call.waitNanos() + jitter.nextLong(1 + call.waitNanos() / JITTER_FRACTION);
    open.put(++lastNumber, new Open(call, env.monotonicNanos() + waitNanos));
    build(lastNumber);
  }

  /** Wakes the queries that a change of the catalog concerns. */
  void wake() {
    if (seenVersion == state.version()) {
      return;
    }
    seenVersion = state.version();
    for (long number : List.copyOf(blocked.keySet())) {
      if (isWoken(query(number))) {
        blocked.remove(number);
        timers.cancel(new WaitOver(number));
        env.context().getSelf().tell(new Woken(number));
      }
    }
  }

  void on(Notice notice) {
    if (notice instanceof Built built) {
      onBuilt(built.query());
    } else if (notice instanceof Woken woken) {
      build(woken.query());
    } else if (notice instanceof WaitOver over) {
      answerUnchanged(over.query());
    }
  }

  private void build(long number) {
    Open query = query(number);
    String service = query.call.key();
    query.listIndex = state.catalog.indexOf(service);
    query.wakeIndex = wakeIndex(service);
    long instanceNanos =
        LOOKUPS_PER_INSTANCE * config.scanCpu().toNanos() + config.entryCpu().toNanos();
    long nanos = state.catalog.nodesOf(service).size() * instanceNanos;
    if (query.listIndex > query.call.index()) {
      open.remove(number);
      threads.begin(
          new ListThreads.Job(query.call.replyTo(), new ConsulReply.Index(query.listIndex), nanos));
    } else {
      threads.begin(new ListThreads.Job(null, new Built(number), nanos));
    }
  }

  private void onBuilt(long number) {
    Open query = query(number);
    long leftNanos = query.deadlineNanos - env.monotonicNanos();
    if (leftNanos <= 0) {
      answerUnchanged(number);
    } else if (isWoken(query)) {
      build(number);
    } else {
      blocked.put(number, query);
      timers.startSingleTimer(
          new WaitOver(number), new WaitOver(number), Duration.ofNanos(leftNanos));
    }
  }

  private void answerUnchanged(long number) {
    Open query = query(number);
    open.remove(number);
    blocked.remove(number);
    env.reply(query.call.replyTo(), new ConsulReply.Index(query.listIndex));
  }

  private boolean isWoken(Open query) {
    return wakeIndex(query.call.key()) != query.wakeIndex;
  }

  /**
   * Returns the index of the last change that wakes a service's queries. Beyond the limit they
   * watch all nodes and checks (parseCheckServiceNodes, agent/consul/state/catalog.go).
   */
  private long wakeIndex(String service) {
    Catalog catalog = state.catalog;
    int channels = CHANNELS_PER_QUERY + LOOKUPS_PER_INSTANCE * catalog.nodesOf(service).size();
    return Math.max(
        catalog.indexOf(service), channels > config.watchLimit() ? catalog.nodesIndex() : 0);
  }

  private Open query(long number) {
    return Objects.requireNonNull(open.get(number));
  }
}
