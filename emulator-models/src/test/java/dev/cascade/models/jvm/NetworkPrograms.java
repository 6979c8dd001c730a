package dev.cascade.models.jvm;

import static dev.cascade.models.jvm.SocketProbes.failure;
import static dev.cascade.models.jvm.SocketProbes.outcome;

import com.sun.net.httpserver.HttpServer;
import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.CookieManager;
import java.net.DatagramPacket;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.URLConnection;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32;
import jdk.net.ExtendedSocketOptions;

/** Programs for emulated hosts only. The host app-1 serves, and the others connect at 1 s. */
final class NetworkPrograms {
  private static final int PORT = 7000;

  private NetworkPrograms() {}

  private static boolean isServer() {
    return Driver.number() == 1;
  }

  private static InetSocketAddress server() {
    return new InetSocketAddress("app-1", PORT);
  }

  private static void rest() throws InterruptedException {
    Thread.sleep(Long.MAX_VALUE);
  }

  /** Buffers hold 16 KiB. */
  private static Socket connection() throws Exception {
    Socket socket;
    if (isServer()) {
      socket = new ServerSocket(PORT).accept();
    } else {
      Thread.sleep(1000);
      socket = new Socket("app-1", PORT);
    }
    socket.setReceiveBufferSize(8192);
    socket.setSendBufferSize(8192);
    return socket;
  }

  static void read() throws Exception {
    System.out.println("= " + outcome(connection().getInputStream()::read));
    rest();
  }

