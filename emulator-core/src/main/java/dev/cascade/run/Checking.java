package dev.cascade.run;

import dev.cascade.engine.CannotEmulateException;
import dev.cascade.engine.Engine;
import dev.cascade.engine.Inspection;
import dev.cascade.engine.RunFailure;
import dev.cascade.engine.check.BlindSpots;
import dev.cascade.engine.check.CostUse;
import dev.cascade.engine.check.ExplainedCondition;
import dev.cascade.engine.check.InvariantWatch;
import dev.cascade.engine.check.Invariants;
import dev.cascade.engine.check.LastCheck;
import dev.cascade.engine.check.OperationLog;
import dev.cascade.engine.check.ProgramLife.Outage;
import dev.cascade.engine.check.Usage;
import dev.cascade.engine.check.Usages;
import dev.cascade.fault.FaultSpace;
import dev.cascade.history.Linearizability;
import dev.cascade.history.OperationKind;
import dev.cascade.history.RecordedOperation;
import dev.cascade.history.RecordedOperation.Status;
import dev.cascade.metrics.CounterSeries;
import dev.cascade.metrics.Series;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.node.Address;
import dev.cascade.node.Invariant;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.World;
import dev.cascade.run.Checks.Check;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.Timing;
import dev.cascade.text.Wrapping;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Judges the invariants and the history of a run that has ended. */
final class Checking {
  /** The share of time that counts as mere instants; a guess. */
  private static final double INSTANTS = 0.02;

  private final Scenario scenario;
  private final Inspection inspection;
  private final Usages usages = new Usages();
  private final Invariants invariants;
  private final OperationLog operations;
  private final Liveness liveness;
  private final long bytesHash;
  private final List<String> unwatchedCalls;
  private final List<Outage> outages;
  private final List<CostUse.OfHost> costUses;
  private final List<Usage> costs;
  private final ProgramMishaps mishaps;

  Checking(Scenario scenario, Engine engine, long quietFromNanos, long endNanos) {
    Timing timing = scenario.timing();
    this.scenario = scenario;
    this.inspection = engine.inspection();
    this.invariants = inspection.invariants();
    this.operations = inspection.operations();
    this.bytesHash = inspection.bytesHash();
    this.unwatchedCalls = inspection.unwatchedCalls();
    this.liveness =
        new Liveness(
                Math.max(quietFromNanos, timing.warmup().toNanos()),
                Objects.requireNonNullElse(scenario.faults(), FaultSpace.of())
                    .progressBound(timing.measured())
                    .toNanos(),
                endNanos)
            .afterStartAt(Design.runsPrograms(scenario) ? engine.heldBackNanos() : 0);
    this.costUses = Design.runsPrograms(scenario) ? engine.costUses() : List.of();
    this.costs = CostUse.usagesOf(costUses);
    this.mishaps = new ProgramMishaps(Design.runsPrograms(scenario) ? engine.mishaps() : List.of());
    this.outages =
        Design.runsPrograms(scenario) ? engine.outages(liveness.quietFromNanos()) : List.of();
  }

  private boolean isSearch() {
    return scenario.faults() != null || scenario.timing().schedule() != null;
  }

  /** Returns the failure of a run in which a program never started. That is no find. */
  @Nullable RunFailure failedStart() {
    if (scenario.faults() != null && outages.stream().anyMatch(Outage::wasCutShort)) {
      return null; // it does not recover, and others may wait for it
    }

    return outages.stream()
        .filter(
            outage ->
                (!outage.hasRun() || outage.wasCutShort()) && (isSearch() || outage.hasFailed()))
        .min(Comparator.comparing(outage -> !outage.hasFailed())) // the others may wait for it
        .map(
            outage ->
                refusal(
                    outage.process().toString(), "The program never starts. " + outage.reason()))
        .orElse(null);
  }

  /** Returns the failure for an error that is still in a program's future, or null. */
  @Nullable RunFailure swallowedError() {
    return mishaps.failure();
  }

  /** Returns the failure of a run in which a cost matched nothing. That is no find either. */
  @Nullable RunFailure unmatchedCost() {
    return costProblems()
        .findFirst()
        .map(problem -> refusal("the system", String.join("\n", Wrapping.ofLines(problem))))
        .orElse(null);
  }

  private Stream<String> costProblems() {
    return costs.stream().filter(one -> one.met() == 0).map(Usage::subject);
  }

