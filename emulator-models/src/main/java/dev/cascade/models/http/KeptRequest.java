package dev.cascade.models.http;

import dev.cascade.node.ReplyTo;
import dev.cascade.node.TcpRequest;
import dev.cascade.node.WireMessage;
import java.util.Map;

/**
 * A request on a connection that stays open. A server that has closed the connection answers with a
 * RST.
 *
 * @param request the HTTP request
 * @param connection the connection that a {@link Connect} opened
 * @param first whether it may overtake the {@link Connect}, as no answer has come on the connection
 * @param multiplexed whether the connection carries requests side by side, as in HTTP/2
 */
public record KeptRequest(
    HttpRequest request, ReplyTo connection, boolean first, boolean multiplexed)
    implements TcpRequest {
  /** Creates a request on a connection that carries one at a time. */
  public KeptRequest(HttpRequest request, ReplyTo connection, boolean first) {
    this(request, connection, first, false);
  }

  @Override
  public ReplyTo replyTo() {
    return request.replyTo();
  }

  @Override
  public WireMessage failure(int status) {
    return new HttpResponse(status);
  }

  @Override
  public ReplyTo socket() {
    return connection;
  }

  @Override
  public boolean opens() {
    return first;
  }

  @Override
  public WireMessage failure(int status, Map<String, String> headers, String body) {
    return request.failure(status, headers, body);
  }

  @Override
  public String route() {
    return request.route();
  }

  @Override
  public String subject() {
    return request.subject();
  }

  @Override
  public int sizeBytes() {
    return request.sizeBytes();
  }

  @Override
  public long bytesHash() {
    return request.bytesHash();
  }
}
