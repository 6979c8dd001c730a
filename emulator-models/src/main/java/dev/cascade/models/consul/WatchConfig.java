package dev.cascade.models.consul;

import static dev.cascade.scenario.Settings.defaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.random.DurationText;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Programs that watch the catalog through the agent of their host. */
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
            "Time for which a query blocks if nothing changes. The default"
                + " is Spring Cloud Consul's (catalogServicesWatchTimeout); Consul's own is 5m.")
        Duration blockFor,
    @JsonPropertyDescription(
            "Service whose instances and their health the programs watch, as load balancers do. Omit for the list of all services, which a change of health does not wake.")
        @Nullable String service) {

  /** The defaults: nobody watches. */
  public static final WatchConfig DEFAULT = defaults(WatchConfig.class);

  /** Half of the calls that an agent's client can have open. */
  private static final int COUNT_MOST = 500;

  /** With its jitter, a query must end within the 10 minutes that clients and followers wait. */
  private static final Duration BLOCK_MOST = Duration.ofMinutes(9);

  public WatchConfig {
    if (count < 0 || count > COUNT_MOST) {
      throw new IllegalArgumentException(
          "The count (%d) of watchers on a host must be 0 to %d. Maybe more replicas?"
              .formatted(count, COUNT_MOST));
    }
    Durations.requirePositive("pause", pause);
    Durations.requirePositive("blockFor", blockFor);
    if (service != null && blockFor.compareTo(BLOCK_MOST) > 0) {
      throw new IllegalArgumentException(
          "The blockFor (%s) of a service's watchers must be at most 9m. Maybe 5m?"
              .formatted(DurationText.format(blockFor)));
    }
  }
}
