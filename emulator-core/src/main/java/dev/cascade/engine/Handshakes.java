package dev.cascade.engine;

import dev.cascade.node.Address;
import dev.cascade.node.Handshake;
import dev.cascade.node.KeepaliveProbe;
import dev.cascade.node.LingeringClose;
import dev.cascade.node.Purpose;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.TcpRequest;
import dev.cascade.node.WireMessage;
import dev.cascade.time.Event;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The part that a server's kernel plays in making connections. A handshake takes no time and has no
 * messages of its own, unless it goes wrong or its client waits for the SYN-ACK.
 */
final class Handshakes {
  /**
   * Time from one connect() of a program to its next. A model opens any number of connections in
   * one instant, but their SYNs would not all pass before the first ACK. The median of 14 bursts
   * (19 to 112 µs) of a Python 3.11 loop on Linux; a faster client leaves more of a burst half
   * connected. The kernel's timers send SYNs again without such gaps.
   */
  private static final long CONNECT_NANOS = 75_000;

  private final Shard shard;
  private final Transport transport;

  Handshakes(Shard shard, Transport transport) {
    this.shard = shard;
    this.transport = transport;
  }

  /** Meets a request that arrives for a process; false if the process is not to see it. */
  boolean passes(HostRuntime host, ProcessQueue process, Message request) {
    ListenQueue queue = process.listenQueue();
    boolean wasFull = queue != null && queue.isFull();
    if (queue != null
        && process.isPaused()
        && request.payload instanceof TcpRequest tcp
        && tcp.opens()
        && !precedesConnection(request)
        && !queue.hold(tcp.socket(), shard.nowNanos())) {
      process.fullMailbox().drop(request);
      return false;
    }
    if (request.payload instanceof Handshake) {
      if (wasFull) {
        process.fullMailbox().turnAway(request);
      } else {
        noteConnection(process, request);
        answer(host, request, new Handshake.Completed());
      }
      return false;
    }
    Segment segment = bill(request).segment;
    return segment == null
        || !segment.isSyn()
        || request.wasHeld
        || acknowledges(host, request, segment);
  }

  /** Whether it is a program's connect; the request that follows takes the place in the backlog. */
  private static boolean precedesConnection(Message request) {
    return request.payload instanceof Handshake
        && bill(request).cause.purpose() == Purpose.CONNECTION;
  }

  private static void noteConnection(ProcessQueue server, Message handshake) {
    if (precedesConnection(handshake)) {
      ReplyTo connection = connection(handshake);
      server.firstConnections =
          server.firstConnections == null ? new TreeMap<>() : server.firstConnections;
      server.firstConnections.merge(connection.client(), connection.connection(), Math::min);
    }
  }

  private static boolean knows(HostRuntime host, ProcessQueue process, ReplyTo connection) {
    if (connection.client().hostKey() != host.key()) { // a JVM program probes its server
      return process.firstConnections != null
          && process.firstConnections.getOrDefault(connection.client(), Long.MAX_VALUE)
              <= connection.connection();
    }
    OpenRequest open = host.connections().find(connection.connection());
    return open != null && !open.isOrphan();
  }

  /** Answers a keepalive probe for a process, whether that still runs or not. */
  void probed(HostRuntime host, ProcessQueue process, Message request, KeepaliveProbe probe) {
    if (!knows(host, process, probe.connection())) {
      shard.ledger().dropOnArrival(host, request, "connection-closed");
      transport.refused(request);
    } else {
      answer(host, request, probe);
    }
  }

  /** Closes a client's side of a connection, unless the client is frozen. */
  void closing(HostRuntime host, ProcessQueue client, Message request, LingeringClose close) {
    if (client.isPaused()) {
      shard.ledger().dropOnArrival(host, request, "paused");
      transport.unanswered(request);
    } else {
      answer(host, request, close);
    }
  }

  private void answer(HostRuntime host, Message request, WireMessage answer) {
    shard.ledger().handled();
    transport.reply(host, request.to(), connection(request), answer, bill(request).take());
  }

  /** Decides the fate of the SYN-ACK, and of the data that follows; false if either is lost. */
  private boolean acknowledges(HostRuntime host, Message syn, Segment segment) {
    ReplyTo connection = connection(syn);
    double loss = transport.lossRatio(host, syn.to(), connection.client());
    if (loss > segment.synAckLoss()) { // there is one SYN-ACK, however often it is forwarded
      double more = (loss - segment.synAckLoss()) / (1 - segment.synAckLoss());
      if (host.networkRandom().chance(more)) {
        shard.ledger().dropOnArrival(host, syn, "syn-ack-lost");
        transport.unanswered(syn);
        return false;
      }
      bill(syn).segment = new Segment(segment.kind(), loss, segment.ahead());
    }
    if (host.networkRandom().chance(transport.lossRatio(host, syn))) { // the data's own crossing
      shard.ledger().dropOnArrival(host, syn, "lost");
      transport.notifyFromHere(syn, Notice.Kind.HALF_OPEN);
      return false;
    }
    if (segment.kind() == Segment.Kind.TIMED_SYN) {
      sendSynAck(host, syn);
    }
    return true;
  }

  /** Waits out this instant, in which a packet filter would forward or a queue drop the request. */
  private void sendSynAck(HostRuntime host, Message syn) {
    Bill bill = bill(syn);
    Event synAck =
        new Event() {
          @Override
          public void fire() {
            if (bill.segment != null) {
              host.enter();
              transport.connected(host, syn.to(), connection(syn));
            }
          }
        };
    shard.schedule(host, synAck, shard.nowNanos() + 1);
  }

  /** Tells how far the handshake of a request had come when a process dropped it silently. */
  Notice.Kind dropped(
      HostRuntime host, ProcessQueue process, Address client, @Nullable Segment segment) {
    ListenQueue queue = process.listenQueue();
    if (queue == null
        || !queue.isFull()
        || segment == null
        || segment.kind() == Segment.Kind.DATA) {
      return Notice.Kind.UNANSWERED;
    }
    Address server = Objects.requireNonNull(process.address(), "a server has an address");
    long roundTrip = transport.roundTripNanos(host, server, client);
    long synNanos = shard.nowNanos() - roundTrip + segment.ahead() * CONNECT_NANOS;
    return queue.wasFullAt(synNanos) ? Notice.Kind.SYN_DROPPED : Notice.Kind.HALF_OPEN;
  }

  private static Bill bill(Message request) {
    return Objects.requireNonNull(request.bill, "a request always has a bill");
  }

  private static ReplyTo connection(Message request) {
    return Objects.requireNonNull(request.connection, "a request always has a connection");
  }
}
