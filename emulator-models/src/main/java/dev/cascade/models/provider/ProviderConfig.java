package dev.cascade.models.provider;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import dev.cascade.node.Ratio;
import dev.cascade.random.DurationDistribution;
import java.time.Duration;

/** A provider's interface for moving virtual addresses. */
public record ProviderConfig(
    @JsonPropertyDescription("Topology entry whose virtual addresses the provider moves.")
        String vips,
    @JsonProperty(defaultValue = "{distribution: uniform, min: 45s, max: 65s}")
        @JsonPropertyDescription(
            "Time that a move takes once it has begun. Hetzner says 40 to 60 s, Hosted Graphite's post-mortem \"around one per minute\"; VRRP needs 3 to 3.6 s (three adverts and a skew).")
        DurationDistribution moveTime,
    @Guess("the time that routes take to converge")
        @JsonProperty(defaultValue = "{distribution: uniform, min: 1s, max: 5s}")
        @JsonPropertyDescription(
            "Time after the change of a route during which its traffic is lost.")
        DurationDistribution swallow,
    @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription(
            "Number of an account's moves that run at once; others wait. The default is usual for such interfaces.")
        int parallel,
    @Guess("more than an account has addresses")
        @JsonProperty(defaultValue = "100")
        @JsonPropertyDescription("Limit of waiting moves. The provider answers more with 429.")
        int queue,
    @JsonProperty(defaultValue = "50")
        @JsonPropertyDescription(
            "Limit of moves that the provider accepts in an hour. The default is about Hetzner's.")
        int quotaPerHour,
    @Guess("a web API on a usual day")
        @JsonProperty(defaultValue = "1%")
        @JsonPropertyDescription("Share of moves that the provider rejects with 503.")
        Ratio errors,
    @Guess("the routers are nearby, in the provider's own network")
        @JsonProperty(defaultValue = "5s")
        @JsonPropertyDescription(
            "Timeout of a router's answer to a change of its route. After it the move fails with 503.")
        Duration routerTimeout) {
  public ProviderConfig {
    Durations.requirePositive("routerTimeout", routerTimeout);
    if (parallel < 1) {
      throw new IllegalArgumentException(
          "The parallel (" + parallel + ") must be at least 1: nothing would be moved.");
    }
    if (queue < 0 || quotaPerHour < 0) {
      throw new IllegalArgumentException(
          "The queue ("
              + queue
              + ") and the quotaPerHour ("
              + quotaPerHour
              + ") cannot be negative.");
    }
  }
}
