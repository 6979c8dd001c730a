package dev.cascade.engine;

import dev.cascade.engine.census.Lineage;
import dev.cascade.engine.census.Sign;
import dev.cascade.fault.FaultKind;
import dev.cascade.network.Fate;
import dev.cascade.network.Hop;
import dev.cascade.network.LinkEnd;
import dev.cascade.network.Network;
import dev.cascade.node.Address;
import dev.cascade.node.Fin;
import dev.cascade.node.Handshake;
import dev.cascade.node.HostInfo;
import dev.cascade.node.KeepaliveProbe;
import dev.cascade.node.LingeringClose;
import dev.cascade.node.Observation;
import dev.cascade.node.Outcome;
import dev.cascade.node.Purpose;
import dev.cascade.node.RealClients;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import dev.cascade.node.internal.Hangup;
import dev.cascade.time.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries messages between processes: plain and ordered datagrams, and requests with connection
 * semantics. The network decides each message's outcome; this class carries it out. See
 * docs/reference/scenario/tcp.md.
 */
final class Transport {
  /** More abandoned requests than a real port can hold; beyond it the oldest are forgotten. */
  private static final int OBSERVERS_MAX = 100_000;

  private final Shard shard;
  private final Network network;
  private final boolean checked;
  private final Handshakes handshakes;
  private final OrderedStreams streams;
  private final Map<ReplyTo, Consumer<WireMessage>> lateObservers = new LinkedHashMap<>(0);
  private Outputs outputs = Outputs.NONE;
  private @Nullable List<Departure> heldBack; // those of one instant

  private record Departure(HostRuntime host, Message message) {}

  Transport(Shard shard, Network network, boolean checked) {
    this.shard = shard;
    this.network = network;
    this.checked = checked;
    this.handshakes = new Handshakes(shard, this);
    this.streams = new OrderedStreams(shard);
  }

  /** Returns the minimum latency over all links between hosts. */
  long latencyMinNanos() {
    return network.spec().latencyMin().toNanos();
  }

  Network network() {
    return network;
  }

  Outputs outputs() {
    return outputs;
  }

  void sendOutputTo(Outputs newOutputs) {
    outputs = newOutputs;
  }

  void observeLateReply(ReplyTo connection, Consumer<WireMessage> observer) {
    lateObservers.put(connection, observer);
    if (lateObservers.size() > OBSERVERS_MAX) {
      lateObservers.remove(lateObservers.keySet().iterator().next());
    }
  }

  /** Whether a connection between two processes of this shard would be refused; changes nothing. */
  boolean refuses(Address from, Address to) {
    Fate.Kind way = network.foresee(endOf(from), endOf(to), hopOrNull(from, to));
    if (way != Fate.Kind.DELIVERED) {
      return way == Fate.Kind.REJECTED;
    }
    HostRuntime host = shard.machines().host(to.host());
    ProcessQueue process = shard.machines().process(to);
    return host != null
        && host.isUp()
        && (process == null || process.isDead() || process.isPortClosed)
        && network.foresee(endOf(to), endOf(from), null) == Fate.Kind.DELIVERED;
  }

  /** Applies or lifts link faults; queued messages continue at the new link rates. */
  void changeLinks(Consumer<Network> change) {
    boolean wereNarrow = network.isNarrow();
    change.accept(network);
    if (wereNarrow || network.isNarrow()) {
      shard.machines().hosts().values().forEach(HostRuntime::linksChanged);
    }
    streams.linksChanged();
  }

  /** Counts the messages that are held back, and the ordered ones that wait for earlier ones. */
  long held() {
    return streams.held() + (heldBack == null ? 0 : heldBack.size());
  }

  /** Keeps all further messages off their links, until {@link #release}. */
  void holdBack() {
    heldBack = heldBack == null ? new ArrayList<>() : heldBack;
  }

  /** Sends the held messages on, in their order. */
  void release() {
    List<Departure> waiting = heldBack == null ? List.of() : heldBack;
    heldBack = null;
    for (Departure one : waiting) {
      one.host().enter();
      cross(one.host(), one.message());
    }
  }

  // ---- sending

