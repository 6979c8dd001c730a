package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import dev.cascade.node.WireMessage;

/**
 * A change of the member list, sent to a process on the agent's own host. Names are those of Serf's
 * events.
 *
 * @param kind the type of change
 * @param member the affected agent
 */
public record MemberEvent(Kind kind, Address member) implements WireMessage {
  /** The type of membership change. */
  public enum Kind {
    /** The member is new, or alive again. */
    JOINED,
    /** The member was declared dead. */
    FAILED,
    /** The member left gracefully. */
    LEFT,
    /** The member was removed after a long absence. */
    REAPED,
    /** The member has new metadata. */
    UPDATED
  }
}
