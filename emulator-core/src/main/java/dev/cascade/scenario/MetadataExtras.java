package dev.cascade.scenario;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The keys that {@link Metadata} gained after its release. */
record MetadataExtras(
    @JsonPropertyDescription("The limits of an import, which audit respects.")
        @Nullable Provenance imported) {}
