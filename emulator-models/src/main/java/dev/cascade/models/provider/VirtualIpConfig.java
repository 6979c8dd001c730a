package dev.cascade.models.provider;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** Virtual addresses, one per replica. */
public record VirtualIpConfig(
    @JsonPropertyDescription("Topology entry to whose hosts the addresses lead at first, in turn.")
        String target) {}
