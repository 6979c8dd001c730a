package dev.cascade.jvm.net;

import dev.cascade.engine.LowLevel;
import dev.cascade.engine.dump.ConnectionState;
import dev.cascade.jvm.decode.Decoder;
import dev.cascade.jvm.process.BegunOperations.Begun;
import dev.cascade.jvm.process.Descriptor;
import dev.cascade.jvm.process.GuestJvm;
import dev.cascade.jvm.process.GuestThread;
import dev.cascade.node.Env;
import dev.cascade.random.RandomStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The open sockets of a process, which its end closes. */
public final class ProcessSockets {
  /** The time in which a client's own threads pass a request on to its socket; a guess. */
  private static final long HAND_OVER_NANOS = 5_000_000;

  /** Operations in that time whose writes are noted; a guess above a driver's batch. */
  private static final int RECENT_MAX = 256;

  final Env<Object> env;
  final RandomStream random;
  final Set<IpSocket> open = new LinkedHashSet<>();

  private final Deque<Begun> recent = new ArrayDeque<>();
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

  /** Lets an operation learn where the process writes next, since its thread may not do so. */
  public void noteWritesAfter(Begun operation) {
    if (recent.size() == RECENT_MAX) {
      recent.remove();
    }
    recent.add(operation);
  }

  /** A thread that has an operation of its own writes for that one. */
  void noteRequest(String host, int port) {
    if (recent.isEmpty()) {
      return;
    }
    GuestThread writer = GuestThread.current();
    recent.removeIf(
        one -> !one.isOpen() || env.monotonicNanos() - one.timeNanos() > HAND_OVER_NANOS);
    for (Begun one : recent) {
      if (one.thread.equals(writer) || !writer.operations().hasOpen()) {
        one.peers.add(host + ":" + port);
      }
    }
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
