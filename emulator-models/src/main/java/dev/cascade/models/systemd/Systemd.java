package dev.cascade.models.systemd;

import dev.cascade.models.machine.Program;
import dev.cascade.models.machine.Terminate;
import dev.cascade.models.machine.UnitCall;
import dev.cascade.models.machine.UnitReply;
import dev.cascade.models.machine.UnitState;
import dev.cascade.node.Address;
import dev.cascade.node.Cause;
import dev.cascade.node.Env;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The init system of a machine.
 *
 * <pre>
 *   inactive, failed   start       activating       if the limit allows it; else failed
 *   activating         steps done  active
 *   activating, active end         auto-restart     as Restart= says; else inactive or failed
 *   auto-restart       RestartSec  activating       if the limit allows it; else failed
 *   active             stop        deactivating     until its process has ended; then inactive
 *   failed             reset       inactive
 * </pre>
 */
public final class Systemd extends AbstractBehavior<WireMessage> {
  private record RestartDue(String unit, long life) implements WireMessage {}

  private record StopTimedOut(String unit, long life) implements WireMessage {}

  private enum LookDue implements WireMessage {
    INSTANCE
  }

  /** systemd's DefaultTimeoutStopSec; then it sends SIGKILL. */
  static final Duration STOP_TIMEOUT = Duration.ofSeconds(90);

  /** Polling interval for processes killed by a fault; other exits are reported at once. */
  private static final Duration LOOK = Duration.ofSeconds(1);

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final Journal journal;
  private final UnitLog log;

  private final TreeMap<String, Unit> units = new TreeMap<>();
  private long lives;

  private Systemd(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      Journal journal,
      List<UnitFile> files,
      List<String> enabled) {
    super(env.context());
    this.env = env;
    this.timers = timers;
    this.journal = journal;
    this.log = new UnitLog(env);
    for (UnitFile file : files) {
      units.put(file.name(), new Unit(file));
      if (file.socket() != null) {
        env.control().start(file.socket(), Socket.spec(file));
      }
    }
    timers.startTimerWithFixedDelay(LookDue.INSTANCE, LOOK);
    enabled.forEach(name -> start(unit(name)));
  }

  /**
   * An init system as the process {@link UnitCall#PROCESS}.
   *
   * @param journal the machine's journal
   * @param files all unit files of the machine
   * @param enabled units started at boot, in this order
   */
  public static ProcessSpec<WireMessage> spec(
      Journal journal, List<UnitFile> files, List<String> enabled) {
    return ProcessSpec.of(
        env -> Behaviors.withTimers(timers -> new Systemd(env, timers, journal, files, enabled)));
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(UnitCall.class, this::onUnitCall)
        .onMessage(Wire.Ended.class, this::onEnded)
        .onMessage(Wire.Activate.class, this::onActivate)
        .onMessage(RestartDue.class, this::onRestartDue)
        .onMessage(StopTimedOut.class, this::onStopTimedOut)
        .onMessage(LookDue.class, due -> onLookDue())
        .build();
  }

  private Unit unit(String name) {
    Unit unit = units.get(name);
    if (unit == null) {
      throw new IllegalStateException(
          "There is no unit (" + name + "). Maybe one of " + units.keySet() + "?");
    }
    return unit;
  }

  // ---- requests

  private Behavior<WireMessage> onUnitCall(UnitCall call) {
    if (call instanceof UnitCall.ListUnits) {
      TreeMap<String, UnitState> states = new TreeMap<>();
      units.forEach((name, unit) -> states.put(name, unit.state));
      env.reply(call.replyTo(), new UnitReply.Units(states));
      return this;
    }
    Unit unit = units.get(call.unit());
    if (unit == null) {
      env.reply(call.replyTo(), new UnitReply.NotFound());
      return this;
    }
    env.reply(call.replyTo(), new UnitReply.Queued());
    if (call instanceof UnitCall.StartUnit) {
      start(unit);
    } else if (call instanceof UnitCall.StopUnit) {
      stop(unit);
    } else if (call instanceof Systemctl.RestartUnit) {
      restart(unit);
    } else if (call instanceof Systemctl.ResetFailed) {
      unit.starts.forget();
      if (unit.is(UnitState.FAILED)) {
        become(unit, UnitState.INACTIVE);
      }
    }
    return this;
  }

  /**
   * Restarts a unit and its running dependents (systemd.unit(5), Requires=), whether on request or
   * through its own Restart= (core/service.c, service_enter_restart).
   */
  private void restart(Unit unit) {
    List<Unit> withIt = new ArrayList<>();
    addThoseAbove(unit, withIt);
    withIt.forEach(this::stop);
    if (unit.is(UnitState.AUTO_RESTART)) {
      begin(unit);
    } else {
      stop(unit, Streams.End.RESTART);
      start(unit);
    }
    withIt.forEach(this::start);
  }

