package dev.cascade.engine;

import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;

/** A test message that carries one string. */
record Word(String text, int bytes) implements WireMessage {
  Word(String text) {
    this(text, 0);
  }

  @Override
  public int sizeBytes() {
    return bytes;
  }

  /** A request that carries one string. */
  record Ask(ReplyTo replyTo, String text) implements WireRequest {}
}
