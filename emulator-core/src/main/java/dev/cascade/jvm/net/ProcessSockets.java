package dev.cascade.jvm.net;

import dev.cascade.engine.LowLevel;
import dev.cascade.engine.dump.ConnectionState;
import dev.cascade.jvm.decode.Decoder;
import dev.cascade.jvm.process.Descriptor;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.node.Env;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The open sockets of a process, which its end closes. */
public final class ProcessSockets {
  final Env<Object> env;
  final RandomStream random;
  final Set<IpSocket> open = new LinkedHashSet<>();

  private boolean hasListened;
  private IntConsumer observer = port -> {};
  final List<Supplier<Decoder>> decoders = new ArrayList<>();

  public ProcessSockets(GuestJvm jvm) {
    this.env = jvm.env();
    this.random = env.random("sockets");
    jvm.onEnd(this::closeAll);
  }

  /** Sets who learns of each port that it opens for connections, outside the emulation. */
  public void onListen(IntConsumer action) {
    observer = action;
  }

  void listens(int port) {
    hasListened = true;
    GuestThread.current().systemRun(() -> observer.accept(port));
  }

  /** Adds a decoder, which is asked before the built-in ones. */
  public void decodeWith(Supplier<Decoder> decoder) {
    decoders.add(decoder);
  }

  /** Whether it has ever opened a port for connections. */
  public boolean isServer() {
    return hasListened;
  }

  /** Returns its TCP connections, the oldest first. */
  public List<ConnectionState> connections() {
    return open.stream().flatMap(socket -> connectionOf(socket).stream()).toList();
  }

  public static Optional<ConnectionState> connectionOf(@Nullable Descriptor descriptor) {
    return descriptor instanceof TcpSocket socket ? socket.state() : Optional.empty();
  }

  private void closeAll() {
    for (IpSocket socket : open) {
      if (!((LowLevel) socket.network.env()).isHalted()) {
        socket.release();
      }
    }
    open.clear();
  }
}
