package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import dev.cascade.random.RandomStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/**
 * Agents that know each other, without actors, for pools that are too large for a whole run in a
 * test. Packets arrive at once, none is lost, and news are applied without delay.
 */
final class TestPool {
  /**
   * Parts in which tables are filled, so that what is written stays in the processor's cache: with
   * 10,000 agents and as many members, this takes half the time.
   */
  private static final int AGENTS_AT_ONCE = 10;

  private static final int MEMBERS_AT_ONCE = 250;

  private final Roster roster;
  private final Map<Address, Member> members = new LinkedHashMap<>();
  private final PriorityQueue<Alarm> alarms = new PriorityQueue<>();
  private final ArrayDeque<Delivery> deliveries = new ArrayDeque<>();
  private final ArrayDeque<Exchange> exchanges = new ArrayDeque<>();
  private long alarmsSet;
  private long nowNanos;
  private long packets;
  private boolean isExchanging;
  private boolean recordsAges;

  private record Alarm(long atNanos, long number, Member member) implements Comparable<Alarm> {
    @Override
    public int compareTo(Alarm other) {
      return atNanos == other.atNanos
          ? Long.compare(number, other.number)
          : Long.compare(atNanos, other.atNanos);
    }
  }

  private record Delivery(Member to, Packet packet) {}

  private record Exchange(Member asker, Member peer) {}

  private final class Member extends QuietPort {
    final Memberlist memberlist;

    /** Ages at which others learnt this member's news, in seconds. */
    final List<Double> ages = new ArrayList<>();

    private long alarmNanos = Long.MAX_VALUE;
    private boolean isKilled;

    Member(Address self, ProtocolSettings protocol, Roster roster, RandomStream random) {
      long phase = (long) (random.nextDouble() * protocol.probeIntervalNanos());
      this.memberlist =
          new Memberlist(self, protocol, null, roster, random, this, nowNanos - phase);
    }

    @Override
    public void send(Address to, Packet packet) {
      packets++;
      deliveries.add(new Delivery(member(to), packet));
    }

    @Override
    public void learnt(News news) {
      if (recordsAges) {
        member(news.member()).ages.add((nowNanos - news.bornNanos()) / 1e9);
      }
    }

    @Override
    public void exchange(Address with) {
      if (isExchanging && !member(with).isKilled) {
        exchanges.add(new Exchange(this, member(with)));
      }
    }

    void merge(Wire.Table table) {
      memberlist.merge(table, 0, table.entries(), nowNanos);
      arm();
    }

    /** Makes sure that the member wakes up in time. */
    void arm() {
      long next = memberlist.nextNanos(nowNanos);
      if (next < alarmNanos) {
        alarmNanos = next;
        alarms.add(new Alarm(next, alarmsSet++, this));
      }
    }

    void wake() {
      if (isKilled) {
        return;
      }
      alarmNanos = Long.MAX_VALUE;
      memberlist.due(nowNanos);
      deliver();
      arm();
    }

    /** The ack of a ping leaves before its news are applied, as in {@link Listener}. */
    void receive(Packet packet) {
      if (isKilled) {
        return;
      }
      memberlist.receive(packet, nowNanos);
      memberlist.hear(packet, nowNanos);
      arm();
    }
  }

  /** A pool whose members' tickers started at random times. */
  TestPool(int size, ProtocolSettings protocol, RandomStream random) {
    this.roster = new Roster(protocol);
    List<Address> addresses = Lan.members(size);
    for (Address address : addresses) {
      Member member = new Member(address, protocol, roster, random.fork(address.host()));
      members.put(address, member);
      member.memberlist.start(List.of(address), nowNanos);
    }
    for (List<Address> agents : parts(addresses, AGENTS_AT_ONCE)) {
      for (List<Address> known : parts(addresses, MEMBERS_AT_ONCE)) {
        agents.forEach(agent -> member(agent).memberlist.members().start(known, nowNanos));
      }
    }
    members.values().forEach(Member::arm);
  }

  private static List<List<Address>> parts(List<Address> all, int size) {
    return IntStream.iterate(0, first -> first < all.size(), first -> first + size)
        .mapToObj(first -> all.subList(first, Math.min(all.size(), first + size)))
        .toList();
  }

  private Member member(Address address) {
    Member member = members.get(address);
    if (member == null) {
      throw new IllegalArgumentException(address + " is not in the pool.");
    }
    return member;
  }

  private void deliver() {
    while (!deliveries.isEmpty()) {
      Delivery delivery = deliveries.remove();
      delivery.to().receive(delivery.packet());
    }
    while (!exchanges.isEmpty()) {
      Exchange exchange = exchanges.remove();
      Wire.Table pushed = exchange.asker().memberlist.table();
      exchange.asker().merge(exchange.peer().memberlist.table());
      exchange.peer().merge(pushed);
    }
  }

  /** Lets periodic exchanges of tables happen; joiners then also push theirs, and tell Serf. */
  void exchangeTables() {
    isExchanging = true;
  }

  /** Makes a member broadcast new metadata; from now on {@link #ages} are recorded. */
  void changeMetadata(Address address) {
    recordsAges = true;
    Member member = member(address);
    member.memberlist.members().changeMetadata(nowNanos);
    member.arm();
  }

  /** Starts a new member, which takes the table of one that is there. */
  void join(Address address, Address seed, ProtocolSettings protocol, RandomStream random) {
    Member member = new Member(address, protocol, roster, random);
    members.put(address, member);
    member.memberlist.start(List.of(), nowNanos);
    if (isExchanging) {
      member.exchange(seed);
      deliver();
      member.memberlist.intents().announce(false, nowNanos);
      member.arm();
    } else {
      member.merge(member(seed).memberlist.table());
    }
  }

  /** Kills a member without notifying the others. */
  void kill(Address address) {
    member(address).isKilled = true;
  }

  /** Kills and stops a member that is no longer needed; packets to it are lost. */
  void remove(Address address) {
    member(address).isKilled = true;
    member(address).memberlist.stop();
  }

  /** Lets a member take another one's table. */
  void merge(Address address, List<Belief> table) {
    Member member = member(address);
    member.memberlist.members().merge(Lan.entries(table, List.of()), 0, table.size(), nowNanos);
    member.arm();
  }

  /** Packets sent by all members. */
  long packets() {
    return packets;
  }

  /** States of a member in the tables of all others that know it. */
  List<State> states(Address address) {
    return members.values().stream()
        .filter(member -> !member.isKilled)
        .map(member -> member.memberlist.view().of(address))
        .filter(Objects::nonNull)
        .map(Belief::state)
        .toList();
  }

  /** How old a member's news were when the others learnt them, in seconds; the first one first. */
  List<Double> ages(Address address) {
    return member(address).ages;
  }

  /** Lets time pass. */
  void run(long nanos) {
    long endNanos = nowNanos + nanos;
    while (alarms.element().atNanos() <= endNanos) {
      Alarm alarm = alarms.remove();
      if (alarm.atNanos() == alarm.member().alarmNanos) { // otherwise replaced by an earlier one
        nowNanos = alarm.atNanos();
        alarm.member().wake();
      }
    }
    nowNanos = endNanos;
  }
}
