package dev.cascade.models.http;

import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireRequest;

/**
 * A request on a connection that stays open. A server that has closed the connection answers with a
 * RST.
 *
 * @param request the HTTP request
 * @param connection the connection that a {@link Connect} opened
 * @param first whether it is the first request of the connection: it may overtake the {@link
 *     Connect}
 */
public record KeptRequest(HttpRequest request, ReplyTo connection, boolean first)
    implements WireRequest {
  @Override
  public ReplyTo replyTo() {
    return request.replyTo();
  }

  @Override
  public String subject() {
    return request.subject();
  }

  @Override
  public int sizeBytes() {
    return request.sizeBytes();
  }
}
