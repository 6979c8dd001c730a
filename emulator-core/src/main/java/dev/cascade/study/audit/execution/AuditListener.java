package dev.cascade.study.audit.execution;

import dev.cascade.study.audit.experiment.Kind;

/** Hears what an audit does, from the thread that runs it. */
public interface AuditListener {
  /** The first run is done, and tells what the others will take. */
  default void onCost(Cost cost) {}

  /** A run has ended; the work is that of all so far, as a {@link Cost} counts it. */
  default void onRun(int runs, double work) {}

  /** A stage begins, after this many runs. */
  default void onStage(String words, int runs) {}

  /** An experiment has exposed a new mechanism, which is not confirmed yet. */
  default void onSuspect(Kind kind, String trigger) {}
}
