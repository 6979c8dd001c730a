package dev.cascade.models.consul;

import static dev.cascade.scenario.Settings.defaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import java.time.Duration;

/** Programs that watch the list of all services through the agent of their host. */
public record WatchConfig(
    @JsonProperty(defaultValue = "0")
        @JsonPropertyDescription("Number of such programs on each host, 0 to 500.")
        int count,
    @JsonProperty(defaultValue = "1s")
        @JsonPropertyDescription(
            "Pause between an answer and the next query. The default is Spring Cloud Consul's"
                + " (catalogServicesWatchDelay).")
        Duration pause,
    @JsonProperty(defaultValue = "2s")
        @JsonPropertyDescription(
            "Time for which a query blocks if no instance was registered or removed. The default"
                + " is Spring Cloud Consul's (catalogServicesWatchTimeout).")
        Duration blockFor) {

  /** The defaults: nobody watches. */
  public static final WatchConfig DEFAULT = defaults(WatchConfig.class);

  /** Half of the calls that an agent's client can have open. */
  private static final int COUNT_MOST = 500;

  public WatchConfig {
    if (count < 0 || count > COUNT_MOST) {
      throw new IllegalArgumentException(
          "The count (%d) of watchers on a host must be 0 to %d. Maybe more replicas?"
              .formatted(count, COUNT_MOST));
    }
    Durations.requirePositive("pause", pause);
    Durations.requirePositive("blockFor", blockFor);
  }
}
