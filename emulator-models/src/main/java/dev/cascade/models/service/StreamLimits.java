package dev.cascade.models.service;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.MemoryUse;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.Size;
import org.jspecify.annotations.Nullable;

/** The cost and the limit of a server's long-lived connections. */
record StreamLimits(
    @JsonProperty(defaultValue = "0B") @JsonPropertyDescription("Memory of each open stream.")
        Size memory,
    @Scales(Scaling.SAME)
        @JsonPropertyDescription(
            "Maximum number of open streams of a server; further handshakes are served, and answered with 503. No limit if absent.")
        @Nullable Integer max) {
  StreamLimits {
    MemoryUse.requirePlausible("memory", memory);
    if (max != null && max < 1) {
      throw new IllegalArgumentException(
          "The max (%d) of streams must be at least 1. Maybe leave it out?".formatted(max));
    }
  }
}
