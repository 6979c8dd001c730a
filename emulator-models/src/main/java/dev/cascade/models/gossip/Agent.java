package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.WireMessage;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * What the threads of one agent share, each an actor of the same process: {@link Listener} reads
 * the socket, {@link Worker} applies news and keeps time, {@link Exchanges} compares tables.
 */
final class Agent implements Memberlist.Port {
  private static final int NEWS_AT_ONCE = 16;

  /** Members that a new one asks for their tables: as many as there are servers, by habit. */
  private static final int SEEDS = 3;

  /** A file that tells whether an agent has run on this machine before. */
  private static final String STARTED = "gossip/started";

  final GossipConfig config;
  final Keyring keys;
  final Memberlist memberlist;
  final GossipMeter meter;

  private final Env<WireMessage> socket;
  private final Handoff handoff;
  private final ActorRef<WireMessage> worker;
  private final ActorRef<WireMessage> exchanges;
  private final List<Address> seeds;
  private final @Nullable Address log;
  private final @Nullable Address listener;
  private final @Nullable ActorRef<WireMessage> snapshot;
  private boolean isAlone;
  private boolean isLeaving;
  private Stalls stalls = Stalls.NONE;
  private final List<Runnable> held = new ArrayList<>();
  private long armedForNanos = Long.MAX_VALUE;
  private boolean isApplying;

  /**
   * Whom an agent is told of when it starts.
   *
   * @param members of its pool, itself included
   * @param isFormed whether all of them have known each other for long; but one that is started
   *     again has forgotten them
   * @param log who reads its log; nobody if null
   * @param listener process on this host that gets member events; none if null
   * @param keys with which it talks to them
   */
  record Pool(
      List<Address> members,
      boolean isFormed,
      @Nullable Address log,
      @Nullable Address listener,
      Keyring keys) {
    Pool {
      members = List.copyOf(members);
    }
  }

  /** Message between the threads of an agent. */
  sealed interface Signal extends WireMessage {}

  /** The worker has something to do earlier than it thought, or its timer went off. */
  enum Due implements Signal {
    SOONER,
    NOW
  }

  /** News wait to be applied. */
  record Apply(int count) implements Signal {}

  /** A member is to be pinged over a connection. */
  record Connect(Address member, long number, long timeoutNanos) implements Signal {}

  /** Tables are to be exchanged with these members. */
  record Exchange(List<Address> with, boolean isJoin) implements Signal {}

  /** To try to join again, in a while or now. */
  enum Join implements Signal {
    LATER,
    NOW
  }

  /** The agent has said that it is going to leave; that it leaves; and is free to end. */
  enum Leave implements Signal {
    ANNOUNCED,
    LATE,
    TOLD,
    OVER
  }

  /** Starts the threads. */
  Agent(Env<WireMessage> socket, GossipConfig config, Beliefs beliefs, Pool pool) {
    this.socket = socket;
    this.config = config;
    this.keys = pool.keys();
    this.meter = new GossipMeter(socket);
    this.handoff =
        new Handoff(
            config.handoff().capacity(),
            config.handoff().priority(),
            config.handoff().newestFirst());
    RandomStream random = socket.random("gossip");
    ProtocolSettings protocol = config.protocol();
    long phase =
        config.phases() == GossipConfig.Phases.RANDOM
            ? (long) (random.nextDouble() * protocol.probeIntervalNanos())
            : 0;
    long now = nowNanos();
    this.memberlist =
        new Memberlist(
            socket.self(), protocol, keys.outgoing(), beliefs, random, this, now - phase);
    this.worker = socket.spawn(Worker.NAME, Worker.spec(this));
    this.exchanges = socket.spawn(Exchanges.NAME, Exchanges.spec(this));
    this.snapshot =
        config.snapshot().inline() ? socket.spawn(Snapshot.NAME, Snapshot.spec(this)) : null;
    this.log = pool.log();
    this.listener = pool.listener();
    this.seeds =
        pool.members().stream().filter(other -> !other.equals(socket.self())).limit(SEEDS).toList();
    boolean knowsPool = pool.isFormed() && isFirstStart(socket.disk(Disk.Lifetime.MACHINE));
    memberlist.start(knowsPool ? pool.members() : List.of(), now);
    isAlone = !knowsPool && !seeds.isEmpty();
    if (!knowsPool) {
      report(Report.Kind.JOINED, socket.self());
    }
    join();
    wake();
  }

  private static boolean isFirstStart(Disk disk) {
    boolean isFirst = disk.read(STARTED, Boolean.class).isEmpty();
    disk.write(STARTED, true);
    return isFirst;
  }

  /** Time since the start of the run; memberlist's timers ignore a wall clock that is set. */
  final long nowNanos() {
    return socket.monotonicNanos();
  }

  // ---- what the threads tell each other

  /**
   * Queues what a packet brought; what finds no room is lost. In the account of messages that is
   * one drop, the packet's.
   */
  void offer(List<News> news, List<Intent> intents) {
    Rumor fallen = queue(intents, queue(news, null));
    if (fallen != null) {
      socket.dropped(fallen, "handoff full");
    }
    if (!isApplying) {
      applyNext();
    }
  }

  /** Returns one that found no room. */
  private @Nullable Rumor queue(List<? extends Rumor> received, @Nullable Rumor fallenBefore) {
    Rumor fallen = fallenBefore;
    for (Rumor rumor : received) {
      if (!handoff.offer(rumor)) {
        meter.dropped(rumor);
        fallen = rumor;
      }
    }
    return fallen;
  }