  void datagram(HostRuntime host, Address from, Address to, WireMessage payload) {
    Message message = counted(host, Message.Kind.DATAGRAM, payload, from, to);
    if (payload instanceof Observation && to.hostKey() != host.key()) {
      shard.ledger().sent();
      host.acts();
      long least = network.leastNanos(host.linkEnd(), endOf(to));
      shard.send(host, checked ? WireCodec.copy(message) : message, shard.nowNanos() + least);
    } else {
      dispatch(host, message);
    }
  }

  /** Counts a datagram that a middlebox discards. */
  void lose(HostRuntime host, Address from, Address to, WireMessage payload, String reason) {
    Message message = counted(host, Message.Kind.DATAGRAM, payload, from, to);
    shard.ledger().sent();
    shard.inspection().sent(message);
    shard.ledger().dropAtSender(host, message, reason);
  }

  void ordered(HostRuntime host, Address from, Address to, WireMessage payload) {
    dispatch(host, counted(host, Message.Kind.ORDERED, payload, from, to));
  }

  /** An operator's command on a host's console. */
  void command(HostRuntime host, Address process, WireMessage payload, Duration delay) {
    Address console = Address.of(host.name(), "console");
    if (payload instanceof RealClients.Arrival) { // it has no step as cause, and keeps its order
      shard.ledger().sent();
      Message arrival = new Message(Message.Kind.DATAGRAM, payload, console, process, null, 0, 0);
      shard.send(host, arrival, shard.nowNanos() + 1);
      return;
    }
    Message message = counted(host, Message.Kind.DATAGRAM, payload, console, process);
    shard.ledger().sent();
    long loopback = network.loopbackNanos(host.networkRandom());
    shard.send(host, message, shard.nowNanos() + delay.toNanos() + loopback);
  }

  /** Sends or retransmits a request. */
  void transmit(OpenRequest open) {
    Address client = open.connection().client();
    Bill bill = open.newBill();
    bill.isProbe = bill.cause.purpose() == Purpose.HEALTH_CHECK && open.served() == null;
    request(open.host(), client, open.server(), open.request(), bill, open.lineage());
  }

  /** Sends a request on behalf of the client that opened the connection. */
  void forward(HostRuntime host, Address from, Address to, WireRequest request, Bill bill) {
    shard
        .census
        .tally(host, Sign.What.RELAYED, from, to, request, Purpose.REQUEST)
        .sent(null, shard.nowNanos(), host.name(), to);
    request(
        host,
        from,
        to,
        request,
        bill,
        shard.census.sent(
            host,
            Sign.What.FORWARDED,
            request.replyTo().client(),
            to,
            request,
            bill.isProbe ? Purpose.HEALTH_CHECK : Purpose.REQUEST));
  }

  private void request(
      HostRuntime host,
      Address from,
      Address to,
      WireRequest request,
      Bill bill,
      @Nullable Lineage lineage) {
    Message message = message(Message.Kind.REQUEST, request, from, to, request.replyTo());
    message.bill = bill;
    message.lineage = lineage;
    shard.requestFaults().sent(message);
    dispatch(host, message);
  }

  void reply(HostRuntime host, Address from, ReplyTo to, WireMessage payload, Bill bill) {
    Message message = message(Message.Kind.REPLY, payload, from, to.client(), to);
    message.bill = bill;
    dispatch(host, message);
  }

  private Message message(
      Message.Kind kind,
      WireMessage payload,
      Address from,
      Address to,
      @Nullable ReplyTo connection) {
    Object sent = shard.inspection().handedOver(payload);
    Message message =
        new Message(kind, sent, from, to, connection, shard.causeHost(), shard.causeTurn());
    message.lineage = shard.census.lineage;
    return message;
  }

  private Message counted(
      HostRuntime host, Message.Kind kind, WireMessage payload, Address from, Address to) {
    Message message = message(kind, payload, from, to, null);
    message.lineage = shard.census.sent(host, Sign.What.SENT, from, to, payload, Purpose.REQUEST);
    return message;
  }

  private void dispatch(HostRuntime host, Message plain) {
    if (host.isFrozen()) {
      host.sendWhenThawed(shard.current(), false, () -> depart(host, plain));
    } else {
      depart(host, plain);
    }
  }

