package dev.cascade.models.systemd;

import dev.cascade.node.WireMessage;

/** Messages between systemd and the processes that it manages. */
sealed interface Wire extends WireMessage {
  /**
   * SIGCHLD: a process has ended.
   *
   * @param life start number that distinguishes processes of the same name
   */
  record Ended(String process, long life, Exit exit) implements Wire {}

  /** A connection waits at the socket of a unit. */
  record Activate(String unit) implements Wire {}

  /**
   * The result of a socket activation.
   *
   * @param runs false if the unit has failed and was not started
   */
  record Activated(boolean runs) implements Wire {}
}
