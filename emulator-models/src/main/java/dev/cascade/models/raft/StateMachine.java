package dev.cascade.models.raft;

import dev.cascade.node.WireMessage;

/** The replicated state machine: the same commands in the same order produce the same state. */
public interface StateMachine {
  /**
   * Applies a committed command.
   *
   * @param index index of its log entry
   * @return the reply to the client, sent only by the member that proposed the command
   */
  WireMessage apply(long index, String command);

  /** The whole state as a text. */
  String snapshot();

  /** Restores the state from a result of {@link #snapshot}. */
  void restore(String state);
}
