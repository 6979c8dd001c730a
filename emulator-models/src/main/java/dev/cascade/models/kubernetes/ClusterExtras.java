package dev.cascade.models.kubernetes;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import org.jspecify.annotations.Nullable;

/** The group of further settings of a {@link ClusterConfig}. */
record ClusterExtras(
    @Scales(Scaling.UNFIT)
        @JsonPropertyDescription(
            "Makes the API server a server with costs and limits, which others can call as ENTRY/apiserver. If absent, it has no costs and cannot be called.")
        @Nullable ApiServerConfig apiServer) {}