  private void depart(HostRuntime host, Message plain) {
    shard.ledger().sent();
    host.acts();
    shard.inspection().sent(plain);
    Port port = network.impairsProcesses() && network.isNarrow() ? host.port(true) : null;
    if (port == null && plain.kind == Message.Kind.ORDERED) {
      port = host.port(false); // the queue of a limit that has just ended may not be empty
    }
    if (port == null) {
      leaveProcess(host, plain);
    } else {
      port.sendFromProcess(plain);
    }
  }

  /** Sends a message on that has passed the bandwidth limits of its process. */
  void leaveProcess(HostRuntime host, Message plain) {
    if (plain.to().hostKey() == host.key()) { // comparing names costs two more memory reads
      if (network.impairsProcesses()) {
        cross(host, plain);
      } else {
        carry(host, plain, network.loopbackNanos(host.networkRandom()));
      }
      return;
    }
    Message message = checked ? WireCodec.copy(plain) : plain;
    Port port = host.port(network.isNarrow());
    if (port == null) {
      cross(host, message);
    } else {
      port.send(message);
    }
  }

  /** Drops a message because the buffer of its interface or link is full. */
  void dropFull(HostRuntime host, Message message, String reason) {
    shard.ledger().dropAtSender(host, message, reason);
    unanswered(message);
  }

  /** Sends a message across its link, with the outcome that the network decides. */
  void cross(HostRuntime host, Message message) {
    if (heldBack != null) {
      heldBack.add(new Departure(host, message));
      return;
    }
    Hop hop = network.impairsProcesses() ? hop(message) : null;
    Fate fate = network.decide(host.linkEnd(), endOf(message.to()), hop, host.networkRandom());
    switch (fate.kind()) {
      case DELIVERED -> {
        carry(host, message, fate.delayNanos());
        if (fate.isDelayed()) {
          shard.inspection().met(FaultKind.Type.LATENCY);
        }
        if (fate.duplicateDelayNanos() >= 0 && message.kind == Message.Kind.DATAGRAM) {
          shard.ledger().duplicated();
          shard.inspection().met(FaultKind.Type.DUPLICATE);
          Object second = shard.inspection().handedOver(message.payload);
          Message copy = message.copy(second);
          shard.copied(message, copy);
          shard.carry(host, copy, fate.duplicateDelayNanos());
        }
      }
      case LOST -> {
        shard.inspection().met(FaultKind.Type.LOSS);
        shard.ledger().dropAtSender(host, message, "lost");
        unanswered(message);
      }
      case CUT -> {
        shard.inspection().met(FaultKind.Type.PARTITION);
        shard.ledger().dropAtSender(host, message, "cut");
        String fault = network.cutBy(host.linkEnd(), endOf(message.to()), hop);
        unanswered(message, shard.census.ofLinkFault(fault));
      }
      case REJECTED -> {
        shard.ledger().dropAtSender(host, message, "rejected");
        if (message.kind == Message.Kind.REQUEST
            && message.connection != null
            && !isOnProgramSocket(host, message.connection)) {
          // Assume that the rejecting router is at the far end: a full round trip.
          notifyRejected(host, message.connection, message, 2 * fate.delayNanos());
        } else {
          unanswered(message); // to an established connection a rejection is only a lost segment
        }
      }
    }
  }

  private static boolean isOnProgramSocket(HostRuntime host, ReplyTo connection) {
    OpenRequest open = host.connections().find(connection.connection());
    return open != null && open.connection().equals(connection) && open.isOnProgramSocket();
  }

  private void carry(HostRuntime host, Message message, long delayNanos) {
    if (message.kind == Message.Kind.ORDERED) {
      streams.number(message, delayNanos);
    }
    shard.carry(host, message, delayNanos);
  }

  /** The longest time that a message would now take; {@link Long#MAX_VALUE} if its link is cut. */
  long longestDelayNanos(HostRuntime host, Message message) {
    Hop hop = hop(message);
    LinkEnd far = endOf(message.to());
    return network.foresee(host.linkEnd(), far, hop) == Fate.Kind.DELIVERED
        ? network.window(host.linkEnd(), far, hop).mostNanos()
        : Long.MAX_VALUE;
  }

  /** The chance of loss that a message has survived on its way to this host. */
  double lossRatio(HostRuntime here, Message arrived) {
    if (network.isLossless() || arrived.from == null) {
      return 0;
    }
    boolean needsHop = network.impairsProcesses() || arrived.from.hostKey() == here.key();
    return network.lossRatio(endOf(arrived.from), here.linkEnd(), needsHop ? hop(arrived) : null);
  }

