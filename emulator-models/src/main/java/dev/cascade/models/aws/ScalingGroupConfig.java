package dev.cascade.models.aws;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.kubernetes.NodeConfig;
import dev.cascade.models.kubernetes.NodePool;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An Auto Scaling group whose instances are nodes of a Kubernetes cluster. The entry's replicas are
 * its initial size.
 */
@RecordBuilder
public record ScalingGroupConfig(
    @JsonPropertyDescription("Minimum number of instances.") int min,
    @JsonPropertyDescription("Maximum number of instances.") int max,
    @JsonPropertyDescription("Cluster that the instances join, an entry of the topology.")
        String cluster,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription("Settings of the instances, which are nodes of the cluster.")
        NodeConfig node,
    @JsonPropertyDescription(
            "Load balancers that register every instance in all their target groups (AWS: Attach an"
                + " Elastic Load Balancing load balancer to your Auto Scaling group).")
        List<String> loadBalancers,
    @Guess("with 30 s of registration, the total is within the 2 to 4 minutes that AWS takes")
        @JsonProperty(defaultValue = "150s")
        @JsonPropertyDescription("Time from the decision until a new instance has booted.")
        Duration launchTime,
    @JsonProperty(defaultValue = "300s")
        @JsonPropertyDescription(
            "Time between an instance's deregistration and its end. The default is AWS's.")
        Duration deregistrationDelay,
    @JsonProperty(defaultValue = "true")
        @JsonPropertyDescription(
            "Whether the group replaces instances that fail EC2's status checks. The default is"
                + " AWS's (process ReplaceUnhealthy).")
        boolean replaceUnhealthy,
    @JsonProperty(defaultValue = "60s")
        @JsonPropertyDescription(
            "Interval between EC2's status checks. The default is that of AWS's metric"
                + " StatusCheckFailed.")
        Duration statusCheckInterval,
    @Guess("AWS names no number")
        @JsonProperty(defaultValue = "2")
        @JsonPropertyDescription(
            "Number of consecutive failed status checks after which an instance is replaced.")
        int statusCheckFailures,
    @Guess("no source")
        @JsonProperty(defaultValue = "10s")
        @JsonPropertyDescription(
            "Wait before a failed registration is repeated, and timeout of registrations and status"
                + " checks.")
        Duration retry,
    @JsonPropertyDescription(
            "Time after which an instance is replaced that the cluster has not shown as a ready node; GKE's auto-repair takes about 10m. Never if absent.")
        @Nullable Duration autoRepair)
    implements NodePool {
  public ScalingGroupConfig {
    Durations.requirePositive("retry", retry);
    if (autoRepair != null) {
      Durations.requirePositive("autoRepair", autoRepair);
    }
    Durations.requirePositive("statusCheckInterval", statusCheckInterval);
    if (statusCheckFailures < 1) {
      throw new IllegalArgumentException(
          "The statusCheckFailures (" + statusCheckFailures + ") must be at least 1.");
    }
    loadBalancers = List.copyOf(loadBalancers);
    if (min < 0 || min > max) {
      throw new IllegalArgumentException(
          "The min (" + min + ") must lie between 0 and the max (" + max + ").");
    }
  }

  /** The defaults. */
  public static ScalingGroupConfig of(
      int min, int max, String cluster, NodeConfig node, List<String> loadBalancers) {
    return withDefaults(ScalingGroupConfigCopy.builder())
        .min(min)
        .max(max)
        .cluster(cluster)
        .node(node)
        .loadBalancers(loadBalancers)
        .build();
  }
}
