package dev.cascade.models.pekko.tcp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.cascade.engine.agent.UnisolatedNodes;
import dev.cascade.models.pekko.jvm.Jvm;
import dev.cascade.models.pekko.link.Frames;
import dev.cascade.models.pekko.link.NodeLink;
import dev.cascade.node.Address;
import dev.cascade.os.net.Ipv4;
import dev.cascade.os.tcp.IpPort;
import dev.cascade.os.tcp.Keepalive;
import dev.cascade.os.tcp.Label;
import dev.cascade.os.tcp.Packet;
import dev.cascade.os.tcp.Socket;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefWithCell;
import org.jspecify.annotations.Nullable;

/** The channel of Pekko's TcpConnection. It has only the methods which that calls. */
final class Connection extends SocketChannel implements Registration.Selectable {
  /** A socket that only notes the arguments of its setters. */
  interface Options {
    Map<String, List<Object>> bySetter();

    default void sizeBuffers(Socket socket) {
      socket.setBuffers(bytes("setSendBufferSize"), bytes("setReceiveBufferSize"));
    }

    private int bytes(String setter) {
      List<Object> size = bySetter().get(setter); // Linux doubles it
      return size == null
          ? Socket.BUFFER_BYTES
          : 2 * Math.min((int) size.get(0), Socket.OPTION_BYTES_MAX);
    }
  }

  private final Jvm jvm = Jvm.current();
  private final NodeNetwork network = jvm.part(NodeNetwork.class);
  private final Map<String, List<Object>> options = new TreeMap<>();
  private final View view = new View();

  /** One write of Artery's, which Pekko hands over a buffer at a time. */
  private final ByteArrayOutputStream frames = new ByteArrayOutputStream();

  private InetSocketAddress local = new InetSocketAddress(0);
  private InetSocketAddress remote = local;
  private int takenPort;
  private Runnable cancelTimeout = () -> {};
  private @Nullable Registration registration;
  private @Nullable Socket socket;

  private final class View extends java.net.Socket implements Options {
    @Override
    public void bind(SocketAddress address) throws IOException {
      Connection.this.bind(address);
    }

    @Override
    public SocketAddress getLocalSocketAddress() {
      return local;
    }

    @Override
    public SocketAddress getRemoteSocketAddress() {
      sizeBuffers(tcp()); // Pekko asks when it has set all options
      if (List.<Object>of(true).equals(options.get("setKeepAlive"))) {
        cancelTimeout.run();
        cancelTimeout = Keepalive.start(network.kernel, tcp(), Keepalive.DEFAULTS);
      }
      return remote;
    }

    @Override
    public void shutdownOutput() {
      Connection.this.shutdownOutput();
    }

    @Override
    public boolean isOutputShutdown() {
      return tcp().hasSentFin();
    }

    @Override
    public Map<String, List<Object>> bySetter() {
      return options;
    }
  }

  Connection() {
    super(null);
  }

  Connection accepted(Socket end, Packet.Syn syn, Map<String, List<Object>> inherited)
      throws IOException {
    options.putAll(inherited);
    attach(end, syn.to(), syn.from());
    return this;
  }

  private void attach(Socket end, IpPort own, IpPort other) throws IOException {
    socket = end;
    local = address(network.kernel.self(), own);
    remote = address(end.peer(), other);
  }

  private static InetSocketAddress address(Address node, IpPort at) throws IOException {
    String name = Ipv4.isLoopback(at.ip()) ? "localhost" : node.host();
    return new InetSocketAddress(Ipv4.toInet(name, at.ip()), at.port());
  }

  private Socket tcp() {
    return Objects.requireNonNull(socket);
  }

  @Override
  public void registered(Registration added) {
    registration = added;
    if (socket != null) {
      socket.onChange(added::changed);
    }
  }

  @Override
  public Connection bind(SocketAddress address) throws IOException {
    takenPort = network.takePort(((InetSocketAddress) address).getPort());
    return this;
  }

  @Override
  public boolean connect(SocketAddress address) throws IOException {
    InetSocketAddress target = (InetSocketAddress) address;
    String host = target.getHostString();
    Address self = network.kernel.self();
    boolean isLoopback =
        List.of("localhost", "127.0.0.1", "0.0.0.0").contains(host)
            && network.servedPorts.get(target.getPort());
    Address peer = isLoopback ? self : network.find(host);
    Registration own = Objects.requireNonNull(registration);
    if (peer == null) {
      var arguments = ((ActorRefWithCell) own.actor).underlying().props().args();
      ActorRef commander = (ActorRef) arguments.find(ActorRef.class::isInstance).get();
      String path = commander.path().toStringWithoutAddress();
      throw jvm.sentry()
          .refuse(
              ("%s connects to %s:%s, which is no emulated node. Replace that client by a stub"
                      + " (docs/reference/test-kit/pekko-lambdas.md), or give it a node's address, such as %s:%s. %s.")
                  .formatted(
                      path,
                      host,
                      target.getPort(),
                      self.host(),
                      NodeLink.ARTERY_PORT,
                      UnisolatedNodes.ADVICE));
    }
    takenPort = takenPort == 0 ? network.takePort(0) : takenPort;
    IpPort from = new IpPort(isLoopback ? Ipv4.LOOPBACK : Ipv4.ofHost(self.host()), takenPort);
    IpPort to = new IpPort(isLoopback ? Ipv4.LOOPBACK : Ipv4.ofHost(peer.host()), target.getPort());
    attach(network.kernel.connect(peer, from, to), from, to);
    cancelTimeout =
        network.kernel.afterJiffies(
                Socket.CONNECT_NANOS, () -> tcp().fail(Socket.Failure.TIMED_OUT))
            ::cancel;
    registered(own);
    return false;
  }

