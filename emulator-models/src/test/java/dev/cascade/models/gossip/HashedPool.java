package dev.cascade.models.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.wire.WireFormat;
import dev.cascade.node.Address;
import dev.cascade.node.WireMessage;
import dev.cascade.random.Hash64;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Agents without actors on a slow and lossy network, which hash all that they send and report. A
 * seeded operator starts, stops, pauses and changes them.
 */
final class HashedPool {
  private static final long MILLI = 1_000_000L;
  private static final long SECOND = 1000 * MILLI;
  private static final int HANDOFF = 24; // less than some packets bring
  private static final int SLICE = 50;

  /** Occurrences of each kind of event. */
  final Map<String, Integer> counts = new TreeMap<>();

  private final ProtocolSettings protocol;
  private final double lossRatio;
  private final List<Roster> shards;
  private final boolean isSerialized;
  private final RandomStream random = RandomStream.of(7);
  private final Map<Address, Node> nodes = new LinkedHashMap<>();
  private final List<Node> running = new ArrayList<>();
  private final List<Wire.Table> oldTables = new ArrayList<>();
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::atNanos).thenComparing(Event::number));
  private long planned;
  private long nowNanos;
  private long hash;

  private record Event(long atNanos, long number, Runnable action) {}

  /**
   * Starts an established pool.
   *
   * @param shards the agents are spread over these in turn
   * @param isSerialized whether some messages pass through their wire form
   */
  HashedPool(
      ProtocolSettings protocol,
      int size,
      double lossRatio,
      List<Roster> shards,
      boolean isSerialized) {
    this.protocol = protocol;
    this.lossRatio = lossRatio;
    this.shards = shards;
    this.isSerialized = isSerialized;
    for (int i = 0; i < size; i++) {
      add();
    }
    List<Address> all = List.copyOf(nodes.keySet());
    running.forEach(node -> node.after(0, () -> node.memberlist.start(all, 0)));
  }

  /** Runs with an operation after each gap, and returns the hash of the history. */
  long run(int seconds, int gapMillis) {
    for (long at = gapMillis * MILLI; at < seconds * SECOND; at += gapMillis * MILLI) {
      events.add(new Event(at, planned++, this::operate));
    }
    while (events.element().atNanos() < seconds * SECOND) {
      Event event = events.remove();
      nowNanos = event.atNanos();
      event.action().run();
    }
    return hash;
  }

  private Node add() {
    int number = nodes.size();
    // Names differ in length, so that a short rumor may fit where a long one does not.
    Node node = new Node(Address.of("m".repeat(1 + number * 7 % 40) + "-" + number, "agent"));
    nodes.put(node.self, node);
    running.add(node);
    return node;
  }

  private void operate() {
    Node node = random.pick(running);
    Memberlist agent = node.memberlist;
    switch (random.nextInt(8)) {
      case 0, 1 -> add().join(node.self);
      case 2 -> node.leave();
      case 3 -> node.stop();
      case 4 -> node.after(0, () -> agent.members().changeMetadata(nowNanos));
      case 5 -> node.pausedUntilNanos = nowNanos + random.nextInt(40) * SECOND;
      case 6 -> {
        oldTables.add(agent.table());
        random.pick(running).merge(random.pick(oldTables), 0);
      }
      default -> { // a restart under the same name
        node.stop();
        Node again = new Node(node.self);
        nodes.put(again.self, again);
        running.add(again);
        again.join(random.pick(running).self);
      }
    }
  }

  private void mix(long... values) {
    for (long value : values) {
      hash = Hash64.combine(hash, value);
    }
  }

  @SuppressWarnings("EnumOrdinal") // another order of the states changes the hashes, nothing else
  private void mix(Belief belief) {
    mix(belief.member().key(), belief.state().ordinal(), belief.incarnation(), belief.metadata());
  }

  private void mix(News news) {
    mix(news.about());
    mix(news.from().key(), news.bornNanos());
  }

  private void mix(Intent intent) {
    mix(intent.member().key(), intent.isLeave() ? 1 : 0, intent.time());
  }

  private <T extends WireMessage> T carried(T message, Class<T> type) {
    if (!isSerialized || planned % 16 != 0) {
      return message;
    }
    WireMessage copy = WireFormat.read(WireFormat.typeOf(message), WireFormat.write(message));
    assertThat(copy).isEqualTo(message);
    return type.cast(copy);
  }

  private final class Node implements Memberlist.Port {
    final Address self;
    final Memberlist memberlist;
    final Handoff handoff;
    long pausedUntilNanos;
    private long alarmNanos = Long.MAX_VALUE;
    private boolean isStopped;

    Node(Address self) {
      int number = nodes.size();
      this.self = self;
      this.handoff = new Handoff(HANDOFF, number % 2 == 0, number % 3 == 0);
      this.memberlist =
          new Memberlist(
              self,
              protocol,
              number % 5 == 0 ? "key" : null,
              shards.get(number % shards.size()),
              random.fork("agent-" + planned + "-" + number),
              this,
              nowNanos - random.nextInt(1000) * MILLI);
    }

    /** Runs an action later, unless the agent has stopped or is paused then. */
    void after(long nanos, Runnable action) {
      events.add(new Event(nowNanos + nanos, planned++, () -> act(action)));
    }

    private void act(Runnable action) {
      if (!isStopped && nowNanos >= pausedUntilNanos) {
        action.run();
        long next = memberlist.nextNanos(nowNanos);
        mix(next, memberlist.queued(), memberlist.intents().queued());
        arm(next);
      }
    }

    private void arm(long next) {
      if (next < alarmNanos) {
        alarmNanos = next;
        events.add(new Event(Math.max(nowNanos, next), planned++, () -> wake(next)));
      }
    }

    private void wake(long alarm) {
      if (alarm == alarmNanos && !isStopped) {
        alarmNanos = Long.MAX_VALUE;
        if (nowNanos < pausedUntilNanos) {
          arm(pausedUntilNanos);
        }
        act(() -> memberlist.due(nowNanos));
      }
    }

    void join(Address seed) {
      act(() -> memberlist.start(List.of(), nowNanos));
      exchange(seed);
      after(100 * MILLI, () -> memberlist.intents().announce(false, nowNanos));
    }

    void leave() {
      after(0, () -> memberlist.intents().announce(true, nowNanos));
      after(SECOND, () -> mix(memberlist.intents().isAnnouncing() ? 1 : 0));
      after(2 * SECOND, () -> memberlist.members().leave(nowNanos));
      after(4 * SECOND, this::stop);
    }

    void stop() {
      if (!isStopped && running.size() > 3) {
        isStopped = true;
        running.remove(this);
        events.add(new Event(nowNanos, planned++, memberlist::stop));
      }
    }

    private void deliver(Address to, Consumer<Node> action) {
      Node peer = nodes.get(to);
      if (peer != null && !random.chance(lossRatio)) {
        peer.after(random.nextInt(1, 20) * MILLI, () -> action.accept(peer));
      }
    }

    @Override
    public void send(Address to, Packet packet) {
      note(packet.kind().word(), to);
      Address about = packet.about();
      mix(packet.number(), packet.bytes(), about == null ? 0 : about.key());
      packet.news().forEach(HashedPool.this::mix);
      packet.intents().forEach(HashedPool.this::mix);
      Packet arriving = carried(packet, Packet.class);
      deliver(to, peer -> peer.receive(arriving));
    }

    private void receive(Packet packet) {
      memberlist.receive(packet, nowNanos);
      if (packet.number() % 2 == 1) {
        memberlist.hear(packet, nowNanos);
      } else {
        mix(handoff.offer(packet, rumor -> note("dropped " + rumor.word(), self)));
        after(MILLI, () -> memberlist.hear(handoff, handoff.size(), nowNanos));
      }
    }

    @Override
    public void connect(Address to, long number, long timeoutNanos) {
      note("connect", to);
      deliver(to, peer -> after(MILLI, () -> memberlist.connected(number)));
    }

    @Override
    public void exchange(Address with) {
      note("exchange", with);
      after(
          0,
          () -> {
            Wire.Table mine = table();
            deliver(with, peer -> peer.answer(this, mine));
          });
    }

    private void answer(Node asker, Wire.Table theirs) {
      asker.merge(table(), 0);
      merge(theirs, 0);
    }

    private Wire.Table table() {
      Wire.Table table = memberlist.table();
      table.listed().written().members().forEach(HashedPool.this::mix);
      table.listed().written().intents().forEach(HashedPool.this::mix);
      View view = memberlist.view();
      mix(table.sizeBytes(), view.size(), view.alive(), view.known(), view.aliveNameBytes());
      mix(memberlist.intents().left(), memberlist.health().score());
      view.failed().all().forEach(member -> mix(member.key()));
      Effort effort = memberlist.effort();
      mix(effort.staleNews, effort.newNews, effort.staleIntents, effort.newIntents);
      mix(effort.newsSorted, effort.intentsSorted, effort.intentsScanned);
      effort.clear();
      return carried(table, Wire.Table.class);
    }

    void merge(Wire.Table table, int from) {
      int to = Math.min(table.entries(), from + SLICE);
      after(
          MILLI,
          () -> {
            memberlist.merge(table, from, to, nowNanos);
            if (to < table.entries()) {
              merge(table, to);
            }
          });
    }

    private void note(String what, Address member) {
      counts.merge(what, 1, Integer::sum);
      mix(nowNanos, self.key(), what.hashCode(), member.key());
    }

    @Override
    public void learnt(News news) {
      mix(news);
    }

    @Override
    public void changed(MemberEvent.Kind kind, Address member) {
      note(kind.name(), member);
    }

    @Override
    public void resurrected() {
      note("resurrected", self);
    }

    @Override
    public void suspected(Address member) {
      note("suspected", member);
    }

    @Override
    public void declared(Address member) {
      note("declared", member);
    }

    @Override
    public void refuted() {
      note("refuted", self);
    }
  }
}