  /** Applies news in the order of the queue, as many as were announced. */
  void apply(int count) {
    long now = nowNanos();
    for (int i = 0; i < count; i++) {
      Rumor rumor = handoff.poll();
      if (rumor instanceof News news) {
        memberlist.members().hear(news, now);
      } else if (rumor instanceof Intent intent) {
        memberlist.members().hear(intent, now);
      }
    }
    applyNext();
  }

  private void applyNext() {
    int count = Math.min(NEWS_AT_ONCE, handoff.size());
    isApplying = count > 0;
    if (isApplying) {
      worker.tell(new Apply(count));
    }
  }

  /** Asks the seeds for their tables, unless one of them has answered. */
  void join() {
    if (isAlone) {
      exchanges.tell(new Exchange(seeds, true));
      worker.tell(Join.LATER);
    }
  }

  /** Tells others of new metadata. */
  void changeMetadata() {
    memberlist.members().changeMetadata(nowNanos());
    wake();
  }

  /** Tells others that this member is going to leave; it leaves once they have been told. */
  void leave() {
    memberlist.intents().announce(true, nowNanos());
    isLeaving = true;
    if (memberlist.intents().isAnnouncing()) {
      worker.tell(Leave.ANNOUNCED);
      wake();
    } else {
      leaveNow();
    }
  }

  /** Leaves memberlist's pool, if it is to leave and has not yet; it ends once others know. */
  void leaveNow() {
    if (isLeaving) {
      isLeaving = false;
      memberlist.members().leave(nowNanos());
      report(Report.Kind.LEFT, socket.self());
      worker.tell(Leave.TOLD);
      wake();
    }
  }

  /** A seed answered. */
  void joined() {
    if (isAlone) {
      isAlone = false;
      memberlist.intents().announce(false, nowNanos());
      wake();
    }
  }

  /** The whole table, as others get it. */
  Wire.Table table() {
    View view = memberlist.view();
    List<Intent> intents = memberlist.intents().all();
    return new Wire.Table(
        memberlist.members().latest(),
        view.all(),
        intents,
        view.bytes()
            + view.size() * config.metadataBytes()
            + intents.stream().mapToInt(Sizes::knownIntent).sum(),
        keys.outgoing());
  }

  /** Takes another agent's table. */
  void merge(Wire.Table table) {
    long now = nowNanos();
    if (table.sender().state() == State.ALIVE) {
      memberlist.members().hear(table.sender(), now);
    }
    memberlist.members().merge(table.members(), now);
    memberlist.members().mergeIntents(table.intents(), now);
    wake();
  }

  /** Lets the worker know if something is due before its timer ends. */
  void wake() {
    long next = nextNanos();
    if (next < armedForNanos) {
      armedForNanos = next;
      worker.tell(Due.SOONER);
    }
  }

  /** The time for which the worker sets its timer; the one before is over or replaced. */
  long arm() {
    armedForNanos = nextNanos();
    return armedForNanos;
  }

  private long nextNanos() {
    long now = nowNanos();
    return stalls.isOn(now)
        ? Math.min(stalls.overNanos(now), memberlist.nextWithoutSendingNanos())
        : memberlist.nextNanos(now);
  }

  /** Does what is due. */
  void due() {
    long now = nowNanos();
    if (stalls.isOn(now)) {
      memberlist.dueWithoutSending(now);
      return;
    }
    List<Runnable> late = List.copyOf(held);
    held.clear();
    memberlist.due(now);
    if (!memberlist.intents().isAnnouncing()) {
      leaveNow();
    }
    late.forEach(Runnable::run);
  }

  /** Tells the log, and nobody else, that nothing will be heard of the agent. */
  void silent() {
    report(Report.Kind.SILENT, socket.self());
  }

  /** Stalls the agent now and then. */
  void stall(Stalls newStalls) {
    stalls = newStalls;
    silent();
    wake();
  }

  boolean isStalled() {
    return stalls.isOn(nowNanos());
  }

  /** Does some work now, or when the stall that is on ends. */
  void afterStall(Runnable work) {
    if (isStalled()) {
      held.add(work);
      wake();
    } else {
      work.run();
    }
  }

  /** The same for a message that a thread has received, which until then takes no other. */
  void take(Env<?> thread, Runnable work) {
    if (isStalled()) {
      held.add(work);
      afterStall(thread.block());
    } else {
      work.run();
    }
  }

  // ---- what the protocol asks for

  @Override
  public void send(Address to, Packet packet) {
    meter.sent(packet);
    socket.send(to, packet);
  }

  @Override
  public void connect(Address to, long number, long timeoutNanos) {
    worker.tell(new Connect(to, number, timeoutNanos));
  }

  @Override
  public void exchange(Address with) {
    exchanges.tell(new Exchange(List.of(with), false));
  }

  @Override
  public void learnt(News news) {
    meter.learnt(news);
  }

  @Override
  public void changed(MemberEvent event) {
    if (event.kind() == MemberEvent.Kind.FAILED) {
      meter.failed(event.member());
      report(Report.Kind.FAILED, event.member());
    }
    if (snapshot != null) {
      snapshot.tell(event);
    }
    if (listener != null) {
      socket.send(listener, event);
    }
  }

  /** Sends a log line to the log reader, outside the protocol. */
  private void report(Report.Kind what, Address about) {
    if (log != null) {
      socket.send(log, new Report(socket.self(), what, about, nowNanos()));
    }
  }

  @Override
  public void suspected(Address member) {
    meter.suspected(member);
    report(Report.Kind.SUSPECTED, member);
  }

  @Override
  public void declared(Address member) {
    meter.declared(member);
  }

  @Override
  public void resurrected() {
    meter.resurrected();
  }

  @Override
  public void refuted() {
    meter.refuted();
  }
}
