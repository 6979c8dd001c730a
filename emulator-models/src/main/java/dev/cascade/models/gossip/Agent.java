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
 * State shared by an agent's threads, each an actor of the same process: {@link Listener} reads the
 * socket, {@link Worker} applies news and runs timers, {@link Exchanges} exchanges member tables.
 */
final class Agent implements Memberlist.Port {
  private static final int NEWS_AT_ONCE = 16;

  /** Number of members that a joining agent asks for their tables: the usual server count. */
  private static final int SEEDS = 3;

  /** A file that tells whether an agent has run on this machine before. */
  private static final String STARTED = "gossip/started";

  final GossipConfig config;
  final Keyring keys;
  final Memberlist memberlist;
  final GossipMeter meter;
  final Costs costs;
  final MemberLock lock = new MemberLock();

  private final Env<WireMessage> socket;
  private final Handoff handoff;
  private final ActorRef<WireMessage> worker;
  private final ActorRef<WireMessage> exchanges;
  private final List<Address> seeds;
  private final @Nullable Address log;
  private final Audience audience;
  private final @Nullable Snapshot snapshot;
  private boolean isAlone;
  private boolean isLeaving;
  private Stalls stalls = Stalls.NONE;
  private final List<Runnable> held = new ArrayList<>();
  private long armedForNanos = Long.MAX_VALUE;
  private boolean isApplying;
  private @Nullable Rumor fallen;

  /**
   * The pool information that an agent starts with.
   *
   * @param members the pool's members, including this agent
   * @param isFormed whether all members already know each other; a restarted agent must still
   *     rejoin
   * @param log the log reader; null if there is none
   * @param audience processes on this host that get member events
   * @param keys the agent's encryption keys
   */
  record Pool(
      List<Address> members,
      boolean isFormed,
      @Nullable Address log,
      Audience audience,
      Keyring keys) {
    Pool {
      members = List.copyOf(members);
    }
  }

  /** Message between the threads of an agent. */
  sealed interface Signal extends WireMessage {}

  /** Wakes the worker: a deadline moved ahead of its timer, or the timer fired. */
  enum Due implements Signal {
    SOONER,
    NOW
  }

  /** Makes the worker apply queued news. */
  record Apply(int count) implements Signal {}

  /** Requests a ping of a member over a connection. */
  record Connect(Address member, long number, long timeoutNanos) implements Signal {}

  /** Requests table exchanges with these members. */
  record Exchange(List<Address> with, boolean isJoin) implements Signal {}

  /** Schedules or triggers another join attempt. */
  enum Join implements Signal {
    LATER,
    NOW
  }

  /**
   * Stages of a graceful leave: intent announced, intent timed out, leave announced, ready to exit.
   */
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
    this.costs = new Costs(config);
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
    this.snapshot = config.snapshot().inline() ? new Snapshot(socket, config, lock) : null;
    this.log = pool.log();
    this.audience = pool.audience();
    this.seeds =
        pool.members().stream().filter(other -> !other.equals(socket.self())).limit(SEEDS).toList();
    boolean knowsPool = pool.isFormed() && isFirstStart(socket.disk(Disk.Lifetime.MACHINE));
    memberlist.start(knowsPool ? pool.members() : List.of(), now);
    if (snapshot != null) {
      snapshot.start(memberlist.view().alive());
    }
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

  // ---- coordination between the threads

  /**
   * Queues a packet's news and intents and drops any overflow. Message accounting counts at most
   * one drop per packet.
   */
  void offer(Packet packet) {
    if (handoff.offer(packet, this::dropped) > 0 && fallen != null) {
      socket.dropped(fallen, "handoff full");
    }
    if (!isApplying) {
      applyNext();
    }
  }

  private void dropped(Rumor rumor) {
    meter.dropped(rumor);
    fallen = rumor;
  }

  /** Applies the next {@code count} queued rumors. */
  void apply(int count) {
    memberlist.hear(handoff, count, nowNanos());
    applyNext();
  }

  private void applyNext() {
    int count = Math.min(NEWS_AT_ONCE, handoff.size());
    isApplying = count > 0;
    if (isApplying && lock.isHeld()) {
      lock.await(this::applyNext);
    } else if (isApplying) {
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

  /** Broadcasts new metadata. */
  void changeMetadata() {
    memberlist.members().changeMetadata(nowNanos());
    wake();
  }

  /** Broadcasts the intent to leave; the member leaves once the intent has been sent. */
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

  /**
   * Completes a pending leave of memberlist's pool; the agent exits after the broadcast timeout.
   */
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

  /** Returns the full member table for an exchange. */
  Wire.Table table() {
    return memberlist.table();
  }

  /** Merges another agent's table. */
  void merge(Wire.Table table) {
    memberlist.merge(table, 0, table.entries(), nowNanos());
    wake();
  }

  /** Wakes the worker if the next deadline is earlier than its timer. */
  void wake() {
    long next = nextNanos();
    if (next < armedForNanos) {
      armedForNanos = next;
      worker.tell(Due.SOONER);
    }
  }

  /** Records and returns the deadline of the worker's next timer, replacing the previous one. */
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

  /** Runs expired timers, and deferred work once a stall has ended. */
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

  /** Reports to the log reader only that this agent goes silent. */
  void silent() {
    report(Report.Kind.SILENT, socket.self());
  }

  /** Sets the agent's stall schedule. */
  void stall(Stalls newStalls) {
    stalls = newStalls;
    silent();
    wake();
  }

  boolean isStalled() {
    return stalls.isOn(nowNanos());
  }

  /** Runs work now, or when the current stall ends. */
  void afterStall(Runnable work) {
    if (isStalled()) {
      held.add(work);
      wake();
    } else {
      work.run();
    }
  }

  /** Handles a received message now, or blocks its thread until the current stall ends. */
  void take(Env<?> thread, Runnable work) {
    if (isStalled()) {
      held.add(work);
      afterStall(thread.block());
    } else {
      work.run();
    }
  }

  // ---- protocol callbacks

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
  public void changed(MemberEvent.Kind kind, Address member) {
    if (kind == MemberEvent.Kind.FAILED) {
      meter.failed(member);
      report(Report.Kind.FAILED, member);
    }
    if (snapshot != null) {
      snapshot.add(kind, memberlist.view().alive());
    }
    if (audience.follows().test(member)) {
      MemberEvent event = new MemberEvent(kind, member);
      audience.processes().forEach(process -> socket.send(process, event));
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
