package dev.cascade.models.gossip;

import dev.cascade.node.WireMessage;

/** Operator commands to an agent. */
sealed interface Command extends WireMessage {
  /** Announces a graceful leave, then exits. */
  record Leave() implements Command {}

  /** Exits immediately. */
  record Die() implements Command {}

  /** Changes the agent's metadata. */
  record ChangeMetadata() implements Command {}

  /** Starts periodic stalls. */
  record Stall(long stallNanos, long freeNanos, long duringNanos) implements Command {}
}
