package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * A message about a member that spreads by gossip: memberlist's alive, suspect or dead.
 *
 * @param about the member and its new state
 * @param from the originator; the member itself for alive and leave messages
 * @param bornNanos when it was first sent, in emulated time; only metrics use it
 */
@RecordBuilder
record News(Belief about, Address from, long bornNanos) implements Rumor {
  /** Marks news of unknown age, such as entries of an exchanged table. */
  static final long UNDATED = -1;

  /** Returns this news with the given address instance; see {@link Belief#of}. */
  @SuppressWarnings("ReferenceEquality") // identity is intended
  News of(Address same) {
    return about.member() == same ? this : NewsCopy.of(this).about(about.of(same)).build();
  }

  Address member() {
    return about.member();
  }

  State state() {
    return about.state();
  }

  @Override
  public boolean isUrgent() {
    return about.state() == State.ALIVE;
  }

  @Override
  public String word() {
    return about.state().word;
  }

  /** Whether a member announces that it leaves. */
  boolean isLeave() {
    return about.state() == State.DEAD && from.equals(about.member());
  }
}
