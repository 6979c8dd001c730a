package dev.cascade.os.tcp;

import dev.cascade.engine.HostKernel;
import dev.cascade.engine.LowLevel;
import dev.cascade.engine.TcpTimers;
import dev.cascade.engine.check.ProgramFaults;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.Purpose;
import dev.cascade.node.ReplyTo;
import dev.cascade.os.Step;
import dev.cascade.os.Timers;
import dev.cascade.os.tcp.Packet.Ack;
import dev.cascade.os.tcp.Packet.End;
import dev.cascade.os.tcp.Packet.Forgotten;
import dev.cascade.os.tcp.Packet.Part;
import dev.cascade.os.tcp.Packet.Rst;
import dev.cascade.os.tcp.Packet.Segment;
import dev.cascade.os.tcp.Packet.Syn;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The TCP connections of a host. They live as long as the actor that holds them. */
public final class Kernel {
  private static final String DROPPED = "connection-dropped";
  private static final String BACKLOG_FULL = "backlog-full";

  /** The start of Linux's ip_local_port_range. */
  public static final int EPHEMERAL_PORT = 32768;

  /** The size of Linux's ip_local_port_range. */
  public static final int EPHEMERAL_PORTS = 61_000 - EPHEMERAL_PORT;

  private static final Duration UNTIL_CLOSED = Duration.ofDays(365);

  private final Env<Object> env;

  private final LongConsumer unconfirmed;
  private final Timers timers;
  private final Map<End, Socket> sockets = new LinkedHashMap<>();

  /** The packets between the ends of pairs, which their windows bound. */
  private final Deque<Packet.Connected> paired = new ArrayDeque<>();

  /** The same for the connections of a program to itself. */
  private final Deque<Packet.Connected> direct = new ArrayDeque<>();

  /** The connections that faults have dropped in silence; at most one for each. */
  private final Set<ReplyTo> dropped = new LinkedHashSet<>();

  private long pairs;

  /** Both ends of a connection whose packets stay in this kernel, and take no time. */
  public record Pair(Socket client, Socket server) {}

  /**
   * Creates a kernel without sockets.
   *
   * @param unconfirmed counts the messages that broken connections had not confirmed
   */
  public Kernel(Env<Object> env, LongConsumer unconfirmed) {
    this.env = env;

    this.unconfirmed = unconfirmed;
    this.timers = new Timers(env);
  }

  public void arrived(Packet packet) {
    if (packet instanceof Packet.Connected connected && isDropped(connected.to())) {
      env.dropped(packet, DROPPED);
      return;
    }
    if (packet instanceof Segment segment) {
      find(segment.to())
          .ifPresentOrElse(
              socket -> socket.arrived(segment),
              () -> send(segment.from(), new Rst(segment.to().other(), 0)));
    } else if (packet instanceof Ack ack) {
      find(ack.to()).ifPresent(socket -> socket.confirmed(ack));
    } else if (packet instanceof Rst rst) {
      find(rst.to()).ifPresent(socket -> socket.reset(rst.next()));
    }
  }

  Optional<Socket> find(End end) {
    return Optional.ofNullable(sockets.get(end));
  }

  /** Answers a SYN. */
  public Socket accept(Syn syn) {
    Socket socket = open(new End(syn.replyTo(), true), syn.replyTo().client());
    find(new End(syn.replyTo(), false))
        .ifPresent(
            client -> {
              socket.loopback.join(client);
              client.loopback.join(socket);
            });
    socket.write(Part.ACCEPT, "", Label.NONE);
    return socket;
  }

  /** Answers a SYN for a closed port. */
  public void refuse(Syn syn) {
    End client = new End(syn.replyTo(), false);
    if (isDirect(client)) {
      dropAtOnce(syn, "closed");
      send(self(), new Rst(client, 0));
    } else {
      env.refuse(syn, "closed");
    }
  }

  /** Drops a SYN that finds no room. Its client repeats it. */
  public void discard(Syn syn) {
    if (isDirect(new End(syn.replyTo(), false))) {
      dropAtOnce(syn, BACKLOG_FULL);
    } else {
      env.discard(syn, BACKLOG_FULL);
    }
  }

  /** Counts a packet that a server without room has not taken. */
  void discard(Packet.Connected packet) {
    if (packet.to().isPaired()) {
      dropAtOnce(packet, BACKLOG_FULL);
    } else {
      env.dropped(packet, BACKLOG_FULL);
    }
  }

  /** Counts the loss of a packet that has not crossed the engine's network. */
  public void dropAtOnce(Packet packet, String reason) {
    ((LowLevel) env).sendInVain(self(), packet, reason);
  }

  /** Opens a pair, one end of which stands for a peer. The server has yet to write its ACCEPT. */
  public Pair pair(Address peer, boolean isPeerServer) {
    End client = new End(new ReplyTo(peer, - ++pairs), false);
    Pair pair = new Pair(open(client, peer), open(client.other(), peer));
    (isPeerServer ? pair.server : pair.client).middlebox.standsForPeer = true;
    return pair;
  }

  private Socket open(End end, Address peer) {
    Socket socket = new Socket(this, end, peer);
    sockets.put(end, socket);
    return socket;
  }

