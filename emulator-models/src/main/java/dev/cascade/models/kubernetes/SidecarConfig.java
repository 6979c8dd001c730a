package dev.cascade.models.kubernetes;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.gossip.GossipConfig;
import dev.cascade.models.shipper.ShipperConfig;
import dev.cascade.node.Ratio;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A container that runs beside a pod's program, and is started before it: an agent of Consul, which
 * joins the pool and registers the pod as soon as it runs, or a shipper of logs or metrics.
 */
public record SidecarConfig(
    @JsonPropertyDescription(
            "Entry of the Consul servers whose pool the agent joins; omit it for a shipper.")
        @Nullable String consul,
    @JsonPropertyDescription("Services that the agent registers.") List<String> services,
    @JsonProperty(defaultValue = "{}") @JsonPropertyDescription("Gossip settings of the agent.")
        GossipConfig gossip,
    @JsonPropertyDescription("Settings of a shipper of logs or metrics; omit them for an agent.")
        @Nullable ShipperConfig shipper,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether the sidecar waits until the program of its pod listens, as with a start script"
                + " that asks for it.")
        boolean waits,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether the agent leaves its pool when its pod ends, instead of falling silent. The pod"
                + " ends 10 s later for it.")
        boolean leaves,
    @JsonProperty(defaultValue = "100%")
        @JsonPropertyDescription(
            "Share of the deployment's pods that have this sidecar: with 10%, every tenth one created.")
        Ratio share) {

  /** Keeps a product that should be whole, such as 100 * 0.29, from being rounded down. */
  private static final double ROUNDING = 1e-9;

  public SidecarConfig {
    services = List.copyOf(services);
    if ((consul == null) == (shipper == null)) {
      throw new IllegalArgumentException(
          "A sidecar is either an agent (consul: ENTRY) or a shipper (shipper: {broker: ENTRY, topic: NAME}).");
    }
    if (leaves && consul == null) {
      throw new IllegalArgumentException(
          "A shipper is in no pool that it could leave. Maybe leave out leaves: true?");
    }
  }

  /** Whether the pod with this number, counted from 1, has the sidecar. */
  boolean isIn(int pod) {
    return (long) (pod * share.value() + ROUNDING) > (long) ((pod - 1) * share.value() + ROUNDING);
  }

  /** Its name in its pod. */
  String name() {
    return shipper == null ? "consul" : shipper.topic() + "-shipper";
  }

  /** The process of a pod's sidecar on its node. */
  String process(String pod) {
    return Kubelet.process(pod) + "." + name();
  }
}