  RunFailure refusal(String actor, String message) {
    return new RunFailure(
        RunFailure.Kind.MODEL,
        liveness.endNanos(),
        actor,
        message,
        List.of(),
        new CannotEmulateException(new IllegalStateException(message)));
  }

  /** Without faults to survive, no check asks for recovery. */
  private Stream<String> uncheckedOutages() {
    return outages.stream()
        .filter(outage -> scenario.faults() == null && outage.hasFailed())
        .map(
            outage ->
                "The program on %s is down at the end, or keeps failing. Maybe read its log?"
                    .formatted(outage.process().host()));
  }

  /**
   * Without a demand for progress, or the time for it, a program that stays down is only a doubt.
   */
  private void addRecovery(FaultSpace faults, List<Check> all) {
    outages.stream()
        .filter(Outage::hasRun)
        .forEach(
            outage -> {
              String words = outage.process().host() + " does not come back after the last fault.";
              if (faults.progress() && !liveness.isTooShort()) {
                all.add(
                    Check.violated(
                        Checks.RECOVERY, liveness.endNanos(), words + "\n" + outage.reason()));
              } else {
                usages.add(Usage.doubt(Checks.RECOVERY, words));
              }
            });
  }

  /** The results; a run that was cut short has none but the violation that ended it. */
  Checks checks(
      @Nullable RunFailure failure, boolean isWhole, List<DrawnFault> drawn, SeriesStore series) {
    List<RecordedOperation> history = operations.history();
    if (inspection.activity().hasExceededAtOnce()) {
      usages.add(Usage.of(Usage.Topic.EXCESS, "", "", true));
    }
    return new Checks(
        failure != null ? violatedBy(failure) : isWhole ? ofWholeRun() : List.of(),
        drawn,
        new Checks.Operations(
            count(history, Status.OK),
            count(history, Status.FAILED),
            count(history, Status.UNKNOWN)),
        isWhole && failure == null ? unused(series) : List.of(),
        new Checks.Contents(operations.resultsHash(), bytesHash, invariants.statesHash()),
        Stream.of(
                scenario.faults() == null ? List.<Usage>of() : usages.all(),
                costs,
                mishaps.counts())
            .flatMap(List::stream)
            .toList(),
        inspection.patterns().sightings());
  }

  private List<String> unused(SeriesStore store) {
    Map<String, Long> uses = new TreeMap<>();
    for (MetricInfo metric : MetricVocabulary.metrics(scenario)) {
      if (metric.role() != MetricInfo.Role.SETTING_USES || metric.labels().isEmpty()) {
        continue;
      }
      String label = metric.labels().get(0);
      for (Series one : store.series()) {
        if (one instanceof CounterSeries counter && one.key().name().equals(metric.name())) {
          uses.merge(
              "The %s (%s) applied to nothing: %s is 0. Maybe it is misspelt?"
                  .formatted(label, one.key().label(label), metric.name()),
              counter.totalAt(store.ticks() - 1),
              Long::sum);
        }
      }
    }
    uses.values().removeIf(count -> count > 0);
    return Stream.of(
            unwatchedCalls.stream(),
            uncheckedOutages(),
            mishaps.counts().stream().map(ProgramMishaps::warning),
            Stream.concat(costProblems(), CostUse.warningsOf(costUses)).distinct(),
            uses.keySet().stream())
        .flatMap(warnings -> warnings)
        .toList();
  }

  /** The failure of a run with these results: its first violation, or else the given one. */
  static @Nullable RunFailure failure(Checks checks, @Nullable RunFailure given) {
    return checks.with(Checks.Outcome.VIOLATED).stream()
        .map(
            check ->
                new RunFailure(
                    RunFailure.Kind.VIOLATION,
                    Objects.requireNonNull(check.violation()).toNanos(),
                    given == null ? "the system" : given.actor(),
                    check.reason(),
                    given == null ? List.of() : given.lastEvents(),
                    given == null ? null : given.cause()))
        .min(Comparator.comparingLong(RunFailure::timeNanos))
        .orElse(given);
  }

  private static long count(List<RecordedOperation> history, Status status) {
    return history.stream().filter(one -> one.status() == status).count();
  }

