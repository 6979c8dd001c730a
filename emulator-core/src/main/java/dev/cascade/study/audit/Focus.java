package dev.cascade.study.audit;

import java.util.function.Predicate;

/**
 * The experiments that a change can affect, which are run first.
 *
 * @param isAll whether no others are run, and only new and worse findings are confirmed
 */
record Focus(Predicate<Disturbance> isAffected, boolean isAll) {
  static final Focus NONE = new Focus(any -> false, false);

  /** Those who need a slow or failing part suffer; how much, only the real load would tell. */
  static boolean isExpected(Effect effect) {
    return effect.kind() == Kind.DIRECT
        && effect.killedCaller() == null
        && effect.disturbance().family() == Disturbance.Family.WHOLE
        && !effect.disturbance().triggers().get(0).action().equals("crash");
  }
}
