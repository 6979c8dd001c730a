package dev.cascade.models.etcd;

import static dev.cascade.scenario.Settings.defaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.raft.RaftTiming;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import java.time.Duration;

/** A member of etcd 2. */
public record EtcdConfig(
    @JsonProperty(defaultValue = "100ms")
        @JsonPropertyDescription("Heartbeat interval of the leader. The default is etcd's.")
        Duration heartbeatInterval,
    @JsonProperty(defaultValue = "1s")
        @JsonPropertyDescription(
            "Minimum silence of the leader after which a follower stands for election. With checkQuorum, its lease is as long. The default is etcd's.")
        Duration electionTimeout,
    @JsonProperty(defaultValue = "10000")
        @JsonPropertyDescription(
            "Number of entries after which a member cuts its log. The default is etcd's.")
        long snapshotCount,
    @JsonProperty(defaultValue = "7s")
        @JsonPropertyDescription(
            "Time that a write waits while there is no leader. The default is etcd's: 5 s and two election timeouts.")
        Duration requestTimeout,
    @JsonProperty(defaultValue = "500ms")
        @JsonPropertyDescription(
            "Interval at which the leader looks for expired keys (SYNC). The default is etcd's.")
        Duration expiryInterval,
    @JsonProperty(defaultValue = "1000")
        @JsonPropertyDescription(
            "Number of changes that a member remembers for watches. The default is etcd's.")
        int history,
    @Guess("more than clients of a small cluster have")
        @JsonProperty(defaultValue = "1000")
        @JsonPropertyDescription("Limit of open watches at a member, which refuses more.")
        int watches,
    @Guess("more than clients of a small cluster have")
        @JsonProperty(defaultValue = "1000")
        @JsonPropertyDescription("Limit of open writes at a member, which refuses more.")
        int openCalls,
    @Guess("an RPC of a Go server")
        @JsonProperty(defaultValue = "100us")
        @JsonPropertyDescription("CPU time of a message.")
        Duration messageCpu,
    @Guess("a virtual disk")
        @JsonProperty(defaultValue = "2ms")
        @JsonPropertyDescription("Time that the disk takes to make a write safe.")
        Duration sync,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether a leader without a majority steps down, and members that hear a leader refuse their votes to others. etcd 3 does that, 2.2 and 2.3 do not.")
        boolean checkQuorum,
    @JsonProperty(defaultValue = "5000")
        @JsonPropertyDescription(
            "Number of entries before a snapshot that stay in the log. Members further behind get the snapshot. The default is etcd's (numberOfCatchUpEntries in etcdserver/raft.go).")
        long catchUpEntries) {
  /** The default settings. */
  public static final EtcdConfig DEFAULT = defaults(EtcdConfig.class);

  public EtcdConfig {
    Durations.requirePositive("requestTimeout", requestTimeout);
    Durations.requirePositive("expiryInterval", expiryInterval);
    if (history < 1 || watches < 0 || openCalls < 1) {
      throw new IllegalArgumentException(
          "The history ("
              + history
              + ") and the openCalls ("
              + openCalls
              + ") must be at least 1, the watches ("
              + watches
              + ") not negative.");
    }
    if (messageCpu.isNegative() || sync.isNegative()) {
      throw new IllegalArgumentException("The messageCpu and the sync cannot be negative.");
    }
    timing(heartbeatInterval, electionTimeout, snapshotCount, checkQuorum, catchUpEntries);
  }

  /** Returns the Raft timing settings. */
  public RaftTiming timing() {
    return timing(heartbeatInterval, electionTimeout, snapshotCount, checkQuorum, catchUpEntries);
  }

  /**
   * Members learn at once what was committed; 64 entries in a message are a guess. A tick of etcd 3
   * is its heartbeat interval.
   */
  private static RaftTiming timing(
      Duration heartbeat, Duration election, long snapshot, boolean checks, long trailing) {
    return new RaftTiming(
        heartbeat,
        heartbeat,
        election,
        election,
        election,
        Duration.ZERO,
        64,
        snapshot,
        true,
        checks,
        trailing,
        checks ? heartbeat : Duration.ZERO,
        false);
  }
}
