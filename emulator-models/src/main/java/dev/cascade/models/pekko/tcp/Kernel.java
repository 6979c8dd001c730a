package dev.cascade.models.pekko.tcp;

import dev.cascade.engine.TcpTimers;
import dev.cascade.jvm.os.Step;
import dev.cascade.jvm.os.Timers;
import dev.cascade.models.pekko.tcp.Packet.Ack;
import dev.cascade.models.pekko.tcp.Packet.End;
import dev.cascade.models.pekko.tcp.Packet.Forgotten;
import dev.cascade.models.pekko.tcp.Packet.Part;
import dev.cascade.models.pekko.tcp.Packet.Rst;
import dev.cascade.models.pekko.tcp.Packet.Segment;
import dev.cascade.models.pekko.tcp.Packet.Syn;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Metrics;
import dev.cascade.node.Outcome;
import dev.cascade.node.Purpose;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** The sockets of a node. They outlive an exit of its JVM, but not a crash. */
public final class Kernel {
  /** Artery's default port, which every node uses. */
  public static final int ARTERY_PORT = 17355;

  /** The start of Linux's ip_local_port_range. */
  static final int EPHEMERAL_PORT = 32768;

  private static final Duration UNTIL_CLOSED = Duration.ofDays(365);

  private final Env<Object> env;
  private final Function<String, Optional<Address>> nodes;
  private final Metrics.Counter unconfirmed;
  private final Timers timers;
  private final Map<End, Socket> sockets = new LinkedHashMap<>();
  private final Map<Integer, Consumer<Socket>> listeners = new TreeMap<>();

  /**
   * Creates a kernel without sockets.
   *
   * @param nodes finds the process of a node by its host's name
   * @param unconfirmed counts the messages that broken connections had not confirmed
   */
  public Kernel(
      Env<Object> env, Function<String, Optional<Address>> nodes, Metrics.Counter unconfirmed) {
    this.env = env;
    this.nodes = nodes;
    this.unconfirmed = unconfirmed;
    this.timers = new Timers(env);
  }

  public void arrived(Packet packet) {
    if (packet instanceof Syn syn) {
      accept(syn);
    } else if (packet instanceof Segment segment) {
      find(segment.to())
          .ifPresentOrElse(
              socket -> socket.arrived(segment),
              () -> send(segment.from(), new Rst(segment.to().other())));
    } else if (packet instanceof Ack ack) {
      find(ack.to()).ifPresent(socket -> socket.confirmed(ack.next(), ack.isFull()));
    } else if (packet instanceof Rst rst) {
      find(rst.to()).ifPresent(socket -> socket.fail("Connection reset"));
    }
  }

  /** Closes all sockets, as the exit of their process does. */
  public void closeAll() {
    listeners.clear();
    List.copyOf(sockets.values()).forEach(Socket::close);
  }

  private Optional<Socket> find(End end) {
    return Optional.ofNullable(sockets.get(end));
  }

  private void accept(Syn syn) {
    Consumer<Socket> listener = listeners.get(syn.port());
    if (listener == null) {
      env.refuse(syn, "closed");
      return;
    }
    Socket socket = open(new End(syn.replyTo(), true), syn.replyTo().client());
    socket.write(Part.ACCEPT, "", FrameLabel.NONE);
    listener.accept(socket);
  }

  private Socket open(End end, Address peer) {
    Socket socket = new Socket(this, end, peer);
    sockets.put(end, socket);
    return socket;
  }

  /** Empty if the address lies outside the emulation. */
  Optional<Address> resolve(String host, int port) {
    boolean isOwn = isLoopback(host) && listeners.containsKey(port);
    return isOwn ? Optional.of(self()) : nodes.apply(host);
  }

  static boolean isLoopback(String host) {
    return host.equals("localhost") || host.equals("127.0.0.1");
  }

  Socket connect(Address to, int port) {
    List<End> opened = new ArrayList<>(1);
    env.request(
        Purpose.CONNECTION,
        to,
        connection -> {
          opened.add(new End(connection, false));
          return new Syn(connection, port);
        },
        UNTIL_CLOSED,
        outcome ->
            new Step(
                () -> {
                  if (!(outcome instanceof Outcome.Reply)) {
                    find(opened.get(0))
                        .ifPresent(
                            socket ->
                                socket.fail(
                                    outcome instanceof Outcome.Refused
                                        ? "Connection refused"
                                        : "Connection reset"));
                  }
                }));
    return open(opened.get(0), to);
  }

  /** Returns the port, which is chosen for 0; empty if it is in use. */
  OptionalInt listen(int port, Consumer<Socket> listener) {
    int chosen = port == 0 ? EPHEMERAL_PORT : port;
    while (port == 0 && listeners.containsKey(chosen)) {
      chosen++;
    }
    return listeners.putIfAbsent(chosen, listener) == null
        ? OptionalInt.of(chosen)
        : OptionalInt.empty();
  }

  void unlisten(int port) {
    listeners.remove(port);
  }

  void forget(End end, int unconfirmedMessages) {
    if (sockets.remove(end) == null) {
      return;
    }
    unconfirmed.add(unconfirmedMessages);
    if (end.isServer()) {
      env.reply(end.connection(), new Forgotten());
    } else {
      env.giveUp(end.connection());
    }
  }

  Timers.Timer afterJiffies(long nanos, Runnable task) {
    return timers.after(
        TcpTimers.expiryNanos(nowNanos(), nanos, self().hostKey()) - nowNanos(), task);
  }

  void send(Address to, Packet packet) {
    env.send(to, packet);
  }

  Address self() {
    return env.self();
  }

  long nowNanos() {
    return env.monotonicNanos();
  }
}
