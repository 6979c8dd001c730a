package dev.cascade.models.vault;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import java.time.Duration;

/** Vault's requests to Consul. */
public record StorageConfig(
    @Guess("the keep-alive of an agent's connection to its server")
        @JsonProperty(defaultValue = "30s")
        @JsonPropertyDescription(
            "Timeout of each request to Consul. Vault 0.11 has none (physical/consul/consul.go).")
        Duration timeout,
    @JsonProperty(defaultValue = "128")
        @JsonPropertyDescription(
            "Limit of parallel requests for keys; more wait. The default is Vault's"
                + " (DefaultParallelOperations, physical/physical.go; option max_parallel).")
        int parallel,
    @Guess("a limit too high to be reached")
        @JsonProperty(defaultValue = "10000")
        @JsonPropertyDescription("Capacity of the queue of requests that wait; more fail at once.")
        int waiting) {
  public StorageConfig {
    Durations.requirePositive("timeout", timeout);
    if (parallel < 1) {
      throw new IllegalArgumentException(
          "The parallel requests (" + parallel + ") must be at least 1. Maybe 128?");
    }
    if (waiting < 0) {
      throw new IllegalArgumentException(
          "The waiting requests (" + waiting + ") cannot be negative. Maybe 10000?");
    }
  }
}
