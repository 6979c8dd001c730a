package dev.cascade.engine;

import dev.cascade.engine.WorkCounts.Cause;
import dev.cascade.engine.WorkCounts.End;
import dev.cascade.engine.census.Lineage;
import dev.cascade.engine.census.Sign;
import dev.cascade.engine.census.Tally;
import dev.cascade.node.Address;
import dev.cascade.node.Fallible;
import dev.cascade.node.Fin;
import dev.cascade.node.KeepaliveProbe;
import dev.cascade.node.Outcome;
import dev.cascade.node.Purpose;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.TcpRequest;
import dev.cascade.node.WireRequest;
import dev.cascade.node.internal.Hangup;
import dev.cascade.time.Event;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** A connection as its client's kernel sees it: its time-outs and retransmissions. */
final class OpenRequest {
  private final ProcessQueue client;
  private final Address server;
  private final WireRequest request;
  private Duration timeout;
  private final BiFunction<Outcome, Boolean, ?> whenDone;
  private final long startNanos;
  private final HostRuntime host;
  private final @Nullable Bill served; // bill of the parent request
  private final Purpose purpose;
  private final Cause why;
  private final long turn; // the turn that opened it; cause of time-outs and retransmissions
  private final Tally tally;
  private final @Nullable Lineage lineage;
  private @Nullable Lineage heard; // of a refusal, a reset or a drop
  private long sentNanos; // the last transmission
  private int synsResent;
  private int dataResent;
  private long halfOpenUntilNanos; // 0 unless the server has dropped the handshake's last ACK
  private @Nullable Duration connectTimeout; // null if there is none, or it is over
  private Segment.Kind state = Segment.Kind.SYN;
  private boolean hasServed; // its time-out is the orderly close of a connection
  private boolean orphan;
  private boolean forgotten;
  private PortRange.@Nullable Destination port; // only where ports are limited

  private final Event timedOut =
      new Event() {
        @Override
        public void fire() {
          host.shard().enter(host, turn);
          timeOut();
        }
      };
  private final Event retransmit =
      new Event() {
        @Override
        public void fire() {
          host.shard().enter(host, turn);
          retransmit();
        }
      };

  OpenRequest(
      Purpose purpose,
      HostRuntime host,
      ProcessQueue client,
      Address server,
      WireRequest request,
      Duration timeout,
      BiFunction<Outcome, Boolean, ?> whenDone) {
    this.purpose = purpose;
    this.host = host;
    this.client = client;
    this.server = server;
    this.request = request;
    this.timeout = timeout;
    this.whenDone = whenDone;
    this.startNanos = host.nowNanos();
    Bill current = host.shard().bill();
    this.served = current == null || current.closed ? null : current;
    this.why = host.shard().work().cause(purpose, host, served);
    this.turn = host.shard().causeTurn();
    CensusTaker census = host.shard().census;
    this.tally =
        census.tally(host, Sign.What.ASKED, connection().client(), server, request, purpose);
    this.lineage = tally.sent(census.lineage, startNanos, host.name(), server);
    host.shard().work().opened();
    CauseLog causes = host.shard().causes();
    if (causes != null) {
      causes.opened(host.shard(), client, connection(), server, request, purpose, served);
    }
  }

  /**
   * Sends the request.
   *
   * @param toConnect null if the time-out covers the handshake too
   */
  void begin(@Nullable Duration toConnect) {
    if (client.openRequests++ >= HostConnections.MAX) { // EMFILE
      failAtOnce(HostConnections.TOO_MANY);
      return;
    }
    PortRange ports = host.connections().ports(client, server, host);
    if (ports != null && request instanceof TcpRequest tcp && !connects(tcp, ports)) {
      failAtOnce(PortRange.NO_PORT);
      return;
    }
    host.connections().open(connection().connection(), this);
    if (request instanceof TcpRequest tcp ? !tcp.opens() : HostConnections.shares(client, server)) {
      state = request instanceof TcpRequest ? Segment.Kind.DATA : Segment.Kind.SHARED;
    } else if (toConnect != null) {
      state = Segment.Kind.TIMED_SYN;
      connectTimeout = toConnect;
    }
    timeOutAfter(connectTimeout == null ? timeout : connectTimeout);
    transmit();
  }

