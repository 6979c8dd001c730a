package dev.cascade.models.call;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.random.DurationDistribution;

/** The caller's own work between two calls, such as parsing an answer. */
public record Work(
    @Means(Meaning.WORK)
        @Scales(Scaling.COST)
        @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription("CPU time; it takes longer while others use the cores.")
        DurationDistribution cpu,
    @Means(Meaning.WORK)
        @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription("Additional time, without CPU.")
        DurationDistribution hold) {}
