package dev.cascade.linux.socket;

import static dev.cascade.os.Errno.EADDRNOTAVAIL;
import static dev.cascade.os.Errno.ENODEV;

import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.ptrace.Struct;
import dev.cascade.os.net.Ipv4;
import dev.cascade.os.tcp.IpPort;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** A host's two interfaces, which JVM programs see too, and the requests of netdevice(7). */
public final class Interfaces {
  private static final int SIOCGIFNAME = 0x8910;
  private static final int SIOCGIFCONF = 0x8912;
  private static final int SIOCGIFFLAGS = 0x8913;
  private static final int SIOCGIFADDR = 0x8915;
  private static final int SIOCGIFBRDADDR = 0x8919;
  private static final int SIOCGIFNETMASK = 0x891b;
  private static final int SIOCGIFMTU = 0x8921;
  private static final int SIOCGIFHWADDR = 0x8927;
  private static final int SIOCGIFINDEX = 0x8933;
  private static final int SIOCGIFTXQLEN = 0x8942;

  /** The sizes of a struct ifreq, and of the name at its start. */
  private static final int ENTRY_BYTES = 40;

  private static final int NAME_BYTES = 16;

  private static final short ARPHRD_ETHER = 1;
  private static final short ARPHRD_LOOPBACK = 772;

  /** Linux's DEFAULT_TX_QUEUE_LEN. */
  private static final int QUEUE_LENGTH = 1000;

  record Interface(int index, String name, int ip, short hardwareType, int mtuBytes) {
    boolean isLoopback() {
      return hardwareType == ARPHRD_LOOPBACK;
    }

    /** IFF_UP, RUNNING and LOWER_UP, with LOOPBACK or with BROADCAST and MULTICAST. */
    int flags() {
      return 0x10041 | (isLoopback() ? 0x8 : 0x1002);
    }

    byte[] hardwareAddress() {
      return isLoopback() ? new byte[6] : Ipv4.hardwareAddressOf(ip);
    }
  }

  private Interfaces() {}

  static List<Interface> of(Machine machine) {
    return List.of(
        new Interface(1, "lo", Ipv4.LOOPBACK, ARPHRD_LOOPBACK, 65_536),
        new Interface(2, "eth0", machine.host.ip(), ARPHRD_ETHER, 1500));
  }

  /** Returns false for other requests. */
  public static boolean answer(Task task, Machine machine, int request) {
    long at = task.argument(2);
    if (request == SIOCGIFCONF) {
      list(task, of(machine));
      return true;
    } else if (request == SIOCGIFNAME) {
      int index = task.memory.getInt(at + NAME_BYTES);
      task.memory.put(at, Struct.ofText(find(machine, one -> one.index == index).name));
      return true;
    }
    Function<Interface, byte[]> field =
        switch (request) {
          case SIOCGIFFLAGS ->
              one -> Struct.bytesOf(Struct.ofSize(2).putShort((short) one.flags()));
          case SIOCGIFADDR -> one -> address(one.ip);
          case SIOCGIFBRDADDR -> one -> address(one.isLoopback() ? 0 : Ipv4.BROADCAST);
          case SIOCGIFNETMASK -> one -> address(-1 << (Integer.SIZE - Ipv4.PREFIX_BITS));
          case SIOCGIFMTU -> one -> number(one.mtuBytes);
          case SIOCGIFHWADDR ->
              one ->
                  Struct.bytesOf(
                      Struct.ofSize(8).putShort(one.hardwareType).put(one.hardwareAddress()));
          case SIOCGIFINDEX -> one -> number(one.index);
          case SIOCGIFTXQLEN -> one -> number(QUEUE_LENGTH);
          default -> null;
        };
    if (field != null) {
      String label =
          new String(task.memory.get(at, NAME_BYTES), StandardCharsets.ISO_8859_1)
              .split("\0", -1)[0];
      String name = label.split(":", -1)[0];
      Interface device = find(machine, one -> one.name.equals(name));
      // An alias such as eth0:1 shares its device's properties, but has no address here.
      EADDRNOTAVAIL.failIf(
          !label.equals(name)
              && (request == SIOCGIFADDR
                  || request == SIOCGIFBRDADDR
                  || request == SIOCGIFNETMASK));
      task.memory.put(at + NAME_BYTES, field.apply(device));
    }
    return field != null;
  }

  private static Interface find(Machine machine, Predicate<Interface> isWanted) {
    return of(machine).stream().filter(isWanted).findFirst().orElseThrow(ENODEV::failure);
  }

  private static byte[] number(int value) {
    return Struct.bytesOf(Struct.ofSize(Integer.BYTES).putInt(value));
  }

  private static byte[] address(int ip) {
    return InternetSocket.bytesOf(new IpPort(ip, 0));
  }

  /** Without a buffer it reports only the size that one needs. */
  private static void list(Task task, List<Interface> interfaces) {
    long at = task.argument(2);
    long buffer = task.memory.getLong(at + Long.BYTES);
    int room = buffer == 0 ? interfaces.size() : Math.max(0, task.memory.getInt(at) / ENTRY_BYTES);
    ByteBuffer all = Struct.ofSize(Math.min(room, interfaces.size()) * ENTRY_BYTES);
    for (int i = 0; i * ENTRY_BYTES < all.limit(); i++) {
      all.put(i * ENTRY_BYTES, Struct.ofText(interfaces.get(i).name))
          .put(i * ENTRY_BYTES + NAME_BYTES, address(interfaces.get(i).ip));
    }
    task.memory.putIfWanted(buffer, Struct.bytesOf(all));
    task.memory.putInt(at, all.limit());
  }
}
