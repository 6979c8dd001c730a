package dev.cascade.jvm.net;

import static dev.cascade.jvm.hook.Hook.At.INSTEAD;
import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.jvm.hook.Confines;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.os.net.Ipv4;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The two network interfaces of a host. */
@Confines("java/net/NetworkInterface")
public final class InterfaceHooks {
  private static final String TYPE = "java/net/NetworkInterface.";
  private static final String LOOPBACK = "lo";
  private static final int LOOPBACK_MTU_BYTES = 65_536;
  private static final int ETHERNET_MTU_BYTES = 1500;

  private InterfaceHooks() {}

  @Hook(at = INSTEAD, of = TYPE + "getAll")
  public static NetworkInterface[] all() throws UnknownHostException {
    return new NetworkInterface[] {
      create("eth0", 2, NetCalls.network().namespace().ip()), create(LOOPBACK, 1, Ipv4.LOOPBACK)
    };
  }

  private static NetworkInterface create(String name, int index, int ip)
      throws UnknownHostException {
    InetAddress address = Ipv4.toInet(null, ip);
    InterfaceAddress binding = (InterfaceAddress) UNSAFE.allocateInstance(InterfaceAddress.class);
    set(binding, "address", address);
    set(binding, "broadcast", isLoopback(name) ? null : Ipv4.toInet(null, Ipv4.BROADCAST));
    UNSAFE.putShort(
        binding,
        UNSAFE.objectFieldOffset(InterfaceAddress.class, "maskLength"),
        (short) Ipv4.PREFIX_BITS);
    NetworkInterface created = (NetworkInterface) UNSAFE.allocateInstance(NetworkInterface.class);
    set(created, "name", name);
    set(created, "displayName", name);
    set(created, "addrs", new InetAddress[] {address});
    set(created, "bindings", new InterfaceAddress[] {binding});
    set(created, "childs", new NetworkInterface[0]);
    UNSAFE.putInt(created, UNSAFE.objectFieldOffset(NetworkInterface.class, "index"), index);
    return created;
  }

  private static void set(Object owner, String field, @Nullable Object value) {
    UNSAFE.putReference(owner, UNSAFE.objectFieldOffset(owner.getClass(), field), value);
  }

  private static @Nullable NetworkInterface find(Predicate<NetworkInterface> isWanted)
      throws UnknownHostException {
    return Stream.of(all()).filter(isWanted).findFirst().orElse(null);
  }

  /** On macOS it would be a real one. */
  @Hook(at = INSTEAD, of = TYPE + "getDefault")
  public static @Nullable NetworkInterface preferred() {
    return null;
  }

  @Hook(at = INSTEAD, of = TYPE + "getByName0")
  public static @Nullable NetworkInterface byName(String name) throws UnknownHostException {
    return find(one -> one.getName().equals(name));
  }

  @Hook(at = INSTEAD, of = TYPE + "getByIndex0")
  public static @Nullable NetworkInterface byIndex(int index) throws UnknownHostException {
    return find(one -> one.getIndex() == index);
  }

  @Hook(at = INSTEAD, of = TYPE + "getByInetAddress0")
  public static @Nullable NetworkInterface byAddress(InetAddress address)
      throws UnknownHostException {
    return find(one -> one.inetAddresses().anyMatch(address::equals));
  }

  @Hook(at = INSTEAD, of = TYPE + "boundInetAddress0")
  public static boolean isBound(InetAddress address) throws UnknownHostException {
    return byAddress(address) != null;
  }

  @Hook(at = INSTEAD, of = TYPE + "isUp0")
  public static boolean isUp() {
    return true;
  }

  @Hook(at = INSTEAD, of = TYPE + "isP2P0")
  public static boolean isPointToPoint() {
    return false;
  }

  @Hook(at = INSTEAD, of = TYPE + "isLoopback0")
  public static boolean isLoopback(String name) {
    return name.equals(LOOPBACK);
  }

  @Hook(at = INSTEAD, of = TYPE + "supportsMulticast0")
  public static boolean supportsMulticast(String name) {
    return !isLoopback(name);
  }

  @Hook(at = INSTEAD, of = TYPE + "getMTU0")
  public static int mtu(String name) {
    return isLoopback(name) ? LOOPBACK_MTU_BYTES : ETHERNET_MTU_BYTES;
  }

  @Hook(at = INSTEAD, of = TYPE + "getMacAddr0")
  public static byte @Nullable [] macAddress(byte[] address, String name) {
    return isLoopback(name) ? null : Ipv4.hardwareAddressOf(NetCalls.network().namespace().ip());
  }
}
