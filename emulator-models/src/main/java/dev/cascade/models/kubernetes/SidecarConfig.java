package dev.cascade.models.kubernetes;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.cascade.models.consul.ConsulModel;
import dev.cascade.models.gossip.GossipConfig;
import dev.cascade.models.shipper.ShipperConfig;
import dev.cascade.node.MemoryUse;
import dev.cascade.node.Ratio;
import dev.cascade.node.Reference;
import dev.cascade.node.Resources;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A container that runs beside a pod's program, and is started before it: an agent of Consul, which
 * joins the pool and registers the pod as soon as it runs, a shipper of logs or metrics, a mesh's
 * proxy, a real program, or any other program, of which only the resources and the failures matter.
 */
@RecordBuilder
public record SidecarConfig(
    @JsonPropertyDescription(
            "Entry of the Consul servers whose pool the agent joins; omit it for other sidecars.")
        @Nullable String consul,
    @JsonPropertyDescription("Services that the agent registers.") List<String> services,
    @JsonProperty(defaultValue = "{}") @JsonPropertyDescription("Gossip settings of the agent.")
        GossipConfig gossip,
    @JsonPropertyDescription(
            "Settings of a shipper of logs or metrics; omit them for other sidecars.")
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
        Ratio share,
    @JsonPropertyDescription(
            "Name of the container in its pod; required unless it is an agent (consul) or a shipper (TOPIC-shipper).")
        @Nullable String name,
    @JsonPropertyDescription(
            "CPU and memory requests and limits of the container; omit them for none.")
        @Nullable Resources resources,
    @JsonPropertyDescription(
            "Memory that the sidecar uses: a base and a leakPerMinute, and for a proxy also by request; omit it for none.")
        @Nullable MemoryUse memory,
    @JsonUnwrapped SidecarExtras extras) {

  /** Keeps a product that should be whole, such as 100 * 0.29, from being rounded down. */
  private static final double ROUNDING = 1e-9;

  public SidecarConfig {
    services = List.copyOf(services);
    if ((consul != null && shipper != null)
        || (consul == null && shipper == null && name == null)) {
      throw new IllegalArgumentException(
          "A sidecar is either an agent (consul: ENTRY) or a shipper (shipper: {broker: ENTRY, topic: NAME}). Any other sidecar needs a name.");
    }
    if (leaves && consul == null) {
      throw new IllegalArgumentException(
          (shipper == null ? "The sidecar (" + name + ")" : "A shipper")
              + " is in no pool that it could leave. Maybe leave out leaves: true?");
    }
    if (name != null) {
      DeploymentChecks.containerName(name);
    }
    if (extras.proxy() != null && (consul != null || shipper != null || waits)) {
      throw new IllegalArgumentException(
          "A proxy is no agent or shipper, and does not wait for the program. Maybe leave out consul, shipper and waits?");
    }
    if (extras.config() != null && (consul != null || shipper != null || waits || memory != null)) {
      throw new IllegalArgumentException(
          "A sidecar with a real program is no agent or shipper, and has no modelled memory. Maybe leave out consul, shipper, waits and memory?");
    }
    if (memory != null
        && extras.proxy() == null
        && (memory.perRequest().bytes() > 0 || memory.leakPerRequest().bytes() > 0)) {
      throw new IllegalArgumentException(
          "A sidecar serves no requests, so its memory can have no perRequest or leakPerRequest. Maybe a base or a leakPerMinute?");
    }
  }

  /** Whether the pod with this number has the sidecar. */
  boolean isIn(int pod) {
    return Math.floor(pod * share.value() + ROUNDING)
        > Math.floor((pod - 1) * share.value() + ROUNDING);
  }

  /** Its name in its pod. */
  String containerName() {
    if (name != null) {
      return name;
    }
    return shipper == null ? "consul" : shipper.topic() + "-shipper";
  }

  /** The entry that it uses, if any. */
  Optional<Reference> reference() {
    return shipper == null
        ? Optional.ofNullable(consul).map(servers -> Reference.to(servers, ConsulModel.NAME))
        : Optional.of(Reference.to(shipper.broker(), "broker"));
  }
}
