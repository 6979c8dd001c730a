package dev.cascade.models.kubernetes;

import org.jspecify.annotations.Nullable;

/** A probe's verdict on a pod, which changes only after a threshold of consecutive results. */
final class ProbeState {
  private final ProbeConfig config;
  private @Nullable Boolean passing;
  private boolean last;
  private int inRow;

  /**
   * Creates the state before the first probe.
   *
   * @param passing the initial verdict: true for liveness, false for readiness, null for none
   */
  ProbeState(ProbeConfig config, @Nullable Boolean passing) {
    this.config = config;
    this.passing = passing;
  }

  /**
   * Records a probe result.
   *
   * @return whether the verdict changed
   */
  boolean probed(boolean success) {
    inRow = success == last ? inRow + 1 : 1;
    last = success;
    int threshold = success ? config.successThreshold() : config.failureThreshold();
    if (Boolean.valueOf(success).equals(passing) || inRow < threshold) {
      return false;
    }
    passing = success;
    return true;
  }

  boolean isPassing() {
    return Boolean.TRUE.equals(passing);
  }
}
