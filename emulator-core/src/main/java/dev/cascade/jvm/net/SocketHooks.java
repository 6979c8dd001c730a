package dev.cascade.jvm.net;

import static dev.cascade.jvm.hook.Hook.At.INSTEAD;

import dev.cascade.jvm.hook.Confines;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.process.Descriptors;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.os.net.IpSocket;
import dev.cascade.os.net.Ipv4;
import dev.cascade.os.net.Option;
import dev.cascade.os.net.TcpSocket;
import dev.cascade.os.tcp.IpPort;
import java.io.FileDescriptor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolFamily;
import java.net.SocketOption;
import java.nio.channels.Channel;
import org.jspecify.annotations.Nullable;

/** The system calls on sockets, as on a Linux without IPv6. */
@Confines(
    value = {
      "jdk/net/LinuxSocketOptions",
      "jdk/net/MacOSXSocketOptions",
      "sun/net/sdp/SdpSupport",
      "sun/nio/ch/InheritedChannel",
      "sun/nio/ch/Net",
      "sun/nio/ch/SocketDispatcher",
      "sun/nio/ch/UnixDomainSockets",
      "sun/nio/ch/sctp/SctpChannelImpl",
      "sun/nio/ch/sctp/SctpNet",
      "sun/nio/ch/sctp/SctpServerChannelImpl"
    },
    harmless = {
      "isReusePortAvailable0",
      "shouldSetBothIPv4AndIPv6Options0",
      "canIPv6SocketJoinIPv4Group0",
      "canJoin6WithIPv4Group0",
      "canUseIPv6OptionsWithIPv4LocalAddress0"
    })
@SuppressWarnings("DoNotCallSuggester") // rewritten code calls the hooks that always throw
public final class SocketHooks {
  private static final String NET = "sun/nio/ch/Net.";
  private static final String WITH_FAMILY = "(Ljava/io/FileDescriptor;Ljava/net/ProtocolFamily;";
  private static final int SHUT_RD = 0;
  private static final int SHUT_WR = 1;

  private SocketHooks() {}

  private static IpSocket socketOf(FileDescriptor descriptor) throws IOException {
    return ((SocketDescriptor<?>) Pollable.of(descriptor)).socket;
  }

  private static TcpDescriptor tcp(FileDescriptor descriptor) throws IOException {
    return (TcpDescriptor) Pollable.of(descriptor);
  }

  @Hook(at = INSTEAD, of = NET + "isIPv6Available")
  public static boolean hasIpv6() {
    return false;
  }

  @Hook(at = INSTEAD, of = "sun/nio/ch/InheritedChannel.getChannel")
  public static @Nullable Channel inheritedChannel() {
    return null;
  }

  @Hook(at = INSTEAD, of = NET + "socket0")
  public static int open(boolean prefersIpv6, boolean isStream, boolean reusesAddress)
      throws IOException {
    SocketDescriptor<?> opened = isStream ? new TcpDescriptor() : new UdpDescriptor();
    NetCalls.run(() -> opened.socket.set(Option.SO_REUSEADDR, reusesAddress ? 1 : 0));
    return opened.register();
  }

  @Hook(at = INSTEAD, of = NET + "bind0")
  public static void bind(
      FileDescriptor descriptor,
      boolean prefersIpv6,
      boolean isExclusive,
      InetAddress address,
      int port)
      throws IOException {
    IpSocket socket = socketOf(descriptor);
    IpPort wanted = new IpPort(NetCalls.ipOf(address), port);
    NetCalls.run(() -> socket.bind(wanted));
  }

  @Hook(at = INSTEAD, of = NET + "listen")
  public static void listen(FileDescriptor descriptor, int backlog) throws IOException {
    TcpSocket socket = tcp(descriptor).socket;
    NetCalls.run(() -> socket.listen(backlog));
  }

  @Hook(at = INSTEAD, of = NET + "accept")
  public static int accept(
      FileDescriptor listener, FileDescriptor descriptor, InetSocketAddress[] peer)
      throws IOException {
    TcpDescriptor server = tcp(listener);
    if (server.isClosing || !server.socket.canAccept()) {
      return Pollable.idle(Pollable.UNAVAILABLE);
    }
    TcpDescriptor accepted = new TcpDescriptor();
    Descriptors.setNumber(descriptor, accepted.register());
    NetCalls.run(() -> server.socket.accept(accepted.socket));
    IpPort client = accepted.socket.remote();
    peer[0] = new InetSocketAddress(Ipv4.toInet(null, client.ip()), client.port());
    return 1;
  }

