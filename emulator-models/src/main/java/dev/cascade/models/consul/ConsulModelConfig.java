package dev.cascade.models.consul;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.gossip.GossipConfig;
import dev.cascade.models.gossip.PoolEntry;
import java.util.List;

/** Consul servers, one on each host. */
public record ConsulModelConfig(
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription("Settings of Raft, its storage, and calls to the servers.")
        ConsulConfig server,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription(
            "Settings of the catalog of nodes and services, which the leader maintains.")
        CatalogConfig catalog,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription(
            "Gossip settings of the agent beside each server, and the cores of its host.")
        GossipConfig gossip,
    @JsonPropertyDescription(
            "Members that failed before the run. They are given, not emulated: critical in the catalog, and failed in the tables of the servers and of consul-agent hosts.")
        List<GivenFailed> givenFailed)
    implements PoolEntry {
  /** A bound for the emulator's memory. */
  private static final int FAILED_MOST = 200_000;

  /** Failed members that each have an instance of one service. */
  public record GivenFailed(
      @JsonPropertyDescription("Service of which each has an instance.") String service,
      @JsonPropertyDescription("Number of members; at most 200,000 in all.") int count) {
    public GivenFailed {
      if (count < 1) {
        throw new IllegalArgumentException(
            "The count (" + count + ") must be at least 1. Maybe remove the item?");
      }
    }
  }

  public ConsulModelConfig {
    givenFailed = List.copyOf(givenFailed);

    long count = givenFailed.stream().mapToLong(GivenFailed::count).sum();
    if (count > FAILED_MOST) {
      throw new IllegalArgumentException(
          "The members of givenFailed (%d) must be at most %d.".formatted(count, FAILED_MOST));
    }
    if (count > 0 && !gossip.formed()) {
      throw new IllegalArgumentException(
          "The givenFailed need a pool that existed before the run. Maybe gossip.formed: true?");
    }
  }

  int givenFailedCount() {
    return givenFailed().stream().mapToInt(GivenFailed::count).sum();
  }
}
