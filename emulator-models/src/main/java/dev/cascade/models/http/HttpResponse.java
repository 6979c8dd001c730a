package dev.cascade.models.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import dev.cascade.node.Fallible;
import dev.cascade.node.PathVariables;
import dev.cascade.node.WireMessage;
import dev.cascade.random.Hash64;
import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a request.
 *
 * @param status as in RFC 9110: 200, 404, 503
 * @param bodyBytes size of the body
 * @param retryAfterNanos wait that the server asks for before a retry, as in Retry-After; 0 if none
 * @param content headers and body for real client code; null if the server has none configured
 */
public record HttpResponse(
    int status,
    int bodyBytes,
    long retryAfterNanos,
    @JsonInclude(Include.NON_NULL) @Nullable Content content)
    implements WireMessage, Fallible {
  /** Status line and headers: a guess. */
  private static final int HEADER_BYTES = 300;

  /** The request has succeeded. */
  public static final HttpResponse OK = new HttpResponse(200);

  /** The request cannot be understood. */
  public static final HttpResponse BAD_REQUEST = new HttpResponse(400);

  /** The resource does not exist. */
  public static final HttpResponse NOT_FOUND = new HttpResponse(404);

  /** The client has exceeded a rate limit. */
  public static final HttpResponse TOO_MANY_REQUESTS = new HttpResponse(429);

  /** The server failed to process the request. */
  public static final HttpResponse SERVER_ERROR = new HttpResponse(500);

  /** A database refuses a write, as it is not the primary. */
  public static final HttpResponse READ_ONLY =
      new HttpResponse(500, 0, 0, new Content(Collections.emptySortedMap(), "read-only"));

  /** An upstream request failed. */
  public static final HttpResponse BAD_GATEWAY = new HttpResponse(502);

  /** The server has no capacity for it now. */
  public static final HttpResponse SERVICE_UNAVAILABLE = new HttpResponse(503);

  /** An upstream request timed out. */
  public static final HttpResponse GATEWAY_TIMEOUT = new HttpResponse(504);

  /** An answer without content. */
  public HttpResponse(int status, int bodyBytes, long retryAfterNanos) {
    this(status, bodyBytes, retryAfterNanos, null);
  }

  /** An answer without Retry-After. */
  public HttpResponse(int status, int bodyBytes) {
    this(status, bodyBytes, 0);
  }

  /** Returns a copy that asks for this wait before a retry. */
  public HttpResponse retryAfter(Duration wait) {
    return new HttpResponse(status, bodyBytes, wait.toNanos(), content);
  }

  /** Returns it with the variables of a path that matches the pattern; its emulated size stays. */
  public HttpResponse withVariables(String pattern, String path) {
    if (content == null || pattern.equals(path)) {
      return this;
    }
    PathVariables variables = new PathVariables(pattern, path);
    SortedMap<String, String> headers = new TreeMap<>(content.headers());
    headers.replaceAll((name, value) -> variables.inText(value));
    String body = variables.inBody(content.body(), headers.get("content-type"));
    return new Content(headers, body).response(status, bodyBytes);
  }

  /** An answer without a body. */
  public HttpResponse(int status) {
    this(status, 0);
  }

  /** The headers that a real client sees, with Retry-After in whole seconds, rounded up. */
  public SortedMap<String, String> headers() {
    SortedMap<String, String> headers = new TreeMap<>();
    if (content != null) {
      headers.putAll(content.headers());
    }
    if (retryAfterNanos > 0) {
      long seconds = Duration.ofNanos(retryAfterNanos - 1).toSeconds() + 1;
      headers.put("retry-after", String.valueOf(seconds));
    }
    return headers;
  }

  /** The body that a real client sees. */
  public String body() {
    return content == null ? "" : content.body();
  }

  @Override
  public int sizeBytes() {
    return HEADER_BYTES + bodyBytes;
  }

  @Override
  public long bytesHash() {
    return content == null ? 0 : Hash64.of(content.body());
  }

  /** Whether the status is 2xx or 3xx. */
  public boolean succeeded() {
    return status >= 200 && status < 400;
  }

  @Override
  public String failure() {
    if (status < 500 && status != 429) {
      return "";
    }
    return equals(READ_ONLY) ? "read-only" : Integer.toString(status);
  }
}
