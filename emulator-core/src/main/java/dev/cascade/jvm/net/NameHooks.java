package dev.cascade.jvm.net;

import static dev.cascade.jvm.hook.Hook.At.INSTEAD;

import dev.cascade.jvm.hook.Confines;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.tcp.IpPort;
import dev.cascade.node.HostInfo;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The names of hosts, as if /etc/hosts listed them all. An entry's name stands for all its hosts.
 */
@Confines({
  "java/net/Inet4AddressImpl",
  "java/net/Inet6AddressImpl",
  "sun/net/dns/ResolverConfigurationImpl",
  "sun/net/spi/DefaultProxySelector"
})
public final class NameHooks {
  /**
   * The JDK calls the native methods through this interface, where no hook of theirs would apply.
   */
  private static final String RESOLVER = "java/net/InetAddressImpl.";

  private static final String LOCALHOST = "localhost";
  private static final int ECHO_PORT = 7;

  private NameHooks() {}

  @Hook(
      at = INSTEAD,
      of = {
        "java/net/InetAddress.isIPv6Supported",
        "java/net/InetAddressImplFactory.isIPv6Supported"
      })
  public static boolean hasIpv6() {
    return false;
  }

  @Hook(at = INSTEAD, of = "java/net/InetAddress.isIPv4Available", since = 21)
  public static boolean hasIpv4() {
    return true;
  }

  @Hook(at = INSTEAD, of = "sun/net/dns/ResolverConfigurationImpl.fallbackDomain0", until = 0)
  public static @Nullable String domain() {
    return null;
  }

  @Hook(at = INSTEAD, of = RESOLVER + "getLocalHostName")
  public static String ownName() {
    return GuestJvm.current().env().host().name();
  }

  @Hook(at = INSTEAD, of = RESOLVER + "lookupAllHostAddr")
  public static InetAddress[] lookUp(Object resolver, String name) throws UnknownHostException {
    String wanted = name.toLowerCase(Locale.ROOT);
    if (wanted.equals(LOCALHOST)) {
      return new InetAddress[] {Ipv4.toInet(name, Ipv4.LOOPBACK)};
    }
    List<InetAddress> found = new ArrayList<>();
    for (HostInfo host : GuestThread.current().systemCall(HostNetwork.current()::hosts)) {
      if (host.name().equals(wanted)) {
        return new InetAddress[] {Ipv4.toInet(name, Ipv4.ofHost(wanted))};
      } else if (host.entry().equals(wanted)) {
        found.add(Ipv4.toInet(name, Ipv4.ofHost(host.name())));
      }
    }
    if (found.isEmpty()) {
      throw new UnknownHostException(name + ": Name or service not known");
    }
    return found.toArray(InetAddress[]::new);
  }

  @Hook(at = INSTEAD, of = RESOLVER + "getHostByAddr")
  public static String nameOf(Object resolver, byte[] address) throws UnknownHostException {
    return nameAt(ByteBuffer.wrap(address).getInt())
        .filter(any -> address.length == Integer.BYTES)
        .orElseThrow(UnknownHostException::new);
  }

  private static Optional<String> nameAt(int ip) {
    return ip == Ipv4.LOOPBACK
        ? Optional.of(LOCALHOST)
        : HostNetwork.current().hostAt(ip).map(HostInfo::name);
  }

  /** Tries the echo port, as the JDK does without the right to ping. A refusal is an answer too. */
  @Hook(at = INSTEAD, of = "java/net/Inet4AddressImpl.isReachable0")
  public static boolean isReachable(Object resolver, byte[] address, int millis)
      throws IOException {
    int number = SocketHooks.open(false, true, false);
    TcpSocket socket = (TcpSocket) Pollable.of(number);
    try {
      socket.connect(new IpPort(Ipv4.of(InetAddress.getByAddress(address)), ECHO_PORT));
      return socket.await(Pollable.OUT, Pollable.deadline(millis == 0 ? -1 : millis)) != 0
          && !socket.hasTimedOut();
    } catch (SocketException noRoute) {
      return false;
    } finally {
      GuestJvm.current().descriptors().close(number);
    }
  }
}
