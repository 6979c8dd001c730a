package dev.cascade.study.audit.remedy;

import dev.cascade.run.Emulation;
import dev.cascade.run.batch.Runner;
import dev.cascade.study.audit.execution.BaselineCheck;
import dev.cascade.study.audit.execution.Effect;
import dev.cascade.study.audit.execution.ExperimentRunner;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.experiment.Trigger;
import dev.cascade.study.audit.finding.ConfirmedOutage;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.study.audit.result.Remedy;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * Runs the trigger of a remedy on another version of the audited system, such as one that was
 * imported from patched files. A check takes at most four runs.
 */
public final class RemedyCheck {
  /** What a check shows. */
  public enum Result {
    /** The audited system has the finding with this trigger, and the other one has not. */
    GONE,
    STAYS,
    /** The other system fails more, or is far slower, without any fault. */
    HARMS,
    UNDECIDED
  }

  private final AuditedSystem audited;
  private final ExperimentRunner experiments;

  /** Prepares checks with the system's own seed. */
  public RemedyCheck(Emulation system, Runner runner) {
    this.audited = AuditedSystem.of(system);
    this.experiments =
        new ExperimentRunner(
            runner,
            Timetable.of(audited),
            audited.scenario().timing().seed(),
            Integer.MAX_VALUE,
            Long.MAX_VALUE);
  }

  /** Checks whether a changed system still has a finding. */
  public Result of(Finding finding, Remedy remedy, Emulation changed) {
    AuditedSystem subject = AuditedSystem.of(changed);
    Experiment experiment = experiment(remedy.faults());
    ExperimentRunner.Trial control =
        new ExperimentRunner.Trial(audited, experiment, experiments.seed);
    ExperimentRunner.Trial trial =
        new ExperimentRunner.Trial(subject, experiment, experiments.seed);
    List<ExperimentRunner.Trial> both = List.of(control, trial);
    var effects =
        ConfirmedOutage.includesStart(finding.kind(), finding.chain())
            ? experiments.effects(both)
            : experiments.glances(both);
    Effect before = effects.get(control);
    Effect after = effects.get(trial);
    if (before == null
        || after == null
        || !before.isValid()
        || !after.isValid()
        || RemedySearch.harm(finding.kind(), before, before) == 0) {
      return Result.UNDECIDED;
    }
    if (BaselineCheck.isUnhealthier(
        Objects.requireNonNull(experiments.usual(subject, experiments.seed)),
        Objects.requireNonNull(experiments.usual(audited, experiments.seed)))) {
      return Result.HARMS;
    }
    return RemedySearch.harm(finding.kind(), after, before) == 0 ? Result.GONE : Result.STAYS;
  }

  /** The triggers, judged as the experiment is that has their actions and targets. */
  private Experiment experiment(List<Trigger> triggers) {
    return audited.experiments().all.stream()
        .filter(one -> aims(one.triggers()).equals(aims(triggers)))
        .min(Comparator.comparing(one -> !settings(one.triggers()).equals(settings(triggers))))
        .map(one -> new Experiment(one.family(), one.parts(), triggers))
        .orElseGet(
            () -> {
              List<String> parts = triggers.stream().map(Trigger::target).distinct().toList();
              return new Experiment(
                  Experiment.Family.BETWEEN_LIMITS,
                  audited.outline.parts.keySet().containsAll(parts) ? parts : List.of(),
                  triggers);
            });
  }

  private static List<String> aims(List<Trigger> triggers) {
    return triggers.stream()
        .map(
            one ->
                one.sort()
                    + " "
                    + one.target()
                    + " "
                    + one.replicas()
                    + " "
                    + one.settings().keySet())
        .toList();
  }

  private static List<String> settings(List<Trigger> triggers) {
    return triggers.stream().map(one -> one.settings().toString()).toList();
  }
}
