package dev.cascade.models.consul;

import dev.cascade.node.Env;
import dev.cascade.node.Guess;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Programs on an agent's host that watch the health of a service with {@link BlockingQueries}, or
 * the list of all services, as Spring Cloud's ConsulCatalogWatch does.
 *
 * <p>A server builds the list of all services before it decides whether a query blocks
 * (blockingQuery, agent/consul/rpc.go). Here it always answers, and a watcher that finds no change
 * spends the time of the blocking itself. That leaves out the second list of a query that a change
 * wakes.
 */
final class Watchers {
  static final MetricInfo SECONDS =
      MetricInfo.histogram(
          "consul_watch_seconds",
          "Time until a watcher has its answer, by result: done or failed. It includes the time of blocking only for watchers of one service.",
          "entry",
          "result");

  @Guess("an HTTP client that outlasts Consul's longest blocking query")
  private static final Duration CALL_LIMIT = Duration.ofMinutes(10);

  /** Time in which the first members of a run fill the catalog. */
  @Guess("the 2,000 pods of gossip-poisoning need up to 90 s")
  private static final Duration FIRST_REGISTRATIONS = Duration.ofMinutes(2);

  /**
   * A watcher's pause is over; to be given to {@link #on}.
   *
   * @param index the index of its last answer
   */
  record Due(int watcher, long index) implements WireMessage {}

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final ConsulClient consul;
  private final WatchConfig config;

  /**
   * Starts the watchers, each at a random point of its cycle.
   *
   * @param hasGivenMembers whether the catalog is older than the run. Its live members would be in
   *     it already, so their first registrations must not wake queries over all the failed ones.
   */
  Watchers(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      ConsulClient consul,
      WatchConfig config,
      boolean hasGivenMembers) {
    this.env = env;
    this.timers = timers;
    this.consul = consul;
    this.config = config;
    long delayNanos =
        hasGivenMembers && config.service() != null
            ? Math.max(0, FIRST_REGISTRATIONS.toNanos() - env.monotonicNanos())
            : 0;
    RandomStream phases = env.random("watchers");
    for (int watcher = 0; watcher < config.count(); watcher++) {
      askAfter(
          Duration.ofNanos(delayNanos + 1 + phases.nextLong(idleCycle().toNanos())), watcher, 0);
    }
  }

  void on(Due due) {
    long sinceNanos = env.monotonicNanos();
    consul.ask(CALL_LIMIT, to -> query(due, to), reply -> onReply(due, sinceNanos, reply));
  }

  private ConsulCall query(Due due, ReplyTo to) {
    String service = config.service();
    return service == null
        ? ConsulCall.watchServices(to)
        : new ConsulCall.WatchHealth(service, due.index(), config.blockFor().toNanos(), false, to);
  }

  private void onReply(Due due, long sinceNanos, ConsulReply reply) {
    if (reply instanceof ConsulReply.Index now) {
      measure("done", sinceNanos);
      boolean blocksHere = config.service() == null && now.index() == due.index();
      askAfter(blocksHere ? idleCycle() : config.pause(), due.watcher(), now.index());
    } else {
      measure("failed", sinceNanos);
      askAfter(config.pause(), due.watcher(), due.index());
    }
  }

  private Duration idleCycle() {
    return config.blockFor().plus(config.pause());
  }

  private void askAfter(Duration wait, int watcher, long index) {
    timers.startSingleTimer(watcher, new Due(watcher, index), wait);
  }

  private void measure(String result, long sinceNanos) {
    env.metrics()
        .histogram("consul_watch_seconds", "entry", env.host().entry(), "result", result)
        .recordNanos(env.monotonicNanos() - sinceNanos);
  }
}
