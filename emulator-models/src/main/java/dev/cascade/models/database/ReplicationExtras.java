package dev.cascade.models.database;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.recovery.StateConfig;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import org.jspecify.annotations.Nullable;

/** The settings that {@link ReplicationConfig} gained after its release. */
record ReplicationExtras(
    @Scales(Scaling.UNFIT) @JsonPropertyDescription(StateConfig.DESCRIPTION)
        @Nullable StateConfig state) {}
