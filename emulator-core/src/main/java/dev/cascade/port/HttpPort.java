package dev.cascade.port;

import dev.cascade.node.RealClients;
import dev.cascade.node.RealClients.Kind;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.SocketProtocolFamily;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.spi.SelectorProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Listens on loopback with one thread, and passes each request to its owner, who answers it. */
public final class HttpPort implements AutoCloseable {
  private static final String LOOPBACK = "127.0.0.1";

  private final Owner owner;
  private final EventLoopGroup thread =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("cascade-port", true), NioIoHandler.newFactory());
  private final int number;
  private final AtomicLong rejected = new AtomicLong();
  private final List<Attempt> attempts = new ArrayList<>(); // the owner limits their number
  private @Nullable Channel listener;

  // Used by the port's thread alone.
  private final Set<Connection> connections = new LinkedHashSet<>();
  private final Map<Long, Connection> byRequest = new LinkedHashMap<>();

  /** The other side of a port. It is called in the port's thread, and must not block. */
  public interface Owner {
    /** The time of the emulation as the wall clock has it. */
    long nowNanos();

    /** Takes a request, or the news that its client has left; false if there is no room for it. */
    boolean offer(long timeNanos, Kind kind, long request, String uri);
  }

  /**
   * Opens a port.
   *
   * @param wanted 0 for any free port
   * @throws IOException if it is taken, or forbidden
   */
  public HttpPort(int wanted, Owner owner) throws IOException {
    this.owner = owner;
    ChannelFuture bound = bind(wanted);
    if (!bound.isSuccess()) {
      stopThread();
      throw new IOException(bound.cause().getMessage(), bound.cause());
    }
    this.listener = bound.channel();
    this.number = ((InetSocketAddress) bound.channel().localAddress()).getPort();
  }

  private ChannelFuture bind(int port) {
    HttpDecoderConfig limits =
        new HttpDecoderConfig()
            .setMaxInitialLineLength(Limits.LINE_BYTES)
            .setMaxHeaderSize(Limits.HEADER_BYTES);
    ChannelFactory<NioServerSocketChannel> ipv4 =
        () -> new NioServerSocketChannel(SelectorProvider.provider(), SocketProtocolFamily.INET);
    return new ServerBootstrap()
        .group(thread)
        .channelFactory(ipv4)
        .option(ChannelOption.SO_BACKLOG, Limits.CONNECTIONS)
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childHandler(
            new ChannelInitializer<SocketChannel>() {
              @Override
              protected void initChannel(SocketChannel channel) {
                channel
                    .pipeline()
                    .addLast(
                        new HttpServerCodec(limits),
                        new HttpServerExpectContinueHandler(),
                        new Connection(HttpPort.this, channel));
              }
            })
        .bind(LOOPBACK, port)
        .awaitUninterruptibly();
  }

  /** Its address, such as {@code http://127.0.0.1:8080/}. */
  public URI uri() {
    return URI.create("http://%s:%d/".formatted(LOOPBACK, number));
  }

  /** The requests so far, in the order of their arrival. */
  public List<Attempt> attempts() {
    synchronized (attempts) {
      return List.copyOf(attempts);
    }
  }

  /** How many requests were malformed or over a limit; the owner has seen none of them. */
  public long rejected() {
    return rejected.get();
  }

  // ---- called by the owner

  /** Answers a request, unless its client has left. */
  public void answer(RealClients.Response response) {
    thread.execute(
        () -> {
          Connection waiting = end(response.request(), Attempt.End.ANSWERED, response.status());
          if (waiting != null) {
            waiting.answer(response);
          }
        });
  }

  /** Resets the connection of a request. */
  public void reset(long request) {
    thread.execute(
        () -> {
          Connection waiting = end(request, Attempt.End.RESET, 0);
          if (waiting != null) {
            waiting.reset();
          }
        });
  }

  /** Whether it accepts connections. */
  public boolean isListening() {
    return listener != null;
  }

  /** Refuses connections from now on, and closes the idle ones, as the death of a server does. */
  public void stopListening() {
    if (listener != null) {
      listener.close().awaitUninterruptibly();
      listener = null;
      // The kernel keeps the socket until the selector has run once more.
      thread
          .schedule(
              () -> List.copyOf(connections).forEach(Connection::closeIfIdle),
              1,
              TimeUnit.MILLISECONDS)
          .awaitUninterruptibly();
    }
  }

  /** Accepts connections again, unless another program has taken the port meanwhile. */
  public void listen() {
    ChannelFuture bound = bind(number);
    listener = bound.isSuccess() ? bound.channel() : null;
  }

  @Override
  public void close() {
    listener = null;
    stopThread();
  }

  private void stopThread() {
    thread.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  // ---- called by connections

  boolean admits(Connection connection) {
    return connections.size() < Limits.CONNECTIONS && connections.add(connection);
  }

  void countRejection() {
    rejected.incrementAndGet();
  }

  /** Returns the number of the request, from 1; 0 if the owner has no room for it. */
  long arrive(Connection connection, String method, String uri) {
    long now = owner.nowNanos();
    synchronized (attempts) {
      long request = attempts.size() + 1L;
      if (!owner.offer(now, Kind.REQUEST, request, uri)) {
        return 0;
      }
      attempts.add(
          new Attempt(Duration.ofNanos(now), method, uri, Attempt.End.OPEN, 0, Duration.ZERO));
      byRequest.put(request, connection);
      return request;
    }
  }

  void closed(Connection connection, long lastRequest) {
    connections.remove(connection);
    if (!thread.isShuttingDown() && end(lastRequest, Attempt.End.LEFT, 0) != null) {
      owner.offer(owner.nowNanos(), Kind.LEFT, lastRequest, "");
    }
  }

  /** Records the end of a request, and returns its connection; null if it has ended before. */
  private @Nullable Connection end(long request, Attempt.End end, int status) {
    Connection waiting = byRequest.remove(request);
    if (waiting != null) {
      synchronized (attempts) {
        Attempt open = attempts.get((int) request - 1);
        Duration took = Duration.ofNanos(owner.nowNanos()).minus(open.at());
        attempts.set(
            (int) request - 1,
            new Attempt(open.at(), open.method(), open.uri(), end, status, took));
      }
    }
    return waiting;
  }
}
