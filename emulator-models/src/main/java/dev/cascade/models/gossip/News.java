package dev.cascade.models.gossip;

import dev.cascade.node.Address;

/**
 * A message about a member that spreads by gossip: memberlist's alive, suspect or dead.
 *
 * @param about the member and its new state
 * @param from the originator; the member itself for alive and leave messages
 * @param bornNanos when it was first sent, in emulated time; only metrics use it
 */
record News(Belief about, Address from, long bornNanos) implements Rumor {
  /** Marks news of unknown age, such as entries of an exchanged table. */
  static final long UNDATED = -1;

  @Override
  public Address member() {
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
}