  static void keepAlive() throws Exception {
    Socket socket = connection();
    socket
        .setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 4)
        .setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 1)
        .setKeepAlive(!isServer());
    System.out.println("= " + outcome(socket.getInputStream()::read));
  }

  static void lateWrite() throws Exception {
    Socket socket = connection();
    if (!isServer()) {
      Thread.sleep(5000);
      socket.getOutputStream().write(7);
      System.out.println("= " + outcome(socket.getInputStream()::read));
    }
    rest();
  }

  static void writeAndExit() throws Exception {
    Socket socket = connection();
    if (isServer()) {
      System.out.println("= " + socket.getInputStream().readAllBytes().length);
    } else {
      Thread.sleep(5000);
      socket.getOutputStream().write(new byte[10_000]);
    }
  }

  static void connect() throws Exception {
    if (isServer()) {
      var unused = new ServerSocket(PORT, 1);
      rest();
    }
    Thread.sleep(6000);
    for (int i = 0; i < 3; i++) {
      System.out.println("= " + failure(() -> new Socket().connect(server())));
      Thread.sleep(10);
    }
  }

  static void loopbackOnly() throws Exception {
    if (isServer()) {
      var unused = new ServerSocket(PORT, 1, InetAddress.getLoopbackAddress());
      rest();
    }
    System.out.println("= " + failure(NetworkPrograms::connection));
    System.out.println("= " + failure(() -> new ServerSocket().bind(server())));
  }

  static void stalledReader() throws Exception {
    Socket socket = connection();
    if (isServer()) {
      Thread.sleep(20_000);
      System.out.println("= " + socket.getInputStream().readAllBytes().length);
    } else {
      for (int part = 1; part <= 2; part++) {
        for (int i = 0; i < 30; i++) {
          socket.getOutputStream().write(new byte[1000]);
        }
        System.out.println("= part " + part);
      }
    }
  }

  /** Both ends print the checksum of a stream with random writes, reads and waits. */
  static void stream() throws Exception {
    Socket socket = connection();
    Random random = new Random();
    CRC32 sum = new CRC32();
    for (int i = 0; isServer() || i < 100; i++) {
      byte[] bytes = new byte[1 + random.nextInt(1 << random.nextInt(17))];
      random.nextBytes(bytes);
      int count = isServer() ? socket.getInputStream().read(bytes) : bytes.length;
      if (count < 0) {
        break;
      } else if (!isServer()) {
        socket.getOutputStream().write(bytes);
      }
      sum.update(bytes, 0, count);
      Thread.sleep(random.nextInt(3));
    }
    System.out.println("= " + sum.getValue());
  }

  static void carelessReader() throws Exception {
    Socket socket = connection();
    for (int i = 0; i < 100; i++) {
      if (!isServer()) {
        socket.getOutputStream().write(new byte[20]);
        Thread.sleep(100);
      } else if (socket.getInputStream().read(new byte[20]) < 20) {
        System.out.println("= short read");
        rest();
      }
    }
  }

  /** Wrongly takes for granted that a second write follows the first. */
  static void twoWrites() throws Exception {
    Socket socket = connection();
    if (isServer()) {
      if (socket.getInputStream().readNBytes(2).length == 1) {
        throw new AssertionError("half a message");
      }
    } else {
      Thread.currentThread().setName("sender-7");
      Thread.sleep(5000);
      socket.getOutputStream().write(1);
      socket.getOutputStream().write(2);
    }
    rest();
  }

  static void otherModel() throws Exception {
    new Socket("cache-1", PORT).close();
  }

  static void names() throws Exception {
    InetAddress own = InetAddress.getLocalHost();
    System.out.println(
        "= "
            + List.of(
                own.getHostName(),
                own.getAddress()[3],
                NetworkInterface.getByInetAddress(own).getName(),
                InetAddress.getAllByName("app").length,
                InetAddress.getByAddress(server().getAddress().getAddress()).getHostName(),
                outcome(() -> InetAddress.getByName("app-2").isReachable(100))));
  }

  static void datagramFlood() throws Exception {
    DatagramChannel channel = DatagramChannel.open().bind(new InetSocketAddress(PORT));
    Thread.sleep(isServer() ? 2000 : 1000);
    channel.configureBlocking(false);
    int count = 0;
    while (isServer()
        ? channel.receive(ByteBuffer.allocate(1)) != null
        : count < 200 && channel.send(ByteBuffer.allocate(1000), server()) > 0) {
      count++;
    }
    System.out.println("= " + count);
  }

  static void timeWait() throws Exception {
    if (!isServer()) {
      Thread.sleep(1500);
      try (Socket socket = new Socket("app-1", PORT)) {
        socket.getInputStream().readAllBytes();
      }
      return;
    }
    try (ServerSocket listener = new ServerSocket(PORT)) {
      listener.accept().close();
    }
    while (!SocketProbes.rebind(server(), false).equals("ok")) {
      Thread.sleep(100);
    }
    System.out.println("= free");
  }

  static void noDescriptor() throws Exception {
    if (!isServer()) {
      Thread.sleep(1500);
      new Socket("app-1", PORT).getOutputStream().write(7);
      return;
    }
    ServerSocket listener = new ServerSocket(PORT);
    List<SocketChannel> all = new ArrayList<>();
    SocketProbes.failure(
        () -> {
          while (true) {
            all.add(SocketChannel.open());
          }
        });
    String first = SocketProbes.failure(listener::accept);
    all.get(0).close();
    System.out.println("= " + first + ", " + listener.accept().getInputStream().read());
  }

  /** The first host sends one datagram through each interface. */
  static void interfaces() throws Exception {
    InetSocketAddress group = new InetSocketAddress("239.1.1.1", PORT);
    for (NetworkInterface via : NetworkInterface.networkInterfaces().toList()) {
      MulticastSocket socket = new MulticastSocket(PORT);
      socket.joinGroup(group, via);
      socket.setNetworkInterface(via);
      var unused =
          SocketProbes.beside(
              () -> {
                Thread.sleep(1000);
                if (isServer()) {
                  socket.send(new DatagramPacket(new byte[1], 1, group));
                }
                DatagramPacket got = new DatagramPacket(new byte[1], 1);
                while (true) {
                  socket.receive(got);
                  System.out.println(
                      "= " + via.getName() + " from " + got.getAddress().getHostName());
                }
              });
    }
  }

  static void groups() throws Exception {
    MulticastSocket socket = new MulticastSocket(PORT);
    InetSocketAddress group = new InetSocketAddress("239.1.1.1", PORT);
    if (Driver.number() == 2) {
      socket.joinGroup(group, null);
    }
    Thread.sleep(1000);
    if (isServer()) {
      socket.send(new DatagramPacket(new byte[1], 1, group));
      Thread.sleep(1000);
      socket.send(
          new DatagramPacket(
              new byte[2],
              2,
              NetworkInterface.getByName("eth0").getInterfaceAddresses().get(0).getBroadcast(),
              PORT));
    }
    DatagramPacket got = new DatagramPacket(new byte[9], 9);
    socket.receive(got);
    System.out.println("= " + got.getLength() + " from " + got.getAddress().getHostName());
  }

  static void http() throws Exception {
    if (isServer()) {
      HttpProbes.serve(HttpServer.create(server(), 0), "http");
      return;
    }
    Thread.sleep(1000L * Driver.number());
    URLConnection connection = URI.create("http://app-1:" + PORT).toURL().openConnection();
    connection.setConnectTimeout(1000);
    System.out.println("= " + outcome(() -> HttpProbes.read(connection)));
    rest();
  }

  static void defaults() throws Exception {
    System.out.println(
        "= "
            + Arrays.asList(
                Authenticator.getDefault(),
                CookieHandler.getDefault(),
                ProxySelector.getDefault() != null,
                HttpURLConnection.getFollowRedirects()));
    Authenticator.setDefault(new Authenticator() {});
    CookieHandler.setDefault(new CookieManager());
    ProxySelector.setDefault(null);
    HttpURLConnection.setFollowRedirects(false);
  }

  static void realPort() {
    System.out.println(
        "= "
            + failure(
                () ->
                    new Socket(InetAddress.getLoopbackAddress(), Integer.getInteger("port"))
                        .close()));
  }

  static void unixDomain() throws Exception {
    SocketChannel.open(StandardProtocolFamily.UNIX).close();
  }

  static void urgentData() throws Exception {
    connection().sendUrgentData(1);
  }
}
