package dev.cascade.scenario;

import dev.cascade.engine.check.ProgramModel;
import dev.cascade.fault.Fault;
import dev.cascade.fault.FaultKind;
import dev.cascade.fault.FaultSpace;
import dev.cascade.fault.ProgramFault;
import dev.cascade.fault.Target;
import dev.cascade.node.Suggestion;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.SourceLocations;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Checks the section {@code survives}, and steps inside turns, against the rest of their scenario.
 */
record FaultSpaceCheck(Scenario scenario, SourceLocations where, Problems problems) {
  void check(Set<String> entries, Set<String> hosts) {
    scenario.method().forEach(step -> checkStep(step, Section.METHOD));
    scenario.rollbacks().forEach(step -> checkStep(step, Section.ROLLBACKS));
    FaultSpace space = scenario.faults();
    if (space == null || !space.draw()) {
      return;
    }
    String key = Section.SURVIVES.key;
    for (FaultKind kind : space.kinds()) {
      if (kind.kind().isAction()) {
        checkAction(kind, space, entries, hosts);
      }
      if (kind.kind().isOfPrograms()) {
        checkPrograms(
            kind.kind().toString(),
            kind.kind() == FaultKind.Type.THREAD_STALL,
            entry ->
                kind.targets().isEmpty()
                    || kind.kind() == FaultKind.Type.CONNECTION_RESET
                    || kind.kind() == FaultKind.Type.CONNECTION_DROP
                    || kind.targets().stream()
                        .anyMatch(target -> TopologyEntry.owns(entry, target)),
            where.ofWord(kind.kind().toString(), key, "kinds"));
      }
      if (kind.firstStart()
          && (!scenario.timing().warmup().isZero() || scenario.steadyState() != null)) {
        problems.error(
            where.of(key, "kinds"),
            "The firstStart of the kind (%s) needs faults from the start of the run on. Maybe leave out the warmup and the steadyState?"
                .formatted(kind.kind()));
      }
      for (String target : kind.targets()) {
        if (!entries.contains(target) && !hosts.contains(target)) {
          problems.error(
              where.ofWord(target, key, "kinds"),
              "The target (%s) of the kind (%s) is no entry and no host.%s"
                  .formatted(target, kind.kind(), Suggestion.maybe(target, entries)));
        }
      }
    }
    Duration measured = scenario.timing().measured();
    if (space.period(measured).toMillis() < 1) {
      problems.error(
          where.of(key, "progressWithin"),
          "The progressWithin (%s) leaves no time for faults in %s. Maybe a run three times as long as the bound?"
              .formatted(
                  DurationText.format(space.progressBound(measured)),
                  DurationText.format(measured)));
    }
    for (String name : scenario.measurements().keySet()) {
      if (space.drawsAny() && where.has(Section.MEASUREMENTS.key, name, "minus")) {
        problems.error(
            where.of(Section.MEASUREMENTS.key, name),
            "The control run of (%s) would draw other faults. Maybe leave out its minus?"
                .formatted(name));
      }
    }
    for (Section section : List.of(Section.METHOD, Section.ROLLBACKS)) {
      for (MethodStep step : section == Section.METHOD ? scenario.method() : scenario.rollbacks()) {
        if (step.name().startsWith(DrawnSteps.PREFIX)) {
          problems.error(
              where.of(section.key, step.name()),
              "The name (%s) is kept for faults that are drawn. Maybe rename the step, or set survives.draw to false?"
                  .formatted(step.name()));
        }
      }
    }
  }

  private void checkStep(MethodStep step, Section section) {
    checkEffects(step, section);
    if (step.deed() instanceof MethodStep.Inject inject
        && inject.fault() instanceof ProgramFault fault) {
      checkPrograms(
          fault.action(),
          fault instanceof ProgramFault.Stall,
          entry ->
              fault instanceof ProgramFault.OnConnection
                  || fault instanceof ProgramFault.Outage
                  || fault.target().name() == null
                  || TopologyEntry.owns(entry, fault.target().name()),
          where.of(section.key, step.name(), "target"));
    }
  }

