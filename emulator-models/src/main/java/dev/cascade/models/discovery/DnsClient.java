package dev.cascade.models.discovery;

import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.ProcessSpec;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Looks a name up for its parent, which uses an answer until it expires. The registry stands for
 * the name server; the caching resolver in between is busy, so that it asks anew as soon as a
 * record has expired.
 */
public final class DnsClient extends AbstractBehavior<DnsClient.Command> {
  /** Messages that this actor handles. */
  public sealed interface Command {}

  private record Moved(List<Address> addresses) implements Command {}

  private enum RecordExpired implements Command {
    INSTANCE
  }

  private enum AnswerExpired implements Command {
    INSTANCE
  }

  /** The metric of each client that looks names up. */
  public static final MetricInfo STALE =
      MetricInfo.gauge(
          "dns_answer_stale",
          "1 while a client uses an address that its target's name no longer leads to, else 0.",
          "client",
          "target",
          "process");

  private final TimerScheduler<Command> timers;
  private final Dns dns;
  private final Consumer<List<Address>> told;
  private final RandomStream phase;
  private final Metrics.Gauge stale;

  private @Nullable CachedAnswer cache; // null until the first lookup

  private DnsClient(
      Env<Command> env,
      TimerScheduler<Command> timers,
      Dns dns,
      String target,
      Address registry,
      Consumer<List<Address>> told) {
    super(env.context());
    this.timers = timers;
    this.dns = dns;
    this.told = told;
    this.phase = env.random("phase");
    this.stale =
        env.metrics()
            .gauge(
                STALE.name(),
                "client",
                env.host().entry(),
                "target",
                target,
                "process",
                env.self().process());
    ActorRef<Command> self = getContext().getSelf();
    env.spawn("watcher", Watcher.spec(registry, now -> self.tell(new Moved(now))));
  }

  /**
   * A lookup as a child of the client.
   *
   * @param target the name to resolve
   * @param told receives the addresses of each new answer; called from the child actor
   */
  static ProcessSpec<Command> spec(
      Dns dns, String target, Address registry, Consumer<List<Address>> told) {
    return ProcessSpec.of(
        env ->
            Behaviors.withTimers(
                timers -> new DnsClient(env, timers, dns, target, registry, told)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Moved.class, this::onMoved)
        .onMessage(RecordExpired.class, expired -> onRecordExpired())
        .onMessage(AnswerExpired.class, expired -> onAnswerExpired())
        .build();
  }

  private Behavior<Command> onMoved(Moved moved) {
    if (cache == null) {
      cache = new CachedAnswer(dns.clientCache(), moved.addresses());
      startTimers();
      told.accept(cache.answer());
    } else {
      cache.moved(moved.addresses());
      if (dns.ttl().isZero()) {
        return onRecordExpired();
      }
    }
    stale.set(cache.isStale() ? 1 : 0);
    return this;
  }

  private Behavior<Command> onRecordExpired() {
    if (cache != null) {
      cache.recordExpired();
      answered(cache);
    }
    return this;
  }

  private Behavior<Command> onAnswerExpired() {
    if (cache != null) {
      cache.answerExpired();
      answered(cache);
    }
    return this;
  }

  private void answered(CachedAnswer now) {
    told.accept(now.answer());
    stale.set(now.isStale() ? 1 : 0);
  }

  /**
   * Starts the timers at random phases, because emulated hosts boot together and real ones do not.
   */
  private void startTimers() {
    if (dns.clientCache() != Dns.ClientCache.FOREVER && !dns.ttl().isZero()) {
      timers.startTimerWithFixedDelay(RecordExpired.INSTANCE, partOf(dns.ttl()), dns.ttl());
    }
    if (dns.clientCache() == Dns.ClientCache.FIXED) {
      timers.startTimerWithFixedDelay(
          AnswerExpired.INSTANCE, partOf(dns.fixedTime()), dns.fixedTime());
    }
  }

  private Duration partOf(Duration life) {
    return Duration.ofNanos((long) (phase.nextDouble() * life.toNanos()));
  }
}
