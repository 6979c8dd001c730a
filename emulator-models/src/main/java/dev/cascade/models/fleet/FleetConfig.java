package dev.cascade.models.fleet;

import static dev.cascade.scenario.Settings.defaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import dev.cascade.random.DurationText;
import java.time.Duration;

/** Settings of a fleetd, modelled on coreos/fleet. */
public record FleetConfig(
    @JsonProperty(defaultValue = "30s")
        @JsonPropertyDescription(
            "Lifetime of a machine's key in etcd. A heartbeat renews it after half of that, with four attempts within a third of it. The default is fleet's.")
        Duration agentTtl,
    @JsonProperty(defaultValue = "2s")
        @JsonPropertyDescription(
            "Interval at which the engine reconciles the schedule. Its lease lasts five intervals. The default is fleet's.")
        Duration engineInterval,
    @JsonProperty(defaultValue = "5s")
        @JsonPropertyDescription(
            "Interval at which the agent reconciles the units of its machine. The default is fleet's.")
        Duration agentInterval,
    @JsonProperty(defaultValue = "1s")
        @JsonPropertyDescription("Timeout of a request to etcd. The default is fleet's.")
        Duration etcdTimeout,
    @JsonProperty(defaultValue = "1s")
        @JsonPropertyDescription(
            "Delay before the second attempt to register the machine. It doubles with each further attempt. The default is fleet's.")
        Duration registerBackoff,
    @JsonProperty(defaultValue = "60s")
        @JsonPropertyDescription(
            "Longest delay between two attempts to register the machine. The default is fleet's.")
        Duration registerBackoffMax,
    @Guess("an RPC of a Go program")
        @JsonProperty(defaultValue = "100us")
        @JsonPropertyDescription("CPU time of a message.")
        Duration messageCpu,
    @Guess("parsing a unit file; above 500 units fleet needs much CPU")
        @JsonProperty(defaultValue = "50us")
        @JsonPropertyDescription("CPU time that each unit adds when fleetd reads all of them.")
        Duration unitCpu) {
  /** The default settings. */
  public static final FleetConfig DEFAULT = defaults(FleetConfig.class);

  /** Maximum attempts per heartbeat. */
  static final int HEARTBEAT_TRIES = 4;

  public FleetConfig {
    Durations.requirePositive("agentTtl", agentTtl);
    Durations.requirePositive("engineInterval", engineInterval);
    Durations.requirePositive("agentInterval", agentInterval);
    Durations.requirePositive("etcdTimeout", etcdTimeout);
    Durations.requirePositive("registerBackoff", registerBackoff);
    if (registerBackoffMax.compareTo(registerBackoff) < 0) {
      throw new IllegalArgumentException(
          "The registerBackoffMax ("
              + DurationText.format(registerBackoffMax)
              + ") must not be shorter than the registerBackoff ("
              + DurationText.format(registerBackoff)
              + ").");
    }
    if (messageCpu.isNegative() || unitCpu.isNegative()) {
      throw new IllegalArgumentException("The messageCpu and the unitCpu cannot be negative.");
    }
  }

  Duration heartbeatInterval() {
    return agentTtl.dividedBy(2);
  }

  /** Interval between attempts of one heartbeat. */
  Duration heartbeatRetry() {
    return agentTtl.dividedBy(3).dividedBy(HEARTBEAT_TRIES);
  }

  Duration engineLease() {
    return engineInterval.multipliedBy(5);
  }
}
