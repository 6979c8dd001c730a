package dev.cascade.models.load;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.cascade.run.Emulation;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

/**
 * The latency of an exposed port beside that of a bare Netty server, at 1,000 requests a second on
 * one connection. The emulated service takes no time and its network 20 µs each way, which count
 * against Cascade. See docs/evidence/performance.md.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write shows as a missing answer
final class PortRatio {
  private static final int REQUESTS = 10_000;
  private static final int ROUNDS = 3;
  private static final long GAP_NANOS = 1_000_000;

  private static final String SCENARIO =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: port}
      spec:
        duration: 1h
        network: {default: {latency: 20us, latencyMin: 20us}}
        topology:
          - {name: api, model: service, config: {threads: 1, queue: {capacity: 100}, endpoints: [{path: /}]}}
      """;

  @Test
  void comparesWithABareServer() throws IOException {
    EventLoopGroup thread = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    ScenarioFile file =
        new ScenarioReader(ModelCatalog.load())
            .read(new ScenarioSource("port", SCENARIO), Overrides.NONE);
    try (Emulation emulation = Emulation.of(file, List.of(), 1)) {
      int bare = bare(thread);
      int exposed = emulation.expose("api").getPort();
      for (int round = 1; round <= ROUNDS; round++) {
        Histogram base = measure(bare);
        Histogram own = measure(exposed);
        System.out.printf(
            Locale.ROOT,
            "round %d: median bare %d us, Cascade %d us; 99th percentile %d us, %d us%n",
            round,
            base.getValueAtPercentile(50),
            own.getValueAtPercentile(50),
            base.getValueAtPercentile(99),
            own.getValueAtPercentile(99));
      }
    } finally {
      thread.shutdownGracefully();
    }
  }

  private static int bare(EventLoopGroup thread) {
    ChannelInitializer<SocketChannel> connection =
        new ChannelInitializer<>() {
          @Override
          protected void initChannel(SocketChannel channel) {
            channel.pipeline().addLast(new HttpServerCodec(), new Answering());
          }
        };
    ServerBootstrap server =
        new ServerBootstrap()
            .group(thread)
            .channel(NioServerSocketChannel.class)
            .childHandler(connection);
    return ((InetSocketAddress)
            server.bind("127.0.0.1", 0).syncUninterruptibly().channel().localAddress())
        .getPort();
  }

  private static final class Answering extends SimpleChannelInboundHandler<LastHttpContent> {
    @Override
    protected void channelRead0(ChannelHandlerContext context, LastHttpContent end) {
      FullHttpResponse ok =
          new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
      HttpUtil.setContentLength(ok, 0);
      context.writeAndFlush(ok);
    }
  }

  /**
   * Microseconds from the time at which each request was due, so that a stall delays later ones.
   */
  private static Histogram measure(int port) throws IOException {
    Histogram micros = new Histogram(3);
    byte[] request = "GET / HTTP/1.1\r\nHost: api\r\n\r\n".getBytes(US_ASCII);
    byte[] expected = "HTTP/1.1 200 OK\r\ncontent-length: 0\r\n\r\n".getBytes(US_ASCII);
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setTcpNoDelay(true);
      long start = System.nanoTime();
      for (int i = 0; i < REQUESTS; i++) {
        long due = start + i * GAP_NANOS;
        while (System.nanoTime() < due) {
          LockSupport.parkNanos(due - System.nanoTime());
        }
        socket.getOutputStream().write(request);
        if (!Arrays.equals(socket.getInputStream().readNBytes(expected.length), expected)) {
          throw new IOException("Request %d got another answer than 200.".formatted(i));
        }
        micros.recordValue((System.nanoTime() - due) / 1000);
      }
    }
    return micros;
  }
}
