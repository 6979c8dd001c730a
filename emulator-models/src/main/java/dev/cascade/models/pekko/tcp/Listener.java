package dev.cascade.models.pekko.tcp;

import dev.cascade.models.pekko.jvm.Jvm;
import dev.cascade.os.net.Ipv4;
import dev.cascade.os.tcp.Packet;
import dev.cascade.os.tcp.Socket;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** The channel of Pekko's TcpListener. It has only the methods which that calls. */
final class Listener extends ServerSocketChannel implements Registration.Selectable {
  /** The JDK's backlog for a length below 1. */
  private static final int DEFAULT_BACKLOG = 50;

  private record Arrival(Packet.Syn syn, Socket socket) {}

  private final Jvm jvm = Jvm.current();
  private final NodeNetwork network = jvm.part(NodeNetwork.class);
  private final Deque<Arrival> backlog = new ArrayDeque<>();
  private final Map<String, List<Object>> options = new TreeMap<>();
  private final View view = new View();
  private InetSocketAddress local = new InetSocketAddress(0);
  private int backlogMax;

  private final class View extends ServerSocket implements Connection.Options {
    View() throws IOException {}

    @Override
    public Listener getChannel() {
      return Listener.this;
    }

    @Override
    public SocketAddress getLocalSocketAddress() {
      return local;
    }

    @Override
    public Map<String, List<Object>> bySetter() {
      return options;
    }
  }

  Listener() throws IOException {
    super(null);
  }

  @Override
  public Listener bind(SocketAddress address, int length) throws IOException {
    if (!(address instanceof InetSocketAddress wanted) || wanted.isUnresolved()) {
      throw new SocketException("Unresolved address");
    }
    local = new InetSocketAddress(wanted.getAddress(), network.takePort(wanted.getPort()));
    backlogMax = length < 1 ? DEFAULT_BACKLOG : length;
    return this;
  }

  @Override
  public void registered(Registration registration) {
    network.servedPorts.set(local.getPort());
    network.kernel.listen(local.getPort(), syn -> arrived(syn, registration));
  }

  private void arrived(Packet.Syn syn, Registration registration) {
    if (backlog.size() > backlogMax) {
      jvm.env().discard(syn, "backlog-full");
      return;
    }
    Socket socket = network.kernel.accept(syn);
    view.sizeBuffers(socket);
    backlog.add(new Arrival(syn, socket));
    registration.changed();
  }

  @Override
  public boolean isReady(int operation) {
    return !backlog.isEmpty();
  }

  @Override
  public @Nullable Connection accept() throws IOException {
    Arrival next = backlog.poll();
    if (next == null) {
      return null;
    }
    boolean isLoopback = local.getAddress().isLoopbackAddress();
    if (!local.getAddress().isAnyLocalAddress()
        && isLoopback != Ipv4.isLoopback(next.syn().to().ip())) {
      String text =
          "%s reaches the port %s, which is bound to %s. Between real hosts that would be refused."
              .formatted(
                  isLoopback ? next.socket().peer().host() : "localhost",
                  local.getPort(),
                  isLoopback ? "localhost" : local.getHostString());
      jvm.observer().logged(Level.ERROR, "TcpListener", () -> text, null);
    }
    return new Connection().accepted(next.socket(), next.syn(), options);
  }

  @Override
  protected void implCloseSelectableChannel() {
    network.kernel.unlisten(local.getPort());
    network.usedPorts.clear(local.getPort());
    backlog.forEach(one -> one.socket().abort());
  }

  @Override
  public ServerSocket socket() {
    return view;
  }

  @Override
  public SocketAddress getLocalAddress() {
    return local;
  }

  @Override
  protected void implConfigureBlocking(boolean blocks) {}

  @Override
  public <T> Listener setOption(SocketOption<T> name, T value) {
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
