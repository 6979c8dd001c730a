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
  /**
   * Returns this belief with the given address instance, so that equal addresses are mostly
   * identical.
   */
  @SuppressWarnings("ReferenceEquality") // identity is intended
  Belief of(Address same) {
    return member == same ? this : BeliefCopy.of(this).member(same).build();
  }

  /** Whether state, incarnation and metadata equal those of another belief about this member. */
  @SuppressWarnings("ReferenceEquality") // agents share most beliefs, and memory is slow
  boolean says(Belief other) {
    return this == other
        || (incarnation == other.incarnation && state == other.state && metadata == other.metadata);
  }

  /** The same member in another state. */
  Belief as(State newState) {
    return BeliefCopy.of(this).state(newState).build();
  }
}
