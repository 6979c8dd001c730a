package dev.cascade.models.coreos;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.etcd.EtcdConfig;
import dev.cascade.models.fleet.FleetConfig;

/** Settings of etcd and fleet, which join the machines into a cluster. */
public record ClusterConfig(
    @JsonProperty(defaultValue = "3")
        @JsonPropertyDescription("Number of machines that run etcd. They are the first ones.")
        int members,
    @JsonProperty(defaultValue = "{}") @JsonPropertyDescription("Settings of etcd.")
        EtcdConfig etcd,
    @JsonProperty(defaultValue = "{}") @JsonPropertyDescription("systemd unit of etcd.")
        DaemonConfig etcdUnit,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription("Settings of fleet, which runs on every machine.")
        FleetConfig fleet,
    @JsonProperty(defaultValue = "{}") @JsonPropertyDescription("systemd unit of fleet.")
        DaemonConfig fleetUnit,
    @JsonProperty(defaultValue = "true")
        @JsonPropertyDescription(
            "Whether a new fleetd takes over the machine's key from one that died, as fleet does up to 0.12 (server/server.go). In 0.13 it waits until the key expires, so that the machine's units move.")
        boolean takesOverKey) {
  public ClusterConfig {
    if (members < 1) {
      throw new IllegalArgumentException(
          "The members (" + members + ") must be at least 1. Maybe 3?");
    }
  }
}