  /** The chance that a segment from a process of this host does not reach another process. */
  double lossRatio(HostRuntime here, Address from, Address to) {
    return network.isLossless()
        ? 0
        : network.lossRatio(here.linkEnd(), endOf(to), hopOrNull(from, to));
  }

  /** The mean round trip time between a process of this host and another process. */
  long roundTripNanos(HostRuntime here, Address from, Address to) {
    LinkEnd far = endOf(to);
    return network.meanNanos(here.linkEnd(), far, hopOrNull(from, to))
        + network.meanNanos(far, here.linkEnd(), hopOrNull(to, from));
  }

  /** The way of a connection's segment; null where its two hosts tell all about it. */
  private @Nullable Hop hopOrNull(Address from, Address to) {
    return network.impairsProcesses() || from.hostKey() == to.hostKey()
        ? new Hop(peer(from), peer(to), null, false)
        : null;
  }

  /** The far end of a link; where all links are alike any end will do, and no host is looked up. */
  LinkEnd endOf(Address process) {
    LinkEnd end = network.isUniform() ? null : shard.directory().end(process);
    return end == null ? LinkEnd.ANY : end;
  }

  /** The processes that a message on the network joins. */
  Hop hop(Message message) {
    ReplyTo connection = message.kind == Message.Kind.REQUEST ? message.connection : null;
    return new Hop(
        peer(Objects.requireNonNull(message.from, "only a tell has no sender")),
        peer(message.to()),
        connection == null ? null : peer(connection.client()),
        message.kind == Message.Kind.DATAGRAM || message.kind == Message.Kind.ORDERED);
  }

  Hop.Peer peer(Address process) {
    LinkEnd end = shard.directory().end(process);
    HostInfo host = end == null ? new HostInfo(process.host(), "", "", "") : end.host();
    return new Hop.Peer(host, process.process());
  }

  // ---- arriving

  void arrive(Message message) {
    if (message.kind == Message.Kind.ORDERED) {
      streams.arrive(message, this::receive);
    } else {
      receive(message);
    }
  }

  private void receive(Message message) {
    ProcessQueue process = shard.machines().receiver(message);
    HostRuntime host = process == null ? null : process.host();
    if (process == null || host == null || process.isDead()) {
      arriveAtNobody(message, shard.machines().hostOrGhost(message.to().host()));
      return;
    }
    shard.enter(host);
    if (message.kind == Message.Kind.REPLY) {
      answer(host, message);
    } else if (message.payload instanceof Hangup hangup) {
      shard.ledger().handled();
      host.connections().hangUp(process, hangup);
    } else if (message.kind != Message.Kind.REQUEST) {
      if (process.isKernel) {
        shard.requestFaults().refuseBetweenPrograms(process, message);
      }
      if (!shard.inboxes().take(message)) {
        process.accept(message);
      }
    } else if (message.payload instanceof KeepaliveProbe probe) {
      handshakes.probed(host, process, message, probe);
    } else if (message.payload instanceof LingeringClose close) {
      handshakes.closing(host, process, message, close);
    } else if (process.isPortClosed
        || (process.isKernel
            && Objects.requireNonNull(host.kernelAt(message.to())).isClosedTo(message.payload))) {
      arriveAtNobody(message, host);
    } else if (process.isKernel && message.payload instanceof Handshake) {
      process.accept(message); // it keeps its own backlogs
    } else if (handshakes.passes(host, process, message)
        && !shard.requestFaults().intercepts(host, message)) {
      process.accept(message);
    }
  }

  private void arriveAtNobody(Message message, HostRuntime host) {
    host.enter();
    if (!host.isUp()) {
      shard.ledger().dropOnArrival(host, message, "host-down");
      unanswered(message);
    } else if (message.kind == Message.Kind.REQUEST
        && shard.directory().formerPods().containsKey(message.to())) {
      shard.ledger().dropOnArrival(host, message, "pod-gone"); // as Calico's blackhole route does
      unanswered(message);
    } else if (message.kind == Message.Kind.REPLY) {
      shard.ledger().dropOnArrival(host, message, "late");
    } else {
      shard.ledger().dropOnArrival(host, message, "no-listener");
      if (message.kind == Message.Kind.REQUEST) {
        shard.census.lineage = host.whyNobodyListens(message.to());
      }
      refused(message);
    }
  }

