package dev.cascade.models.docker;

import dev.cascade.node.WireMessage;

/** Messages between a daemon, its containers and attached clients. */
sealed interface Wire extends WireMessage {
  /**
   * A container wrote a line.
   *
   * @param life incarnation number, which distinguishes containers of the same name
   */
  record Written(String name, long life, String line) implements Wire {
    @Override
    public int sizeBytes() {
      return line.length();
    }
  }

  /** A container has ended. */
  record Ended(String name, long life, int code) implements Wire {}

  /** A line of container output for attached clients. */
  record Output(String line) implements Wire {
    @Override
    public int sizeBytes() {
      return line.length();
    }
  }
}
