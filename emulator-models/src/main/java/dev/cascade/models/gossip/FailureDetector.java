package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An agent's failure detector (state.go): pings members in turn, requests indirect probes when one
 * does not answer, and runs indirect probes for others.
 */
final class FailureDetector {
  /** The detector's network interface. */
  interface Port {
    /**
     * Sends a ping, indirect ping, ack or nack, with as much piggybacked news as fits.
     *
     * @param about for an indirect ping, the member to ping
     */
    void send(Packet.Kind kind, Address to, long number, @Nullable Address about);

    /** Pings a member and tells it that it is suspected. */
    void pingSuspect(Address to, long number, News suspicion);

    /** Pings a member over a connection; {@link FailureDetector#connected} reports the answer. */
    void connect(Address to, long number, long timeoutNanos);
  }

  private final Address self;
  private final ProtocolSettings protocol;
  private final View view;
  private final Members members;
  private final Health health;
  private final Port port;
  private final Ticker ticker;

  /** Pings on behalf of other agents; all have the same timeout, so they expire in order. */
  private final ArrayDeque<Relay> relays = new ArrayDeque<>();

  private @Nullable Probe probe;
  private long numbers;

  private static final class Probe {
    final Belief target;
    final long number;
    final long endNanos;
    long helpNanos = Long.MAX_VALUE; // counts from the ping, which a stall may hold back
    boolean isSent;
    boolean isHelped;
    boolean isConnected;
    int helpers;
    int nacks;

    Probe(Belief target, long number, long endNanos) {
      this.target = target;
      this.number = number;
      this.endNanos = endNanos;
    }

    long nextNanos() {
      return isHelped ? endNanos : Math.min(helpNanos, endNanos);
    }
  }

  private record Relay(Address asker, long askersNumber, long number, long untilNanos) {}

  FailureDetector(
      Address self,
      ProtocolSettings protocol,
      View view,
      Members members,
      Health health,
      Port port,
      long startNanos) {
    this.self = self;
    this.protocol = protocol;
    this.view = view;
    this.members = members;
    this.health = health;
    this.port = port;
    this.ticker = new Ticker(startNanos, protocol.probeIntervalNanos());
  }

  /** When {@link #dueWithoutSending} must next run; never while a probe has packets to send. */
  long nextWithoutSendingNanos() {
    if (probe == null) {
      return ticker.nextNanos();
    }
    return probe.isHelped ? probe.endNanos : Long.MAX_VALUE;
  }

  /** Ends a probe that has waited in vain, and opens the next one if its tick has come. */
  void dueWithoutSending(long nowNanos) {
    if (probe != null && probe.isHelped && probe.endNanos <= nowNanos) {
      giveUp(probe, nowNanos);
    }
    if (probe == null && ticker.nextNanos() <= nowNanos) {
      ticker.take(nowNanos);
      probe = next(nowNanos);
    }
  }

  /** Returns the time of the next probe tick or timeout. */
  long nextNanos() {
    long next = probe == null ? ticker.nextNanos() : probe.nextNanos();
    return relays.isEmpty() ? next : Math.min(next, relays.getFirst().untilNanos());
  }

  /** Handles expired timeouts, and starts the next probe if its tick has come. */
  void due(long nowNanos) {
    if (probe != null && !probe.isSent) {
      ping(probe, nowNanos);
    }
    while (!relays.isEmpty() && relays.getFirst().untilNanos() <= nowNanos) {
      Relay over = relays.removeFirst();
      port.send(Packet.Kind.NACK, over.asker(), over.askersNumber(), null);
    }
    if (probe != null && !probe.isHelped && probe.nextNanos() <= nowNanos) {
      askForHelp(probe, nowNanos);
    }
    dueWithoutSending(nowNanos);
    if (probe != null && !probe.isSent) {
      ping(probe, nowNanos);
    }
  }

  private @Nullable Probe next(long nowNanos) {
    Belief target = view.nextToProbe(nowNanos);
    long patience = protocol.probeIntervalNanos() * (health.score() + 1);
    return target == null ? null : new Probe(target, ++numbers, nowNanos + patience);
  }

  private void ping(Probe open, long nowNanos) {
    open.isSent = true;
    open.helpNanos = nowNanos + protocol.probeTimeoutNanos();
    Belief target = open.target;
    if (target.state() == State.SUSPECT && protocol.detector().tellsSuspects) {
      port.pingSuspect(target.member(), open.number, new News(target, self, nowNanos));
    } else {
      port.send(Packet.Kind.PING, target.member(), open.number, null);
    }
  }

  private void askForHelp(Probe open, long nowNanos) {
    open.isHelped = true;
    Address target = open.target.member();
    List<Address> helpers = view.pickAlive(protocol.indirectChecks(), target);
    open.helpers = helpers.size();
    for (Address helper : helpers) {
      port.send(Packet.Kind.INDIRECT_PING, helper, open.number, target);
    }
    if (open.endNanos > nowNanos) {
      port.connect(target, open.number, open.endNanos - nowNanos);
    }
  }

  private void giveUp(Probe open, long nowNanos) {
    probe = null;
    if (open.isConnected) {
      health.better();
      return;
    }
    if (protocol.detector().adaptsProbes) {
      health.worse(open.helpers == 0 ? 1 : Math.max(0, open.helpers - open.nacks));
    }
    members.suspect(open.target, nowNanos);
  }

  /** A member answered a ping. */
  void acked(long number) {
    if (probe != null && probe.number == number) {
      probe = null;
      health.better();
      return;
    }
    for (Relay relay : relays) {
      if (relay.number() == number) {
        relays.remove(relay);
        port.send(Packet.Kind.ACK, relay.asker(), relay.askersNumber(), null);
        return;
      }
    }
  }

  /** Counts a helper's nack, which shows that this agent can at least reach the helper. */
  void nacked(long number) {
    if (probe != null && probe.number == number) {
      probe.nacks++;
    }
  }

  /** The probed member answered over a connection. */
  void connected(long number) {
    if (probe != null && probe.number == number) {
      probe.isConnected = true;
    }
  }

  /** Pings a member on behalf of another agent. */
  void help(Address asker, long askersNumber, Address member, long nowNanos) {
    numbers++;
    long number = -numbers; // see Packet.canWait
    relays.add(new Relay(asker, askersNumber, number, nowNanos + protocol.probeTimeoutNanos()));
    port.send(Packet.Kind.PING, member, number, null);
  }
}
