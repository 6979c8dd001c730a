package dev.cascade.linux.socket;

import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.ENODEV;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.cascade.linux.kernel.UnsupportedCall;
import dev.cascade.linux.ptrace.Struct;
import dev.cascade.linux.socket.Interfaces.Interface;
import dev.cascade.os.net.Ipv4;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * The entries of the lists of rtnetlink(7), with the attributes that say something about the
 * emulated network. That has no gateway, and so no default route.
 */
final class Routes {
  static final int RTM_GETLINK = 18;
  private static final int RTM_GETADDR = 22;
  private static final int RTM_GETROUTE = 26;

  private static final int AF_BRIDGE = 7;

  /** The size of an ifinfomsg. */
  private static final int LINK_BYTES = 16;

  // Attributes of links
  private static final int IFLA_ADDRESS = 1;
  private static final int IFLA_BROADCAST = 2;
  private static final int IFLA_IFNAME = 3;
  private static final int IFLA_MTU = 4;
  private static final int IFLA_OPERSTATE = 16;
  private static final int IFLA_ALT_IFNAME = 53;
  private static final byte IF_OPER_UP = 6;

  // Attributes and flags of addresses
  private static final int IFA_ADDRESS = 1;
  private static final int IFA_LOCAL = 2;
  private static final int IFA_LABEL = 3;
  private static final int IFA_BROADCAST = 4;
  private static final int IFA_F_PERMANENT = 0x80;

  // Attributes and fields of routes
  private static final int RTA_DST = 1;
  private static final int RTA_OIF = 4;
  private static final int RTA_PREFSRC = 7;
  private static final int RTA_TABLE = 15;
  private static final int RTN_UNICAST = 1;
  private static final int RTN_LOCAL = 2;
  private static final int RTN_BROADCAST = 3;
  private static final int RT_TABLE_MAIN = 254;
  private static final int RT_TABLE_LOCAL = 255;
  private static final int RTPROT_KERNEL = 2;
  private static final int RT_SCOPE_LINK = 253;
  private static final int RT_SCOPE_HOST = 254;

  private static final int HOST_BITS = -1 >>> Ipv4.PREFIX_BITS;

  /** One entry. Its fields come first, and then its attributes. */
  private final ByteBuffer entry = Struct.ofSize(256);

  private Routes(int... firstBytes) {
    Arrays.stream(firstBytes).forEach(one -> entry.put((byte) one));
  }

  /** Linux answers for a family that it lacks, such as IPv6 here, with the lists of all others. */
  static List<byte[]> list(List<Interface> all, int kind, int family) {
    UnsupportedCall.refuseIf(family == AF_BRIDGE, "netlink for bridges");
    return switch (kind) {
      case RTM_GETLINK -> all.stream().map(Routes::link).toList();
      case RTM_GETADDR -> all.stream().map(Routes::address).toList();
      case RTM_GETROUTE -> routes(all.get(0), all.get(1));
      default -> throw new UnsupportedCall("the request %d of netlink".formatted(kind));
    };
  }

  /** Takes an ifinfomsg with its attributes, which names a link by its index or else its name. */
  static byte[] oneLink(List<Interface> all, ByteBuffer request) {
    EINVAL.failIf(request.limit() < LINK_BYTES);
    int index = request.getInt(Integer.BYTES);
    String name = index > 0 ? "" : nameIn(request);
    return all.stream()
        .filter(one -> one.index() == index || one.name().equals(name))
        .map(Routes::link)
        .findFirst()
        .orElseThrow(ENODEV::failure);
  }

