package dev.cascade.models.balancer;

import dev.cascade.models.http.HttpChecker;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import java.time.Duration;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/** Checks one host for its proxy: at once, and then an interval after the end of each check. */
final class Checker extends HttpChecker<Checker.CheckDue, Checker.Checked> {
  enum CheckDue implements Command {
    INSTANCE
  }

  record Checked(Outcome outcome) implements Result {}

  /** Receives the result of each check; called from the checker actor. */
  interface Report {
    void checked(CheckedHealth.Result result, boolean healthy);
  }

  private final TimerScheduler<Command> timers;
  private final HealthCheck config;
  private final Address host;
  private final Report report;
  private final CheckedHealth health;

  private Checker(
      Env<Command> env,
      TimerScheduler<Command> timers,
      HealthCheck config,
      Address host,
      Report report) {
    super(env, CheckDue.class, Checked.class);
    this.timers = timers;
    this.config = config;
    this.host = host;
    this.report = report;
    this.health = new CheckedHealth(config);
    timers.startSingleTimer(CheckDue.INSTANCE, Duration.ZERO);
  }

  static ProcessSpec<Command> spec(HealthCheck config, Address host, Report report) {
    return ProcessSpec.of(
        env -> Behaviors.withTimers(timers -> new Checker(env, timers, config, host, report)));
  }

  @Override
  protected Behavior<Command> onDue(CheckDue due) {
    check(host, config.path(), config.timeout(), Checked::new);
    return this;
  }

  @Override
  protected Behavior<Command> onResult(Checked checked) {
    CheckedHealth.Result result = result(checked.response());
    report.checked(result, health.checked(result));
    timers.startSingleTimer(CheckDue.INSTANCE, config.interval());
    return this;
  }

  private static CheckedHealth.Result result(@Nullable HttpResponse response) {
    if (response != null) {
      return response.status() >= 200 && response.status() < 300
          ? CheckedHealth.Result.SUCCESS
          : CheckedHealth.Result.BAD_ANSWER;
    }
    return CheckedHealth.Result.NO_ANSWER;
  }
}
