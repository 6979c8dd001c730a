package dev.cascade.models.pekko.tcp;

import static dev.cascade.engine.agent.Redirect.everywhere;
import static dev.cascade.engine.agent.Redirect.within;

import dev.cascade.engine.agent.Redirect;
import dev.cascade.engine.agent.RedirectedCall;
import dev.cascade.engine.agent.Sentry;
import dev.cascade.engine.agent.UnisolatedNodes;
import dev.cascade.models.pekko.jvm.Jvm;
import dev.cascade.node.Address;
import dev.cascade.os.net.Ipv4;
import dev.cascade.os.tcp.Kernel;
import dev.cascade.random.RandomStream;
import java.io.IOException;
import java.net.BindException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.ActorRef;
import org.jspecify.annotations.Nullable;

/** The addresses and ports of a node, and the redirects that give Pekko IO its channels. */
public final class NodeNetwork {
  /** The nodes of an entry that are found by an address without a name; more than a heap holds. */
  private static final int NODES_MAX = 1000;

  private static final String IO = "org.apache.pekko.io.";
  private static final String CLIENT = IO + "TcpOutgoingConnection";
  private static final String SERVER = IO + "TcpListener";
  private static final String INET = "java.net.InetAddress";

  public static final List<Redirect> REDIRECTS =
      List.of(
          within(CLIENT, ".*SocketChannel", "open", (call, all) -> new Connection()),
          within(
              CLIENT,
              ".*SocketChannel",
              "connect",
              (call, all) -> ((Connection) all[0]).connect((SocketAddress) all[1])),
          within(SERVER, ".*SocketChannel", "open", (call, all) -> new Listener()),
          within(
              SERVER,
              "java.net.ServerSocket",
              "bind",
              (call, all) ->
                  ((ServerSocket) all[0]).getChannel().bind((SocketAddress) all[1], (int) all[2])),
          // No selector is opened or shut down: each Registration does its work.
          within(IO + "SelectionHandler", ".*ChannelRegistryImpl", "", (call, all) -> null),
          everywhere(
              IO + "ChannelRegistry",
              "register",
              (call, all) -> new Registration(all[1], (Integer) all[2], (ActorRef) all[3])),
          everywhere(
              "java.net.(Server)?Socket",
              "set",
              (call, all) ->
                  all[0] instanceof Connection.Options socket
                      ? socket.bySetter().put(call.name(), List.of(all).subList(1, all.length))
                      : call.proceed(all)),
          // A Connection finds its peer by name; Pekko's resolver might ask a name server.
          everywhere(
              "java.net.InetSocketAddress",
              "isUnresolved",
              (call, all) -> !call.caller().startsWith(CLIENT) && (Boolean) call.proceed(all)),
          everywhere(INET, "getLocalHost", (call, all) -> inet(Jvm.current().env().self())),
          everywhere(INET, "getByName|get(Canonical)?HostName|isReachable", NodeNetwork::lookUp),
          everywhere(
              "java.net.InetSocketAddress", "<init>\\(Ljava/lang/String", NodeNetwork::lookUp));

  final Kernel kernel;
  final RandomStream random;
  final BitSet usedPorts = new BitSet();

  /** The ports on which it has ever listened. Any other on localhost is a real server's. */
  final BitSet servedPorts = new BitSet();

  private final List<String> entries;
  private final Map<String, Address> byAddress = new LinkedHashMap<>();
  private int lastPort;

  public NodeNetwork(Kernel kernel, RandomStream random, List<String> entries) {
    this.kernel = kernel;
    this.random = random;
    this.entries = entries;
    this.lastPort = random.nextInt(Kernel.EPHEMERAL_PORTS);
  }

  private static Object lookUp(RedirectedCall call, Object[] all) throws Throwable {
    Jvm jvm = Jvm.current();
    String host = all[0] instanceof Inet4Address ip ? ip.getHostAddress() : String.valueOf(all[0]);
    Address node = jvm.part(NodeNetwork.class).find(host);
    if (node == null) {
      return call.proceed(all);
    } else if (call.name().equals("isReachable")) {
      throw jvm.sentry().refuse("A ping" + Sentry.place() + " is not emulated. Maybe Tcp.Connect?");
    } else if (call.name().equals("<init>")) {
      return new InetSocketAddress(inet(node), (Integer) all[1]);
    }
    return all[0] instanceof String ? inet(node) : node.host();
  }

  static InetAddress inet(Address node) throws IOException {
    return Ipv4.toInet(node.host(), Ipv4.ofHost(node.host()));
  }

  /** Ends the run for a method of a channel that Pekko itself does not call. */
  static RuntimeException unsupportedCall() {
    return Jvm.current()
        .sentry()
        .refuse(
            "A direct call of Pekko's socket channel%s is not emulated. %s."
                .formatted(Sentry.place(), UnisolatedNodes.ADVICE));
  }

  /** Finds a node by its name or dotted address, whether or not its host exists now. */
  @Nullable Address find(String host) throws IOException {
    for (String entry : entries) {
      if (host.matches(entry + "-\\d+")) {
        return Address.of(host, entry);
      }
    }
    if (host.startsWith("10.") && byAddress.isEmpty()) {
      for (String entry : entries) {
        for (int number = 1; number <= NODES_MAX; number++) {
          Address node = Address.of(entry + "-" + number, entry);
          byAddress.putIfAbsent(inet(node).getHostAddress(), node);
        }
      }
    }
    return byAddress.get(host);
  }

  /** Takes a port; 0 stands for any free one. */
  int takePort(int wanted) throws BindException {
    for (int tried = 0; tried < Kernel.EPHEMERAL_PORTS; tried++) {
      lastPort = (lastPort + 1) % Kernel.EPHEMERAL_PORTS;
      int port = wanted == 0 ? Kernel.EPHEMERAL_PORT + lastPort : wanted;
      if (!usedPorts.get(port)) {
        usedPorts.set(port);
        return port;
      }
    }
    throw new BindException("Address already in use");
  }
}
