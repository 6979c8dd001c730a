package dev.cascade.models.kubernetes;

import static dev.cascade.scenario.Settings.defaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Rate;
import dev.cascade.node.Ratio;

/**
 * Mechanism and rate limits for evicting pods from lost nodes. The defaults are those of
 * kube-controller-manager, whose flags have the same meaning.
 */
public record Eviction(
    @JsonProperty(defaultValue = "taints")
        @JsonPropertyDescription(
            "Mechanism that evicts the pods of a lost node. The default is"
                + " kube-controller-manager's since Kubernetes 1.13.")
        Mechanism by,
    @JsonProperty(defaultValue = "0.1/s")
        @JsonPropertyDescription(
            "Rate at which lost nodes are evicted in each zone. The default is"
                + " kube-controller-manager's (--node-eviction-rate).")
        Rate rate,
    @JsonProperty(defaultValue = "0.01/s")
        @JsonPropertyDescription(
            "Eviction rate in a large zone that is partly disrupted; a smaller zone then evicts"
                + " none. The default is kube-controller-manager's"
                + " (--secondary-node-eviction-rate).")
        Rate secondaryRate,
    @JsonProperty(defaultValue = "55%")
        @JsonPropertyDescription(
            "Share of unready nodes from which a zone is partly disrupted, if there are more than"
                + " two. The default is kube-controller-manager's (--unhealthy-zone-threshold).")
        Ratio unhealthyZoneThreshold,
    @JsonProperty(defaultValue = "50")
        @JsonPropertyDescription(
            "Number of nodes above which a zone is large. The default is kube-controller-manager's"
                + " (--large-cluster-size-threshold).")
        int largeClusterSizeThreshold) {
  /** Ways to evict the pods of a lost node. */
  public enum Mechanism {
    /** The node gets a NoExecute taint, which its pods tolerate for a while; since 1.13. */
    TAINTS,
    /** The node's pods are deleted; until 1.12. */
    PODS
  }

  /** kube-controller-manager's defaults. */
  public static final Eviction DEFAULT = defaults(Eviction.class);

  /** Nodes evicted each second in a zone. */
  double perSecond(ZoneState state, int zoneSize) {
    if (state != ZoneState.PARTIAL_DISRUPTION) {
      return rate.perSecond();
    }
    return zoneSize > largeClusterSizeThreshold ? secondaryRate.perSecond() : 0;
  }
}
