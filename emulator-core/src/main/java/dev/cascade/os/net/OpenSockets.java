package dev.cascade.os.net;

import dev.cascade.engine.LowLevel;
import dev.cascade.engine.check.StartProblems;
import dev.cascade.engine.dump.ConnectionState;
import dev.cascade.jvm.decode.Decoder;
import dev.cascade.node.Env;
import dev.cascade.os.tcp.Kernel;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The open sockets of a process, which its end closes. */
public final class OpenSockets {
  /** The process, asked during a call on one of its sockets. */
  public interface Caller {
    /** The calling thread's name, which labels bytes that no decoder knows. */
    String threadName();

    /** The calling thread's id, for {@link ConnectionState}. */
    long threadId();

    /**
     * Whether small writes may reach it in pieces. Servers such as PgBouncer rely on a real
     * network, which does not cut them.
     */
    default boolean readsPieces() {
      return false;
    }

    /** Reports that the calling thread writes to a server. */
    default void writesTo(String host, int port) {}
  }

  final Env<Object> env;
  final Caller caller;
  final RandomStream random;
  final List<Supplier<Decoder>> decoders = new ArrayList<>();

  private final Set<IpSocket> open = new LinkedHashSet<>();
  private IntConsumer observer = port -> {};
  private @Nullable Kernel tcp;

  public OpenSockets(Env<Object> env, Caller caller) {
    this.env = env;
    this.caller = caller;
    this.random = env.random("sockets");
  }

  public TcpSocket openTcp(NetworkNamespace namespace) {
    tcp = namespace.network.tcp;
    TcpSocket socket = new TcpSocket(namespace, this);
    open.add(socket);
    return socket;
  }

  /** Lets what it has sent on its connections to itself arrive. */
  public void deliverOwnPackets() {
    if (tcp != null) {
      tcp.deliverDirect();
    }
  }

  public UdpSocket openUdp(NetworkNamespace namespace) {
    UdpSocket socket = new UdpSocket(namespace, this);
    open.add(socket);
    return socket;
  }

  /** Returns whether the socket was open. */
  boolean remove(IpSocket socket) {
    return open.remove(socket);
  }

  /** Sets the listener for each port that the process opens for connections. */
  public void onListen(IntConsumer action) {
    observer = action;
  }

  void listens(int port) {
    observer.accept(port);
  }

  StartProblems problems() {
    return ((LowLevel) env).life().problems();
  }

  /** Adds a decoder, which is asked before the built-in ones. */
  public void decodeWith(Supplier<Decoder> decoder) {
    decoders.add(decoder);
  }

  /** Sends a keepalive probe on each connection, so that those which a peer has lost are reset. */
  public void probeConnections() {
    List.copyOf(open).stream()
        .filter(TcpSocket.class::isInstance)
        .forEach(socket -> ((TcpSocket) socket).probe());
  }

  /** Returns the TCP ports at which it listens. */
  public List<Integer> openPorts() {
    return open.stream().filter(IpSocket::isListening).map(one -> one.local.port()).toList();
  }

  /** Returns its TCP connections, the oldest first. */
  public List<ConnectionState> connections() {
    return open.stream()
        .filter(TcpSocket.class::isInstance)
        .flatMap(socket -> ((TcpSocket) socket).state().stream())
        .toList();
  }

  /**
   * Names the request that the calling thread has read and not answered; empty unless it is one.
   */
  public String requestOfCaller() {
    List<String> requests =
        open.stream()
            .filter(TcpSocket.class::isInstance)
            .flatMap(socket -> ((TcpSocket) socket).requestOf(caller.threadId()).stream())
            .toList();
    return requests.size() == 1 ? requests.get(0) : "";
  }

  /** Closes all at the end of the process. A host without power sends nothing. */
  public void closeAll() {
    for (IpSocket socket : open) {
      if (!((LowLevel) socket.network.env()).isHalted()) {
        socket.release();
      }
    }
    open.clear();
  }
}
