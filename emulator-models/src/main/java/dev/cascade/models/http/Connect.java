package dev.cascade.models.http;

import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;

/**
 * Opens a keep-alive connection for sequential requests ({@link KeptRequest}). The server replies
 * only when it closes the connection; the reply is its FIN.
 *
 * @param replyTo the connection
 */
public record Connect(ReplyTo replyTo) implements WireRequest {
  /** The server has closed the connection. */
  public record Closed() implements WireMessage {}

  /**
   * The client closes the connection.
   *
   * @param connection the connection to close
   */
  public record Close(ReplyTo connection) implements WireMessage {}
}