  private static String nameIn(ByteBuffer request) {
    for (int at = LINK_BYTES; at + Integer.BYTES <= request.limit(); ) {
      int size = request.getShort(at);
      if (size < Integer.BYTES || size > request.limit() - at) {
        break;
      }
      int attribute = request.getShort(at + Short.BYTES);
      if (attribute == IFLA_IFNAME || attribute == IFLA_ALT_IFNAME) {
        ByteBuffer text = request.slice(at + Integer.BYTES, size - Integer.BYTES);
        return StandardCharsets.ISO_8859_1.decode(text).toString().split("[\0:]", -1)[0];
      }
      at += (size + 3) & -4;
    }
    throw EINVAL.failure();
  }

  private static byte[] link(Interface one) {
    Routes link = new Routes(0, 0);
    link.entry.putShort(one.hardwareType()).putInt(one.index()).putInt(one.flags()).putInt(0);
    byte[] everybody = one.hardwareAddress();
    Arrays.fill(everybody, (byte) (one.isLoopback() ? 0 : -1));
    return link.with(IFLA_IFNAME, Struct.ofText(one.name()))
        .with(IFLA_OPERSTATE, new byte[] {one.isLoopback() ? 0 : IF_OPER_UP})
        .withNumber(IFLA_MTU, one.mtuBytes())
        .with(IFLA_ADDRESS, one.hardwareAddress())
        .with(IFLA_BROADCAST, everybody)
        .bytes();
  }

  private static byte[] address(Interface one) {
    int scope = one.isLoopback() ? RT_SCOPE_HOST : 0;
    Routes address = new Routes(Socket.INTERNET, Ipv4.PREFIX_BITS, IFA_F_PERMANENT, scope);
    address.entry.putInt(one.index());
    address.withIp(IFA_ADDRESS, one.ip()).withIp(IFA_LOCAL, one.ip());
    if (!one.isLoopback()) {
      address.withIp(IFA_BROADCAST, Ipv4.BROADCAST);
    }
    return address.with(IFA_LABEL, Struct.ofText(one.name())).bytes();
  }

  private static List<byte[]> routes(Interface lo, Interface eth0) {
    return List.of(
        route(eth0, RTN_UNICAST, eth0.ip() & ~HOST_BITS, Ipv4.PREFIX_BITS),
        route(eth0, RTN_LOCAL, eth0.ip(), Integer.SIZE),
        route(eth0, RTN_BROADCAST, eth0.ip() | HOST_BITS, Integer.SIZE),
        route(lo, RTN_LOCAL, lo.ip() & ~HOST_BITS, Ipv4.PREFIX_BITS),
        route(lo, RTN_LOCAL, lo.ip(), Integer.SIZE),
        route(lo, RTN_BROADCAST, lo.ip() | HOST_BITS, Integer.SIZE));
  }

  private static byte[] route(Interface via, int type, int target, int bits) {
    int table = type == RTN_UNICAST ? RT_TABLE_MAIN : RT_TABLE_LOCAL;
    int scope = type == RTN_LOCAL ? RT_SCOPE_HOST : RT_SCOPE_LINK;
    return new Routes(Socket.INTERNET, bits, 0, 0, table, RTPROT_KERNEL, scope, type, 0, 0, 0, 0)
        .withNumber(RTA_TABLE, table)
        .withIp(RTA_DST, target)
        .withIp(RTA_PREFSRC, via.ip())
        .withNumber(RTA_OIF, via.index())
        .bytes();
  }

  @CanIgnoreReturnValue
  private Routes with(int attribute, byte[] value) {
    entry.putShort((short) (Integer.BYTES + value.length)).putShort((short) attribute);
    entry.put(Arrays.copyOf(value, (value.length + 3) & -4));
    return this;
  }

  @CanIgnoreReturnValue
  private Routes withNumber(int attribute, int value) {
    return with(attribute, Struct.bytesOf(Struct.ofSize(Integer.BYTES).putInt(value)));
  }

  @CanIgnoreReturnValue
  private Routes withIp(int attribute, int ip) {
    return withNumber(attribute, Integer.reverseBytes(ip));
  }

  private byte[] bytes() {
    return Arrays.copyOf(Struct.bytesOf(entry), entry.position());
  }
}