  @Override
  public boolean finishConnect() throws IOException {
    cancelTimeout.run();
    return tcp().finishConnect();
  }

  @Override
  public boolean isReady(int operation) {
    return tcp().error() != null
        || (operation == SelectionKey.OP_READ
            ? tcp().unreadBytes() > 0 || tcp().hasGotFin()
            : tcp().isConnected() && !tcp().isFull());
  }

  @Override
  public int read(ByteBuffer target) throws IOException {
    byte[] bytes = tcp().read(target.remaining());
    Socket.Failure failure = tcp().error();
    if (bytes.length == 0 && tcp().hasGotFin()) {
      return -1;
    } else if (bytes.length == 0 && failure != null) {
      throw new IOException(failure.message());
    }
    target.put(bytes);
    return bytes.length;
  }

  @Override
  public int write(ByteBuffer source) throws IOException {
    Socket.Failure failure = tcp().error();
    if (failure != null) {
      String reset = tcp().hasGotFin() ? "Broken pipe" : "Connection reset by peer";
      throw new IOException(failure == Socket.Failure.RESET ? reset : failure.message());
    }
    boolean isArtery = remote.getPort() == NodeLink.ARTERY_PORT;
    int room = isArtery && !tcp().isFull() ? Integer.MAX_VALUE : tcp().roomBytes();
    byte[] bytes = new byte[Math.min(source.remaining(), room)];
    source.get(bytes);
    if (isArtery) {
      frames.writeBytes(bytes);
      if (bytes.length < source.capacity()) {
        sendFrames();
      } else {
        jvm.timers().after(0, this::sendFrames); // in case that no rest follows
      }
    } else if (bytes.length > 0) {
      tcp().send(new String(bytes, ISO_8859_1), network.random, (length, isLast) -> Label.NONE);
    }
    return bytes.length;
  }

  /** Each frame is one segment, so that diagrams and counters see messages. */
  private void sendFrames() {
    jvm.part(Frames.class)
        .split(
            frames.toByteArray(),
            !tcp().hasWritten(),
            (bytes, label) -> tcp().write(Packet.Part.DATA, bytes, label));
    frames.reset();
  }

  @Override
  public Connection shutdownOutput() {
    sendFrames();
    tcp().shutdownOutput();
    return this;
  }

  @Override
  protected void implCloseSelectableChannel() {
    cancelTimeout.run();
    network.usedPorts.clear(takenPort);
    if (socket != null) {
      boolean resets = List.<Object>of(true, 0).equals(options.get("setSoLinger"));
      sendFrames();
      if (isConnected() && !resets) {
        shutdownOutput(); // as the JDK does, also if unread bytes then cause a reset
      }
      tcp().release(isConnected() && resets);
    }
  }

  @Override
  public java.net.Socket socket() {
    return view;
  }

  @Override
  public SocketAddress getLocalAddress() {
    return local;
  }

  @Override
  public SocketAddress getRemoteAddress() {
    return remote;
  }

  @Override
  protected void implConfigureBlocking(boolean blocks) {}

  @Override
  public boolean isConnected() {
    return socket != null && socket.isConnected();
  }

  @Override
  public boolean isConnectionPending() {
    throw NodeNetwork.unsupportedCall();
  }

  @Override
  public Connection shutdownInput() {
    throw NodeNetwork.unsupportedCall();
  }

  @Override
  public long read(ByteBuffer[] targets, int offset, int length) {
    throw NodeNetwork.unsupportedCall();
  }

  @Override
  public long write(ByteBuffer[] sources, int offset, int length) {
    throw NodeNetwork.unsupportedCall();
  }

  @Override
  public <T> Connection setOption(SocketOption<T> name, T value) {
    throw NodeNetwork.unsupportedCall();
  }

  @Override
  public <T> T getOption(SocketOption<T> name) {
    throw NodeNetwork.unsupportedCall();
  }

  @Override
  public Set<SocketOption<?>> supportedOptions() {
    throw NodeNetwork.unsupportedCall();
  }
}