  /**
   * Requires a program that a fault can meet.
   *
   * @param isMeant tells the entries at which it is aimed; one end of a connection may be a model
   */
  private void checkPrograms(
      String fault, boolean needsJvm, Predicate<String> isMeant, Location at) {
    List<String> fitting =
        scenario.topology().stream()
            .filter(entry -> runsProgram(entry, needsJvm))
            .map(TopologyEntry::name)
            .toList();
    if (fitting.stream().noneMatch(isMeant)
        && scenario.topology().stream()
            .anyMatch(
                entry ->
                    isMeant.test(entry.name())
                        && !runsProgram(entry, false)
                        && !EntryProgram.of(entry).isEmpty())) {
      problems.error(
          at,
          "The fault (%s) cannot be aimed at the programs in pods. Maybe pause, partition or latency, or run the program as an entry of the topology?"
              .formatted(fault));
    } else if (fitting.stream().noneMatch(isMeant)) {
      problems.error(
          at,
          "The fault (%s) needs a %s program as target. Maybe %s?"
              .formatted(
                  fault,
                  needsJvm ? "JVM" : "real",
                  fitting.isEmpty()
                      ? "pause, partition or latency, which models meet too"
                      : String.join(" or ", fitting)));
    }
  }

  private static <C> boolean runsProgram(TopologyEntry<C> entry, boolean needsJvm) {
    return entry.model() instanceof ProgramModel<C> model && (model.runsJvms() || !needsJvm);
  }

  private void checkEffects(MethodStep step, Section section) {
    if (!(step.trigger() instanceof MethodStep.At at) || at.afterEffects() == null) {
      return;
    }
    Location place = where.of(section.key, step.name(), "afterEffects");
    if (!(step.deed() instanceof MethodStep.Inject inject
        && (inject.fault() instanceof Fault.Crash
            || inject.fault() instanceof Fault.Pause
            || inject.fault() instanceof Fault.OnLinks
            || inject.fault() instanceof ProgramFault.Outage
            || (inject.fault() instanceof ProgramFault.OnConnection one
                && one.moment() != ProgramFault.Moment.IDLE)))) {
      problems.error(
          place,
          "Only a crash, a pause, a fault of links, an outage, or a fault of a connection at a write can begin inside a turn. Maybe leave out afterEffects?");
      return;
    }
    Target target = inject.fault().targets().get(0);
    if (target.mode() != Target.Mode.ALL
        || !target.zones().isEmpty()
        || !target.labels().isEmpty()
        || (target.process() != null && !(inject.fault() instanceof Fault.Crash))) {
      problems.error(
          place,
          "The afterEffects needs a target that names an entry or hosts, or for a crash also a host/process. Maybe name one host?");
    }
  }

  private void checkAction(
      FaultKind kind, FaultSpace space, Set<String> entries, Set<String> hosts) {
    DrawableActions actions = new DrawableActions(scenario);
    List<String> offering =
        entries.stream().filter(entry -> actions.offers(entry, kind.kind())).toList();
    Location at = where.ofWord(kind.kind().toString(), Section.SURVIVES.key, "kinds");
    if (offering.isEmpty()) {
      problems.error(
          at,
          kind.kind() == FaultKind.Type.FAILOVER
              ? "The kind (failover) needs an entry with standbys. Maybe give a postgres entry two replicas, in Java by standbys(1)?"
              : "No entry has a model that offers the kind (%s) to a search. Maybe leave it out? See docs/reference/test-kit/fault-search.md."
                  .formatted(kind.kind()));
      return;
    }
    Duration period = space.period(scenario.timing().measured());
    boolean restarts = kind.kind() == FaultKind.Type.ROLLING_RESTART;
    for (String target : kind.targets().isEmpty() ? offering : kind.targets()) {
      if (!offering.contains(target)
          && !(restarts && hosts.contains(target) && actions.offers(target, kind.kind()))) {
        problems.error(
            at,
            "The target (%s) does not offer the kind (%s). Maybe %s?"
                .formatted(target, kind.kind(), String.join(" or ", offering)));
      } else if (restarts
          && !period.isNegative()
          && actions.downtime(target).compareTo(period) >= 0) {
        problems.error(
            at,
            "One restart of (%s) may take %s, but faults end after %s. Maybe a longer run?"
                .formatted(
                    target,
                    DurationText.format(actions.downtime(target)),
                    DurationText.format(period)));
      }
    }
  }
}
