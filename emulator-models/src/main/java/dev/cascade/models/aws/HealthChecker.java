package dev.cascade.models.aws;

import dev.cascade.models.http.HttpChecker;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.node.Address;
import dev.cascade.node.Cause;
import dev.cascade.node.Env;
import dev.cascade.node.Metrics;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Checks one target for one node and one group, each time on a connection of its own. */
final class HealthChecker extends HttpChecker<HealthChecker.CheckDue, HealthChecker.Checked> {
  enum CheckDue implements Command {
    INSTANCE
  }

  record Checked(Outcome outcome) implements Result {}

  /**
   * The target to check, its load balancer and group, and the phase of the node's check intervals.
   */
  record Duty(String loadBalancer, String targetGroup, Address target, long phaseNanos) {}

  private final Duty duty;
  private final Cause addedBy;
  private final HealthCheckConfig config;
  private final Consumer<TargetHealth.State> verdict;

  private final TargetHealth health;
  private final Metrics.Counter checks;
  private TargetHealth.State told = TargetHealth.State.INITIAL;

  private HealthChecker(
      Env<Command> env,
      Duty duty,
      HealthCheckConfig config,
      Consumer<TargetHealth.State> verdict,
      TimerScheduler<Command> timers) {
    super(env, CheckDue.class, Checked.class);
    this.duty = duty;
    this.addedBy = env.cause();
    this.config = config;
    this.verdict = verdict;
    this.health = new TargetHealth(config);
    this.checks =
        env.metrics()
            .counter(
                "lb_health_checks_total",
                "load_balancer",
                duty.loadBalancer(),
                "target_group",
                duty.targetGroup(),
                "zone",
                env.host().zone());
    long phase = env.random("phase").nextLong(config.spread().toNanos() + 1);
    timers.startTimerAtFixedRate(
        CheckDue.INSTANCE,
        untilPhase(duty.phaseNanos() + phase, env.monotonicNanos(), config.interval().toNanos()),
        config.interval());
  }

  static ProcessSpec<Command> spec(
      Duty duty, HealthCheckConfig config, Consumer<TargetHealth.State> verdict) {
    return ProcessSpec.of(
        env ->
            Behaviors.withTimers(timers -> new HealthChecker(env, duty, config, verdict, timers)));
  }

  /** Returns the delay until the checker's fixed offset in the interval next occurs. */
  static Duration untilPhase(long phaseNanos, long nowNanos, long intervalNanos) {
    return Duration.ofNanos(Math.floorMod(phaseNanos - nowNanos, intervalNanos));
  }

  @Override
  protected Behavior<Command> onDue(CheckDue due) {
    env.resume(addedBy);
    checks.increment();
    check(duty.target(), config.path(), config.timeout(), Checked::new);
    return this;
  }

  @Override
  protected Behavior<Command> onResult(Checked checked) {
    HttpResponse response = checked.response();
    boolean success = response != null && response.status() == 200;
    if (!success) {
      env.metrics()
          .counter(
              "lb_health_check_failures_total",
              "load_balancer",
              duty.loadBalancer(),
              "reason",
              reason(checked.outcome()))
          .increment();
    }
    TargetHealth.State state = health.checked(success);
    if (state != told) {
      told = state;
      verdict.accept(state);
    }
    return this;
  }

  private static String reason(Outcome outcome) {
    return outcome instanceof Outcome.Reply
        ? "status"
        : outcome.getClass().getSimpleName().toLowerCase(Locale.ROOT);
  }
}