  private void transmit() {
    heard = null; // an earlier drop does not explain what this copy meets
    sentNanos = host.nowNanos();
    host.shard().transport().transmit(this);
  }

  private void timeOutAfter(Duration time) {
    host.shard().schedule(host, timedOut, host.nowNanos() + Math.max(1, time.toNanos()));
  }

  private void connected() {
    state = Segment.Kind.DATA;
    if (connectTimeout != null) {
      connectTimeout = null;
      host.shard().cancel(timedOut);
      timeOutAfter(timeout);
    }
  }

  /** Takes a port unless the request uses a kept connection; false if it has no connection. */
  private boolean connects(TcpRequest tcp, PortRange ports) {
    if (!tcp.socket().equals(connection())) {
      return !ports.hasRefused(tcp);
    }
    port = ports.take(tcp, server);
    return port != null;
  }

  /** Ends a request whose connect() fails before anything is sent. */
  private void failAtOnce(String reason) {
    Shard shard = host.shard();
    Address self = connection().client();
    shard.ledger().sent();
    Message unsent =
        new Message(
            Message.Kind.REQUEST, request, self, self, null, shard.causeHost(), shard.causeTurn());
    shard.ledger().drop(client, unsent, reason);
    finish(new Outcome.Refused(), null);
  }

  /** Handles news from the network or from the server's kernel. */
  void hear(Notice notice) {
    heard = notice.lineage;
    switch (notice.kind()) {
      case REFUSED -> end(new Outcome.Refused(), notice.cause());
      case RESET -> end(new Outcome.Reset(), notice.cause());
      case CONNECTED -> connected();
      case UNANSWERED -> unanswered();
      case FORGOTTEN -> forgotten = true;
      case SYN_DROPPED -> {
        state = state == Segment.Kind.SHARED ? Segment.Kind.SYN : state;
        sendAgain(true);
      }
      case HALF_OPEN -> {
        connected();
        halfOpenUntilNanos = sentNanos + TcpTimers.HALF_OPEN_NANOS;
        sendAgain(true);
      }
    }
  }

  /** Whether a JVM program sends it on a connection whose handshake was a request of its own. */
  boolean isOnProgramSocket() {
    return client.isKernel && (purpose == Purpose.REQUEST || request instanceof KeepaliveProbe);
  }

  private void unanswered() {
    if (!isOnProgramSocket()) {
      sendAgain(isConnected());
    } else if (purpose == Purpose.REQUEST) { // the socket repeats its probes itself
      connected();
      sendAgain(true);
    }
  }

  /**
   * Sets the retransmission timer, as Linux did when it last sent the request.
   *
   * @param inSteps whether it fires in the kernel's steps. These decide how a burst returns to a
   *     full listen queue; a SYN that reached nobody keeps its nominal time, as in saved runs
   */
  private void sendAgain(boolean inSteps) {
    long wait = retransmit.isQueued() ? -1 : isConnected() ? nextDataWait() : nextSynWait();
    if (wait >= 0) {
      long at =
          inSteps ? host.shard().transport().expiryNanos(host, sentNanos, wait) : sentNanos + wait;
      host.shard().schedule(host, retransmit, Math.max(at, host.nowNanos()));
    } else if (isOnProgramSocket() && !retransmit.isQueued()) { // ETIMEDOUT
      long last = TcpTimers.dataWaitNanos(TcpTimers.RESENDS, 0);
      long at =
          Math.min(
              timedOut.timeNanos(), host.shard().transport().expiryNanos(host, sentNanos, last));
      timeout = Duration.ofNanos(at - startNanos);
      host.shard().cancel(timedOut);
      timeOutAfter(Duration.ofNanos(at - host.nowNanos()));
    }
  }

