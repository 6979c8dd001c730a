package dev.cascade.os.net;

import dev.cascade.engine.HostKernel;
import dev.cascade.engine.LowLevel;
import dev.cascade.engine.PodControl;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.HostInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.Placement;
import dev.cascade.node.Reference;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.internal.PodRoute;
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
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The network stack of a host, or of a pod. It answers for a paused program, and delivers what a
 * dead one has written.
 */
public final class HostNetwork extends HostKernel {
  final Kernel tcp;

  /** The queries that its {@link NameServer} has yet to answer. */
  int delayedAnswers;

  private final NetworkNamespace namespace;
  private final HostNames names = new HostNames(this);

  /** The hosts that it has had a route to. */
  private final Map<Integer, Address> neighbors = new TreeMap<>();

  final ModelBridge bridge;
  private LongConsumer unconfirmed = count -> {};

  private HostNetwork(Env<Object> env, Function<HostNetwork, ModelBridge> bridges) {
    super(env);
    this.tcp = new Kernel(env, count -> unconfirmed.accept(count));
    PodRoute pod = pod();
    this.namespace =
        new NetworkNamespace(this, pod == null ? Ipv4.ofHost(env.host().name()) : pod.ip());
    this.bridge = bridges.apply(this);
  }

  /** Gives one to each host of an entry. Their programs must have the entry's name. */
  public static void placeWith(Placement<?> placement, Function<HostNetwork, ModelBridge> bridges) {
    place(placement, env -> new HostNetwork(env, bridges));
  }

