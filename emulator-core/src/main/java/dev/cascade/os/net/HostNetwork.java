package dev.cascade.os.net;

import dev.cascade.engine.HostKernel;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.HostInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.Placement;
import dev.cascade.node.ReplyTo;
import dev.cascade.os.Errno;
import dev.cascade.os.Step;
import dev.cascade.os.tcp.IpPort;
import dev.cascade.os.tcp.Kernel;
import dev.cascade.os.tcp.Packet;
import dev.cascade.os.tcp.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The network stack of a host. It answers for a paused program, and delivers what a dead one has
 * written.
 */
public final class HostNetwork extends HostKernel {
  final Kernel tcp;

  /** The queries that its {@link NameServer} has yet to answer. */
  int delayedAnswers;

  private final NetworkNamespace namespace;
  private final HostNames names = new HostNames(this);

  /** The hosts that it has had a route to. */
  private final Map<Integer, Address> neighbors = new TreeMap<>();

  private final ModelBridge bridge;
  private LongConsumer unconfirmed = count -> {};

  private HostNetwork(Env<Object> env, Function<HostNetwork, ModelBridge> bridges) {
    super(env);
    this.tcp = new Kernel(env, count -> unconfirmed.accept(count));
    this.namespace = new NetworkNamespace(this, Ipv4.ofHost(env.host().name()));
    this.bridge = bridges.apply(this);
  }

  /** Gives one to each host of an entry. Their programs must have the entry's name. */
  public static void placeWith(Placement<?> placement, Function<HostNetwork, ModelBridge> bridges) {
    place(placement, env -> new HostNetwork(env, bridges));
  }

  /** Counts the messages of a host that were not confirmed when their connection broke. */
  public static void countUnconfirmed(Env<?> process, Metrics.Counter counter) {
    ofProcess(process).unconfirmed = counter::add;
  }

  /** Returns the network stack of a process's host. */
  public static HostNetwork ofProcess(Env<?> process) {
    return (HostNetwork) of(process);
  }

  /** The host's own address and ports. */
  public NetworkNamespace namespace() {
    return namespace;
  }

  public HostNames names() {
    return names;
  }

  @Override
  protected boolean takes(Object message) {
    return message instanceof Packet || bridge.takes(message);
  }

  @Override
  protected List<IdleConnection> idleConnections() {
    return tcp.idleConnections();
  }

  @Override
  protected boolean isClosedTo(Object request) {
    return bridge.isClosedTo(request);
  }

  @Override
  protected void handle(Object message) {
    if (message instanceof Step step) {
      step.work().run();
    } else if (message instanceof Packet.Syn syn) {
      Ports.choose(namespace.tcpPorts.at(syn.to(), TcpSocket::isListening), syn.from())
          .ifPresentOrElse(
              listener -> listener.backlog().arrived(syn), () -> env().refuse(syn, "closed"));
    } else if (message instanceof Packet.Datagram query && query.to().equals(NameServer.ADDRESS)) {
      NameServer.answer(this, query);
    } else if (message instanceof Packet.Datagram datagram) {
      deliver(datagram);
    } else if (message instanceof Packet.Unreachable notice) {
      namespace
          .udpPorts
          .at(notice.to(), one -> one.remote.equals(notice.closed()))
          .forEach(UdpSocket::refused);
    } else if (message instanceof Packet packet) {
      tcp.arrived(packet);
    } else {
      bridge.handle(message);
    }
  }

  /** Whether other hosts can connect to a port. */
  public boolean isOpenToOthers(int port) {
    return !namespace
        .tcpPorts
        .at(new IpPort(namespace.ip(), port), TcpSocket::isListening)
        .isEmpty();
  }

  /** Connects a model to a port, and returns the model's end; null unless a backlog has room. */
  public @Nullable Socket connectFromModel(ReplyTo connection, int port) {
    Address client = connection.client();
    IpPort from =
        new IpPort(
            Ipv4.ofHost(client.host()),
            Kernel.EPHEMERAL_PORT + (int) (connection.connection() % Kernel.EPHEMERAL_PORTS));
    IpPort to = new IpPort(namespace.ip(), port);
    return Ports.choose(namespace.tcpPorts.at(to, TcpSocket::isListening), from)
        .map(listener -> listener.backlog().admit(client, from, to))
        .orElse(null);
  }

  /** Begins a connection to a model, and returns the program's end. */
  Socket connectToModel(Address server) {
    Kernel.Pair pair = tcp.pair(server, true);
    bridge.connect(server, pair);
    return pair.client();
  }

  /** Finds the modelled server at an address; null if there is none. */
  @Nullable Address modelAt(int address) {
    return neighbors.containsKey(address) || !Ipv4.isOnLink(address)
        ? null
        : hostAt(address).flatMap(bridge::serverOn).orElse(null);
  }

  private void deliver(Packet.Datagram datagram) {
    List<UdpSocket> open = receiversOf(datagram);
    boolean isTaken = false;
    for (UdpSocket socket : open) {
      isTaken |= socket.offer(datagram);
    }
    if (!isTaken) {
      env().dropped(datagram, open.isEmpty() ? "closed" : "receive-buffer-full");
    }
    if (open.isEmpty() && !Ipv4.isGroup(datagram.to().ip())) {
      env().send(datagram.sender(), new Packet.Unreachable(datagram.to(), datagram.from()));
    }
  }

  /** Delivers a datagram of this host, or refuses it, within the call that sends it. */
  void deliverAtOnce(Packet.Datagram datagram) {
    List<UdpSocket> open = receiversOf(datagram);
    for (UdpSocket socket : open) {
      var unused = socket.offer(datagram);
    }
    if (open.isEmpty() && !Ipv4.isGroup(datagram.to().ip())) {
      handle(new Packet.Unreachable(datagram.to(), datagram.from()));
    }
  }

  private List<UdpSocket> receiversOf(Packet.Datagram datagram) {
    List<UdpSocket> open = namespace.udpPorts.at(datagram.to(), one -> one.wants(datagram));
    return Ipv4.isGroup(datagram.to().ip())
        ? open
        : Ports.choose(open, datagram.from()).stream().toList();
  }

  /** Finds the host with an address, and refuses one that two hosts have. */
  public Optional<HostInfo> hostAt(int address) {
    List<HostInfo> found =
        hosts().stream().filter(one -> Ipv4.ofHost(one.name()) == address).toList();
    if (found.size() > 1) {
      throw new NotEmulatedException(
          "The hosts (%s) and (%s) have the same IP address, which is derived from the name. Maybe rename one?"
              .formatted(found.get(0).name(), found.get(1).name()));
    }
    return found.stream().findFirst();
  }

  /** Finds the kernel at an address; null if no host has it. */
  @Nullable Address route(int address) {
    if (Ipv4.isLoopback(address)) {
      return env().self();
    } else if (!Ipv4.isOnLink(address)) {
      throw Errno.ENETUNREACH.failure();
    } else if (!neighbors.containsKey(address)) {
      hostAt(address).ifPresent(host -> neighbors.put(address, kernelOf(host)));
    }
    return neighbors.get(address);
  }

  /** The kernels of all hosts, its own too. */
  List<Address> everybody() {
    return hosts().stream().filter(this::runsOn).map(this::kernelOf).toList();
  }

  private Address kernelOf(HostInfo host) {
    if (!runsOn(host)) {
      throw new NotEmulatedException(
          "The program uses a socket to a host (%s) whose model speaks no bytes. Only a service and a balancer take HTTP/1.1, over TCP. Maybe run that server as a JVM program too?"
              .formatted(host.name()));
    }
    return Address.of(host.name(), host.entry());
  }
}