  private void answer(HostRuntime host, Message reply) {
    OpenRequest open =
        reply.connection == null ? null : host.connections().find(reply.connection.connection());
    if ((open == null || open.isOrphan()) && reply.payload instanceof ConnectionEnd) {
      shard.ledger().handled();
      shard.work().fell(reply, WorkCounts.End.ANSWERED);
      return;
    } else if (open == null || open.isOrphan()) {
      shard.ledger().dropOnArrival(host, reply, "late");
      Consumer<WireMessage> observer =
          lateObservers.isEmpty() ? null : lateObservers.remove(reply.connection);
      if (observer != null) {
        observer.accept((WireMessage) reply.payload);
      }
      return;
    }
    open.finish(new Outcome.Reply((WireMessage) reply.payload), reply);
  }

  /** Delivers an outcome to the client; a reply and its outcome count as one message. */
  void outcome(OpenRequest open, Outcome what, Object payload, @Nullable Message cause) {
    ProcessQueue client = open.client();
    long host = cause == null ? shard.causeHost() : cause.causeHost;
    long turn = cause == null ? shard.causeTurn() : cause.causeTurn;
    Address from = cause == null ? null : cause.from;
    Message outcome =
        new Message(Message.Kind.OUTCOME, payload, from, client.address(), null, host, turn);
    outcome.bill = open.served();
    outcome.lineage = open.count(what, cause);
    CauseLog causes = shard.causes();
    if (causes != null) {
      causes.ended(open.connection(), what, client, outcome, shard.nowNanos());
    }
    if (cause != null && cause.kind == Message.Kind.REPLY) {
      outcome.wireHash = cause.wireHash;
    } else {
      shard.ledger().sent();
    }
    client.accept(outcome);
  }

  // ---- kernel-to-kernel notices

  /** Notifies the client that a process refused a request after taking it from its mailbox. */
  void refused(HostRuntime host, ReplyTo connection) {
    notify(host, connection, Notice.Kind.REFUSED, null, shard.census.lineage);
  }

  /** Sends the SYN-ACK, which has survived its link, to a client that waits for it. */
  void connected(HostRuntime here, Address server, ReplyTo connection) {
    LinkEnd end = endOf(connection.client());
    Hop hop = hopOrNull(server, connection.client());
    Fate fate = network.decide(here.linkEnd(), end, hop, here.networkRandom());
    shard.carry(here, new Notice(connection, Notice.Kind.CONNECTED, null), fate.delayNanos());
  }

  /**
   * Notifies the client's kernel that a process, or a queue inside it, dropped its request.
   *
   * @param why explains a time-out that follows
   */
  void dropped(
      HostRuntime here,
      ProcessQueue process,
      ReplyTo connection,
      @Nullable Bill bill,
      @Nullable Lineage why) {
    Segment segment = bill == null ? null : bill.takeSegment();
    notify(
        here,
        connection,
        handshakes.dropped(here, process, connection.client(), segment),
        null,
        why);
  }

  /** Notifies the client, after the return latency, that the receiver refused its request. */
  void refused(Message message) {
    notifyFromHere(message, Notice.Kind.REFUSED);
  }

  /** Handles a silently dropped message: its sender's kernel repeats it if it is a segment. */
  void unanswered(Message message) {
    unanswered(message, null);
  }

  private void unanswered(Message message, @Nullable Lineage why) {
    HostRuntime here = shard.currentHost();
    boolean isFin = message.payload instanceof Fin && message.kind != Message.Kind.ORDERED;
    if ((message.kind == Message.Kind.REPLY || isFin) && here != null) {
      resend(here, message);
    } else {
      notifyFromHere(message, Notice.Kind.UNANSWERED, why);
    }
  }

