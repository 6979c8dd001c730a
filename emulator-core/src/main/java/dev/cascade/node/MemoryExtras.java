package dev.cascade.node;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The settings that {@link MemoryUse} gained after its release. */
record MemoryExtras(
    @Scales(Scaling.UNFIT)
        @JsonPropertyDescription(
            "Heap with a garbage collector, whose pauses grow as it fills (docs/reference/scenario/levels.md); none if absent.")
        @Nullable Heap heap) {}