  /** Returns nanoseconds, or -1 if the kernel has given up. */
  private long nextSynWait() {
    List<Duration> times = host.shard().transport().network().spec().synRetransmits();
    if (synsResent == times.size()) {
      return -1;
    }
    long before = synsResent == 0 ? 0 : times.get(synsResent - 1).toNanos();
    return times.get(synsResent++).toNanos() - before;
  }

  /** Returns nanoseconds, or -1 if the kernel has given up. */
  private long nextDataWait() {
    if (dataResent == TcpTimers.RESENDS) {
      return -1;
    }
    long roundTrip = host.shard().transport().roundTripNanos(host, connection().client(), server);
    return TcpTimers.dataWaitNanos(dataResent++, roundTrip);
  }

  private void retransmit() {
    if (!host.isUp() || (halfOpenUntilNanos > 0 && host.nowNanos() > halfOpenUntilNanos)) {
      end(new Outcome.Reset(), null); // the server has forgotten the SYN
    } else {
      transmit();
    }
  }

  /**
   * The client closes its socket. If that is half connected, its kernel goes on sending the data,
   * and the server may still work for nobody.
   */
  private void timeOut() {
    boolean goesOn = !orphan && halfOpenUntilNanos > host.nowNanos() && retransmit.isQueued();
    long nextNanos = retransmit.timeNanos();
    hangUp();
    end(new Outcome.TimedOut(connectTimeout == null ? timeout : connectTimeout), null);
    if (goesOn) {
      orphan = true;
      host.connections().open(connection().connection(), this);
      host.shard().schedule(host, retransmit, nextNanos);
      host.shard().schedule(host, timedOut, halfOpenUntilNanos);
    }
  }

  /** Lets a JVM program see that its client has left. */
  private void hangUp() {
    Shard shard = host.shard();
    if (host.isUp()
        && !orphan
        && purpose != Purpose.CONNECTION
        && request instanceof TcpRequest
        && shard.transport().isProgram(server)) {
      shard.transport().datagram(host, connection().client(), server, new Hangup(connection()));
    }
  }

  /** Moves the time-out to the next instant. */
  void giveUp(boolean isFailure) {
    hasServed = !isFailure;
    timeout = Duration.ofNanos(host.nowNanos() - startNanos);
    connectTimeout = null;
    host.shard().cancel(timedOut);
    timeOutAfter(Duration.ZERO);
  }

  boolean isForgotten() {
    return forgotten;
  }

  /** Whether only the kernel still knows it; its client has had the outcome. */
  boolean isOrphan() {
    return orphan;
  }

  private void end(Outcome outcome, @Nullable Message cause) {
    if (orphan) {
      close(false);
    } else {
      finish(outcome, cause);
    }
  }

  /** Abandons the request because its client has stopped. */
  void abandon() {
    hangUp();
    close(true);
    span("gone", null);
    host.shard().work().ended(why, End.GIVEN_UP);
    Fin fin = request instanceof TcpRequest tcp ? tcp.fin() : null;
    if (fin != null && host.isUp()) {
      host.shard().transport().datagram(host, connection().client(), server, fin);
    }
  }

  /** Ends the timers and gives up the port, after TIME_WAIT if it lingers. */
  private void close(boolean lingers) {
    host.connections().close(connection().connection());
    if (port != null) {
      port.release(lingers);
      port = null;
    }
    host.shard().cancel(timedOut);
    host.shard().cancel(retransmit);
  }

  /** Ends the request and delivers the outcome to the client, attributed to {@code cause}. */
  void finish(Outcome outcome, @Nullable Message cause) {
    close(outcome instanceof Outcome.Reply || outcome instanceof Outcome.TimedOut);
    if (!(request instanceof TcpRequest)) {
      HostConnections.share(client, server, outcome instanceof Outcome.Reply);
    }
    client.openRequests--;
    Bill bill = cause == null ? null : cause.bill;
    span(word(outcome), bill);
    account(outcome, bill);
    Object message;
    try {
      message = whenDone.apply(outcome, wasConnected(outcome));
    } catch (RuntimeException e) { // the client's own code, though outside its turn
      host.shard().guard().unplanned(client, e);
      return;
    }
    host.shard().transport().outcome(this, outcome, message, cause);
  }

