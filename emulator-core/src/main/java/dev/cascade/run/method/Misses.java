package dev.cascade.run.method;

import dev.cascade.fault.Fault;
import dev.cascade.fault.FaultText;
import dev.cascade.fault.ProgramFault;
import dev.cascade.fault.Target;
import dev.cascade.property.Occurrence;
import dev.cascade.run.MissedFault;
import dev.cascade.scenario.FaultReach;
import dev.cascade.scenario.FaultReach.Miss;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.TopologyEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the faults of a run that reached nothing. Its lists hold each run of a step at most once.
 */
final class Misses {

  private static final Miss NO_LINK =
      new Miss(
          "there was no link between two hosts of its two sides",
          "Maybe check its `target` and `against`?");

  private static final Miss NO_MESSAGE =
      new Miss(
          "no message passed between its two sides",
          "Maybe check its `target` and `against`, and the time of the step?");
  private static final Miss NO_REQUEST =
      new Miss(
          "no request that it is aimed at reached its target",
          "Maybe check its `path`, and that `target` is the server and `against` the caller?");

  private static final Miss NO_WORK =
      new Miss(
          "its target began no request, query or job that it is aimed at",
          "Maybe check its `path`, and the time of the step?");

  private static final Miss NO_EFFECT =
      new Miss(
          "its target had no further send, write or sync within its duration",
          "Maybe a lower `afterEffects`, or a longer `duration`?");

  private static final Miss NO_CONNECTION =
      new Miss(
          "no connection between its target and another host came to that moment",
          "Maybe another `moment`, or a longer `duration`?");

  private static final Miss NO_HTTP =
      new Miss(
          "no real program began an HTTP/1.x request between its target and another host",
          "Maybe a longer `duration`? It cannot read TLS or HTTP/2.");

  private static final Miss NO_CLIENT =
      new Miss(
          "no other host had or tried a connection to its target with a real program at one end",
          "Maybe check that `target` is the server, or a longer `duration`?");

  private static final Miss NO_LOOK_UP =
      new Miss(
          "its target looked up no other host",
          "Maybe a longer `duration`? The JDK keeps an address for 30 s.");

  private static final Miss NO_THREAD =
      new Miss(
          "no thread synchronized at its place",
          "Maybe the lines have moved, or it needs a longer `duration`?");

  private static final Miss NO_STANDBY =
      new Miss(
          "the next standby was down, or had no copy of the primary yet", "Maybe a later time?");

  /** The event by which a model says that an action changed nothing; its field is the reason. */
  private static final String SKIPPED = "operation-skipped";

  /** Time after an action in which a model may report that: longer than any request for it. */
  private static final Duration REPORT_MAX = Duration.ofMinutes(1);

  private final FaultReach reach;
  private final List<Operated> operations = new ArrayList<>();
  private final List<MissedFault> missed = new ArrayList<>();
  private final List<Waiting> waiting = new ArrayList<>();

  /** A fault that is in force, and may still meet a host, a process or a message. */
  private record Waiting(Footprint footprint, MissedFault fault) {}

  /** An operator's action that was handed to an entry. */
  private record Operated(long nanos, MethodStep step, String action, String entry) {}

  Misses(FaultReach reach) {
    this.reach = reach;
  }

  /**
   * Judges a fault that was just injected.
   *
   * @return why it reaches nothing; null if it reaches something, or still may
   */
  @Nullable String judge(long nowNanos, MethodStep step, Fault fault, Footprint footprint) {
    if (fault instanceof Fault.Resume || fault instanceof Fault.Heal) {
      return null; // a repair that was not needed is no experiment
    }
    Miss miss = miss(fault, footprint);
    if (miss != null) {
      add(nowNanos, step, fault.action(), miss);
      return miss.reason();
    }
    if (!footprint.hasReached()) {
      Miss unless = unlessReached(fault, footprint);
      waiting.add(new Waiting(footprint, add(nowNanos, step, fault.action(), unless)));
    }
    return null;
  }

