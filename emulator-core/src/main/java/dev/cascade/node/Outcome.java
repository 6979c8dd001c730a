package dev.cascade.node;

import java.time.Duration;

/** The outcome of a request, as its client sees it. */
public sealed interface Outcome {
  /** The server answered. */
  record Reply(WireMessage message) implements Outcome {}

  /**
   * Refused by a closed port, a full queue or a rejecting network cut; known after one round trip.
   */
  record Refused() implements Outcome {}

  /** The process that had accepted the connection died before it answered. */
  record Reset() implements Outcome {}

  /** No response arrived in time: a black hole, a lost packet, or a server that is too slow. */
  record TimedOut(Duration after) implements Outcome {}
}