  private List<Check> violatedBy(RunFailure failure) {
    InvariantWatch watch = invariants.violated();
    String name;
    if (failure.kind() == RunFailure.Kind.VIOLATION) {
      name = watch == null ? Checks.ASSERTIONS : watch.invariant().name();
    } else if (failure.kind() == RunFailure.Kind.MODEL
        && failure.cause() != null
        && !CannotEmulateException.caused(failure)
        && (scenario.faults() != null || Design.runsPrograms(scenario))) {
      name = Checks.EXCEPTIONS;
    } else {
      return List.of();
    }
    Check check = Check.violated(name, failure.timeNanos(), failure.message());
    return List.of(watch == null ? check : withVoidStates(watch, check));
  }

  private List<Check> ofWholeRun() {
    List<Check> all = new ArrayList<>();
    invariants.finish(liveness.endNanos());
    inspection.activity().addTo(usages);
    inspection.realCalls().forEach(usages::add);
    operations.history().forEach(this::count);
    invariants.watches().forEach(watch -> all.add(withVoidStates(watch, of(watch))));
    String overflow = operations.overflow();
    List<RecordedOperation> modelled = operations.modelled();
    if (!modelled.isEmpty()) {
      all.add(
          overflow == null ? linearizable(modelled) : Check.unknown(Checks.LINEARIZABLE, overflow));
    }
    Duration limit = scenario.faults() == null ? null : scenario.faults().operationsWithin();
    if (limit != null) {
      all.add(
          overflow == null
              ? new TimeLimit(limit, liveness.endNanos()).of(inspection)
              : Check.unknown(Checks.TIME_LIMIT, overflow));
    }
    if (scenario.faults() != null) {
      addRecovery(scenario.faults(), all);
    }
    if (!operations.isEmpty() && scenario.faults() != null && scenario.faults().progress()) {
      all.add(overflow == null ? progress() : Check.unknown(Checks.PROGRESS, overflow));
    }
    Map<String, Check> worst = new LinkedHashMap<>(); // entries of one model repeat its invariants
    all.forEach(
        check ->
            worst.merge(
                check.name(), check, BinaryOperator.maxBy(Comparator.comparing(Check::outcome))));
    return List.copyOf(worst.values());
  }

  private void count(RecordedOperation one) {
    OperationKind kind = OperationKind.of(one.operation());
    usages.add(Usage.of(Usage.Topic.OPERATION, "", kind.name(), one.status() == Status.OK));
    if (one.status() == Status.FAILED && kind.mayBeRefused()) {
      usages.add(Usage.of(Usage.Topic.REFUSAL, "", kind.name(), true));
    }
  }

  private Check progress() {
    long unfollowed = inspection.activity().unfollowedMessages();
    if (unfollowed > 0 && !inspection.downHosts().isEmpty()) {
      return Check.unknown(
          Checks.PROGRESS,
          "The routes of %d messages were not followed, so the clients of a host that stays down are not known. Maybe fewer hosts?"
              .formatted(unfollowed));
    }
    Check check = liveness.of(operations.history());
    if (check.outcome() == Checks.Outcome.HOLDS) {
      Stalls stalls = new Stalls(liveness, inspection, usages);
      Stalls.Stall stall = stalls.find().orElse(null);
      if (stall != null) {
        operations.stalled(stall.first());
        check = Check.violated(Checks.PROGRESS, stall.deadlineNanos(), stall.words());
      } else {
        check = stalls.undecided().map(why -> Check.unknown(Checks.PROGRESS, why)).orElse(check);
      }
    }
    List<String> unknown =
        usages.of(Usage.Topic.ADDRESS).stream()
            .filter(one -> one.met() == 0)
            .map(Usage::subject)
            .limit(3)
            .toList();
    return check.violation() == null || unknown.isEmpty()
        ? check
        : withLine(
            check,
            "Messages go to %s, where no process ever ran.".formatted(String.join(", ", unknown)));
  }

  private Check of(InvariantWatch watch) {
    String name = watch.invariant().name();
    String overflow = invariants.overflow();
    if (overflow != null) {
      return Check.unknown(name, overflow);
    }
    Check check =
        switch (watch.invariant().mode()) {
          case ALWAYS -> Check.holds(name);
          case SOMETIMES ->
              watch.wasTrue() ? Check.holds(name) : Check.untested(name, "It was never true.");
          case EVENTUALLY -> liveness.of(watch);
          case AT_END -> atEnd(watch);
        };
    check = unlessBlind(watch, check);
    // Faults may have prevented it; a search gives this advice if none of its runs published.
    String advice =
        scenario.faults() == null
            ? " Maybe env.publish(…) is missing? To forbid a state, use world.neverHad."
            : "";
    return check.outcome() == Checks.Outcome.HOLDS && !(watch.hasReadState() && watch.wasTrue())
        ? Check.untested(name, "No process published a state that it reads." + advice)
        : check;
  }

