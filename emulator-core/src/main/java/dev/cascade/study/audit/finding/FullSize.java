package dev.cascade.study.audit.finding;

import dev.cascade.study.audit.execution.BaselineCheck;
import dev.cascade.study.audit.execution.Effect;
import dev.cascade.study.audit.execution.ExperimentRunner;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.system.Part;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Repeats on the true system what was found on a smaller one. */
public final class FullSize {
  /** The first findings are always repeated; further ones while all have fewer events than this. */
  public static final int FIRST = 3;

  private static final double MAX_EVENTS = 20e6;

  public static final String STAGE = "findings at full size";

  private final ExperimentRunner runner;
  private final @Nullable BaselineCheck baseline;

  /** Prepares the checks; with a baseline, a finding must also be worse than there. */
  public FullSize(ExperimentRunner runner, @Nullable BaselineCheck baseline) {
    this.runner = runner;
    this.baseline = baseline;
  }

  /** The number of findings to repeat, in a system whose run has this many events. */
  public static int findings(double events) {
    return (int) Math.max(FIRST, MAX_EVENTS / events);
  }

  /** Whether a suspect may get so many runs of a system whose run has this many events. */
  static boolean affords(int runs, long events) {
    return runs * events <= MAX_EVENTS;
  }

  /**
   * Repeats at full size the cascades that may hide a direct finding. A thinned pool fills by
   * chance more often, so bystanders that suffer for under half of a fault may be spared in the
   * true system.
   */
  public List<Effect> rechecked(List<Effect> effects, AuditedSystem subject) {
    OutageSearch search = new OutageSearch(runner, subject);
    List<OutageSearch.Mechanism> direct =
        effects.stream().filter(one -> one.kind() == Kind.DIRECT).map(search::mechanism).toList();
    List<ExperimentRunner.Trial> trials =
        effects.stream()
            .filter(one -> one.kind() == Kind.SPREADS && isPartial(one))
            .filter(one -> runner.reduced(subject, one.experiment()).factor() > 1)
            .filter(one -> !direct.contains(search.mechanism(one, Kind.DIRECT)))
            .map(one -> trial(subject, one))
            .toList();
    if (!affords(trials.size() * (1 + ExperimentRunner.FURTHER_SEEDS), runner.events(subject))) {
      return effects;
    }
    Map<ExperimentRunner.Trial, Effect> real = runner.effects(trials);
    real.values().removeIf(one -> !one.isValid() || one.kind() != Kind.DIRECT);
    return effects.stream().map(one -> real.getOrDefault(trial(subject, one), one)).toList();
  }

  private static boolean isPartial(Effect cascade) {
    return cascade.harmsAs(Kind.SPREADS).stream()
        .allMatch(harm -> 2 * harm.lostSeconds() < Timetable.FAULT);
  }

  /** Runs the smallest triggers side by side. */
  public void prepare(Map<ConfirmedOutage, AuditedSystem> outages) {
    runner.effects(
        outages.entrySet().stream()
            .map(one -> trial(one.getValue(), one.getKey().smallest()))
            .toList());
  }

  private ExperimentRunner.Trial trial(AuditedSystem subject, Effect effect) {
    return new ExperimentRunner.Trial(subject, effect.experiment(), runner.seed).atFullSize();
  }

  /**
   * Confirms a loop without its smallest and strongest triggers, which may start it only on a
   * smaller system.
   *
   * @return null if no other trigger is confirmed
   */
  public @Nullable ConfirmedOutage withOtherTrigger(ConfirmedOutage loop, AuditedSystem subject) {
    List<Effect> others =
        loop.members().stream()
            .filter(one -> !one.equals(loop.strongest()))
            .filter(one -> !isSameFault(one.experiment(), loop.smallest().experiment()))
            .toList();
    Part part = loop.part();
    OutageSearch.Mechanism same =
        new OutageSearch.Mechanism(loop.kind(), part == null ? null : part.name(), "");
    return others.isEmpty() ? null : new OutageSearch(runner, subject).confirm(same, others);
  }

  private static boolean isSameFault(Experiment one, Experiment other) {
    return one.parts().equals(other.parts())
        && one.triggers().get(0).sort().equals(other.triggers().get(0).sort());
  }

  /**
   * The mechanism as a run at full size shows it, which may be a milder one.
   *
   * @return the same if the budget is spent; null if its triggers do no such harm there
   */
  public @Nullable ConfirmedOutage repeat(
      ConfirmedOutage outage, AuditedSystem subject, boolean isChange) {
    OutageSearch outageSearch = new OutageSearch(runner, subject);
    Effect milder = null;
    for (Effect reduced : Stream.of(outage.smallest(), outage.strongest()).distinct().toList()) {
      ExperimentRunner.Trial trial = trial(subject, reduced);
      Effect effect = runner.effects(List.of(trial)).get(trial);
      if (effect == null || !effect.isValid()) {
        return outage;
      }
      Optional<Boolean> compared =
          isChange && baseline != null ? baseline.isWorseAtFullSize(effect) : Optional.of(true);
      if (compared.isEmpty()) {
        return outage;
      }
      boolean isWorse = compared.get();
      if (isWorse && OutageSearch.repeats(reduced, effect, outage.kind())) {
        return outageSearch
            .outage(outage.kind(), outage.part(), outage.members(), effect, outage.seeds())
            .withRecoveries(outage.recoveries());
      }
      milder = isWorse && effect.kind() != null ? effect : milder;
    }
    if (milder == null) {
      return null;
    }
    OutageSearch.Mechanism mechanism = outageSearch.mechanism(milder);
    return outageSearch.outage(
        mechanism.kind(), outageSearch.part(mechanism), List.of(milder), milder, outage.seeds());
  }
}
