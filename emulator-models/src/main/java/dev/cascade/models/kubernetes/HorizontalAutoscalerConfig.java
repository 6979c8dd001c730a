package dev.cascade.models.kubernetes;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.IntOrPercent;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Ratio;
import java.time.Duration;

/** A HorizontalPodAutoscaler of a deployment; defaults are those of Kubernetes. */
public record HorizontalAutoscalerConfig(
    @Means(Meaning.AUTOSCALING)
        @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription("Minimum number of pods, at least 1. The default is Kubernetes'.")
        int minReplicas,
    @Means(Meaning.AUTOSCALING) @JsonPropertyDescription("Maximum number of pods.") int maxReplicas,
    @Means(Meaning.AUTOSCALING)
        @JsonProperty("averageUtilization")
        @JsonPropertyDescription(
            "Target for the average CPU use of the pods, relative to the cores that they request:"
                + " 70, 70% or 0.7. It may exceed 100%.")
        IntOrPercent targetUtilization,
    @JsonProperty(defaultValue = "15s")
        @JsonPropertyDescription(
            "Interval between scaling decisions. The default is Kubernetes'"
                + " (--horizontal-pod-autoscaler-sync-period).")
        Duration syncPeriod,
    @JsonProperty(defaultValue = "10%")
        @JsonPropertyDescription(
            "Relative deviation from the target up to which the number of pods stays the same. The"
                + " default is Kubernetes' (--horizontal-pod-autoscaler-tolerance).")
        Ratio tolerance,
    @JsonProperty(defaultValue = "300s")
        @JsonPropertyDescription(
            "Time window whose highest recommended number of pods applies, which delays removals."
                + " The default is Kubernetes'"
                + " (--horizontal-pod-autoscaler-downscale-stabilization).")
        Duration downscaleStabilization) {
  public HorizontalAutoscalerConfig {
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
    if (targetUtilization.value() <= 0) {
      throw new IllegalArgumentException(
          "The averageUtilization (" + targetUtilization + ") must be more than 0. Maybe 50%?");
    }
  }
}
