package dev.cascade.run.method;

import dev.cascade.fault.Fault;
import dev.cascade.fault.ProgramFault;
import dev.cascade.node.RollingRestart;
import dev.cascade.node.internal.Failover;
import dev.cascade.scenario.DrawableActions;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** Finds the time from which no step or fault disturbs a run any more. */
final class Calm {
  /** The faults without a duration that no step has repaired, by their steps. */
  private final Map<String, Fault> endless = new TreeMap<>();

  private final DrawableActions actions;
  private final long runEndNanos;
  private final boolean mayStayDown;
  private long lastChangeNanos;
  private long drainedNanos;

  Calm(Scenario scenario) {
    actions = new DrawableActions(scenario);
    runEndNanos = scenario.timing().duration().toNanos();
    mayStayDown =
        scenario.faults() != null
            && scenario.faults().kinds().stream().anyMatch(kind -> kind.staysDown() > 0);
  }

  void add(MethodStep step, long nowNanos) {
    lastChangeNanos = Math.max(lastChangeNanos, nowNanos);
    if (step.deed() instanceof MethodStep.Operate<?, ?> operate
        && operate.parameters() instanceof RollingRestart.Keys keys
        && keys.within() != null) {
      Duration downtime = actions.downtime(String.valueOf(operate.target().name()));
      lastChangeNanos =
          Math.max(lastChangeNanos, nowNanos + keys.within().plus(downtime).toNanos());
    }
    if (step.deed() instanceof MethodStep.Operate<?, ?> operate
        && operate.parameters() instanceof Failover.Keys keys) {
      lastChangeNanos = Math.max(lastChangeNanos, nowNanos + keys.duration().toNanos());
    }
    if (!(step.deed() instanceof MethodStep.Inject inject)) {
      return;
    }
    Fault fault = inject.fault();
    Duration duration = fault.duration();
    if (fault.repairs()) {
      endless.entrySet().removeIf(old -> repairs(fault, old.getKey(), old.getValue()));
    } else if (duration == null) {
      endless.put(step.name(), fault);
    } else {
      long endNanos = nowNanos + duration.toNanos();
      boolean staysDown = mayStayDown && fault instanceof Fault.Crash && endNanos >= runEndNanos;
      lastChangeNanos = staysDown ? lastChangeNanos : Math.max(lastChangeNanos, endNanos);
      if (fault instanceof Fault.Latency links) {
        drainedNanos = drainedAfter(endNanos) + links.latency().plus(links.jitter()).toNanos();
      } else if (fault instanceof ProgramFault.Dns dns) {
        lastChangeNanos = Math.max(lastChangeNanos, endNanos + dns.latency().toNanos());
      } else if (fault instanceof ProgramFault.Stall stall) {
        lastChangeNanos = Math.max(lastChangeNanos, endNanos + stall.hold().toNanos());
      } else if (fault instanceof ProgramFault.Hold delay) {
        lastChangeNanos = Math.max(lastChangeNanos, endNanos + delay.hold().toNanos());
      } else if (fault instanceof Fault.Delay requests) {
        drainedNanos = drainedAfter(endNanos) + requests.latency().toNanos();
      }
    }
  }

  private static boolean repairs(Fault repair, String step, Fault fault) {
    if (repair instanceof Fault.Heal heal) {
      return fault instanceof Fault.Partition && (heal.step() == null || step.equals(heal.step()));
    }
    boolean restarts = repair instanceof Fault.Restart;
    return repair.targets().equals(fault.targets())
        && (fault instanceof Fault.Crash
            ? restarts
            : fault instanceof Fault.Pause && (restarts || repair instanceof Fault.Resume));
  }

  /**
   * This time, or the later one at which delayed messages have arrived: they outlast their faults,
   * and delays add up.
   */
  long drainedAfter(long timeNanos) {
    return Math.max(timeNanos, drainedNanos);
  }

  /** The largest long if a fault never ends. */
  long fromNanos() {
    return endless.isEmpty() ? drainedAfter(lastChangeNanos) : Long.MAX_VALUE;
  }
}
