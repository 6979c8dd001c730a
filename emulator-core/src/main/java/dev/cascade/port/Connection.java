package dev.cascade.port;

import static io.netty.handler.codec.http.HttpResponseStatus.BAD_REQUEST;
import static io.netty.handler.codec.http.HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE;
import static io.netty.handler.codec.http.HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE;
import static io.netty.handler.codec.http.HttpResponseStatus.REQUEST_URI_TOO_LONG;
import static io.netty.handler.codec.http.HttpResponseStatus.SERVICE_UNAVAILABLE;
import static io.netty.handler.codec.http.HttpResponseStatus.TOO_MANY_REQUESTS;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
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
  private static final Pattern TARGET =
      Pattern.compile("(?:(?i:https?)://[^/?#]++|(?=/))((?:[/?][!-~]*)?)");

  /** The characters of a host and its port (RFC 3986, 3.2.2). */
  private static final Pattern HOST = Pattern.compile("[\\w.~%!$&'()*+,;=:\\[\\]-]*");

  /** Time in which a rejected client can read its answer, while it is still sending. */
  private static final long LINGER_SECONDS = 2;

  private final HttpPort port;
  private final SocketChannel channel;
  private final ReaderProbe probe;
  private final Deque<Request> waiting = new ArrayDeque<>();
  private @Nullable Partial reading;
  private @Nullable HttpRequest open;
  private long openNumber;
  private @Nullable Rejection rejection; // sent after the answers that come before it
  private boolean hasFin;
  private boolean isEnding; // its last response has been written

  private record Partial(HttpRequest head, String uri, ByteArrayOutputStream body) {}

  private record Rejection(HttpResponseStatus status, String reason) {}

  Connection(HttpPort port, SocketChannel channel, ReaderProbe probe) {
    this.port = port;
    this.channel = channel;
    this.probe = probe;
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
      reading.body().writeBytes(ByteBufUtil.getBytes(content.content()));
      if (reading.body().size() > Limits.BODY_BYTES) {
        rejectBody();
      } else if (content instanceof LastHttpContent) {
        waiting.add(new Request(reading.head(), reading.uri(), reading.body().toByteArray()));
        reading = null;
        next();
      }
    }
  }

  private void begin(HttpRequest request) {
    String uri = pathAndQuery(request);
    if (uri == null || request.protocolVersion().majorVersion() != 1) {
      reject(BAD_REQUEST, "The request needs HTTP/1.1 and a path in ASCII, such as /health.");
    } else if (!hasValidHost(request)) {
      reject(BAD_REQUEST, "The request needs one Host header, such as Host: localhost.");
    } else if (HttpUtil.getContentLength(request, 0L) > Limits.BODY_BYTES) {
      rejectBody();
    } else if (waiting.size() >= Limits.PIPELINED
        || waiting.stream().mapToInt(one -> one.body().length).sum() > Limits.BODY_BYTES) {
      reject(TOO_MANY_REQUESTS, "%d requests wait on this connection.".formatted(waiting.size()));
    } else {
      reading = new Partial(request, uri, new ByteArrayOutputStream(0));
    }
  }

  /** Returns the target in origin form, or the asterisk of OPTIONS; null if it is invalid. */
  static @Nullable String pathAndQuery(HttpRequest request) {
    if (request.uri().equals("*")) {
      return request.method().equals(HttpMethod.OPTIONS) ? "*" : null;
    }
    Matcher target = TARGET.matcher(request.uri());
    if (!target.matches()) {
      return null;
    }
    return target.group(1).startsWith("/") ? target.group(1) : "/" + target.group(1);
  }

  /** RFC 9112, 3.2: only HTTP/1.0 may leave it out. */
  private static boolean hasValidHost(HttpRequest request) {
    List<String> hosts = request.headers().getAll(HttpHeaderNames.HOST);
    return hosts.isEmpty()
        ? request.protocolVersion().minorVersion() == 0
        : hosts.size() == 1 && HOST.matcher(hosts.get(0)).matches();
  }

  private void rejectMalformed(Throwable cause) {
    if (cause instanceof TooLongHttpLineException) {
      reject(REQUEST_URI_TOO_LONG, "The line has over %d bytes.".formatted(Limits.LINE_BYTES));
    } else if (cause instanceof TooLongHttpHeaderException) {
      reject(
          REQUEST_HEADER_FIELDS_TOO_LARGE,
          "The headers have over %d bytes.".formatted(Limits.HEADER_BYTES));
    } else if (channel.isActive() && !channel.isInputShutdown()) {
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
    if (open != null || isEnding || !channel.isWritable()) {
      return;
    }
    Request request = waiting.poll();
    if (request != null) {
      openNumber = port.arrive(this, request);
      if (openNumber == 0) {
        waiting.clear();
        reject(SERVICE_UNAVAILABLE, "The emulation cannot keep up with the requests.");
      } else {
        open = request.head();
        probeAfterFin();
      }
    } else if (rejection != null) {
      isEnding = true;
      FullHttpResponse response = Responses.ofPort(rejection.status(), rejection.reason());
      HttpUtil.setKeepAlive(response, false);
      channel.writeAndFlush(response).addListener(written -> channel.shutdownOutput());
      channel.eventLoop().schedule(() -> channel.close(), LINGER_SECONDS, TimeUnit.SECONDS);
    } else if (hasFin) {
      isEnding = true;
      channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }
  }

  private void probeAfterFin() {
    if (hasFin && open != null && !isEnding) {
      probe.start(channel);
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      hasFin = true;
      probeAfterFin();
      next();
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    next();
  }

  /** Answers the open request. */
  void answer(FullHttpResponse response) {
    HttpRequest head = Objects.requireNonNull(open, "a request is answered once");
    boolean stays = HttpUtil.isKeepAlive(head);
    HttpVersion version = stays ? head.protocolVersion() : HttpVersion.HTTP_1_1;
    HttpUtil.setKeepAlive(response.headers(), version, stays);
    if (stays) {
      channel.writeAndFlush(response);
      open = null;
      next();
    } else {
      isEnding = true;
      channel.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }
  }

  /** Ends the connection with a RST. */
  void reset() {
    Port.reset(channel);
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