  /** Collects the running units that depend on a unit, directly or transitively. */
  private void addThoseAbove(Unit unit, List<Unit> found) {
    for (Unit other : dependents(unit)) {
      if (other.isUp() && !other.waits && !found.contains(other)) {
        found.add(other);
        addThoseAbove(other, found);
      }
    }
  }

  private Behavior<WireMessage> onActivate(Wire.Activate activate) {
    Unit unit = unit(activate.unit());
    unit.awaited = true;
    if (unit.is(UnitState.ACTIVE) && !env.control().isRunning(unit.file.process())) {
      ended(unit, Exit.KILL); // any other exit would have been reported before this message
    } else if (unit.is(UnitState.ACTIVE)) {
      activated(unit, true);
    } else if (unit.is(UnitState.FAILED)) {
      activated(unit, false);
    } else {
      start(unit);
    }
    return this;
  }

  private void activated(Unit unit, boolean runs) {
    String socket = unit.file.socket();
    if (unit.awaited && socket != null) {
      unit.awaited = false;
      env.send(Address.of(env.host().name(), socket), new Wire.Activated(runs));
    }
  }

  // ---- start

  private void start(Unit unit) {
    switch (unit.state) {
      case ACTIVE, ACTIVATING -> {
        // Already started or starting.
      }
      case DEACTIVATING -> unit.startsAgain = true;
      case INACTIVE, FAILED, AUTO_RESTART -> begin(unit);
    }
  }

  private void begin(Unit unit) {
    timers.cancel(restartKey(unit));
    if (!unit.starts.admit(env.monotonicNanos())) {
      log.failed(unit, "start-limit");
      become(unit, UnitState.FAILED);
      activated(unit, false);
      return;
    }
    if (!unit.endedBy.equals(Cause.NONE) && env.cause().equals(Cause.NONE)) {
      env.resume(unit.endedBy);
    }
    unit.life = ++lives;
    unit.step = 0;
    unit.waits = false; // ignore dependencies' state changes until all have been started
    become(unit, UnitState.ACTIVATING);
    for (String required : unit.file.needs()) {
      start(unit(required));
    }
    unit.waits = true;
    goOn(unit);
  }

  /** Starts the next process of an activating unit once its dependencies are active. */
  private void goOn(Unit unit) {
    for (String required : unit.file.needs()) {
      Unit other = unit(required);
      if (!other.is(UnitState.ACTIVE)) {
        if (!other.isUp() && !other.startsAgain) {
          unit.waits = false;
          log.failed(unit, "dependency");
          become(unit, UnitState.INACTIVE);
        }
        return;
      }
    }
    unit.waits = false;
    if (unit.step < unit.file.before().size()) {
      run(unit, unit.file.before().get(unit.step).program(), false);
      return;
    }
    run(unit, unit.file.main(), true);
    unit.endedBy = Cause.NONE;
    log.started(unit);
    become(unit, UnitState.ACTIVE);
    activated(unit, true);
    tellThoseWhoWait(unit);
  }

  /** Notifies waiting dependents that a unit is active or will not start. */
  private void tellThoseWhoWait(Unit unit) {
    for (Unit other : dependents(unit)) {
      if (other.is(UnitState.ACTIVATING) && other.waits) {
        goOn(other);
      }
    }
  }

  private void run(Unit unit, Program program, boolean main) {
    String process = unit.process();
    env.control()
        .start(process, UnitExec.spec(unit.file, program, process, unit.life, journal, main));
  }

  private List<Unit> dependents(Unit unit) {
    List<Unit> dependents = new ArrayList<>();
    for (Unit other : units.values()) {
      if (other.file.needs().contains(unit.file.name())) {
        dependents.add(other);
      }
    }
    return dependents;
  }

  private Behavior<WireMessage> onRestartDue(RestartDue due) {
    Unit unit = unit(due.unit());
    if (unit.is(UnitState.AUTO_RESTART) && unit.life == due.life()) {
      restart(unit);
    }
    return this;
  }

  // ---- stop

  private void stop(Unit unit) {
    stop(unit, Streams.End.STOP);
  }

