package dev.cascade.jvm.net;

import dev.cascade.jvm.process.GuestThread;
import dev.cascade.os.Errno;
import dev.cascade.os.net.OpenSockets;
import dev.cascade.os.net.UdpSocket;
import dev.cascade.os.tcp.IpPort;
import java.io.IOException;
import java.net.PortUnreachableException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A UDP socket with the JDK's results and exceptions. */
final class UdpDescriptor extends SocketDescriptor<UdpSocket> {
  /** The source of the datagram that was read last. */
  IpPort lastSource = IpPort.UNBOUND;

  UdpDescriptor() {
    super(OpenSockets::openUdp);
  }

  @Override
  int events() {
    return socket.events();
  }

  @Override
  public int read(@Nullable Object base, long offset, int length) throws IOException {
    UdpSocket.Received next =
        NetCalls.<UdpSocket.@Nullable Received>call(socket::read, UdpDescriptor::exceptionOf);
    if (next == null) {
      return idle(UNAVAILABLE);
    }
    lastSource = next.source();
    byte[] bytes = next.bytes();
    return store(length < bytes.length ? Arrays.copyOf(bytes, length) : bytes, base, offset);
  }

  @Override
  int writeSome(@Nullable Object base, long offset, int length) throws IOException {
    return send(socket.remote(), load(base, offset, length));
  }

  int send(IpPort target, byte[] bytes) throws IOException {
    NetCalls.run(() -> socket.send(target, bytes), UdpDescriptor::exceptionOf);
    GuestThread.current().spin(); // no buffer ever stops a sender
    return bytes.length;
  }

  private static IOException exceptionOf(Errno errno) {
    return errno == Errno.ECONNREFUSED
        ? new PortUnreachableException()
        : NetCalls.exceptionOf(errno);
  }
}
