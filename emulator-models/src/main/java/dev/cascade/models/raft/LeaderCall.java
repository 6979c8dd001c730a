package dev.cascade.models.raft;

import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireRequest;

/** A client request that any member accepts and the leader answers. */
public interface LeaderCall extends WireRequest {
  /**
   * Whether another member forwarded the call, and will retry if the receiver is not the leader.
   */
  boolean forwarded();

  /** Returns a copy to forward over a member's own connection to the leader. */
  LeaderCall forwardedOver(ReplyTo connection);

  /** Whether the call is read-only, and so safe to retry. */
  boolean isRead();
}
