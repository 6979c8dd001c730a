package dev.cascade.study.audit.finding;

import dev.cascade.study.audit.execution.Effect;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Kind;
import java.util.function.Predicate;

/**
 * The experiments that a change can affect, which are run first.
 *
 * @param isAll whether no others are run, and only new and worse findings are confirmed
 */
public record Focus(Predicate<Experiment> isAffected, boolean isAll) {
  public static final Focus NONE = new Focus(any -> false, false);

  /** Those who need a slow or failing part suffer; how much, only the real load would tell. */
  static boolean isExpected(Effect effect) {
    return effect.kind() == Kind.DIRECT
        && effect.killedCaller() == null
        && effect.experiment().family() == Experiment.Family.WHOLE
        && !effect.experiment().triggers().get(0).action().equals("crash");
  }
}
