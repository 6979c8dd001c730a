package dev.cascade.models.coreos;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import java.time.Duration;

/** An application that serves HTTP and announces itself in etcd. */
public record ApplicationConfig(
    @Guess("a small request")
        @JsonProperty(defaultValue = "2ms")
        @JsonPropertyDescription("CPU time of a request.")
        Duration cpu,
    @JsonProperty(defaultValue = "60s")
        @JsonPropertyDescription(
            "Lifetime of the application's key in etcd. The default is that of CoreOS's examples of sidekicks.")
        Duration ttl,
    @JsonProperty(defaultValue = "45s")
        @JsonPropertyDescription(
            "Interval at which the application writes its key. The default is that of CoreOS's examples of sidekicks.")
        Duration announceEvery) {
  public ApplicationConfig {
    Durations.requirePositive("ttl", ttl);
    Durations.requirePositive("announceEvery", announceEvery);
    if (announceEvery.compareTo(ttl) >= 0) {
      throw new IllegalArgumentException(
          "The announceEvery (%s) must be shorter than the ttl (%s)."
              .formatted(announceEvery, ttl));
    }
  }
}
