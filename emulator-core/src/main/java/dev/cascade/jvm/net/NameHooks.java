package dev.cascade.jvm.net;

import static dev.cascade.jvm.hook.Hook.At.INSTEAD;

import dev.cascade.engine.LowLevel;
import dev.cascade.fault.ProgramFault;
import dev.cascade.jvm.hook.Confines;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.jvm.process.Outside;
import dev.cascade.os.Errno;
import dev.cascade.os.net.HostNames;
import dev.cascade.os.net.HostNetwork;
import dev.cascade.os.net.Ipv4;
import dev.cascade.os.tcp.IpPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JDK's resolver, which reads {@link HostNames} without a query. */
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

  private static final int ECHO_PORT = 7;

  /** The texts of gai_strerror in glibc, for EAI_NONAME and EAI_AGAIN. */
  private static final String UNKNOWN = ": Name or service not known";

  private static final String FAILURE = ": Temporary failure in name resolution";

  private NameHooks() {}

  @Hook(at = INSTEAD, of = "java/net/InetAddress.isIPv6Supported")
  public static boolean hasIpv6() {
    return false;
  }

  @Hook(at = INSTEAD, of = "java/net/InetAddress.isIPv4Available")
  public static boolean hasIpv4() {
    return true;
  }

  @Hook(
      at = INSTEAD,
      of = "sun/net/dns/ResolverConfigurationImpl.fallbackDomain0",
      isOptional = true)
  public static @Nullable String domain() {
    return null;
  }

  @Hook(at = INSTEAD, of = RESOLVER + "getLocalHostName")
  public static String ownName() {
    return GuestJvm.current().hostName();
  }

  @Hook(at = INSTEAD, of = RESOLVER + "lookupAllHostAddr")
  public static InetAddress[] lookUp(Object resolver, String name) throws UnknownHostException {
    HostNames names = NetCalls.network().names();
    meet(GuestThread.current().systemCall(() -> names.faultAt(name)), name);
    List<InetAddress> found = new ArrayList<>();
    for (int ip : GuestThread.current().systemCall(() -> names.addressesOf(name))) {
      found.add(Ipv4.toInet(name, ip));
    }
    LowLevel system = (LowLevel) GuestJvm.current().env();
    Outside.run(() -> names.noteLookUp(name, !found.isEmpty(), system.life().problems()));
    if (found.isEmpty()) {
      throw new UnknownHostException(name + UNKNOWN);
    }
    return found.toArray(InetAddress[]::new);
  }

  /** No interrupt ends the wait, as none ends getaddrinfo. */
  private static void meet(ProgramFault.@Nullable Dns fault, String name)
      throws UnknownHostException {
    if (fault == null) {
      return;
    }
    GuestThread thread = GuestThread.current();
    long untilNanos = thread.jvm().nowNanos() + fault.latency().toNanos();
    while (thread.jvm().nowNanos() < untilNanos) {
      thread.await(untilNanos, Thread.State.RUNNABLE);
    }
    if (fault.answer() != ProgramFault.Answer.RIGHT) {
      throw new UnknownHostException(
          name + (fault.answer() == ProgramFault.Answer.UNKNOWN ? UNKNOWN : FAILURE));
    }
  }

  @Hook(at = INSTEAD, of = RESOLVER + "getHostByAddr")
  public static String nameOf(Object resolver, byte[] address) throws UnknownHostException {
    int ip = ByteBuffer.wrap(address).getInt();
    HostNetwork network = NetCalls.network();
    var unused = NetCalls.call(() -> network.hostAt(ip)); // refuses an address that two hosts have
    meet(GuestThread.current().systemCall(() -> network.names().faultAt(ip)), "The address");
    return GuestThread.current()
        .systemCall(() -> network.names().nameAt(ip))
        .filter(any -> address.length == Integer.BYTES)
        .orElseThrow(UnknownHostException::new);
  }

  /** Tries the echo port, as the JDK does without the right to ping. A refusal is an answer too. */
  @Hook(at = INSTEAD, of = "java/net/Inet4AddressImpl.isReachable0")
  public static boolean isReachable(Object resolver, byte[] address, int millis)
      throws IOException {
    int number = SocketHooks.open(false, true, false);
    TcpDescriptor tcp = (TcpDescriptor) Pollable.of(number);
    try {
      IpPort target = new IpPort(NetCalls.ipOf(InetAddress.getByAddress(address)), ECHO_PORT);
      var unused = NetCalls.call(() -> tcp.socket.connect(target), NetCalls::exceptionOf);
      return tcp.await(Pollable.OUT, Pollable.deadline(millis == 0 ? -1 : millis)) != 0
          && tcp.socket.takeError() != Errno.ETIMEDOUT;
    } catch (SocketException noRoute) {
      return false;
    } finally {
      GuestJvm.current().descriptors().close(number);
    }
  }
}
