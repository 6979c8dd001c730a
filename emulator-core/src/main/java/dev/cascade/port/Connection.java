package dev.cascade.port;

import static io.netty.handler.codec.http.HttpResponseStatus.BAD_REQUEST;
import static io.netty.handler.codec.http.HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE;
import static io.netty.handler.codec.http.HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE;
import static io.netty.handler.codec.http.HttpResponseStatus.REQUEST_URI_TOO_LONG;
import static io.netty.handler.codec.http.HttpResponseStatus.SERVICE_UNAVAILABLE;
import static io.netty.handler.codec.http.HttpResponseStatus.TOO_MANY_REQUESTS;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.cascade.node.RealClients;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One client's connection. It hands requests to its port one at a time, and keeps reading
 * meanwhile, so that it sees the client leave. Only the port's thread uses it.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the connection
final class Connection extends SimpleChannelInboundHandler<HttpObject> {
  /** A request target in origin or absolute form (RFC 9112, 3.2); the group has path and query. */
  private static final Pattern TARGET = Pattern.compile("(?:https?://[^/?#]+)?(/[!-~]*)");

  /** Time in which a rejected client can read its answer, while it is still sending. */
  private static final long LINGER_SECONDS = 2;

  private final HttpPort port;
  private final SocketChannel channel;
  private final Deque<Head> waiting = new ArrayDeque<>();
  private @Nullable Head reading;
  private long bodyBytes;
  private @Nullable Head open;
  private long openNumber;
  private @Nullable Rejection rejection; // sent after the answers that come before it

  private record Head(String method, String uri, HttpVersion version, boolean keepsAlive) {}

  private record Rejection(HttpResponseStatus status, String reason) {}

  Connection(HttpPort port, SocketChannel channel) {
    this.port = port;
    this.channel = channel;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    if (!port.admits(this)) {
      reject(SERVICE_UNAVAILABLE, "The port has %d connections.".formatted(Limits.CONNECTIONS));
    }
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
    if (rejection != null) {
      return;
    }
    if (part.decoderResult().isFailure()) {
      rejectMalformed(part.decoderResult().cause());
    } else if (part instanceof HttpRequest request) {
      begin(request);
    } else if (part instanceof HttpContent content && reading != null) {
      bodyBytes += content.content().readableBytes();
      if (bodyBytes > Limits.BODY_BYTES) {
        rejectBody();
      } else if (content instanceof LastHttpContent) {
        waiting.add(reading);
        reading = null;
        next();
      }
    }
  }

  private void begin(HttpRequest request) {
    Matcher target = TARGET.matcher(request.uri());
    HttpVersion version = request.protocolVersion();
    if (!target.matches() || version.majorVersion() != 1) {
      reject(BAD_REQUEST, "The request needs HTTP/1.1 and a path in ASCII, such as /health.");
    } else if (HttpUtil.getContentLength(request, 0L) > Limits.BODY_BYTES) {
      rejectBody();
    } else if (waiting.size() >= Limits.PIPELINED) {
      reject(TOO_MANY_REQUESTS, "%d requests wait on this connection.".formatted(waiting.size()));
    } else {
      bodyBytes = 0;
      reading =
          new Head(
              request.method().name(), target.group(1), version, HttpUtil.isKeepAlive(request));
    }
  }

  private void rejectMalformed(Throwable cause) {
    if (cause instanceof TooLongHttpLineException) {
      reject(REQUEST_URI_TOO_LONG, "The line has over %d bytes.".formatted(Limits.LINE_BYTES));
    } else if (cause instanceof TooLongHttpHeaderException) {
      reject(
          REQUEST_HEADER_FIELDS_TOO_LARGE,
          "The headers have over %d bytes.".formatted(Limits.HEADER_BYTES));
    } else if (channel.isActive()) {
      reject(BAD_REQUEST, "The request is not HTTP/1.1. Maybe http:// in place of https://?");
    }
  }

  private void rejectBody() {
    reject(REQUEST_ENTITY_TOO_LARGE, "The body has over %d bytes.".formatted(Limits.BODY_BYTES));
  }

  private void reject(HttpResponseStatus status, String reason) {
    port.countRejection();
    rejection = new Rejection(status, reason);
    next();
  }

  /** Hands over the next request, unless one is open or the client has not read its answers. */
  private void next() {
    if (open != null || !channel.isWritable() || channel.isOutputShutdown()) {
      return;
    }
    Head head = waiting.poll();
    if (head != null) {
      openNumber = port.arrive(this, head.method(), head.uri());
      if (openNumber == 0) {
        waiting.clear();
        reject(SERVICE_UNAVAILABLE, "The emulation cannot keep up with the requests.");
      } else {
        open = head;
      }
    } else if (rejection != null) {
      FullHttpResponse response =
          response(rejection.status(), "Cascade: " + rejection.reason() + "\n");
      response.headers().set(HttpHeaderNames.CONTENT_TYPE, "text/plain");
      HttpUtil.setKeepAlive(response, false);
      channel.writeAndFlush(response).addListener(written -> channel.shutdownOutput());
      channel.eventLoop().schedule(() -> channel.close(), LINGER_SECONDS, TimeUnit.SECONDS);
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (rejection == null || !waiting.isEmpty()) {
      next();
    }
  }

  /** Answers the open request. */
  void answer(RealClients.Response answer) {
    Head head = open;
    if (head == null) {
      return;
    }
    FullHttpResponse response =
        response(HttpResponseStatus.valueOf(answer.status()), answer.body());
    answer.headers().forEach(response.headers()::set);
    boolean stays = head.keepsAlive();
    HttpUtil.setKeepAlive(response.headers(), stays ? head.version() : HttpVersion.HTTP_1_1, stays);
    if (stays) {
      channel.writeAndFlush(response);
      open = null;
      next();
    } else {
      channel.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }
  }

  private static FullHttpResponse response(HttpResponseStatus status, String body) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, status, Unpooled.wrappedBuffer(body.getBytes(UTF_8)));
    HttpUtil.setContentLength(response, response.content().readableBytes());
    return response;
  }

  /** Ends the connection with a RST. */
  void reset() {
    if (channel.isActive()) {
      channel.config().setOption(ChannelOption.SO_LINGER, 0);
      channel.close();
    }
  }

  /** Ends the connection with a FIN, unless it has a request. */
  void closeIfIdle() {
    if (open == null) {
      channel.close();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    port.closed(this, openNumber);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    channel.close(); // the client has reset it
  }
}