  @Nullable Lineage lineage() {
    return lineage;
  }

  /** Counts the outcome for the census, and returns the lineage of what follows it. */
  @Nullable Lineage count(Outcome outcome, @Nullable Message reply) {
    Lineage brought = reply != null && outcome instanceof Outcome.Reply ? reply.lineage : heard;
    Lineage meanwhile =
        brought != null && (brought.isResumed() || brought.sinceNanos() > startNanos)
            ? brought
            : null;
    String failure =
        outcome instanceof Outcome.Reply answer
            ? answer.message() instanceof Fallible fallible ? fallible.failure() : ""
            : hasServed && outcome instanceof Outcome.TimedOut ? "" : word(outcome);
    Lineage next =
        tally.ended(failure, meanwhile, startNanos, host.nowNanos(), host.name(), server);
    return next != null ? next : lineage;
  }

  private boolean wasConnected(Outcome outcome) {
    return outcome instanceof Outcome.TimedOut
        ? isConnected()
        : !(outcome instanceof Outcome.Refused);
  }

  private boolean isConnected() {
    return state == Segment.Kind.DATA || state == Segment.Kind.SHARED;
  }

  /** Records the request's span; call before its bill is settled. */
  private void span(String outcome, @Nullable Bill bill) {
    long now = host.nowNanos();
    host.shard()
        .spans()
        .ended(
            now,
            () ->
                new RequestSpan(
                    startNanos,
                    now,
                    host.info().name(),
                    String.valueOf(client.address()),
                    server.toString(),
                    CauseLog.subject(request),
                    purpose,
                    outcome,
                    bill == null ? -1 : bill.messages,
                    bill == null ? -1 : bill.cpuNanos));
  }

  private static String word(Outcome outcome) {
    if (outcome instanceof Outcome.Reply) {
      return "reply";
    } else if (outcome instanceof Outcome.TimedOut) {
      return "timed-out";
    }
    return outcome instanceof Outcome.Refused ? "refused" : "reset";
  }

  /**
   * Counts the outcome. A reply's bill joins the parent request's if that is open, else is settled.
   */
  private void account(Outcome outcome, @Nullable Bill bill) {
    WorkBook work = host.shard().work();
    if (outcome instanceof Outcome.Reply) {
      work.ended(why, End.ANSWERED);
      if (served == null || bill == null) {
        work.settle(bill, End.ANSWERED);
      } else if (served.closed) {
        work.settle(bill, End.GIVEN_UP);
      } else {
        served.absorb(bill);
      }
    } else if (outcome instanceof Outcome.TimedOut) {
      work.ended(why, hasServed ? End.ANSWERED : End.GIVEN_UP);
    } else {
      work.ended(why, outcome instanceof Outcome.Refused ? End.SHED : End.LOST);
    }
  }

  /** The bill of one attempt to reach the server. */
  Bill newBill() {
    Bill bill = new Bill(why);
    boolean isFirstSyn = !isConnected() && synsResent == 0;
    int ahead = isFirstSyn ? host.connections().connecting(host.nowNanos()) : 0;
    bill.segment = new Segment(state, 0, ahead);
    bill.closesAtNanos = closesAtNanos();
    return bill;
  }

  /** The time-out of the answer, if this attempt reaches the server. */
  private long closesAtNanos() {
    if (orphan) {
      return host.nowNanos();
    }
    return connectTimeout == null ? timedOut.timeNanos() : host.nowNanos() + timeout.toNanos();
  }

  /** Returns the bill of the parent request; null if there is none. */
  @Nullable Bill served() {
    return served;
  }

  /** Whether its client waits for an answer, and it is no health check or idle connection. */
  boolean awaitsWork() {
    return !orphan && why.purpose() != Purpose.HEALTH_CHECK && purpose != Purpose.CONNECTION;
  }

  ReplyTo connection() {
    return request.replyTo();
  }

  ProcessQueue client() {
    return client;
  }

  Address server() {
    return server;
  }

  WireRequest request() {
    return request;
  }

  HostRuntime host() {
    return host;
  }
}
