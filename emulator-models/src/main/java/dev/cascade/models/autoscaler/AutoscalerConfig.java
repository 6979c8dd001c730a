package dev.cascade.models.autoscaler;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import dev.cascade.node.IntOrPercent;
import dev.cascade.node.Ratio;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;

/**
 * Autoscaler settings for one service. Names, defaults and rules follow Kubernetes'
 * HorizontalPodAutoscaler unless noted.
 */
@RecordBuilder
public record AutoscalerConfig(
    @JsonPropertyDescription(
            "Service, worker, consumer, cache, pooler or balancer to scale, starting from its own replicas. It can"
                + " have only one autoscaler.")
        String target,
    @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription(
            "Minimum number of replicas, at least 1. The default is Kubernetes'.")
        int minReplicas,
    @JsonPropertyDescription("Maximum number of replicas.") int maxReplicas,
    @JsonProperty(defaultValue = "cpu")
        @JsonPropertyDescription(
            "Metric that the autoscaler keeps near the averageUtilization: CPU time of the host's"
                + " cores (cpu), or busy threads (threads). With style: async, threads counts"
                + " requests under way.")
        ScalingMetric metric,
    @JsonProperty("averageUtilization")
        @JsonPropertyDescription(
            "Target for the metric, averaged over all replicas: 70, 70% or 0.7; at most 100%."
                + " Kubernetes' default was 80% (targetCPUUtilizationPercentage).")
        IntOrPercent targetUtilization,
    @JsonProperty(defaultValue = "15s")
        @JsonPropertyDescription(
            "Interval between scaling decisions. The default is Kubernetes'"
                + " (--horizontal-pod-autoscaler-sync-period).")
        Duration syncPeriod,
    @JsonProperty(defaultValue = "10%")
        @JsonPropertyDescription(
            "Relative deviation from the target up to which the number of replicas stays the same."
                + " The default is Kubernetes' (--horizontal-pod-autoscaler-tolerance).")
        Ratio tolerance,
    @JsonProperty(defaultValue = "300s")
        @JsonPropertyDescription(
            "Time window whose highest recommended number of replicas applies, which delays"
                + " removals. The default is Kubernetes'"
                + " (--horizontal-pod-autoscaler-downscale-stabilization).")
        Duration downscaleStabilization,
    @Guess("image pulls, JIT and cache warm-up can stretch it to minutes")
        @JsonProperty(defaultValue = "30s")
        @JsonPropertyDescription(
            "Time from the decision until a new replica serves: scheduling, image and start of the"
                + " program.")
        Duration startTime,
    @JsonProperty(defaultValue = "30s")
        @JsonPropertyDescription(
            "Time for which a removed replica, no longer in discovery, serves its remaining"
                + " requests. The default is Kubernetes'.")
        Duration terminationGracePeriod,
    @JsonProperty(defaultValue = "50s")
        @JsonPropertyDescription(
            "Time without an answer from a replica's host after which the replica leaves discovery."
                + " The default is Kubernetes' since 1.32 (--node-monitor-grace-period).")
        Duration unreachableAfter,
    @JsonProperty(defaultValue = "300s")
        @JsonPropertyDescription(
            "Time out of discovery after which another replica replaces a lost one. The default is"
                + " Kubernetes' (--default-unreachable-toleration-seconds).")
        Duration replaceAfter) {
  public AutoscalerConfig {
    Durations.requirePositive("syncPeriod", syncPeriod);
    if (minReplicas < 1 || maxReplicas < minReplicas) {
      throw new IllegalArgumentException(
          "The minReplicas ("
              + minReplicas
              + ") must be at least 1, and the maxReplicas ("
              + maxReplicas
              + ") no smaller.");
    }
    targetUtilization = targetUtilization.asPercentage();
    targetUtilization.requireAtMostAll("averageUtilization");
    if (targetUtilization.value() <= 0) {
      throw new IllegalArgumentException(
          "The averageUtilization (" + targetUtilization + ") must be more than 0. Maybe 50%?");
    }
    if (downscaleStabilization.isNegative()
        || startTime.isNegative()
        || terminationGracePeriod.isNegative()) {
      throw new IllegalArgumentException(
          "The downscaleStabilization (%s), startTime (%s) and terminationGracePeriod (%s) cannot be negative."
              .formatted(downscaleStabilization, startTime, terminationGracePeriod));
    }
    if (unreachableAfter.isNegative() || replaceAfter.isNegative()) {
      throw new IllegalArgumentException(
          "The unreachableAfter (%s) and replaceAfter (%s) cannot be negative."
              .formatted(unreachableAfter, replaceAfter));
    }
  }

  /** Kubernetes' defaults. */
  public static AutoscalerConfig of(
      String target, int min, int max, ScalingMetric metric, double utilization) {
    return withDefaults(AutoscalerConfigCopy.builder())
        .target(target)
        .minReplicas(min)
        .maxReplicas(max)
        .metric(metric)
        .targetUtilization(IntOrPercent.of(new Ratio(utilization)))
        .build();
  }
}
