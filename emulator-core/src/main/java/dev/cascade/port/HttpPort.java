package dev.cascade.port;

import dev.cascade.node.RealClients;
import dev.cascade.node.RealClients.Kind;
import io.netty.channel.ChannelHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpObjectDecoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A port for HTTP/1.1. Its owner answers each request, or lets a real server do so. */
final class HttpPort extends Port {
  private final @Nullable Forwarder forwarder;
  private final Set<Connection> connections = new LinkedHashSet<>();
  private final Map<Long, Connection> byRequest = new LinkedHashMap<>();

  HttpPort(Owner owner, @Nullable Forward forward) {
    super(owner, forward);
    this.forwarder = forward == null ? null : new Forwarder(this, forward);
  }

  @Override
  void accept(SocketChannel channel) {
    channel.config().setAllowHalfClosure(true);
    ReaderProbe probe = new ReaderProbe();
    channel
        .pipeline()
        .addLast(probe)
        .addLast(codec())
        .addLast(new Connection(this, channel, probe));
  }

  static ChannelHandler[] codec() {
    return new ChannelHandler[] {
      new HttpServerCodec(
          Limits.LINE_BYTES, Limits.HEADER_BYTES, HttpObjectDecoder.DEFAULT_MAX_CHUNK_SIZE),
      new HttpServerExpectContinueHandler()
    };
  }

  @Override
  void take(RealClients.Output output) {
    if (output instanceof RealClients.Response response) {
      if (forwarder == null) {
        answer(response.request(), Responses.of(response));
      } else if (response.status() < HttpResponseStatus.BAD_REQUEST.code()) {
        forwarder.send(response.request());
      } else {
        forwarder.drop(response.request());
        answer(response.request(), Responses.notForwarded(response));
      }
    } else if (output instanceof RealClients.ServedLate late && forwarder != null) {
      forwarder.send(late.request());
    } else if (output instanceof RealClients.Reset reset) {
      reset(reset.request());
    }
  }

  /** Answers a request, unless its client has left. */
  void answer(long request, FullHttpResponse response) {
    Connection waiting = end(request, Attempt.End.ANSWERED, response.status().code());
    if (waiting == null) {
      response.release();
    } else {
      waiting.answer(response);
    }
  }

  /** Resets the connection of a request. */
  void reset(long request) {
    if (forwarder != null) {
      forwarder.drop(request);
    }
    Connection waiting = end(request, Attempt.End.RESET, 0);
    if (waiting != null) {
      waiting.reset();
    }
  }

  @Override
  void stoppedListening() {
    List.copyOf(connections).forEach(Connection::closeIfIdle);
  }

  // ---- called by connections

  boolean admits(Connection connection) {
    return connections.size() < Limits.CONNECTIONS && connections.add(connection);
  }

  /** Returns the number of the request, from 1; 0 if there is no room for it. */
  long arrive(Connection connection, Request request) {
    long now = owner.nowNanos();
    long number = log.nextNumber();
    if (forwarder != null && !forwarder.makeRoom()) {
      return 0;
    }
    synchronized (log) { // who sees the request in the emulation also finds its attempt
      if (!owner.offer(now, Kind.REQUEST, number, request.method(), request.uri())) {
        return 0;
      }
      Payload payload = Payload.of(request.head().headers(), request.body());
      log.add(now, request.method(), request.uri(), payload);
    }
    if (forwarder != null) {
      forwarder.hold(number, request);
    }
    byRequest.put(number, connection);
    return number;
  }

  void closed(Connection connection, long lastRequest) {
    connections.remove(connection);
    if (!isClosing() && end(lastRequest, Attempt.End.LEFT, 0) != null) {
      owner.offer(owner.nowNanos(), Kind.LEFT, lastRequest, "", "");
      if (forwarder != null) {
        forwarder.abandon(lastRequest);
      }
    }
  }

  /** Records the end of a request, and returns its connection; null if it has ended before. */
  private @Nullable Connection end(long request, Attempt.End end, int status) {
    Connection waiting = byRequest.remove(request);
    if (waiting != null) {
      log.end(request, owner.nowNanos(), end, status);
    }
    return waiting;
  }
}
