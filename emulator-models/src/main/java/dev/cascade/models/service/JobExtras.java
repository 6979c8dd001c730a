package dev.cascade.models.service;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/** Further settings of a job. */
@RecordBuilder
record JobExtras(
    @JsonPropertyDescription(
            "Path that each run then asks of its own server, so that it has the costs and calls of that endpoint; none if absent.")
        @Nullable String path) {}