  public Socket connect(Address to, IpPort local, IpPort remote) {
    List<End> opened = new ArrayList<>(1);
    env.request(
        Purpose.CONNECTION,
        to,
        connection -> {
          opened.add(new End(connection, false));
          return new Syn(connection, local, remote);
        },
        UNTIL_CLOSED,
        outcome ->
            new Step(
                () -> {
                  if (!(outcome instanceof Outcome.Reply)
                      && !dropped.contains(opened.get(0).connection())) {
                    find(opened.get(0))
                        .ifPresent(
                            socket ->
                                socket.fail(
                                    outcome instanceof Outcome.Refused
                                        ? Socket.Failure.REFUSED
                                        : Socket.Failure.RESET));
                  }
                }));
    return open(opened.get(0), to);
  }

  /**
   * Begins a connection whose packets wait only for {@link #deliverDirect}.
   *
   * @param server takes the SYN, and returns whether it has answered
   * @param repeats the times for further SYNs, counted from the first
   */
  public Socket connectDirectly(
      IpPort local, IpPort remote, Predicate<Syn> server, List<Duration> repeats) {
    Syn syn = new Syn(new ReplyTo(self(), - ++pairs), local, remote);
    Socket client = open(new End(syn.replyTo(), false), self());
    repeatUntil(() -> client.error() != null || server.test(syn), Duration.ZERO, repeats);
    return client;
  }

  private void repeatUntil(BooleanSupplier attempt, Duration passed, List<Duration> times) {
    if (!attempt.getAsBoolean() && !times.isEmpty()) {
      afterJiffies(
          times.getFirst().minus(passed).toNanos(),
          () -> repeatUntil(attempt, times.getFirst(), times.subList(1, times.size())));
    }
  }

  boolean isDirect(End end) {
    return end.isPaired() && end.connection().client().equals(self());
  }

  void forget(End end, int unconfirmedMessages) {
    Socket socket = sockets.remove(end);
    if (socket == null) {
      return;
    }
    unconfirmed.accept(unconfirmedMessages);
    if (end.isPaired()) {
      if (!isDirect(end) && (!socket.isConnected() || socket.error() == Socket.Failure.TIMED_OUT)) {
        send(socket.peer(), new Rst(end.other(), 0));
      }
    } else if (end.isServer()) {
      env.reply(end.connection(), new Forgotten());
    } else if (socket.isConnected()
        && (socket.error() == null || socket.error() == Socket.Failure.CLOSED)) {
      ((LowLevel) env).closeConnection(end.connection());
    } else {
      env.giveUp(end.connection());
    }
  }

  public Timers.Timer after(long nanos, Runnable task) {
    return timers.after(nanos, task);
  }

  /** Starts a timer that fires in the coarse steps of Linux. */
  public Timers.Timer afterJiffies(long nanos, Runnable task) {
    return timers.after(
        TcpTimers.expiryNanos(nowNanos(), nanos, self().hostKey()) - nowNanos(), task);
  }

  static void cancel(Timers.@Nullable Timer timer) {
    if (timer != null) {
      timer.cancel();
    }
  }

  ProgramFaults faults() {
    return ((LowLevel) env).programFaults();
  }

  /** Loses all further packets of a connection, in both directions. */
  void drop(End end) {
    dropped.add(end.connection());
  }

  boolean isDropped(End end) {
    return !dropped.isEmpty() && dropped.contains(end.connection());
  }

  /** Resets the connections that it has accepted for a server which has an outage. */
  public void meetOutages() {
    sockets.forEach(
        (end, socket) -> {
          if (end.isServer() && socket.output.hasWritten()) {
            socket.middlebox.meetOutage();
          }
        });
  }

  /** Those whose client's end it keeps, the oldest first. */
  public List<HostKernel.IdleConnection> idleConnections() {
    return sockets.values().stream()
        .map(socket -> socket.middlebox)
        .filter(Middlebox::isIdleClient)
        .map(one -> new HostKernel.IdleConnection(one.ownHost(), one.otherHost(), one::breakOff))
        .toList();
  }

  void send(Address to, Packet.Connected packet) {
    if (isDropped(packet.to())) {
      ((LowLevel) env).sendInVain(to, packet, DROPPED);
      return;
    }
    if (!packet.to().isPaired()) {
      env.send(to, packet);
    } else if (isDirect(packet.to())) {
      if (packet instanceof Segment segment) {
        ((LowLevel) env).requireInRepeat(segment.bytes());
      }
      enqueue(direct, packet);
    } else {
      enqueue(paired, packet);
    }
  }

  /** Delivers what programs have sent to themselves now, and not at the end of this instant. */
  public void deliverDirect() {
    deliver(direct);
  }

  private void enqueue(Deque<Packet.Connected> queue, Packet.Connected packet) {
    queue.add(packet);
    if (queue.size() == 1) {
      timers.after(0, () -> deliver(queue));
    }
  }

  private void deliver(Deque<Packet.Connected> queue) {
    while (!queue.isEmpty()) {
      Packet.Connected next = queue.element(); // it stays, so that answers start no further timer
      if (isDropped(next.to())) {
        dropAtOnce(next, DROPPED);
      } else {
        arrived(next);
      }
      queue.remove();
    }
  }

  public Address self() {
    return env.self();
  }

  long nowNanos() {
    return env.monotonicNanos();
  }
}
