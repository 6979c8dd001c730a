package dev.cascade.models.http;

import dev.cascade.node.PathPattern;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.TcpRequest;
import dev.cascade.node.WireMessage;
import dev.cascade.random.Hash64;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;

/**
 * A request on a connection of its own.
 *
 * @param path the requested path, such as {@code /price}; no host name, as the address identifies
 *     the server
 * @param replyTo the connection
 * @param startNanos when a proxy opened the connection, by its own clock, as in the header
 *     X-Request-Start; negative if unset
 * @param deadlineNanos when the client stops waiting, by the client's clock; negative if unset.
 *     gRPC's grpc-timeout header is relative instead, so it misses the time spent in transit and in
 *     the listen queue
 * @param key the requested item, 0 or more; negative if unset. Selects the cache entry, row or
 *     partition
 * @param headers headers by which services route and servers limit; each caller passes them on
 * @param client name of the load or service that asks, which proxies pass on like an API key; empty
 *     if unknown
 */
public record HttpRequest(
    String path,
    ReplyTo replyTo,
    long startNanos,
    long deadlineNanos,
    long key,
    SortedMap<String, String> headers,
    String client)
    implements TcpRequest {
  /** Marks an unset time or key. */
  public static final long UNKNOWN = -1;

  /** Request line and headers, as a browser or a proxy sends them: a guess. */
  private static final int HEADER_BYTES = 500;

  /** Moves a method in front of the path, as in {@code POST /orders}, to the headers. */
  public HttpRequest {
    String method = PathPattern.method(path);
    if (method != null) {
      headers = Headers.overriding(headers, Collections.singletonMap(Headers.METHOD, method));
      path = PathPattern.withoutMethod(path);
    }
  }

  /** Creates a request without start time, deadline or key. */
  public HttpRequest(String path, ReplyTo replyTo) {
    this(path, replyTo, UNKNOWN, UNKNOWN, UNKNOWN, Collections.emptySortedMap(), "");
  }

  /** Returns a request with a deadline and no key. */
  public static HttpRequest until(long deadlineNanos, String path, ReplyTo replyTo) {
    return until(deadlineNanos, path, UNKNOWN, replyTo);
  }

  /** Returns a request with a deadline and a key. */
  public static HttpRequest until(long deadlineNanos, String path, long key, ReplyTo replyTo) {
    return new HttpRequest(
        path, replyTo, UNKNOWN, deadlineNanos, key, Collections.emptySortedMap(), "");
  }

  /** Returns the request that a proxy sends for this one on a connection of its own. */
  public HttpRequest proxied(ReplyTo connection, long newStartNanos) {
    return new HttpRequest(path, connection, newStartNanos, deadlineNanos, key, headers, client);
  }

  @Override
  public WireMessage failure(int status) {
    return new HttpResponse(status);
  }

  @Override
  public WireMessage failure(int status, Map<String, String> fields, String body) {
    return new Content(Headers.of(fields), body).response(status);
  }

  @Override
  public String route() {
    return PathPattern.withMethod(headers.get(Headers.METHOD), path);
  }

  @Override
  public String subject() {
    return path;
  }

  @Override
  public int sizeBytes() {
    return HEADER_BYTES + path.length() + headers.getOrDefault(Headers.BODY, "").length();
  }

  @Override
  public long bytesHash() {
    String body = headers.get(Headers.BODY);
    return body == null ? 0 : Hash64.of(body);
  }
}
