package dev.cascade.jvm.net;

import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.os.net.IpSocket;
import dev.cascade.os.net.NetworkNamespace;
import dev.cascade.os.net.OpenSockets;
import java.io.IOException;
import java.util.function.BiFunction;

/** A socket of {@code os.net} as a descriptor of a JVM program. */
abstract class SocketDescriptor<S extends IpSocket> extends Pollable {
  final S socket;

  /** Opens a socket in the calling process. */
  SocketDescriptor(BiFunction<OpenSockets, NetworkNamespace, S> opener) {
    OpenSockets open = GuestJvm.current().part(ProcessSockets.class).open;
    NetworkNamespace namespace = NetCalls.network().namespace();
    this.socket = GuestThread.current().systemCall(() -> opener.apply(open, namespace));
  }

  /** Gives it a number in the calling process, or closes it if none is free. */
  final int register() throws IOException {
    socket.onChange(_ -> changed());
    try {
      return GuestJvm.current().descriptors().add(this);
    } catch (IOException tooMany) {
      close();
      throw tooMany;
    }
  }

  @Override
  public void close() {
    var unused =
        NetCalls.call(
            () -> {
              preClose();
              socket.close();
              return true;
            });
  }
}
