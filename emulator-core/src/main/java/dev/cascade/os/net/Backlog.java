package dev.cascade.os.net;

import dev.cascade.engine.TcpTimers;
import dev.cascade.node.Address;
import dev.cascade.os.Timers;
import dev.cascade.os.tcp.IpPort;
import dev.cascade.os.tcp.Kernel;
import dev.cascade.os.tcp.Label;
import dev.cascade.os.tcp.Packet;
import dev.cascade.os.tcp.Socket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The connections that a listening socket has yet to accept. */
final class Backlog {
  /** Linux's somaxconn. */
  private static final int LENGTH_MAX = 4096;

  private final TcpSocket listener;
  private final Set<Connection> halfOpen = new LinkedHashSet<>();
  private final Deque<Connection> ready = new ArrayDeque<>();
  private int length;

  record Connection(Socket socket, IpPort from, IpPort to) {}

  Backlog(TcpSocket listener) {
    this.listener = listener;
  }

  int size() {
    return ready.size();
  }

  int length() {
    return length;
  }

  /** Linux reads the length as unsigned. */
  void resize(int wanted) {
    length = wanted < 0 ? LENGTH_MAX : Math.min(wanted, LENGTH_MAX);
  }

  /**
   * Returns whether it has room for a SYN. Linux holds one more than the length, and drops further
   * ones.
   */
  boolean arrived(Packet.Syn syn) {
    if (isFull()) {
      listener.network.tcp.discard(syn);
      return false;
    }
    Socket socket = listener.network.tcp.accept(syn);
    Connection connection = new Connection(socket, syn.from(), syn.to());
    listener.sizeBuffers(socket);
    establish(connection, listener.namespace.isOwn(syn.from().ip()));
    return true;
  }

  private boolean isFull() {
    return ready.size() > length || halfOpen.size() == LENGTH_MAX;
  }

  /** The handshake of a client on the same host is complete when its connect returns. */
  private void establish(Connection connection, boolean hasShakenHands) {
    long deferNanos = TimeUnit.SECONDS.toNanos(listener.get(Option.TCP_DEFER_ACCEPT));
    if (hasShakenHands && deferNanos == 0) {
      complete(connection);
      return;
    }
    Socket socket = connection.socket();
    halfOpen.add(connection);
    Timers.Timer expiry =
        listener.network.tcp.afterJiffies(
            Math.max(TcpTimers.HALF_OPEN_NANOS, 2 * deferNanos),
            () -> {
              halfOpen.remove(connection);
              socket.fail(Socket.Failure.TIMED_OUT);
            });
    socket.establishIf(
        () -> {
          if (ready.size() > length) {
            return false;
          }
          expiry.cancel();
          halfOpen.remove(connection);
          complete(connection);
          return true;
        },
        deferNanos);
  }

  /**
   * Completes a modelled client's connection, and returns that client's end; null if it is full.
   */
  @Nullable Socket admit(Address client, IpPort from, IpPort to) {
    if (isFull()) {
      return null;
    }
    Kernel.Pair pair = listener.network.tcp.pair(client, false);
    listener.sizeBuffers(pair.server());
    pair.server().write(Packet.Part.ACCEPT, "", Label.NONE);
    establish(new Connection(pair.server(), from, to), true);
    return pair.client();
  }

  private void complete(Connection connection) {
    ready.add(connection);
    listener.changed(IpSocket.IN);
  }

  boolean isEmpty() {
    return ready.isEmpty();
  }

  Connection take() {
    return ready.remove();
  }

  void close() {
    Stream.concat(ready.stream(), halfOpen.stream()).forEach(one -> one.socket().abort());
    ready.clear();
    halfOpen.clear();
  }
}
