package dev.cascade.models.vault;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.consul.LockConfig;
import dev.cascade.models.gossip.GossipConfig;
import dev.cascade.models.gossip.PoolEntry;
import dev.cascade.node.Guess;
import java.time.Duration;

/** Vault servers, one on each host. */
public record VaultConfig(
    @JsonPropertyDescription(
            "Topology entry of the Consul servers that store Vault's keys and its lock.")
        String consul,
    @JsonProperty(defaultValue = "5")
        @JsonPropertyDescription(
            "Number of shares into which the master key is split. The default is Vault's (vault"
                + " operator init).")
        int keyShares,
    @JsonProperty(defaultValue = "3")
        @JsonPropertyDescription(
            "Number of shares that unseal a server, 1 to keyShares. The default is Vault's (vault"
                + " operator init).")
        int keyThreshold,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Starts the run with sealed servers. After a restart a server is always sealed.")
        boolean sealed,
    @JsonProperty(defaultValue = "seal")
        @JsonPropertyDescription(
            "Reaction of a server that has acquired the lock but cannot read its keys or leases:"
                + " seal itself, or retry. The default is Vault's (vault/core.go, later vault/ha.go).")
        OnReloadError onReloadError,
    @JsonProperty(defaultValue = "0")
        @JsonPropertyDescription(
            "Number of leases in storage, which a server reads when it has become active. Tokens created during the run do not add to it.")
        int leases,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription("Lock that makes one of the servers active.")
        LockConfig lock,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription("Timeout and limits of requests to Consul.")
        StorageConfig storage,
    @Guess("a limit too high to be reached")
        @JsonProperty(defaultValue = "10000")
        @JsonPropertyDescription("Limit of open client requests of a server; more are refused.")
        int openRequests,
    @Guess("a token lookup, a policy check and some encryption")
        @JsonProperty(defaultValue = "1ms")
        @JsonPropertyDescription("CPU time of a request.")
        Duration requestCpu,
    @JsonProperty(defaultValue = "{}")
        @JsonPropertyDescription(
            "Gossip settings of the Consul agent beside each server, and the cores of its host.")
        GossipConfig gossip)
    implements PoolEntry {
  /** A server's reaction when it holds the lock but cannot read its keys or leases. */
  public enum OnReloadError {
    /**
     * It seals itself, as wrong keys look the same to it. Releases after 2018 do so, too, except
     * when the read was cancelled because the lock was lost.
     */
    SEAL,
    /** It gives the lock back and tries again, as hashicorp/vault's pull request 19459 proposes. */
    RETRY
  }

  public VaultConfig {
    if (keyThreshold < 1 || keyThreshold > keyShares) {
      throw new IllegalArgumentException(
          "The keyThreshold ("
              + keyThreshold
              + ") must be 1 to the keyShares ("
              + keyShares
              + "). Maybe 3 of 5?");
    }
    if (leases < 0) {
      throw new IllegalArgumentException(
          "The leases (" + leases + ") cannot be negative. Maybe 2000?");
    }
    if (openRequests < 1) {
      throw new IllegalArgumentException(
          "The openRequests (" + openRequests + ") must be at least 1. Maybe 10000?");
    }
    if (requestCpu.isNegative()) {
      throw new IllegalArgumentException("The requestCpu cannot be negative. Maybe 1ms?");
    }
  }
}
