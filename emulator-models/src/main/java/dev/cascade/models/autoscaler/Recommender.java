package dev.cascade.models.autoscaler;

import java.time.Duration;
import java.util.List;

/**
 * Recommends a replica count at each sync, applying the formula, stabilization window and bounds.
 */
public final class Recommender {
  private final ReplicaCalculator calculator;
  private final Stabilization stabilization;
  private final int minReplicas;
  private final int maxReplicas;

  /**
   * A recommender.
   *
   * @param target target utilization; 1 is 100%
   * @param tolerance largest deviation of utilization / target from 1 that causes no scaling
   * @param downscaleStabilization how long an earlier, higher recommendation still applies
   */
  public Recommender(
      double target,
      double tolerance,
      Duration downscaleStabilization,
      int minReplicas,
      int maxReplicas) {
    this.calculator = new ReplicaCalculator(target, tolerance);
    this.stabilization = new Stabilization(downscaleStabilization.toNanos());
    this.minReplicas = minReplicas;
    this.maxReplicas = maxReplicas;
  }

  /** Records the initial replica count as the first recommendation, as the HPA does. */
  public void start(long nowNanos, int replicas) {
    stabilization.stable(nowNanos, replicas);
  }

  /**
   * Returns the recommended replica count.
   *
   * @param replicas current replica count, including starting replicas
   * @param measured utilization of each replica that reported
   * @param missing number of running replicas that did not report
   * @param unready number of replicas that are pending or still starting
   */
  public int next(long nowNanos, int replicas, List<Double> measured, int missing, int unready) {
    int wanted = calculator.desired(replicas, measured, missing, unready);
    int stable = stabilization.stable(nowNanos, wanted);
    int most = Math.min(maxReplicas, ReplicaCalculator.limit(replicas));
    return Math.max(minReplicas, Math.min(most, stable));
  }
}
