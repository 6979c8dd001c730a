package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import dev.cascade.random.RandomStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One agent's state machine for HashiCorp's memberlist protocol, without actors: it takes packets
 * and the current time, and emits packets to send.
 */
final class Memberlist {
  /** Room for data in a packet (UDPBufferSize, config.go). */
  static final int PACKET_BYTES = 1400;

  /** The protocol's interface to the network and the agent. */
  interface Port extends Members.Listener {
    void send(Address to, Packet packet);

    /** Pings a member over a connection; {@link #connected} reports the answer. */
    void connect(Address to, long number, long timeoutNanos);

    /** Exchanges tables with another member. */
    void exchange(Address with);
  }

  private static final long NEVER = Long.MAX_VALUE;

  private final Address self;
  private final ProtocolSettings protocol;
  private final @Nullable String key;
  private final RandomStream random;
  private final Sizes sizes;
  private final Cargo cargo;
  private final View view;
  private final Port port;
  private final BroadcastQueue broadcasts;
  private final Intents intents;
  private final Health health = new Health();
  private final Effort effort = new Effort();
  private final Members members;
  private final FailureDetector.Port probes = new Probes();
  private final FailureDetector prober;
  private final Ticker gossip;
  private long exchangeNanos = NEVER;
  private boolean isStaggering = true;
  private long reconnectNanos = NEVER;

  /** Whether gossip ticks are being skipped because there was nothing to broadcast. */
  private boolean isQuiet = true;

  /**
   * Creates an agent with an empty member table; {@link #start} adds the agent itself.
   *
   * @param key name of the encryption key; null for plain text
   * @param random source of the protocol's random choices
   * @param startNanos when its tickers started
   */
  Memberlist(
      Address self,
      ProtocolSettings protocol,
      @Nullable String key,
      Roster roster,
      RandomStream random,
      Port port,
      long startNanos) {
    this.self = self;
    this.protocol = protocol;
    this.key = key;
    this.random = random;
    this.port = port;
    this.sizes = roster.sizes;
    this.cargo = roster.cargo;
    this.view = new View(self, roster, random, protocol);
    this.broadcasts = new BroadcastQueue(view.cells);
    this.intents = new Intents(protocol, view, effort, port);
    this.members = new Members(protocol, view, broadcasts, intents, health, effort, port);
    this.prober = new FailureDetector(self, protocol, view, members, health, probes, startNanos);
    this.gossip = new Ticker(startNanos, protocol.gossipIntervalNanos());
  }

  /**
   * Starts the protocol.
   *
   * @param pool members of an established pool, including this agent; if empty, the agent announces
   *     itself as new
   */
  void start(List<Address> pool, long nowNanos) {
    if (pool.isEmpty()) {
      members.start(nowNanos);
    } else {
      members.start(pool, nowNanos);
    }
    long stagger = (long) (random.nextDouble() * protocol.pushPullNanos());
    exchangeNanos = protocol.pushPullNanos() == 0 ? NEVER : nowNanos + stagger;
    reconnectNanos = afterReconnect(nowNanos);
  }

  private long afterReconnect(long nowNanos) {
    return protocol.reconnectNanos() == 0 ? NEVER : nowNanos + protocol.reconnectNanos();
  }

  /** Forgets everything: the agent has ended. */
  void stop() {
    members.stop();
    broadcasts.clear();
    intents.stop();
    view.clear();
  }

  private long afterExchange(long nowNanos) {
    return nowNanos + Scaling.pushPullNanos(protocol.pushPullNanos(), view.size());
  }

  /** Returns this agent's member table. */
  View view() {
    return view;
  }

  Members members() {
    return members;
  }

  Intents intents() {
    return intents;
  }

  Health health() {
    return health;
  }

  /** Number of members with a pending broadcast. */
  int queued() {
    return broadcasts.size();
  }

  /** Reads the objects of a turn ahead of it, and returns a meaningless sum. */
  long prefetch() {
    return view.prefetch()
        + broadcasts.prefetch()
        + intents.prefetch()
        + members.nextNanos()
        + prober.nextNanos()
        + gossip.nextNanos()
        + health.score()
        + effort.staleNews
        + protocol.gossipNodes();
  }

  private boolean hasNothingToSpread() {
    return broadcasts.size() == 0 && intents.queued() == 0;
  }

  /** Returns when {@link #due} must next run, unless the state changes first. */
  long nextNanos(long nowNanos) {
    long next = Math.min(prober.nextNanos(), members.nextNanos());
    next = Math.min(next, Math.min(exchangeNanos, reconnectNanos));
    if (protocol.gossipNodes() == 0 || hasNothingToSpread()) {
      isQuiet = true;
      return next;
    }
    if (isQuiet) {
      isQuiet = false;
      gossip.skipTo(nowNanos);
    }
    return Math.min(next, gossip.nextNanos());
  }

