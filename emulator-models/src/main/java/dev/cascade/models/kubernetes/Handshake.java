package dev.cascade.models.kubernetes;

import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;

/**
 * Asks a node port whether a connection through it was accepted. The request follows that
 * connection's route and the destination machine answers, so there is no reply if that machine is
 * gone.
 *
 * @param connection the connection to check
 * @param hasArrived whether the request has reached the destination machine
 */
public record Handshake(ReplyTo connection, boolean hasArrived, ReplyTo replyTo)
    implements WireRequest {
  /** The connection's destination machine is up. */
  public record Accepted() implements WireMessage {}

  /** Creates a check of a connection that this client opened. */
  public Handshake(ReplyTo connection, ReplyTo replyTo) {
    this(connection, false, replyTo);
  }
}
