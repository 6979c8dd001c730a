package dev.cascade.models.database;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.random.DurationText;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Synchronous replication: a write is answered after replicas have acknowledged it. */
public record SynchronousConfig(
    @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription(
            "Number of replicas that must acknowledge each write. The default is synchronous_node_count of Patroni 4 and rpl_semi_sync_source_wait_for_replica_count of MySQL 8.4.")
        int replicas,
    @JsonProperty(defaultValue = "received")
        @JsonPropertyDescription(
            "Step after which a replica acknowledges a write: received (it is in the replica's"
                + " log) or applied (its queries see it). These are synchronous_commit = on, the"
                + " default of PostgreSQL 17, and remote_apply.")
        WaitFor waitFor,
    @JsonPropertyDescription(
            "Timeout after which replication is asynchronous until enough replicas catch up; rpl_semi_sync_source_timeout of MySQL 8.4 is 10 s. If absent, writes wait forever, as in PostgreSQL; with failover, until the primary has chosen other standbys.")
        @Nullable Duration timeout,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether a primary without any standby lets writes wait, instead of answering them alone: synchronous_mode_strict of Patroni 4. It requires failover.")
        boolean strict,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether all replicas are standbys, and the first to acknowledge count: synchronous_mode: quorum of Patroni 4. It requires failover, without which that is always so.")
        boolean quorum) {
  /** The step after which a replica acknowledges a write. */
  public enum WaitFor {
    /** The write is in the replica's log: {@code synchronous_commit = on}. */
    RECEIVED,
    /** Queries on the replica see the write: {@code synchronous_commit = remote_apply}. */
    APPLIED
  }

  public SynchronousConfig {
    if (replicas < 1) {
      throw new IllegalArgumentException(
          "The replicas ("
              + replicas
              + ") that acknowledge a write must be at least 1. Maybe leave synchronous out?");
    }
    if (timeout != null) {
      Durations.requirePositive("timeout", timeout);
      if (strict || quorum) {
        throw new IllegalArgumentException(
            "With a timeout (%s) the primary chooses no standbys, so that strict and quorum have no effect. Maybe leave the timeout out?"
                .formatted(DurationText.format(timeout)));
      }
    }
  }
}
