package dev.cascade.port;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpMessage;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpObjectDecoder;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.net.ProtocolException;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One end of an HTTP/1.1 connection without a socket, with the codec and the limits of a port. Its
 * strings have one character for each byte. No API.
 */
public final class HttpCodec {
  /** The headers of one hop (RFC 9110, 7.6.1), and those that the codec acts on. */
  private static final List<String> OF_ONE_HOP =
      List.of(
          "connection",
          "expect",
          "http2-settings",
          "keep-alive",
          "te",
          "trailer",
          "transfer-encoding",
          "upgrade");

  private static final String LENGTH = "content-length";

  /** The first bytes of an alert and of a handshake (RFC 8446, 5.1). */
  private static final List<Integer> TLS_RECORDS = List.of(21, 22);

  private static final String NOT_HTTP = "bytes that are not HTTP/1.1";

  private final EmbeddedChannel channel;
  private @Nullable HttpMessage head;
  private StringBuilder body = new StringBuilder();
  private boolean hasRead;
  private boolean hasEnded;
  private boolean isForHead;
  private HttpVersion peerVersion = HttpVersion.HTTP_1_1;

  /**
   * A whole request or response.
   *
   * @param method empty for a response
   * @param target the path and query; empty for a response
   * @param status 0 for a request
   * @param headers by their names in lower case; a line feed separates repeated ones
   */
  public record Message(
      String method,
      String target,
      int status,
      SortedMap<String, String> headers,
      String body,
      boolean keepsAlive) {}

  private HttpCodec(ChannelHandler... handlers) {
    channel = new EmbeddedChannel(handlers);
    // Plain arrays, as a host that crashes releases nothing.
    channel.config().setAllocator(new UnpooledByteBufAllocator(false, true));
  }

  /** Returns the end that reads requests. */
  public static HttpCodec ofServer() {
    return new HttpCodec(HttpPort.codec());
  }

  /** Returns the end that reads responses. */
  public static HttpCodec ofClient() {
    return new HttpCodec(
        new HttpClientCodec(
            Limits.LINE_BYTES, Limits.HEADER_BYTES, HttpObjectDecoder.DEFAULT_MAX_CHUNK_SIZE));
  }

  /**
   * Takes one or more bytes of the peer.
   *
   * @throws ProtocolException if they begin a binary protocol, whose first line would never end
   */
  public void receive(byte[] bytes) throws ProtocolException {
    int first = bytes[0];
    if (!hasRead && !Character.isLetter(first) && first != '\r') {
      throw new ProtocolException(TLS_RECORDS.contains(first) ? "TLS" : NOT_HTTP);
    }
    hasRead = true;
    channel.writeInbound(Unpooled.wrappedBuffer(bytes));
  }

  /** Takes the end of the stream, which completes a response without a length. */
  public void receiveEnd() {
    hasEnded = true;
    channel.finish();
  }

  /**
   * Returns the next message, without interim responses; null if none is complete.
   *
   * @throws ProtocolException with a noun phrase for the bytes that it cannot read
   */
  public @Nullable Message next() throws ProtocolException {
    for (Object part = channel.readInbound(); part != null; part = channel.readInbound()) {
      try {
        if (!(part instanceof HttpObject http)) {
          throw new ProtocolException(NOT_HTTP);
        } else if (http.decoderResult().isFailure() && hasEnded) {
          return null;
        }
        Message whole = add(http);
        if (whole != null && !HttpStatusClass.INFORMATIONAL.contains(whole.status())) {
          return whole;
        }
      } finally {
        ReferenceCountUtil.release(part);
      }
    }
    return null;
  }

  private @Nullable Message add(HttpObject part) throws ProtocolException {
    if (part.decoderResult().isFailure()) {
      throw new ProtocolException(
          part.decoderResult().cause() instanceof TooLongFrameException
              ? "a first line of over %d bytes, or headers of over %d"
                  .formatted(Limits.LINE_BYTES, Limits.HEADER_BYTES)
              : NOT_HTTP);
    }
    if (part instanceof HttpMessage begun) {
      head = begun;
      peerVersion = begun.protocolVersion();
      if (peerVersion.majorVersion() != 1) {
        throw new ProtocolException("HTTP/" + peerVersion.majorVersion());
      }
    }
    if (part instanceof HttpContent content) {
      body.append(content.content().toString(ISO_8859_1));
      if (body.length() > Limits.BODY_BYTES) {
        throw new ProtocolException("a body of over %d MiB".formatted(Limits.BODY_BYTES >> 20));
      }
    }
    return part instanceof LastHttpContent && head != null ? finish(head) : null;
  }

  private Message finish(HttpMessage read) throws ProtocolException {
    SortedMap<String, String> headers = new TreeMap<>();
    read.headers()
        .forEach(
            one ->
                headers.merge(
                    one.getKey().toLowerCase(Locale.ROOT),
                    one.getValue(),
                    (old, added) -> old + "\n" + added));
    headers.keySet().removeAll(OF_ONE_HOP);
    if (!isForHead) {
      headers.remove(LENGTH);
    }
    String bytes = body.toString();
    body = new StringBuilder();
    boolean keepsAlive = HttpUtil.isKeepAlive(read) && !hasEnded;
    if (!(read instanceof HttpRequest request)) {
      return new Message("", "", ((HttpResponse) read).status().code(), headers, bytes, keepsAlive);
    }
    String target = Connection.pathAndQuery(request);
    if (target == null || !target.startsWith("/")) {
      throw new ProtocolException(
          "a %s request without a path in ASCII".formatted(request.method()));
    } else if (request.headers().containsValue("upgrade", "websocket", true)) {
      throw new ProtocolException("a WebSocket handshake");
    }
    return new Message(request.method().name(), target, 0, headers, bytes, keepsAlive);
  }

  /**
   * Adds a message to the {@link #output}.
   *
   * @throws IllegalArgumentException if HTTP cannot carry its target or a header
   */
  public void send(Message message) {
    ByteBuf bytes = Unpooled.wrappedBuffer(message.body().getBytes(ISO_8859_1));
    boolean isRequest = message.status() == 0;
    FullHttpMessage full =
        isRequest
            ? new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1, HttpMethod.valueOf(message.method()), message.target(), bytes)
            : new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(message.status()), bytes);
    message
        .headers()
        .forEach((name, all) -> full.headers().add(name, List.of(all.split("\n", -1))));
    OF_ONE_HOP.forEach(full.headers()::remove);
    isForHead = message.method().equals("HEAD");
    if ((isForHead || message.method().equals("GET")) && !bytes.isReadable()) {
      full.headers().remove(LENGTH);
    } else if (isRequest || !full.headers().contains(LENGTH)) {
      HttpUtil.setContentLength(full, bytes.readableBytes());
    }
    HttpUtil.setKeepAlive(
        full.headers(),
        message.keepsAlive() ? peerVersion : HttpVersion.HTTP_1_1,
        message.keepsAlive());
    channel.writeOutbound(full);
  }

  /** Takes the bytes for the peer, which may be a 100 Continue. */
  public String output() {
    StringBuilder all = new StringBuilder();
    for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
      all.append(part.toString(ISO_8859_1));
      part.release();
    }
    return all.toString();
  }
}