  /** Gives one to a pod of the caller's host; see {@link PodControl#start}. */
  public static void startForPod(
      Env<?> env, PodRoute pod, String deployment, Function<HostNetwork, ModelBridge> bridges) {
    PodControl.start(env, pod, deployment, own -> new HostNetwork(own, bridges));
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
  protected void meetOutages() {
    tcp.meetOutages();
  }

  /** Whether the caller must refuse a connection between two hosts, as its server has an outage. */
  public boolean meetsOutage(Address client, Address server) {
    return ((LowLevel) env()).programFaults().meetsOutage(client.host(), server.host());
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
      var unused = arrived(syn);
    } else if (message instanceof Packet.Datagram query
        && NameServer.ADDRESSES.contains(query.to())) {
      NameServer.answer(this, query);
    } else if (message instanceof Packet.Datagram datagram) {
      deliver(datagram, env()::dropped, notice -> env().send(datagram.sender(), notice));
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

  /** Returns whether it has answered. */
  private boolean arrived(Packet.Syn sent) {
    if (meetsOutage(sent.replyTo().client(), env().self())) {
      tcp.refuse(sent);
      return true;
    }
    IpPort to = sent.to();
    if (!namespace.isOwn(to.ip()) && pod() != null) { // it was sent to a service
      to = new IpPort(namespace.ip(), bridge.targetPort(to.port()).orElse(0));
    }
    Optional<TcpSocket> listener = listenerAt(to, sent.from());
    if (listener.isEmpty()) {
      tcp.refuse(sent);
      return true;
    }
    return listener.get().backlog().arrived(new Packet.Syn(sent.replyTo(), sent.from(), to));
  }

  private Optional<TcpSocket> listenerAt(IpPort to, IpPort from) {
    return Ports.choose(namespace.tcpPorts.at(to, TcpSocket::isListening), from);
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
    return listenerAt(to, from)
        .map(listener -> listener.backlog().admit(client, from, to))
        .orElse(null);
  }

  /** Returns the entry of a process or, in a cluster, its deployment or service as cluster/name. */
  public String entryAt(Address process) {
    String entry =
        hosts().stream()
            .filter(one -> one.name().equals(process.host()))
            .map(HostInfo::entry)
            .findFirst()
            .orElse(process.host());
    String name = nameOf(process);
    return name.equals(process.host())
        ? bridge.serviceAt(entry, process.process()).orElse(entry)
        : Reference.name(entry, name.substring(0, name.lastIndexOf('-')));
  }

  /** Finds the way of a connection; null if nobody has its address. */
  ModelBridge.@Nullable Route routeTo(IpPort target) {
    Optional<ModelBridge.Route> served =
        neighbors.containsKey(target.ip()) || !Ipv4.isOnLink(target.ip())
            ? Optional.empty()
            : bridge.routeTo(target);
    if (served.isPresent()) {
      return served.get();
    }
    Address kernel = route(target.ip());
    if (kernel == null) {
      kernel = formerPod(target.ip()).map(PodRoute::kernel).orElse(null);
    }
    return kernel == null ? null : new ModelBridge.Route(kernel, null);
  }

  /**
   * Begins a connection, and returns the program's end. One to its own host takes no time, as on
   * Linux, unless another program listens there: diagrams and searches need to see that traffic.
   */
  Socket connect(OpenSockets process, ModelBridge.Route route, IpPort local, IpPort remote) {
    Consumer<Kernel.Pair> model = route.model();
    if (model == null) {
      return namespace.isOwn(remote.ip())
              && listenerAt(remote, local).map(one -> one.process.equals(process)).orElse(true)
          ? tcp.connectDirectly(local, remote, this::arrived, synRetransmits())
          : tcp.connect(route.via(), local, remote);
    }
    Kernel.Pair pair = tcp.pair(route.via(), true);
    model.accept(pair);
    return pair.client();
  }

  /** Delivers a datagram of this host, or refuses it, within the call that sends it. */
  void deliverAtOnce(Packet.Datagram datagram) {
    ((LowLevel) env()).requireInRepeat(datagram.bytes());
    deliver(datagram, tcp::dropAtOnce, this::handle);
  }

  private void deliver(
      Packet.Datagram datagram, BiConsumer<Packet, String> drop, Consumer<Packet> answer) {
    List<UdpSocket> open = receiversOf(datagram);
    boolean isTaken = false;
    for (UdpSocket socket : open) {
      isTaken |= socket.offer(datagram);
    }
    if (!isTaken) {
      drop.accept(datagram, open.isEmpty() ? "closed" : "receive-buffer-full");
    }
    if (open.isEmpty() && !Ipv4.isGroup(datagram.to().ip())) {
      answer.accept(new Packet.Unreachable(datagram.to(), datagram.from()));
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
    List<String> owners =
        Stream.of(
                found.stream().map(HostInfo::name),
                pods().stream().filter(pod -> pod.ip() == address).map(PodRoute::name).distinct(),
                Stream.of("a service").filter(any -> bridge.isService(address)))
            .flatMap(some -> some)
            .toList();
    if (owners.size() > 1) {
      throw new NotEmulatedException(
          "The hosts (%s) and (%s) have the same IP address, which is derived from the name. Maybe rename one?"
              .formatted(owners.get(0), owners.get(1)));
    }
    return found.stream().findFirst();
  }

  /** Finds the pod with an address. */
  Optional<PodRoute> podAt(int address) {
    return Stream.concat(Stream.ofNullable(pod()), pods().stream())
        .filter(one -> one.ip() == address)
        .findFirst();
  }

  /** Finds the kernel at an address; null if no host or pod has it. */
  @Nullable Address route(int address) {
    if (Ipv4.isLoopback(address)) {
      return env().self();
    } else if (!Ipv4.isOnLink(address)) {
      throw Errno.ENETUNREACH.failure();
    } else if (bridge.isService(address)) {
      throw new NotEmulatedException(
          "The program sends a datagram to a service of its cluster, which carries only TCP. Maybe a headless service?");
    } else if (!neighbors.containsKey(address)) {
      hostAt(address).ifPresent(host -> neighbors.put(address, kernelOf(host)));
    }
    return neighbors.containsKey(address)
        ? neighbors.get(address)
        : podAt(address).map(PodRoute::kernel).orElse(null);
  }

  /** The kernels of all hosts, its own too. A pod's network passes on nothing for groups. */
  List<Address> everybody() {
    return pod() != null
        ? List.of(env().self())
        : hosts().stream().filter(this::runsOn).map(this::kernelOf).toList();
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
