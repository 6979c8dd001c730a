package dev.cascade.run.method;

import dev.cascade.engine.Engine;
import dev.cascade.engine.RequestFault;
import dev.cascade.fault.Fault;
import dev.cascade.network.HostSet;
import dev.cascade.run.MissedFault;
import dev.cascade.scenario.FaultReach;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds the faults of servers and their links that no request met. Unlike the other {@link Misses}
 * they did change something, so they leave the verdict alone.
 */
final class RequestWatches {
  private final Engine engine;
  private final RequestRouters routers;
  private final List<Watched> unmet = new ArrayList<>(); // each run of a step at most once
  private final List<Watched> inForce = new ArrayList<>();
  private int started;

  private record Watched(String name, Fault fault, Footprint footprint, MissedFault miss) {}

  RequestWatches(Scenario scenario, Engine engine, FaultReach reach) {
    this.engine = engine;
    this.routers = new RequestRouters(scenario, reach);
  }

  /** Starts to watch a fault that was just injected, or ends the watches of those it repairs. */
  void injected(MethodStep step, Fault fault, Footprint footprint) {
    if (fault.repairs()) {
      end(one -> repairs(fault, footprint, one));
      return;
    }
    if (!routers.isWatched(fault)) {
      return;
    }
    String name = "watch:" + started++;
    List<HostSet> sides = footprint.sides();
    RequestFault.Watch watch = routers.watch(fault);
    engine.applyFault(name, new RequestFault(sides.get(0), sides.get(1), null, 1, 1, watch));
    MissedFault miss =
        new MissedFault(
            step.name(),
            fault.action(),
            Duration.ofNanos(engine.nowNanos()),
            fault instanceof Fault.OnLinks
                ? "no request used its links while it was in force"
                : "no request was sent to its target while it was in force",
            "Maybe check its `target`, its time, and the address that the client uses?",
            step.optional());
    Watched watched = new Watched(name, fault, footprint, miss);
    unmet.add(watched);
    inForce.add(watched);
  }

  private static boolean repairs(Fault repair, Footprint repaired, Watched one) {
    if (repair instanceof Fault.Heal heal) {
      return one.fault() instanceof Fault.Partition
          && (heal.step() == null || heal.step().equals(one.miss().step()));
    }
    boolean endsItsKind =
        repair instanceof Fault.Restart
            ? one.fault() instanceof Fault.Crash || one.fault() instanceof Fault.Pause
            : repair instanceof Fault.Resume && one.fault() instanceof Fault.Pause;
    return endsItsKind && repaired.names().containsAll(one.footprint().names());
  }

  /** Ends the watch of a fault whose duration is over. */
  void ended(Footprint footprint) {
    end(one -> one.footprint().equals(footprint));
  }

  /** Ends the watches that a request has met since. */
  void lookAgain() {
    end(one -> false);
  }

  private void end(Predicate<Watched> isOver) {
    for (Watched one : List.copyOf(inForce)) {
      boolean isMet = engine.hasReached(one.name());
      if (isMet) {
        unmet.remove(one);
      }
      if (isMet || isOver.test(one)) {
        inForce.remove(one);
        engine.liftFault(one.name());
      }
    }
  }

  /** Drops the watches of faults that may have closed a real port, whose attempts nobody sees. */
  void portClosed() {
    inForce.stream().filter(one -> one.fault().mayRefuseConnections()).forEach(unmet::remove);
  }

  List<MissedFault> unmet() {
    return unmet.stream().map(Watched::miss).toList();
  }
}