  @Hook(at = INSTEAD, of = NET + "connect0")
  public static int connect(
      boolean prefersIpv6, FileDescriptor descriptor, InetAddress address, int port)
      throws IOException {
    GuestThread.current().spin(); // it may fail at once
    IpSocket socket = socketOf(descriptor);
    IpPort target =
        new IpPort(address.isAnyLocalAddress() ? IpPort.ANY : NetCalls.ipOf(address), port);
    return NetCalls.call(() -> socket.connect(target), NetCalls::exceptionOf)
        ? 1
        : Pollable.UNAVAILABLE;
  }

  @Hook(at = INSTEAD, of = NET + "pollConnect")
  public static boolean pollConnect(FileDescriptor descriptor, long millis) throws IOException {
    TcpDescriptor socket = tcp(descriptor);
    return socket.await(Pollable.OUT, Pollable.deadline(millis)) != 0 && socket.finishConnect();
  }

  @Hook(at = INSTEAD, of = "sun/nio/ch/UnixAsynchronousSocketChannelImpl.checkConnect")
  public static void checkConnect(int number) throws IOException {
    ((TcpDescriptor) Pollable.of(number)).finishConnect();
  }

  @Hook(at = INSTEAD, of = NET + "shutdown")
  public static void shutdown(FileDescriptor descriptor, int how) throws IOException {
    TcpSocket socket = tcp(descriptor).socket;
    // The JDK ignores ENOTCONN here.
    var unused = NetCalls.call(() -> socket.shutdown(how != SHUT_WR, how != SHUT_RD));
  }

  @Hook(at = INSTEAD, of = NET + "available")
  public static int available(FileDescriptor descriptor) throws IOException {
    return Pollable.idle(tcp(descriptor).socket.available());
  }

  @Hook(at = INSTEAD, of = NET + "localPort")
  public static int localPort(FileDescriptor descriptor) throws IOException {
    return socketOf(descriptor).local().port();
  }

  @Hook(at = INSTEAD, of = NET + "localInetAddress")
  public static InetAddress localAddress(FileDescriptor descriptor) throws IOException {
    return Ipv4.toInet(null, socketOf(descriptor).local().ip());
  }

  /** The native method below it takes numbers that differ between operating systems. */
  @Hook(at = INSTEAD, of = NET + "setSocketOption" + WITH_FAMILY)
  public static void setOption(
      FileDescriptor descriptor,
      ProtocolFamily family,
      SocketOption<?> name,
      @Nullable Object value)
      throws IOException {
    if (value == null) {
      throw new IllegalArgumentException("Invalid option value");
    }
    IpSocket socket = socketOf(descriptor);
    Option option = optionOf(name);
    int wanted = value instanceof Integer number ? number : value.equals(true) ? 1 : 0;
    switch (option) {
      case SO_RCVBUF, SO_SNDBUF ->
          requireWithin(wanted, Integer.MAX_VALUE, "Invalid send/receive buffer size");
      case IP_TOS -> requireWithin(wanted, 0xff, "Invalid IP_TOS value");
      case IP_MULTICAST_TTL -> requireWithin(wanted, 0xff, "Invalid TTL/hop value");
      default -> {}
    }
    NetCalls.run(() -> socket.set(option, wanted));
  }

  /** The hook replaces the JDK's own checks too. */
  private static void requireWithin(int value, int most, String message) {
    if (value < 0 || value > most) {
      throw new IllegalArgumentException(message);
    }
  }

  private static Option optionOf(SocketOption<?> option) {
    try {
      return Option.valueOf(option.name());
    } catch (IllegalArgumentException unknown) {
      throw GuestJvm.current()
          .refuse(
              "The socket option (%s) is not emulated. Maybe a setting turns it off?"
                  .formatted(option));
    }
  }

  @Hook(at = INSTEAD, of = NET + "getSocketOption" + WITH_FAMILY)
  public static Object getOption(
      FileDescriptor descriptor, ProtocolFamily family, SocketOption<?> name) throws IOException {
    int value = socketOf(descriptor).get(optionOf(name));
    if (name.type() == Boolean.class) {
      return value != 0;
    }
    return value;
  }
}
