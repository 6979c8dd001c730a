package dev.cascade.linux;

import static dev.cascade.os.Errno.ENODEV;

import dev.cascade.linux.ptrace.Struct;
import dev.cascade.os.net.Ipv4;
import dev.cascade.os.tcp.IpPort;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The requests of netdevice(7) with which libuuid finds a host's hardware address. */
final class Interfaces {
  static final int SIOCGIFCONF = 0x8912;
  static final int SIOCGIFHWADDR = 0x8927;

  private static final String LOOPBACK = "lo";
  private static final List<String> NAMES = List.of(LOOPBACK, "eth0");

  /** The sizes of a struct ifreq, and of the name at its start. */
  private static final int ENTRY_BYTES = 40;

  private static final int NAME_BYTES = 16;

  private static final short ARPHRD_ETHER = 1;
  private static final short ARPHRD_LOOPBACK = 772;

  private Interfaces() {}

  /** Without a buffer it reports only the size that one needs. */
  static void list(Task task, InternetSocket socket) {
    long at = task.argument(2);
    long buffer = task.memory.getLong(at + Long.BYTES);
    int room = buffer == 0 ? NAMES.size() : Math.max(0, task.memory.getInt(at) / ENTRY_BYTES);
    ByteBuffer all = Struct.ofSize(Math.min(room, NAMES.size()) * ENTRY_BYTES);
    for (int i = 0; i * ENTRY_BYTES < all.limit(); i++) {
      int ip = NAMES.get(i).equals(LOOPBACK) ? Ipv4.LOOPBACK : socket.socket.hostIp();
      all.put(i * ENTRY_BYTES, Struct.ofText(NAMES.get(i)))
          .put(i * ENTRY_BYTES + NAME_BYTES, InternetSocket.bytesOf(new IpPort(ip, 0)));
    }
    task.memory.putIfWanted(buffer, Struct.bytesOf(all));
    task.memory.putInt(at, all.limit());
  }

  static void putHardwareAddress(Task task, InternetSocket socket) {
    long at = task.argument(2);
    String name =
        new String(task.memory.get(at, NAME_BYTES), StandardCharsets.ISO_8859_1)
            .split("[\0:]", -1)[0];
    ENODEV.failIf(!NAMES.contains(name));
    ByteBuffer address = Struct.ofSize(Long.BYTES);
    if (name.equals(LOOPBACK)) {
      address.putShort(ARPHRD_LOOPBACK);
    } else {
      address.putShort(ARPHRD_ETHER).put(Ipv4.hardwareAddressOf(socket.socket.hostIp()));
    }
    task.memory.put(at + NAME_BYTES, Struct.bytesOf(address));
  }
}
