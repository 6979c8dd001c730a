package dev.cascade.models.raft;

import dev.cascade.node.Fallible;
import dev.cascade.node.WireMessage;

/** Reply to a forwarded call from a member that is not a ready leader; the call had no effect. */
record NotLeader() implements WireMessage, Fallible {
  @Override
  public String failure() {
    return "not-leader";
  }
}