  /** Runs the expired suspicion, probe, gossip, exchange and reconnect timers. */
  void due(long nowNanos) {
    members.due(nowNanos);
    prober.due(nowNanos);
    if (!isQuiet && gossip.nextNanos() <= nowNanos) {
      gossip.take(nowNanos);
      gossip(nowNanos);
    }
    if (exchangeNanos <= nowNanos) {
      if (!isStaggering) {
        view.pickAlive(1, null).forEach(port::exchange);
      }
      isStaggering = false;
      exchangeNanos = afterExchange(nowNanos);
    }
    if (reconnectNanos <= nowNanos) {
      reconnect();
      reconnectNanos = afterReconnect(nowNanos);
    }
  }

  /** Tries to reach a dead member now and then, as Serf does: it may have been cut off. */
  private void reconnect() {
    FailedMembers failed = view.failed();
    boolean isTurn = random.nextDouble() * Math.max(1, view.alive()) < failed.size();
    Address member = isTurn ? failed.pick() : null;
    if (member != null) {
      port.exchange(member);
    }
  }

  /** Returns when {@link #dueWithoutSending} must next run. */
  long nextWithoutSendingNanos() {
    return Math.min(members.nextNanos(), prober.nextWithoutSendingNanos());
  }

  /** Runs the suspicion and probe timers of a stalled agent, without sending. */
  void dueWithoutSending(long nowNanos) {
    members.due(nowNanos);
    prober.dueWithoutSending(nowNanos);
  }

  private void gossip(long nowNanos) {
    for (Address to : view.pickForGossip(protocol.gossipNodes(), nowNanos)) {
      if (hasNothingToSpread()) {
        return;
      }
      send(Packet.Kind.GOSSIP, to, 0, null, 0);
    }
  }

  /** Sends a packet with pending broadcasts and an optional failure detector message. */
  private void send(
      Packet.Kind kind, Address to, long number, @Nullable Address about, int ownBytes) {
    int encryption = key == null ? 0 : Sizes.ENCRYPTION;
    int own = ownBytes == 0 ? 0 : ownBytes + Sizes.PART;
    int room = PACKET_BYTES - Sizes.COMPOUND - own - encryption;
    cargo.open(room);
    effort.newsSorted += broadcasts.fill(cargo, protocol.retransmitLimit(view.size()));
    intents.fill(cargo);
    int taken = room - cargo.room;
    int bytes = encryption + (taken == 0 ? ownBytes : Sizes.COMPOUND + own + taken);
    if (bytes > encryption) {
      port.send(to, new Packet(kind, self, number, about, cargo.updates(), bytes, key));
    }
  }

  /** Handles a packet's failure detector message; its news are queued separately. */
  void receive(Packet packet, long nowNanos) {
    switch (packet.kind()) {
      case GOSSIP -> {}
      case PING -> probes.send(Packet.Kind.ACK, packet.from(), packet.number(), null);
      case INDIRECT_PING -> {
        if (packet.about() != null) {
          prober.help(packet.from(), packet.number(), packet.about(), nowNanos);
        }
      }
      case ACK -> prober.acked(packet.number());
      case NACK -> prober.nacked(packet.number());
    }
  }

  /** Applies all rumors of a packet, in their order. */
  void hear(Packet packet, long nowNanos) {
    members.hear(packet.updates(), nowNanos);
  }

  /** Applies the next {@code count} rumors of a hand-off queue. */
  void hear(Handoff handoff, int count, long nowNanos) {
    for (int i = 0; i < count; i++) {
      Update update = handoff.poll();
      if (update != null) {
        members.hear(update, nowNanos);
      }
    }
  }

  /** Returns the work done since it was last cleared. */
  Effort effort() {
    return effort;
  }

  /** Returns the full member table for an exchange. */
  Wire.Table table() {
    return intents.table(members.latest(), key);
  }

  /** Merges the entries {@code from} up to, but without, {@code to} of another agent's table. */
  void merge(Wire.Table table, int from, int to, long nowNanos) {
    if (from == 0 && to > 0 && table.sender().state() == State.ALIVE) {
      members.hear(table.sender(), nowNanos);
    }
    members.merge(table.listed(), from, to, nowNanos);
  }

  /** A member answered a ping over a connection. */
  void connected(long number) {
    prober.connected(number);
  }

  /** Sends the failure detector's packets, with news piggybacked. */
  private final class Probes implements FailureDetector.Port {
    @Override
    public void send(Packet.Kind kind, Address to, long number, @Nullable Address about) {
      int bytes = sizes.probe(kind, about == null ? to : about);
      Memberlist.this.send(kind, to, number, about, bytes);
    }

    @Override
    public void pingSuspect(Address to, long number, News suspicion) {
      Update update = view.roster.updates.of(suspicion);
      int bytes =
          Sizes.COMPOUND
              + Sizes.PART
              + sizes.probe(Packet.Kind.PING, to)
              + update.bytes
              + (key == null ? 0 : Sizes.ENCRYPTION);
      Update[] news = {update};
      port.send(to, new Packet(Packet.Kind.PING, self, number, null, news, bytes, key));
    }

    @Override
    public void connect(Address to, long number, long timeoutNanos) {
      port.connect(to, number, timeoutNanos);
    }
  }
}
