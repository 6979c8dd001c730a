package dev.cascade.models.call;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.random.DurationDistribution;

/** The cost to a server of a fallback, such as computing a default or reading an old copy. */
public record FallbackCost(
    @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "CPU time of the fallback; it takes longer while others use the cores.")
        DurationDistribution cpu,
    @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription("Additional time of the fallback, without CPU.")
        DurationDistribution hold) {}
