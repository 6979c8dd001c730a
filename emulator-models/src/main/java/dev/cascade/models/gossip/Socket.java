package dev.cascade.models.gossip;

import dev.cascade.node.Alarm;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.Inbox;
import dev.cascade.node.WireMessage;
import java.util.function.ObjLongConsumer;

/**
 * Reads an agent's packets. Those that need no answer have no outward effect before the next round
 * of gossip. A busy agent therefore lets them wait in an {@link Inbox} until then, and replays them
 * with their times of arrival before whatever it does next. It stops that when a thread is behind,
 * so that packets meet the bounded mailbox of the {@link Listener}.
 */
final class Socket {
  private final Agent agent;
  private final Inbox inbox;
  private final Alarm listener;
  private final Ticker rounds;
  private final long intervalNanos;
  private final boolean batches;
  private final ObjLongConsumer<WireMessage> onHeld = this::replay;
  private long heldUntilNanos;
  private long busyUntilNanos;
  private long caughtUpNanos;
  private long replayNanos = -1;
  private long owedNanos;
  private long payingNanos;
  private boolean isBlocked;

  /**
   * Opens the socket of the listener.
   *
   * @param startNanos when the agent's tickers started
   */
  Socket(Env<WireMessage> env, Agent agent, ProtocolSettings protocol, long startNanos) {
    this.agent = agent;
    this.inbox = env.inbox(message -> message instanceof Packet packet && packet.canWait());
    this.listener = env.alarm(Agent.Due.NOW);
    this.intervalNanos = protocol.gossipIntervalNanos();
    this.rounds = new Ticker(startNanos, intervalNanos);
    // No suspicion is shorter than a probe interval, so none starts and ends within a hold.
    this.batches = protocol.gossipNodes() > 0 && intervalNanos < protocol.probeIntervalNanos();
  }

  /** The longest time for which a packet waits. */
  long holdNanos() {
    return batches ? intervalNanos : 0;
  }

  /** Handles a packet that the listener has decoded. */
  void read(Packet packet, long nowNanos) {
    if (packet.kind() == Packet.Kind.GOSSIP) {
      busyUntilNanos = nowNanos + 2 * intervalNanos;
    }
    if (!agent.keys.accepts(packet.key())) {
      agent.meter.unreadable();
      return;
    }
    if (packet.kind() != Packet.Kind.GOSSIP) {
      agent.memberlist.receive(packet, nowNanos);
      owedNanos += agent.takeCpuNanos();
    }
    if (packet.rumors() > 0) {
      agent.backlog.add(packet, nowNanos);
    }
  }

  /** Replays the packets that wait, unless the agent is stalled. */
  void catchUp(long nowNanos, boolean isStalled) {
    if (!isStalled) {
      inbox.read(onHeld);
    }
    if (replayNanos >= 0) {
      agent.memberlist.nextNanos(replayNanos); // or it would skip the round that is due now
      replayNanos = -1;
    }
    caughtUpNanos = nowNanos;
  }

  /** An agent that wakes late, as after a pause, has read its packets that much later. */
  private void replay(WireMessage packet, long arrivalNanos) {
    long lateNanos = Math.max(0, agent.nowNanos() - heldUntilNanos);
    replayNanos = Math.max(caughtUpNanos, arrivalNanos + lateNanos);
    owedNanos += agent.costs.packets(1);
    read((Packet) packet, replayNanos);
  }

  /** The time of the packet that is being replayed, or else the present. */
  long protocolNanos() {
    return replayNanos >= 0 ? replayNanos : agent.nowNanos();
  }

  /**
   * Lets packets wait until the next round, if the worker wakes by then anyway or more are likely.
   *
   * @param wakeNanos time of the worker's next timer
   */
  void hold(long nowNanos, long wakeNanos) {
    if (batches && heldUntilNanos <= nowNanos && payingNanos == 0 && !isBlocked) {
      rounds.skipTo(nowNanos);
      if (wakeNanos <= rounds.nextNanos() || nowNanos < busyUntilNanos) {
        heldUntilNanos = rounds.nextNanos();
        inbox.holdUntil(heldUntilNanos);
      }
    }
  }

  /** When the worker must read the waiting packets; {@link Long#MAX_VALUE} if none can wait. */
  long nextNanos(long nowNanos) {
    return heldUntilNanos > nowNanos ? heldUntilNanos : Long.MAX_VALUE;
  }

  /** Notes whether the listener's thread waits for a lock. */
  void blocked(boolean isNow) {
    isBlocked = isNow;
  }

  /** Gives the listener one job for replayed packets and answers, once that is large enough. */
  void pay(long nowNanos) {
    if (owedNanos >= Backlog.JOB_NANOS && payingNanos == 0) {
      payingNanos = owedNanos;
      owedNanos = 0;
      listener.ringAt(nowNanos);
    }
  }

  /** The cost of that job. */
  Cost job() {
    return new Cost(payingNanos, 0);
  }

  /** The listener has done that job. */
  void paid() {
    payingNanos = 0;
  }
}
