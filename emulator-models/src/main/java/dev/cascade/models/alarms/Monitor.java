package dev.cascade.models.alarms;

import dev.cascade.models.discovery.ProgramStart;
import dev.cascade.models.http.HttpChecker;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Checks each host at its own random phase and fires alarms. */
final class Monitor extends HttpChecker<Monitor.CheckDue, Monitor.Checked> {
  record CheckDue(int target) implements Command {}

  record Checked(int target, Outcome outcome) implements Result {}

  static final EventInfo FIRED =
      new EventInfo("alarm-fired", List.of("monitor", "host"), "A host has failed its checks.");

  static final EventInfo ENDED =
      new EventInfo("alarm-ended", List.of("monitor", "host"), "A host passes its checks again.");

  private final TimerScheduler<Command> timers;
  private final MonitorConfig config;
  private final String monitor;
  private final List<Address> targets;
  private final List<Alarm> alarms = new ArrayList<>();
  private final Metrics.Gauge firing;
  private final Metrics.Counter fired;
  private final ProgramStart.Gate<Command> programs;
  private int firingNow;

  private Monitor(
      Env<Command> env,
      TimerScheduler<Command> timers,
      String monitor,
      MonitorConfig config,
      List<Address> targets) {
    super(env, CheckDue.class, Checked.class);
    this.timers = timers;
    this.programs = new ProgramStart.Gate<>(env);
    this.config = config;
    this.monitor = monitor;
    this.targets = List.copyOf(targets);
    this.firing = env.metrics().gauge("alarms_firing", "monitor", monitor);
    this.fired = env.metrics().counter("alarms_fired_total", "monitor", monitor);
    firing.set(0);
    fired.add(0);
    RandomStream phase = env.random("phase");
    for (int target = 0; target < targets.size(); target++) {
      alarms.add(new Alarm(config.failures()));
      checkAfter(
          target, Duration.ofNanos(Math.round(phase.nextDouble() * config.interval().toNanos())));
    }
  }

  static ProcessSpec<Command> spec(String monitor, MonitorConfig config, List<Address> targets) {
    return ProcessSpec.of(
        env -> Behaviors.withTimers(timers -> new Monitor(env, timers, monitor, config, targets)));
  }

  private void checkAfter(int target, Duration time) {
    timers.startSingleTimer(target, new CheckDue(target), time);
  }

  @Override
  protected Behavior<Command> onDue(CheckDue due) {
    if (programs.defers(due)) {
      return this;
    }
    checkAfter(due.target(), config.interval());
    check(
        targets.get(due.target()),
        config.path(),
        config.timeout(),
        outcome -> new Checked(due.target(), outcome));
    return this;
  }

  @Override
  protected Behavior<Command> onResult(Checked checked) {
    Alarm alarm = alarms.get(checked.target());
    if (alarm.checked(checked.succeeded())) {
      firingNow += alarm.firing() ? 1 : -1;
      firing.set(firingNow);
      if (alarm.firing()) {
        fired.increment();
      }
      env.event(
          (alarm.firing() ? FIRED : ENDED).name(),
          "monitor",
          monitor,
          "host",
          targets.get(checked.target()).host());
    }
    return this;
  }
}
