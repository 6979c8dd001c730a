package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * One agent's record of a member's state, as stored and gossiped.
 *
 * @param member the member described
 * @param state its state
 * @param incarnation the member's own version number, which it raises to refute a suspicion
 * @param metadata version of the member's metadata
 */
@RecordBuilder
record Belief(Address member, State state, long incarnation, int metadata) {
  /** Unpacks a {@link Rank}. */
  static Belief of(Address member, int rank, int metadata) {
    return new Belief(member, Rank.state(rank), Rank.incarnation(rank), metadata);
  }

  /** The same member in another state. */
  Belief as(State newState) {
    return BeliefCopy.of(this).state(newState).build();
  }
}
