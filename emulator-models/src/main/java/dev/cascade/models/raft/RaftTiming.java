package dev.cascade.models.raft;

import dev.cascade.random.DurationText;
import java.time.Duration;

/**
 * Timeouts and limits of a member. Waits for a leader and for votes are redrawn each time, from one
 * to two times the configured value (paper, §5.2).
 *
 * @param heartbeatMin shortest time between two heartbeats to a member
 * @param heartbeatMax longest time between two heartbeats to a member
 * @param followerTimeout minimum silence of the leader before a follower starts an election
 * @param electionTimeout minimum time that a candidate waits for votes
 * @param lease time without contact to a majority before a leader steps down, if checksQuorum is
 *     set
 * @param commitDelay maximum delay before the leader announces a commit
 * @param batch maximum number of entries per message
 * @param snapshotEntries number of entries between snapshots, which compact the log
 * @param laterTermRestarts whether a follower restarts its election timer on a later term from a
 *     member that neither leads nor gets its vote. In etcd it does (raft.go, becomeFollower); in
 *     hashicorp/raft only granted votes and the leader's messages count (raft.go, setLastContact),
 *     so a member whose log is too short cannot delay other candidates
 * @param checksQuorum whether a leader that hears no majority steps down, and a follower that hears
 *     its leader rejects vote requests
 * @param trailingEntries entries before a snapshot that stay in the log, for followers that are a
 *     little behind
 * @param tick the unit in which a member counts its waits, at a phase of its own, as etcd 3 does
 *     (raft.go, tickElection); zero if it measures them exactly
 * @param looksAtIntervals whether a follower looks for its leader's silence only at the end of each
 *     wait, which no message restarts, and until then refuses its vote to others. So does
 *     hashicorp/raft (raft.go, runFollower and requestVote): it notices after one to three
 *     followerTimeouts, and an election needs a majority that has noticed
 */
public record RaftTiming(
    Duration heartbeatMin,
    Duration heartbeatMax,
    Duration followerTimeout,
    Duration electionTimeout,
    Duration lease,
    Duration commitDelay,
    int batch,
    long snapshotEntries,
    boolean laterTermRestarts,
    boolean checksQuorum,
    long trailingEntries,
    Duration tick,
    boolean looksAtIntervals) {

  public RaftTiming {
    if (heartbeatMin.isZero()
        || heartbeatMin.isNegative()
        || heartbeatMax.compareTo(heartbeatMin) < 0
        || followerTimeout.compareTo(heartbeatMax) <= 0) {
      throw new IllegalArgumentException(
          "The heartbeats (every "
              + DurationText.format(heartbeatMin)
              + " to "
              + DurationText.format(heartbeatMax)
              + ") must come more often than the followerTimeout ("
              + DurationText.format(followerTimeout)
              + "). Maybe a longer timeout?");
    }
    if (lease.compareTo(heartbeatMax) <= 0 || lease.compareTo(followerTimeout) > 0) {
      // A longer lease would let an old leader serve beside a new one.
      throw new IllegalArgumentException(
          "The lease ("
              + DurationText.format(lease)
              + ") must be longer than the heartbeat interval ("
              + DurationText.format(heartbeatMax)
              + ") and no longer than the followerTimeout ("
              + DurationText.format(followerTimeout)
              + ").");
    }
    if (electionTimeout.isZero() || electionTimeout.isNegative() || commitDelay.isNegative()) {
      throw new IllegalArgumentException(
          "The electionTimeout ("
              + DurationText.format(electionTimeout)
              + ") must be longer than zero, the commitDelay ("
              + DurationText.format(commitDelay)
              + ") at least zero.");
    }
    if (trailingEntries < 0) {
      throw new IllegalArgumentException(
          "The trailingEntries (" + trailingEntries + ") cannot be negative. Maybe 0 for none?");
    }
    if (batch < 1 || snapshotEntries < 1) {
      throw new IllegalArgumentException(
          "The batch ("
              + batch
              + ") and snapshotEntries ("
              + snapshotEntries
              + ") are at least 1.");
    }
  }

  /**
   * Creates the timing of a member that measures its waits exactly, from each message of its
   * leader.
   */
  public RaftTiming(
      Duration heartbeatMin,
      Duration heartbeatMax,
      Duration followerTimeout,
      Duration electionTimeout,
      Duration lease,
      Duration commitDelay,
      int batch,
      long snapshotEntries,
      boolean laterTermRestarts,
      boolean checksQuorum,
      long trailingEntries) {
    this(
        heartbeatMin,
        heartbeatMax,
        followerTimeout,
        electionTimeout,
        lease,
        commitDelay,
        batch,
        snapshotEntries,
        laterTermRestarts,
        checksQuorum,
        trailingEntries,
        Duration.ZERO,
        false);
  }
}
