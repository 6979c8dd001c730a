package dev.cascade.jvm.net;

import static dev.cascade.jvm.hook.Hook.At.INSTEAD;
import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.jvm.hook.Confines;
import dev.cascade.jvm.hook.Hook;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.os.tcp.IpPort;
import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.invoke.MethodHandle;

/** The system calls of UDP. */
@Confines({"sun/nio/ch/DatagramChannelImpl", "sun/nio/ch/DatagramDispatcher"})
public final class DatagramHooks {
  private static final String CHANNEL = "sun/nio/ch/DatagramChannelImpl.";
  private static final String NET = "sun/nio/ch/Net.";

  // The layout of sockaddr_in. Only the family's place differs between Linux and macOS.
  private static final int AF_INET = 2;
  private static final int PORT = 2;
  private static final int IP = 4;
  private static final MethodHandle FAMILY =
      Internals.method("sun/nio/ch/NativeSocketAddress", "offsetFamily");

  private DatagramHooks() {}

  private static UdpDescriptor udp(FileDescriptor descriptor) throws IOException {
    return (UdpDescriptor) Pollable.of(descriptor);
  }

  @Hook(at = INSTEAD, of = CHANNEL + "send0")
  public static int send(FileDescriptor descriptor, long address, int length, long target)
      throws IOException {
    int ip = Integer.reverseBytes(UNSAFE.getInt(null, target + IP));
    int port = Short.toUnsignedInt(Short.reverseBytes(UNSAFE.getShort(null, target + PORT)));
    return udp(descriptor).send(new IpPort(ip, port), Pollable.load(null, address, length));
  }

  @Hook(at = INSTEAD, of = CHANNEL + "receive0")
  public static int receive(FileDescriptor descriptor, long address, int length, long source)
      throws IOException {
    UdpDescriptor socket = udp(descriptor);
    int count = socket.read(null, address, length);
    if (count >= 0) {
      UNSAFE.putShort(
          null, source, (short) (AF_INET << (Byte.SIZE * (int) Internals.call(FAMILY))));
      UNSAFE.putShort(null, source + PORT, Short.reverseBytes((short) socket.lastSource.port()));
      UNSAFE.putInt(null, source + IP, Integer.reverseBytes(socket.lastSource.ip()));
    }
    return count;
  }

  @Hook(at = INSTEAD, of = CHANNEL + "disconnect0")
  public static void disconnect(FileDescriptor descriptor) throws IOException {
    udp(descriptor).socket.disconnect();
  }

  @Hook(at = INSTEAD, of = NET + "joinOrDrop4")
  public static int joinOrLeave(
      boolean joins, FileDescriptor descriptor, int group, int via, int source) throws IOException {
    if (source != IpPort.ANY) {
      throw GuestJvm.current()
          .refuse("Source-specific multicast is not emulated. Maybe join the whole group?");
    } else if (joins) {
      udp(descriptor).socket.join(group, via);
    } else {
      udp(descriptor).socket.leave(group, via);
    }
    return 0;
  }

  @Hook(at = INSTEAD, of = NET + "setInterface4")
  public static void setInterface(FileDescriptor descriptor, int ip) throws IOException {
    udp(descriptor).socket.setMulticastInterface(ip);
  }

  @Hook(at = INSTEAD, of = NET + "getInterface4")
  public static int getInterface(FileDescriptor descriptor) throws IOException {
    return udp(descriptor).socket.multicastInterface();
  }
}
