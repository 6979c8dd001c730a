package dev.cascade.models.kubernetes;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;

/** How the cluster grows and shrinks. The defaults are those of cluster-autoscaler 0.5. */
@RecordBuilder
public record AutoscalerConfig(
    @JsonPropertyDescription("Scaling group that the autoscaler resizes, an entry of the topology.")
        String group,
    @JsonProperty(defaultValue = "10s")
        @JsonPropertyDescription(
            "Interval at which the autoscaler checks the cluster. The default is that of"
                + " cluster-autoscaler 0.5.")
        Duration interval,
    @JsonProperty(defaultValue = "0")
        @JsonPropertyDescription(
            "Minimum number of nodes in the cluster, all groups together; 0 sets no minimum. It"
                + " holds a cluster at a size for an experiment; cluster-autoscaler has no such"
                + " setting.")
        int nodesMin,
    @Guess("a limit too high to be reached")
        @JsonProperty(defaultValue = "1000")
        @JsonPropertyDescription(
            "Number of nodes beyond which the autoscaler never grows the cluster"
                + " (--max-nodes-total).")
        int nodesMax,
    @JsonProperty(defaultValue = "true")
        @JsonPropertyDescription(
            "Whether the autoscaler gives back nodes that are not needed. The default is that of"
                + " cluster-autoscaler 0.5.")
        boolean scaleDown,
    @JsonProperty(defaultValue = "0.5")
        @JsonPropertyDescription(
            "Share of a node's allocatable cores and memory. A node with less requested of both is"
                + " not needed if its pods fit elsewhere. The default is that of cluster-autoscaler 0.5.")
        double scaleDownThreshold,
    @JsonProperty(defaultValue = "10m")
        @JsonPropertyDescription(
            "Time for which a ready node must be unneeded before it is given back. The default is"
                + " that of cluster-autoscaler 0.5.")
        Duration scaleDownUnneeded,
    @JsonProperty(defaultValue = "20m")
        @JsonPropertyDescription(
            "Time for which an unready node must be unneeded before it is given back. The default"
                + " is that of cluster-autoscaler 0.5 (--scale-down-unready-time).")
        Duration scaleDownUnready,
    @JsonProperty(defaultValue = "10m")
        @JsonPropertyDescription(
            "Time after the cluster grows during which no node is given back. The default is that"
                + " of cluster-autoscaler 0.5.")
        Duration scaleDownAfterAdd,
    @JsonProperty(defaultValue = "15m")
        @JsonPropertyDescription(
            "Time limit for a new machine to join the cluster before it is given back. The default"
                + " is that of cluster-autoscaler 0.5 (--max-node-provision-time).")
        Duration provisionMax) {
  public AutoscalerConfig {
    Durations.requirePositive("interval", interval);
    if (nodesMin > nodesMax) {
      throw new IllegalArgumentException(
          "The nodesMin (" + nodesMin + ") must not exceed the nodesMax (" + nodesMax + ").");
    }
  }

  /** The defaults for a group. */
  public static AutoscalerConfig of(String group) {
    return withDefaults(AutoscalerConfigCopy.builder()).group(group).build();
  }
}
