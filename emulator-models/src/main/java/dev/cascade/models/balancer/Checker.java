package dev.cascade.models.balancer;

import dev.cascade.models.discovery.ProgramStart;
import dev.cascade.models.heartbeat.Heartbeats;
import dev.cascade.models.http.HttpChecker;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Handshake;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Purpose;
import java.time.Duration;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Checks one host for its proxy: an interval after the end of each check. */
final class Checker extends HttpChecker<Checker.CheckDue, Checker.Checked> {
  enum CheckDue implements Command {
    INSTANCE
  }

  record Checked(Outcome outcome) implements Result {}

  /** Receives the result of each check; called from the checker actor. */
  interface Report {
    void checked(CheckedHealth.Result result);
  }

  /** Time until a check is repeated while JVM programs start; two fit before the loads begin. */
  private static final Duration AT_START = Duration.ofMillis(100);

  private final TimerScheduler<Command> timers;
  private final HealthCheck config;
  private final boolean haproxy;
  private final Address host;
  private final Report report;

  /** Whether JVM programs still start and no check has passed, so that failures do not count. */
  private boolean isStarting;

  private Checker(
      Env<Command> env,
      TimerScheduler<Command> timers,
      HealthCheck config,
      Preset product,
      Address host,
      Report report) {
    super(env, CheckDue.class, Checked.class);
    Heartbeats.charge(env, CheckDue.class);
    this.timers = timers;
    this.config = config.in(product);
    this.haproxy = product == Preset.HAPROXY;
    this.host = host;
    this.report = report;
    this.isStarting = ProgramStart.await(env, () -> isStarting = false);
    // HAProxy spreads its first checks over an interval.
    long first = haproxy ? env.random("first").nextLong(this.config.interval().toNanos()) : 0;
    timers.startSingleTimer(CheckDue.INSTANCE, Duration.ofNanos(first));
  }

  static ProcessSpec<Command> spec(
      HealthCheck config, Preset product, Address host, Report report) {
    return ProcessSpec.of(
        env ->
            Behaviors.withTimers(
                timers -> new Checker(env, timers, config, product, host, report)));
  }

  @Override
  protected Behavior<Command> onDue(CheckDue due) {
    if (haproxy && config.givenPath() == null) {
      env.request(Purpose.HEALTH_CHECK, host, Handshake::new, config.timeout(), Checked::new);
    } else {
      check(host, config.path(), config.timeout(), Checked::new);
    }
    return this;
  }

  @Override
  protected Behavior<Command> onResult(Checked checked) {
    CheckedHealth.Result result = result(checked);
    isStarting &= result != CheckedHealth.Result.SUCCESS;
    if (!isStarting) {
      report.checked(result);
    }
    timers.startSingleTimer(CheckDue.INSTANCE, isStarting ? AT_START : config.interval());
    return this;
  }

  /** HAProxy accepts 3xx too. */
  private CheckedHealth.Result result(Checked checked) {
    HttpResponse response = checked.response();
    if (response != null) {
      return response.succeeded() && (haproxy || response.status() < 300)
          ? CheckedHealth.Result.SUCCESS
          : CheckedHealth.Result.BAD_ANSWER;
    }
    return checked.outcome() instanceof Outcome.Reply
        ? CheckedHealth.Result.SUCCESS
        : CheckedHealth.Result.NO_ANSWER;
  }
}
