package dev.cascade.models.database;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.recovery.StateConfig;
import dev.cascade.node.Guess;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.Size;
import org.jspecify.annotations.Nullable;

/**
 * Replication by a log: each replica fetches the primary's changes in their order, keeps them on
 * its disk, and applies them later.
 */
public record ReplicationConfig(
    @JsonPropertyDescription(
            "Synchronous replication, which makes writes wait for replicas. If absent, replication is asynchronous.")
        @Nullable SynchronousConfig synchronous,
    @JsonPropertyDescription(
            "Failover, which lets a replica take over from a dead primary. If absent, the first host stays primary.")
        @Nullable FailoverConfig failover,
    @Guess("the log of one small row with an index and its commit")
        @JsonProperty(defaultValue = "300B")
        @JsonPropertyDescription(
            "Size of one write in the log: the growth of pg_current_wal_lsn() for each commit.")
        Size changeSize,
    @Scales(Scaling.UNFIT) @JsonPropertyDescription(StateConfig.DESCRIPTION)
        @Nullable StateConfig state) {
  public ReplicationConfig {
    if (changeSize.bytes() == 0) {
      throw new IllegalArgumentException("The changeSize (0B) must be positive. Maybe 300B?");
    }
    if (failover == null && synchronous != null && (synchronous.strict() || synchronous.quorum())) {
      throw new IllegalArgumentException(
          "Without failover the primary chooses no standbys, so that strict and quorum have no effect. Maybe add failover: {}?");
    }
  }

  /** The settings by which a primary chooses standbys, as with Patroni; null if it does not. */
  @Nullable SynchronousConfig chosenStandbys() {
    return failover != null && synchronous != null && synchronous.timeout() == null
        ? synchronous
        : null;
  }

  /** The number of changes that a replica may lack and still be promoted. */
  long maxLag() {
    return failover == null ? 0 : failover.maxLag().bytes() / changeSize.bytes();
  }

  /** The number of changes that a replica may lack and still get from the log. */
  long mostBehind(boolean isConnected, @Nullable DiskUse use) {
    StateConfig state = state();
    if (state == null) {
      return Long.MAX_VALUE;
    }
    Size kept = use == null ? null : use.maxKeptLog();
    long onDisk = kept == null ? Long.MAX_VALUE : kept.bytes() / changeSize.bytes();
    return Math.min(onDisk, state.mostBehind(isConnected, onDisk));
  }
}
