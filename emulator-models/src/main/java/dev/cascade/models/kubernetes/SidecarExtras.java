package dev.cascade.models.kubernetes;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.sidecar.MeshProxy;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import org.jspecify.annotations.Nullable;

/** The settings that {@link SidecarConfig} has gained since its release. */
record SidecarExtras(
    @Scales(Scaling.UNFIT)
        @JsonPropertyDescription(
            "Makes it the proxy of a service mesh, through which the pod's inbound and outbound requests pass.")
        @Nullable MeshProxy proxy) {}
