package dev.cascade.models.code;

import dev.cascade.engine.CannotEmulateException;
import dev.cascade.engine.agent.Sentry;
import dev.cascade.models.discovery.Upstream;
import dev.cascade.node.Env;
import dev.cascade.node.Metrics;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Suggestion;
import java.net.http.HttpClient;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The process that runs one copy of a user's code; each of its messages is a step of that code. */
final class CodeProcess implements Host {
  /** Work for a turn. */
  record Step(Runnable work) {}

  private final Env<Step> env;
  private final Sentry sentry;
  private final HostScheduler scheduler;
  private final Exchanges exchanges;
  private final HttpClient httpClient;
  private final Random random;
  private final SortedMap<String, Metrics.Counter> counters = new TreeMap<>();

  private CodeProcess(
      Env<Step> env, CodeModel code, SortedMap<String, Upstream> targets, List<String> paths) {
    this.env = env;
    this.sentry = new Sentry(env.host().name(), code.allowed(), code.detects());
    this.scheduler = new HostScheduler(env, sentry);
    this.exchanges = new Exchanges(env, sentry, targets, paths);
    this.httpClient = new HostHttpClient(exchanges, sentry, null);
    this.random = new Random(env.random("code").nextLong());
    sentry.own(random);
    for (String name : code.counters()) {
      counters.put(name, env.metrics().counter(name, "load", env.host().entry()));
    }
  }

  /**
   * Returns the process. Its mailbox drops nothing, since it gets only its start, outcomes and
   * alarms.
   *
   * @param paths the patterns by which metrics label its requests
   */
  static ProcessSpec<Step> spec(
      CodeModel code, SortedMap<String, Upstream> targets, List<String> paths) {
    return ProcessSpec.of(
        env -> {
          CodeProcess host = new CodeProcess(env, code, targets, paths);
          env.context().getSelf().tell(new Step(() -> code.start().accept(host)));
          return Behaviors.receiveMessage(
              step -> {
                host.turn(step.work());
                return Behaviors.same();
              });
        });
  }

  private void turn(Runnable work) {
    try {
      sentry.turn(work);
    } catch (IllegalStateException failure) {
      throw sentry.isRefused() ? new CannotEmulateException(failure) : failure;
    }
  }

  @Override
  public String name() {
    return env.host().name();
  }

  @Override
  public int number() {
    return Integer.parseInt(name().substring(name().lastIndexOf('-') + 1));
  }

  @Override
  public HttpClient httpClient() {
    return httpClient;
  }

  @Override
  public HttpClient httpClient(Duration connectTimeout) {
    if (connectTimeout.isNegative() || connectTimeout.isZero()) {
      throw new IllegalArgumentException(
          "The connectTimeout (%s) must be positive.".formatted(connectTimeout));
    }
    return new HostHttpClient(exchanges, sentry, connectTimeout);
  }

  @Override
  public Clock clock() {
    return new HostClock(env, ZoneOffset.UTC);
  }

  @Override
  public long nanoTime() {
    return env.monotonicNanos();
  }

  @Override
  public ScheduledExecutorService scheduler() {
    return scheduler;
  }

  @Override
  public Random random() {
    return random;
  }

  @Override
  public Metrics.Counter counter(String name) {
    Metrics.Counter counter = counters.get(name);
    if (counter == null) {
      throw sentry.refuse(
          "The counter (%s) is not declared with JavaCode.counting.%s"
              .formatted(name, Suggestion.maybe(name, counters.keySet())));
    }
    return amount -> {
      sentry.checkTurn("counter");
      counter.add(amount);
    };
  }

  private static final class HostClock extends Clock {
    private final Env<?> env;
    private final ZoneId zone;

    HostClock(Env<?> env, ZoneId zone) {
      this.env = env;
      this.zone = zone;
    }

    @Override
    public ZoneId getZone() {
      return zone;
    }

    @Override
    public Clock withZone(ZoneId other) {
      return new HostClock(env, other);
    }

    @Override
    public Instant instant() {
      return Sentry.Emulator.START.plusNanos(env.nowNanos());
    }
  }
}
