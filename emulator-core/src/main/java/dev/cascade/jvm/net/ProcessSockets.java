package dev.cascade.jvm.net;

import dev.cascade.engine.LowLevel;
import dev.cascade.jvm.decode.Decoder;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.node.Env;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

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

  private void closeAll() {
    for (IpSocket socket : open) {
      if (!((LowLevel) socket.network.env()).isHalted()) {
        socket.release();
      }
    }
    open.clear();
  }
}