  private Check atEnd(InvariantWatch watch) {
    String name = watch.invariant().name();
    World world = invariants.world(liveness.endNanos());
    Optional<String> unfinished = LastCheck.unfinishedIn(world);
    boolean isFailedLastCheck =
        watch.invariant().condition() instanceof LastCheck.Assertions own && !own.test(world);
    if (unfinished.isPresent() && !isFailedLastCheck) {
      return Check.unknown(name, unfinished.get());
    }
    if (watch.invariant().condition() instanceof ExplainedCondition condition) {
      return condition
          .doubt(world)
          .map(doubt -> Check.unknown(name, doubt))
          .or(() -> condition.gap(world).map(gap -> Check.untested(name, gap)))
          .orElseGet(() -> liveness.atEnd(watch, operations.history(), condition.violation(world)));
    }
    return liveness.atEnd(watch, operations.history(), Optional.empty());
  }

  /** A state that a crash has voided may explain a violation, and casts doubt on a pass. */
  private Check withVoidStates(InvariantWatch watch, Check check) {
    String missed = inspection.voidStates().missedBy(watch).orElse(null);
    if (missed == null || watch.invariant().mode() == Invariant.Mode.SOMETIMES) {
      return check;
    }
    usages.add(Usage.doubt(check.name(), missed));
    return check.violation() == null ? check : withLine(check, missed);
  }

  private static Check withLine(Check check, String line) {
    return new Check(
        check.name(), check.outcome(), check.violation(), check.reason() + "\n" + line);
  }

  /** Takes back the pass of an invariant that could not have failed. */
  private Check unlessBlind(InvariantWatch watch, Check check) {
    Invariant.Mode mode = watch.invariant().mode();
    if (check.outcome() != Checks.Outcome.HOLDS || mode == Invariant.Mode.SOMETIMES) {
      return check;
    }
    BlindSpots spots = invariants.blindSpots(watch, liveness.endNanos());
    if (watch.hasReadState()) {
      spots.addTypesTo(usages);
    }
    List<Address> running = inspection.running();
    Optional<String> overlooked = spots.unseenRepeat(inspection.voidStates());
    if (overlooked.isEmpty() && mode != Invariant.Mode.ALWAYS) {
      overlooked =
          spots
              .silentProcess(running::contains, usages)
              .or(() -> spots.muteReplica(running, usages));
    }
    if (mode == Invariant.Mode.EVENTUALLY) {
      double share = liveness.shareTrue(watch);
      boolean isBrief = share < INSTANTS && watch.openLapse().isPresent();
      usages.add(Usage.of(Usage.Topic.INSTANTS, check.name(), "", isBrief));
      usages.add(Usage.of(Usage.Topic.LASTING, check.name(), "", share > 1 - INSTANTS));
      if (isBrief) {
        usages.add(Usage.doubt(check.name(), "It ends up true only for instants."));
      }
    }
    return spots
        .tautology()
        .map(reason -> Check.untested(check.name(), reason))
        .orElse(overlooked.map(reason -> Check.unknown(check.name(), reason)).orElse(check));
  }

  private static Check linearizable(List<RecordedOperation> history) {
    String name = Checks.LINEARIZABLE;
    if (count(history, Status.OK) == 0) {
      return Check.untested(name, "No operation succeeded.");
    }
    Linearizability.Judgement judgement;
    try {
      judgement = Linearizability.check(history, Linearizability.STEP_LIMIT);
    } catch (IllegalArgumentException misuse) {
      return Check.unknown(name, String.valueOf(misuse.getMessage()));
    }
    return switch (judgement.outcome()) {
      case LINEARIZABLE -> Check.holds(name);
      case VIOLATED -> Check.violated(name, judgement.violationNanos(), judgement.explanation());
      case UNKNOWN -> Check.unknown(name, judgement.explanation());
    };
  }
}
