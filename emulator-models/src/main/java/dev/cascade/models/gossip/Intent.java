package dev.cascade.models.gossip;

import dev.cascade.node.Address;

/**
 * Serf's message that a member joins or leaves on purpose. It uses the packet space left over by
 * memberlist's news.
 *
 * @param member the joining or leaving member
 * @param isLeave whether it leaves; else it joins
 * @param time the pool's Lamport time; the latest intent about a member wins
 */
record Intent(Address member, boolean isLeave, long time) implements Rumor {
  static final String WORD = "intent";

  @Override
  public boolean isUrgent() {
    return false;
  }

  @Override
  public String word() {
    return WORD;
  }
}
