package dev.cascade.engine;

import dev.cascade.node.RealClients;

/** Receives what processes send to real clients, in the thread of their shard. */
@FunctionalInterface
public interface Outputs {
  /** For a run without real ports, such as a replay. */
  Outputs NONE = (entry, timeNanos, output) -> {};

  /** Takes an output of a process of this entry. */
  void send(String entry, long timeNanos, RealClients.Output output);
}