  /**
   * Sends a reply or a FIN again, for as long as Linux does for a socket that has been closed. A
   * JVM program may have no timeout, so its reply gets the time of an open one.
   */
  private void resend(HostRuntime here, Message reply) {
    boolean isForProgram = reply.kind == Message.Kind.REPLY && isProgram(reply.to());
    if ((!isForProgram && reply.resent >= TcpTimers.ORPHAN_RESENDS)
        || reply.from == null
        || reply.from.hostKey() != here.key()) {
      shard.work().fell(reply, WorkCounts.End.LOST);
      return;
    }
    long wait = TcpTimers.dataWaitNanos(reply.resent, roundTripNanos(here, reply.from, reply.to()));
    Event again =
        new Event() {
          @Override
          public void fire() {
            if (!here.isUp()) {
              shard.work().fell(reply, WorkCounts.End.LOST);
            } else if (reply.resent < TcpTimers.RESENDS) {
              here.enter();
              Message copy = reply.copy(reply.payload);
              copy.resent = reply.resent + 1;
              dispatch(here, copy);
            } else {
              here.enter();
              shard.work().fell(reply, WorkCounts.End.LOST);
              Transport.this.notify(
                  here,
                  Objects.requireNonNull(reply.connection),
                  Notice.Kind.FORGOTTEN,
                  null,
                  null);
            }
          }
        };
    shard.schedule(here, again, expiryNanos(here, shard.nowNanos(), wait));
  }

  boolean isProgram(Address process) {
    return shard.machines().hasKernels()
        && (shard.machines().kernels.containsKey(peer(process).host().entry())
            || shard.directory().pod(process) != null);
  }

  /** The time at which a timer of a host's kernel fires. */
  long expiryNanos(HostRuntime host, long setNanos, long waitNanos) {
    return TcpTimers.expiryNanos(setNanos, waitNanos, shard.phase(host));
  }

  private void notifyRejected(
      HostRuntime host, ReplyTo connection, Message cause, long roundTripNanos) {
    shard.send(
        host,
        new Notice(connection, Notice.Kind.REFUSED, cause),
        shard.nowNanos() + roundTripNanos);
  }

  /** Resets an accepted connection, for example because its process has stopped. */
  void reset(HostRuntime host, ReplyTo connection) {
    notify(host, connection, Notice.Kind.RESET, null, shard.census.lineage);
  }

  void notifyFromHere(Message message, Notice.Kind kind) {
    boolean isAnswer = kind == Notice.Kind.REFUSED || kind == Notice.Kind.RESET;
    notifyFromHere(message, kind, isAnswer ? shard.census.lineage : null);
  }

  private void notifyFromHere(Message message, Notice.Kind kind, @Nullable Lineage why) {
    HostRuntime here = shard.currentHost();
    if (message.kind == Message.Kind.REQUEST && message.connection != null && here != null) {
      if (message.bill != null) {
        message.bill.takeSegment();
      }
      notify(here, message.connection, kind, message, why);
    }
  }

  private void notify(
      HostRuntime here,
      ReplyTo connection,
      Notice.Kind kind,
      @Nullable Message cause,
      @Nullable Lineage why) {
    if (connection.client().hostKey() == here.key()) {
      long delay = network.loopbackNanos(here.networkRandom());
      shard.carry(here, notice(connection, kind, cause, why), delay);
      return;
    }
    LinkEnd end = endOf(connection.client());
    Fate fate = network.decide(here.linkEnd(), end, here.networkRandom());
    Notice.Kind heard = kind;
    if (fate.kind() != Fate.Kind.DELIVERED) {
      if (kind == Notice.Kind.RESET) {
        if (!isProgram(connection.client())) {
          return; // nobody resends an RST: the client finds out by its time-out
        }
        heard = Notice.Kind.FORGOTTEN;
      }
      if (kind == Notice.Kind.REFUSED) {
        heard = Notice.Kind.UNANSWERED; // the client's kernel heard nothing, and sends again
      }
    }
    shard.carry(
        here, notice(connection, heard, cause, heard == kind ? why : null), fate.delayNanos());
  }

  private static Notice notice(
      ReplyTo connection, Notice.Kind kind, @Nullable Message cause, @Nullable Lineage why) {
    Notice notice = new Notice(connection, kind, cause);
    notice.lineage = why;
    return notice;
  }

  /** A notice reaches the client's kernel. */
  void deliver(Notice notice) {
    HostRuntime host = shard.machines().host(notice.to().host());
    if (host == null || !host.isUp()) {
      return;
    }
    host.enter();
    OpenRequest open = host.connections().find(notice.connection());
    if (open == null) {
      return; // timed out meanwhile
    }
    open.hear(notice);
  }
}
