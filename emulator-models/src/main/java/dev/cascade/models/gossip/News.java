package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * A message about a member that spreads by gossip: memberlist's alive, suspect or dead.
 *
 * @param about the member and its new state
 * @param from who says so; the member itself where it is alive, or leaves
 * @param bornNanos when it was first sent, in emulated time; only metrics use it
 */
@RecordBuilder
record News(Belief about, Address from, long bornNanos) implements Rumor {
  /** It came with a table, and nobody knows when it was new. */
  static final long UNDATED = -1;

  /** The same with this object for the member; see {@link Belief#of}. */
  @SuppressWarnings("ReferenceEquality") // that is the point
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
