package dev.cascade.models.broker;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** Further settings of {@link ProducerConfig}. */
record ProducerExtras(
    @JsonProperty(defaultValue = "true")
        @JsonPropertyDescription(
            "Makes a leader write a batch only once, however often it is sent. Needs acks all and a"
                + " maxInFlight of at most 5. The default is that of Kafka's enable.idempotence.")
        boolean idempotence) {}
