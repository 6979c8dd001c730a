package dev.cascade.models.call;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.random.DurationDistribution;

/** The cost to a server of a fallback, such as computing a default or reading an old copy. */
public record FallbackCost(
    @Means(Meaning.WORK)
        @Scales(Scaling.COST)
        @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "CPU time of the fallback; it takes longer while others use the cores.")
        DurationDistribution cpu,
    @Means(Meaning.WORK)
        @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription("Additional time of the fallback, without CPU.")
        DurationDistribution hold) {}
