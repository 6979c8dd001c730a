package dev.cascade.models.consul;

import static dev.cascade.scenario.Settings.defaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.random.DurationText;
import java.time.Duration;

/** How servers keep the catalog. */
public record CatalogConfig(
    @JsonProperty(defaultValue = "10us")
        @JsonPropertyDescription(
            "CPU time for each node or service that a query returns, a write changes or a reconciliation pass compares. The default is of the order measured with Consul 1.7.3: 3 to 12 us in lists.")
        Duration entryCpu,
    @JsonProperty(defaultValue = "60s")
        @JsonPropertyDescription(
            "Interval between the starts of two reconciliation passes over all members. The"
                + " default is Consul 1.2.3's (agent/consul/config.go).")
        Duration reconcileInterval,
    @JsonProperty(defaultValue = "256")
        @JsonPropertyDescription(
            "Capacity of the leader's queue of member events; more are dropped. The default is"
                + " Consul 1.2.3's (agent/consul/server.go); earlier versions had 32.")
        int reconcileQueue,
    @JsonProperty(defaultValue = "2500ns")
        @JsonPropertyDescription(
            "CPU time for each instance, dead or alive, that the list of all services is collected from; a watcher of one service pays it three times for each of its instances. The default was measured with Consul 1.7.3 and 41,000 instances.")
        Duration scanCpu,
    @JsonProperty(defaultValue = "2048")
        @JsonPropertyDescription(
            "Limit of the entries that a blocking query watches, three for each instance. Beyond it, a change of any node wakes the query. The default is Consul 1.2.2's (agent/consul/state/state_store.go).")
        int watchLimit) {

  /** The defaults. */
  public static final CatalogConfig DEFAULT = defaults(CatalogConfig.class);

  public CatalogConfig {
    Durations.requirePositive("reconcileInterval", reconcileInterval);
    if (entryCpu.isNegative()) {
      throw new IllegalArgumentException(
          "The entryCpu (" + DurationText.format(entryCpu) + ") cannot be negative. Maybe 10us?");
    }
    if (reconcileQueue < 1) {
      throw new IllegalArgumentException(
          "The reconcileQueue (" + reconcileQueue + ") must be at least 1. Maybe 256?");
    }
    if (watchLimit < 1) {
      throw new IllegalArgumentException(
          "The watchLimit (" + watchLimit + ") must be at least 1. Maybe 2048?");
    }
    if (scanCpu.isNegative()) {
      throw new IllegalArgumentException(
          "The scanCpu (" + DurationText.format(scanCpu) + ") cannot be negative. Maybe 2500ns?");
    }
  }
}