  private void stop(Unit unit, Streams.End why) {
    if (unit.is(UnitState.ACTIVE) && unit.file.name().equals(Journald.PROCESS)) {
      journal.ending(why);
    }
    unit.startsAgain = false;
    switch (unit.state) {
      case INACTIVE, FAILED, DEACTIVATING -> {
        // There is nothing to stop, or it stops already.
      }
      case AUTO_RESTART -> become(unit, UnitState.INACTIVE);
      case ACTIVATING -> {
        if (!unit.waits) {
          env.control().kill(unit.process());
        }
        become(unit, UnitState.INACTIVE);
      }
      case ACTIVE -> {
        log.stopping(unit);
        become(unit, UnitState.DEACTIVATING);
        if (unit.file.main().catchesTerm()) {
          env.send(Address.of(env.host().name(), unit.file.process()), new Terminate());
          timers.startSingleTimer(
              "stop " + unit.file.name(),
              new StopTimedOut(unit.file.name(), unit.life),
              STOP_TIMEOUT);
        } else {
          env.control().kill(unit.file.process());
          stopped(unit);
        }
        stopDependents(unit);
      }
    }
  }

  /** Propagates an explicit stop along Requires= and BindsTo=. */
  private void stopDependents(Unit unit) {
    for (Unit dependent : dependents(unit)) {
      if (dependent.isUp() && !dependent.waits) {
        stop(dependent);
      }
    }
  }

  /** Propagates a unit's own exit along BindsTo= only; the stopped units are not restarted. */
  private void stopBound(Unit unit) {
    for (Unit dependent : dependents(unit)) {
      if (dependent.isUp()
          && !dependent.waits
          && dependent.file.bindsTo().contains(unit.file.name())) {
        stop(dependent);
      }
    }
  }

  private Behavior<WireMessage> onStopTimedOut(StopTimedOut late) {
    Unit unit = unit(late.unit());
    if (unit.is(UnitState.DEACTIVATING) && unit.life == late.life()) {
      env.control().kill(unit.file.process());
      stopped(unit);
    }
    return this;
  }

  private void stopped(Unit unit) {
    timers.cancel("stop " + unit.file.name());
    log.stopped(unit);
    become(unit, UnitState.INACTIVE);
    if (unit.startsAgain) {
      unit.startsAgain = false;
      begin(unit);
    }
  }

  // ---- exits

  private Behavior<WireMessage> onEnded(Wire.Ended ended) {
    for (Unit unit : units.values()) {
      if (unit.life == ended.life() && unit.process().equals(ended.process())) {
        ended(unit, ended.exit());
        break;
      }
    }
    return this;
  }

  private void ended(Unit unit, Exit exit) {
    switch (unit.state) {
      case DEACTIVATING -> stopped(unit);
      case ACTIVATING -> stepEnded(unit, exit);
      case ACTIVE -> {
        log.ended(unit, exit);
        unit.endedBy = env.cause();
        settle(unit, exit);
        stopBound(unit);
      }
      case INACTIVE, FAILED, AUTO_RESTART -> {
        // A late exit notification of a killed process.
      }
    }
  }

  private void stepEnded(Unit unit, Exit exit) {
    if (exit.code() == 0 || unit.file.before().get(unit.step).mayFail()) {
      unit.step++;
      goOn(unit);
    } else {
      log.stepFailed(unit, unit.file.before().get(unit.step).name());
      settle(unit, exit);
    }
  }

  /** Applies the restart policy after a unit's process has exited. */
  private void settle(Unit unit, Exit exit) {
    if (unit.file.restart().after(exit)) {
      become(unit, UnitState.AUTO_RESTART);
      timers.startSingleTimer(
          restartKey(unit), new RestartDue(unit.file.name(), unit.life), unit.file.restartSec());
    } else if (exit.isClean()) {
      become(unit, UnitState.INACTIVE);
    } else {
      log.failed(unit, "exit-code");
      become(unit, UnitState.FAILED);
    }
    if (unit.awaited && !unit.isUp()) {
      start(unit); // a connection arrived since the exit
    }
  }

  private static String restartKey(Unit unit) {
    return "restart " + unit.file.name();
  }

  /**
   * Treats a process missing in two consecutive polls as killed, since a normal exit would have
   * been reported by then.
   */
  private Behavior<WireMessage> onLookDue() {
    for (Unit unit : units.values()) {
      boolean runs =
          unit.is(UnitState.ACTIVE)
              || unit.is(UnitState.DEACTIVATING)
              || (unit.is(UnitState.ACTIVATING) && !unit.waits);
      boolean isGone = runs && !env.control().isRunning(unit.process());
      if (isGone && unit.missed == unit.life) {
        ended(unit, Exit.KILL);
      }
      unit.missed = isGone ? unit.life : 0;
    }
    return this;
  }

  private void become(Unit unit, UnitState state) {
    log.changed(unit, unit.state, state);
    unit.state = state;
    boolean isDown = state == UnitState.INACTIVE || state == UnitState.FAILED;
    if (isDown && !unit.startsAgain) {
      tellThoseWhoWait(unit);
    }
  }
}
