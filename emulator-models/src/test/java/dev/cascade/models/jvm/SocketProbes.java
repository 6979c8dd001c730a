package dev.cascade.models.jvm;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.Channels;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;

/** Uses sockets on the loopback. No result depends on the machine's speed. */
final class SocketProbes {
  private SocketProbes() {}

  interface Call {
    void run() throws Exception;
  }

  static InetSocketAddress anyPort() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  }

  static String outcome(Callable<?> call) {
    try {
      return String.valueOf(call.call());
    } catch (Exception thrown) {
      return thrown.toString();
    }
  }

  static String failure(Call call) {
    return outcome(
        () -> {
          call.run();
          return "ok";
        });
  }

  static Future<String> beside(Call call) {
    FutureTask<String> task = new FutureTask<>(() -> failure(call));
    new Thread(task).start();
    return task;
  }

  record Pair(Socket client, Socket server) implements Closeable {
    static Pair of(Socket client) throws IOException {
      try (ServerSocket listener = new ServerSocket()) {
        listener.bind(anyPort());
        client.connect(listener.getLocalSocketAddress());
        return new Pair(client, listener.accept());
      }
    }

    int read() throws IOException {
      return client.getInputStream().read();
    }

    void writeForever() throws IOException {
      while (true) {
        client.getOutputStream().write(new byte[50_000]);
      }
    }

    @Override
    public void close() throws IOException {
      client.close();
      server.close();
    }
  }

  public static Object halfClose() throws Exception {
    try (Pair pair = Pair.of(new Socket())) {
      pair.client.getOutputStream().write(new byte[] {1, 2, 3});
      pair.client.shutdownOutput();
      pair.server.getOutputStream().write(pair.server.getInputStream().readAllBytes().length);
      pair.server.shutdownOutput();
      return List.of(
          pair.read(),
          pair.read(),
          failure(pair::writeForever),
          pair.client.getLocalSocketAddress().equals(pair.server.getRemoteSocketAddress()));
    }
  }

  public static Object secondWriteToAClosedPeerFails() throws Exception {
    try (Pair pair = Pair.of(new Socket())) {
      pair.server.close();
      Call write = () -> pair.client.getOutputStream().write(1);
      return List.of(failure(write), failure(write), pair.read());
    }
  }

  public static Object dataAfterAWholeShutdownResets() throws Exception {
    try (Pair pair = Pair.of(new Socket())) {
      pair.server.shutdownInput();
      pair.server.shutdownOutput();
      return List.of(pair.read(), failure(pair::writeForever));
    }
  }

  /** A slow machine only lengthens the time. */
  public static Object secondSmallWriteWaitsForADelayedAcknowledgement() throws Exception {
    try (Pair pair = Pair.of(new Socket())) {
      long start = System.nanoTime();
      for (int round = 0; round < 5; round++) {
        pair.client.getOutputStream().write(1);
        pair.client.getOutputStream().write(2);
        pair.server.getOutputStream().write(pair.server.getInputStream().readNBytes(2).length);
        var unused = pair.read();
      }
      return System.nanoTime() - start > 4 * 35_000_000L; // all but the first wait some 40 ms
    }
  }

  public static Object nextCallSeesWhatLoopbackHasSent() throws Exception {
    try (ServerSocketChannel listener = ServerSocketChannel.open().bind(anyPort());
        SocketChannel client = SocketChannel.open()) {
      listener.configureBlocking(false);
      client.configureBlocking(false);
      boolean isConnected = client.connect(listener.getLocalAddress()) || client.finishConnect();
      try (SocketChannel server = listener.accept()) {
        server.configureBlocking(false);
        ByteBuffer room = ByteBuffer.allocate(9_999);
        int written = client.write(ByteBuffer.allocate(5_000));
        int read = server.read(room);
        client.shutdownOutput();
        return List.of(isConnected, written, read, server.read(room));
      }
    }
  }

  public static Object datagramArrivesWithinItsCall() throws Exception {
    try (DatagramChannel channel = DatagramChannel.open().bind(anyPort())) {
      channel.configureBlocking(false);
      channel.send(ByteBuffer.allocate(1), channel.getLocalAddress());
      return channel.getLocalAddress().equals(channel.receive(ByteBuffer.allocate(9)));
    }
  }

  public static Object timePassesForAThreadThatReadsItsOwnBytes() throws Exception {
    try (Pair pair = Pair.of(new Socket())) {
      Future<String> sleeper = beside(() -> Thread.sleep(1));
      while (!sleeper.isDone()) {
        pair.server.getOutputStream().write(1);
        pair.read();
      }
      return sleeper.get();
    }
  }

  static String rebind(SocketAddress address, boolean reuses) throws IOException {
    try (ServerSocket next = new ServerSocket()) {
      next.setReuseAddress(reuses);
      return failure(() -> next.bind(address));
    }
  }

  public static Object firstToCloseKeepsItsPort() throws Exception {
    List<String> results = new ArrayList<>();
    for (String first : List.of("server", "client", "reset")) {
      Pair pair = Pair.of(new Socket());
      SocketAddress address = pair.server.getLocalSocketAddress();
      pair.server.setSoLinger(first.equals("reset"), 0);
      (first.equals("client") ? pair.client : pair.server).close();
      Thread.sleep(50);
      pair.close();
      Thread.sleep(50);
      results.add(rebind(address, false) + " " + rebind(address, true));
    }
    return results;
  }

  public static Object resetAfterData() throws Exception {
    try (Pair pair = Pair.of(new Socket())) {
      pair.server.getOutputStream().write(7);
      pair.server.setSoLinger(true, 0);
      pair.server.close();
      return List.of(
          pair.read(), outcome(pair::read), outcome(pair::read), failure(pair::writeForever));
    }
  }

  public static Object closeWithUnreadData() throws Exception {
    try (Pair pair = Pair.of(SocketChannel.open().socket())) {
      pair.server.getOutputStream().write(7);
      while (pair.client.getInputStream().available() == 0) {
        Thread.onSpinWait();
      }
      pair.client.close();
      return outcome(pair.server.getInputStream()::read);
    }
  }

  public static Object writeToClosedPeer() throws Exception {
    try (Pair pair = Pair.of(SocketChannel.open().socket())) {
      pair.server.setSoLinger(true, 30);
      pair.server.close();
      return List.of(pair.read(), failure(pair::writeForever), pair.read());
    }
  }

  public static Object refusedAndTakenPorts() throws Exception {
    try (Socket bound = new Socket();
        Socket client = new Socket();
        ServerSocket second = new ServerSocket()) {
      bound.bind(anyPort());
      SocketAddress at = bound.getLocalSocketAddress();
      return List.of(
          failure(() -> client.connect(at)),
          failure(() -> SocketChannel.open(at).close()),
          failure(() -> second.bind(at)));
    }
  }

  public static Object timeouts() throws Exception {
    try (Pair pair = Pair.of(new Socket());
        ServerSocket listener = new ServerSocket();
        Socket first = new Socket();
        Socket second = new Socket();
        Socket third = new Socket()) {
      listener.bind(anyPort(), 1);
      listener.setSoTimeout(10);
      pair.client.setSoTimeout(10);
      String accepted = outcome(listener::accept);
      first.connect(listener.getLocalSocketAddress());
      second.connect(listener.getLocalSocketAddress());
      return List.of(
          accepted,
          outcome(pair::read),
          failure(() -> third.connect(listener.getLocalSocketAddress(), 50)));
    }
  }

  public static Object options() throws Exception {
    try (SocketChannel channel = SocketChannel.open()) {
      Socket socket = channel.socket();
      socket.setReceiveBufferSize(20_000);
      socket.setSendBufferSize(1);
      socket.setTcpNoDelay(true);
      return List.of(
          socket.getReceiveBufferSize(),
          socket.getSendBufferSize(),
          socket.getTcpNoDelay(),
          socket.getKeepAlive(),
          socket.getSoLinger(),
          socket.getReuseAddress(),
          failure(() -> socket.setTrafficClass(256)));
    }
  }

  public static Object blockingWriteIsWhole() throws Exception {
    try (Pair pair = Pair.of(SocketChannel.open().socket())) {
      pair.client.setSendBufferSize(50_000);
      byte[] sent = new byte[500_000];
      byte[] got = new byte[sent.length];
      new Random(1).nextBytes(sent);
      Future<String> reader =
          beside(() -> new DataInputStream(pair.server.getInputStream()).readFully(got));
      return List.of(
          pair.client
              .getChannel()
              .write(
                  new ByteBuffer[] {
                    ByteBuffer.wrap(sent, 0, 9), ByteBuffer.wrap(sent, 9, sent.length - 9)
                  }),
          reader.get(),
          Arrays.equals(sent, got));
    }
  }

  public static Object closeEndsBlockedRead() throws Exception {
    try (Pair pair = Pair.of(new Socket())) {
      Future<String> reader = beside(pair.client.getInputStream()::read);
      Thread.sleep(10);
      pair.client.close();
      return reader.get();
    }
  }

  private static String interrupted(ThreadFactory threads, Call call) throws Exception {
    FutureTask<String> task = new FutureTask<>(() -> failure(call));
    Thread thread = threads.newThread(task);
    thread.start();
    Thread.sleep(10);
    thread.interrupt();
    return task.get();
  }

  private static List<String> interruptChannels(ThreadFactory threads) throws Exception {
    try (Pair reading = Pair.of(SocketChannel.open().socket());
        Pair writing = Pair.of(SocketChannel.open().socket());
        ServerSocketChannel listener = ServerSocketChannel.open().bind(anyPort());
        DatagramChannel udp = DatagramChannel.open().bind(anyPort());
        Selector selector = Selector.open()) {
      writing.client.setSendBufferSize(10_000);
      writing.server.setReceiveBufferSize(10_000);
      interrupted(threads, writing::writeForever);
      return List.of(
          interrupted(threads, reading::read),
          "closed " + writing.client.isClosed(),
          interrupted(threads, listener::accept),
          interrupted(threads, () -> udp.receive(ByteBuffer.allocate(1))),
          interrupted(threads, selector::select));
    }
  }

  public static Object interrupts() throws Exception {
    return interruptChannels(Thread::new);
  }

  public static Object virtualThreads() throws Exception {
    ThreadFactory threads = Thread.ofVirtual().factory();
    try (Pair pair = Pair.of(new Socket());
        DatagramSocket udp = new DatagramSocket(anyPort())) {
      FutureTask<Integer> reader = new FutureTask<>(pair::read);
      threads.newThread(reader).start();
      Thread.sleep(10);
      pair.server.getOutputStream().write(7);
      return List.of(
          reader.get(),
          interrupted(threads, pair::read),
          interrupted(threads, () -> udp.receive(new DatagramPacket(new byte[1], 1))),
          interruptChannels(threads));
    }
  }

  public static Object selector() throws Exception {
    try (Selector selector = Selector.open();
        ServerSocketChannel listener = ServerSocketChannel.open().bind(anyPort());
        SocketChannel client = SocketChannel.open()) {
      List<Object> seen = new ArrayList<>();
      listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
      seen.add(selector.select(5) + selector.wakeup().select());
      client.configureBlocking(false);
      client.connect(listener.getLocalAddress());
      selector.select(key -> seen.add(key.readyOps()));
      while (!client.finishConnect()) {
        Thread.onSpinWait();
      }
      seen.add(client.read(ByteBuffer.allocate(1)));
      listener.accept().close();
      client.register(selector, SelectionKey.OP_READ);
      selector.select(key -> seen.add(key.readyOps()));
      seen.add(client.read(ByteBuffer.allocate(1)));
      return seen;
    }
  }

  public static Object pipe() throws Exception {
    Pipe pipe = Pipe.open();
    Future<String> writer =
        beside(
            () -> {
              pipe.sink().write(ByteBuffer.allocate(200_000));
              pipe.sink().close();
            });
    try (InputStream in = Channels.newInputStream(pipe.source())) {
      return List.of(in.readAllBytes().length, writer.get());
    }
  }

  public static Object asynchronousChannels() throws Exception {
    try (AsynchronousServerSocketChannel listener =
            AsynchronousServerSocketChannel.open().bind(anyPort());
        AsynchronousSocketChannel client = AsynchronousSocketChannel.open()) {
      Future<AsynchronousSocketChannel> accepted = listener.accept();
      client.connect(listener.getLocalAddress()).get();
      Future<Integer> read = client.read(ByteBuffer.allocate(4));
      accepted.get().write(ByteBuffer.allocate(1)).get();
      accepted.get().close();
      return List.of(read.get(), client.read(ByteBuffer.allocate(4)).get());
    }
  }

  public static Object datagrams() throws Exception {
    try (DatagramSocket client = new DatagramSocket(anyPort());
        DatagramSocket server = new DatagramSocket(anyPort())) {
      SocketAddress at = server.getLocalSocketAddress();
      client.send(new DatagramPacket(new byte[] {1, 2, 3}, 3, at));
      DatagramPacket got = new DatagramPacket(new byte[2], 2);
      server.receive(got);
      String tooLong = failure(() -> client.send(new DatagramPacket(new byte[65_508], 65_508, at)));
      server.connect(at); // it keeps the port, but takes no datagram of the client
      client.connect(at);
      client.send(new DatagramPacket(new byte[1], 1));
      String refused = failure(() -> client.receive(got));
      client.disconnect();
      return List.of(
          Arrays.toString(got.getData()),
          got.getSocketAddress().equals(client.getLocalSocketAddress()),
          tooLong,
          refused);
    }
  }

  public static Object loopbackInterface() throws Exception {
    NetworkInterface found = NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress());
    return Arrays.asList(
        found,
        found.getIndex(),
        found.isUp(),
        found.isLoopback(),
        found.getHardwareAddress(),
        NetworkInterface.getByName("absent"));
  }
}
