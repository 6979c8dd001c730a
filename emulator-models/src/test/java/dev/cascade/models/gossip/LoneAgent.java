package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import dev.cascade.random.RandomStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * One agent with a table of any size. The other members are imitated: they answer its pings at
 * once, unless they are silent, and one of them pings it in each probe interval.
 */
final class LoneAgent extends QuietPort {
  private static final long PROBE_INTERVAL_NANOS = Lan.PROTOCOL.probeIntervalNanos();

  private final Memberlist memberlist;
  private final Set<Address> silent = new LinkedHashSet<>();
  private final ArrayDeque<Sent> unanswered = new ArrayDeque<>();
  private final List<Sent> sent = new ArrayList<>();
  private final List<Long> exchanges = new ArrayList<>();
  private long nowNanos;
  private long pingedNanos = PROBE_INTERVAL_NANOS / 2;

  /** A packet that the agent sent. */
  record Sent(long atNanos, Address to, Packet packet) {
    boolean is(Packet.Kind kind) {
      return packet.kind() == kind;
    }

    boolean tells(Address member, State state) {
      return packet.news().stream()
          .anyMatch(news -> news.member().equals(member) && news.state() == state);
    }
  }

  /** An agent that has known all members of a pool for long. */
  LoneAgent(int members) {
    List<Address> pool = Lan.members(members);
    this.memberlist =
        new Memberlist(
            pool.get(0), Lan.PROTOCOL, null, new Roster(Lan.PROTOCOL), RandomStream.of(1), this, 0);
    memberlist.start(pool, 0);
  }

  @Override
  public void send(Address to, Packet packet) {
    Sent now = new Sent(nowNanos, to, packet);
    sent.add(now);
    if (now.is(Packet.Kind.PING) && !silent.contains(to)) {
      unanswered.add(now);
    }
  }

  @Override
  public void exchange(Address with) {
    exchanges.add(nowNanos);
  }

  View view() {
    return memberlist.view();
  }

  /** Pieces of news that it still has to send. */
  int queued() {
    return memberlist.queued();
  }

  /** Packets since the last call. */
  List<Sent> takeSent() {
    List<Sent> taken = List.copyOf(sent);
    sent.clear();
    return taken;
  }

  /** Times of all exchanges of tables that it began. */
  List<Long> exchangesNanos() {
    return exchanges;
  }

  /** Lets a member answer no more pings. */
  void silence(Address member) {
    silent.add(member);
  }

  /** Receives news. */
  void hear(Address member, State state, long incarnation, Address from) {
    News news = new News(new Belief(member, state, incarnation, 0), from, nowNanos);
    memberlist.members().hear(news, nowNanos);
  }

  /** Lets time pass until a moment after the start. */
  void runUntil(long endNanos) {
    long next = nextNanos();
    while (next <= endNanos) {
      nowNanos = Math.max(nowNanos, next);
      if (pingedNanos <= nowNanos) {
        pingedNanos += PROBE_INTERVAL_NANOS;
        receive(Packet.Kind.PING, Lan.member(1), 0);
      }
      memberlist.due(nowNanos);
      while (!unanswered.isEmpty()) {
        Sent ping = unanswered.remove();
        receive(Packet.Kind.ACK, ping.to(), ping.packet().number());
      }
      next = nextNanos();
    }
    nowNanos = endNanos;
  }

  private long nextNanos() {
    return Math.min(pingedNanos, memberlist.nextNanos(nowNanos));
  }

  private void receive(Packet.Kind kind, Address from, long number) {
    memberlist.receive(new Packet(kind, from, number, null, new Update[0], 0, null), nowNanos);
  }
}