  private Miss unlessReached(Fault fault, Footprint footprint) {
    if (fault instanceof ProgramFault.OnConnection) {
      return fault instanceof ProgramFault.Unavailable ? NO_HTTP : NO_CONNECTION;
    } else if (fault instanceof ProgramFault.Outage) {
      return NO_CLIENT;
    } else if (fault instanceof ProgramFault) {
      return fault instanceof ProgramFault.Dns ? NO_LOOK_UP : NO_THREAD;
    }
    if (fault instanceof Fault.OnHosts onHosts) {
      return nothingMatched(onHosts.target());
    }
    if (fault instanceof Fault.OnRequests) {
      return fault instanceof Fault.Slow ? NO_WORK : NO_REQUEST;
    }
    return footprint.namesProcesses() ? NO_MESSAGE : NO_LINK;
  }

  private @Nullable Miss miss(Fault fault, Footprint footprint) {
    boolean foundNothing = footprint.names().isEmpty();
    if (fault instanceof Fault.OnHosts && !foundNothing && !fault.hasNoAmount()) {
      return reach.unused(fault, footprint.entries());
    }
    Miss certain = reach.certainMiss(fault);
    if (certain != null || !foundNothing) {
      return certain;
    }
    return fault instanceof Fault.OnLinks && !footprint.namesProcesses()
        ? NO_LINK
        : nothingMatched(fault.targets().get(0));
  }

  /** Records a {@code configure} step that selected no host. */
  void foundNoHost(long nowNanos, MethodStep step, Target target) {
    add(nowNanos, step, MethodStep.Configure.ACTION, nothingMatched(target));
  }

  /** Records a step with {@code afterEffects} that never began. */
  void foundNoEffect(MethodStep step) {
    if (step.trigger() instanceof MethodStep.At at
        && step.deed() instanceof MethodStep.Inject inject) {
      add(at.time().toNanos(), step, inject.fault().action(), NO_EFFECT);
    }
  }

  /** Records a failover that had no host to move the name to, and returns the reason. */
  String foundNoStandby(long nowNanos, MethodStep step, String action) {
    return add(nowNanos, step, action, NO_STANDBY).reason();
  }

  /** Notes an action, whose model may report that it changed nothing. */
  void operated(long nowNanos, MethodStep step, String action, String entry) {
    operations.add(new Operated(nowNanos, step, action, entry));
  }

  /** Counts a skipped action as missed, unless the event could stem from several steps. */
  void onEvent(Occurrence event) {
    if (!event.name().equals(SKIPPED)) {
      return;
    }
    List<Operated> recent =
        operations.stream()
            .filter(one -> TopologyEntry.owns(one.entry(), event.host()))
            .filter(one -> one.nanos() <= event.timeNanos())
            .filter(one -> event.timeNanos() - one.nanos() <= REPORT_MAX.toNanos())
            .toList();
    if (recent.size() == 1) {
      Operated skipped = recent.get(0);
      operations.remove(skipped);
      String reason = event.fields().getOrDefault("reason", "it changed nothing");
      Miss miss = new Miss(reason, "Maybe check its target, and the time of the step?");
      add(skipped.nanos(), skipped.step(), skipped.action(), miss);
    }
  }

  /** Takes back the misses of faults that have reached something since. */
  void lookAgain() {
    for (Waiting one : List.copyOf(waiting)) {
      if (one.footprint().hasReached()) {
        waiting.remove(one);
        missed.remove(one.fault());
      }
    }
  }

  /** A fault is over, and can reach nothing more. */
  void ended(Footprint footprint) {
    lookAgain();
    waiting.removeIf(one -> one.footprint().equals(footprint));
  }

  List<MissedFault> all() {
    return List.copyOf(missed);
  }

  private Miss nothingMatched(Target target) {
    return new Miss(
        "no %s matched `%s`"
            .formatted(
                reach.roleOf(target) != null
                        || (target.process() == null && reach.workloadOf(target) == null)
                    ? "host"
                    : "running process",
                FaultText.hosts(target)),
        reach.adviceOn(target));
  }

  private MissedFault add(long nowNanos, MethodStep step, String action, Miss miss) {
    MissedFault fault =
        new MissedFault(
            step.name(),
            action,
            Duration.ofNanos(nowNanos),
            miss.reason(),
            miss.advice(),
            step.optional());
    missed.add(fault);
    return fault;
  }
}
