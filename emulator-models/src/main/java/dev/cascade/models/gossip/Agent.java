package dev.cascade.models.gossip;

import static java.util.Objects.requireNonNull;

import dev.cascade.node.Address;
import dev.cascade.node.Cause;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.WireMessage;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * State shared by an agent's threads, each an actor of the same process: {@link Listener} reads the
 * socket, {@link Worker} applies news and runs timers, {@link Exchanges} exchanges member tables.
 */
final class Agent implements Memberlist.Port {
  /** Number of members that a joining agent asks for their tables: the usual server count. */
  private static final int SEEDS = 3;

  /** A file that tells whether an agent has run on this machine before. */
  private static final String STARTED = "gossip/started";

  /** Probe intervals after which the first pods of a run have joined. */
  private static final int PROBES_TO_FORM = 60;

  /** Pods that start within this time count as having run before (docs/models/pods.md). */
  private static final long FIRST_PODS_NANOS = 60_000_000_000L;

  final GossipConfig config;
  final Keyring keys;
  final Memberlist memberlist;
  final GossipMeter meter;
  final Costs costs;
  final MemberLock lock = new MemberLock();
  final Socket socket;
  final Backlog backlog;
  final Cause startedBy;

  private final Env<WireMessage> env;
  private final ActorRef<WireMessage> worker;
  private final ActorRef<WireMessage> exchanges;
  private final List<Address> seeds;
  private final @Nullable Address log;
  private final Audience audience;
  private final @Nullable Snapshot snapshot;
  private boolean isAlone;
  private boolean isLeaving;
  private @Nullable Address lastDeclared;

  // Causes of one kind are equal, so the last one stands for each member's: every declaration
  // follows a suspicion, and every resurrection a declaration.
  private Cause declaration = Cause.NONE;
  private Cause suspicion = Cause.NONE;

  private @Nullable Address refuser;
  private Cause refusal = Cause.NONE;
  private @Nullable Address pusher;
  private Cause pushedBy = Cause.NONE;
  private Stalls stalls = Stalls.NONE;
  private final List<Runnable> held = new ArrayList<>();
  private @Nullable Worker timers; // null until the worker has started

  /** The time of the worker's alarm; not in the future from its ringing to the worker's turn. */
  private long armedForNanos;

  /**
   * When the agent of a first pod moves to a random point of its round of probes. Without that, all
   * of them would forget the dead in the same minute, and cause waves that no old pool has.
   */
  private long jumpNanos = Long.MAX_VALUE;

  @SuppressWarnings("unused") // so that the compiler keeps the reads of prefetch
  private long touched;

  /**
   * The pool information that an agent starts with.
   *
   * @param members the pool's members, including this agent
   * @param givenFailed number of members that a formed pool lost before the run
   * @param isFormed whether all members already know each other; a restarted agent must still
   *     rejoin
   * @param log the log reader; null if there is none
   * @param audience processes on this host that get member events
   * @param keys the agent's encryption keys
   */
  record Pool(
      List<Address> members,
      int givenFailed,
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

  /** The message of a thread's alarm. */
  enum Due implements Signal {
    NOW
  }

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
  Agent(Env<WireMessage> env, GossipConfig config, Pool pool) {
    this.env = env;
    this.config = config;
    this.startedBy = env.cause();
    this.costs = new Costs(config);
    this.keys = pool.keys();
    this.meter = new GossipMeter(env);
    RandomStream random = env.random("gossip");
    ProtocolSettings protocol = config.protocol();
    long phase =
        config.phases() == GossipConfig.Phases.RANDOM
            ? (long) (random.nextDouble() * protocol.probeIntervalNanos())
            : 0;
    long now = nowNanos();
    Roster roster = Rosters.of(env, protocol);
    this.memberlist =
        new Memberlist(env.self(), protocol, keys.outgoing(), roster, random, this, now - phase);
    this.socket = new Socket(env, this, protocol, now - phase);
    this.backlog = new Backlog(env, this, config.handoff(), socket.holdNanos());
    this.worker = env.spawn(Worker.NAME, Worker.spec(this));
    this.exchanges = env.spawn(Exchanges.NAME, Exchanges.spec(this));
    this.snapshot = config.snapshot().inline() ? new Snapshot(env, config, lock) : null;
    this.log = pool.log();
    this.audience = pool.audience();
    this.seeds =
        pool.members().stream().filter(other -> !other.equals(env.self())).limit(SEEDS).toList();
    boolean knowsPool = pool.isFormed() && isFirstStart(env.disk(Disk.Lifetime.MACHINE));
    memberlist.start(knowsPool ? pool.members() : List.of(), now);
    for (int number = 1; knowsPool && number <= pool.givenFailed(); number++) {
      // Any host will do: none has such a process, so a reconnect is refused.
      memberlist
          .view()
          .addForgotten(Address.of(pool.members().get(0).host(), Agents.givenName(number)));
    }
    if (snapshot != null) {
      snapshot.start(memberlist.view().alive());
    }
    if (!Agents.ownsHost(env.self()) && now < FIRST_PODS_NANOS) {
      jumpNanos = now + PROBES_TO_FORM * protocol.probeIntervalNanos();
    }
    isAlone = !knowsPool && !seeds.isEmpty();
    if (!knowsPool) {
      report(Report.Kind.JOINED, env.self());
    }
    join();
  }

  private static boolean isFirstStart(Disk disk) {
    boolean isFirst = disk.read(STARTED, Boolean.class).isEmpty();
    disk.write(STARTED, true);
    return isFirst;
  }

  /** Time since the start of the run; memberlist's timers ignore a wall clock that is set. */
  final long nowNanos() {
    return env.monotonicNanos();
  }

  // ---- coordination between the threads

  /** Starts the timers. */
  void start(Worker started) {
    timers = started;
    arm(nowNanos());
  }

  /** Handles the packets that wait in the socket; call it before using the protocol's state. */
  void catchUp() {
    long now = nowNanos();
    socket.catchUp(now, stalls.isOn(now));
  }

  /** Returns the CPU time of the protocol's work since the last call. */
  long takeCpuNanos() {
    return costs.take(memberlist.effort(), memberlist.queued());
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
      catchUp();
      memberlist.members().leave(nowNanos());
      report(Report.Kind.LEFT, env.self());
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

  /** Moves the worker's alarm to the next deadline, unless it has rung. */
  void wake() {
    long now = nowNanos();
    if (armedForNanos > now) {
      catchUp();
      long next = plan(now);
      if (next != armedForNanos) {
        arm(next);
      }
    }
    socket.pay(now);
  }

  private void arm(long nanos) {
    armedForNanos = nanos;
    requireNonNull(timers).wakeAt(nanos);
  }

  /** Lets the socket hold packets if it may, and returns the time of the worker's next turn. */
  private long plan(long now) {
    boolean isStalled = stalls.isOn(now);
    long next =
        isStalled
            ? Math.min(stalls.overNanos(now), memberlist.nextWithoutSendingNanos())
            : memberlist.nextNanos(now);
    if (!isStalled && now >= stalls.endNanos()) {
      socket.hold(now, next);
    }
    return backlog.isDue() ? now : Math.min(next, socket.nextNanos(now));
  }

  /** The worker's turn: applies news, runs expired timers, and pays for both. */
  void due(Env<?> thread) {
    env.resume(Cause.NONE); // one alarm serves all its timers
    prefetch();
    long now = nowNanos();
    catchUp();
    backlog.work(now);
    if (now >= jumpNanos) {
      jumpNanos = Long.MAX_VALUE;
      memberlist.view().jump();
    }
    if (stalls.isOn(now)) {
      memberlist.dueWithoutSending(now);
    } else {
      memberlist.due(now);
      if (isLeaving && !memberlist.intents().isAnnouncing()) {
        leaveNow();
      }
    }
    backlog.charge();
    if (!held.isEmpty() && !stalls.isOn(now)) {
      List<Runnable> late = List.copyOf(held);
      held.clear();
      late.forEach(Runnable::run);
    }
    backlog.pay(thread);
    arm(plan(now));
    socket.pay(now);
    meter.show(memberlist);
  }

  /**
   * Reads the objects that a turn needs. In a large pool none of them is in the CPU's caches; these
   * reads overlap, while those of the turn would wait for each other. The sum means nothing.
   */
  private void prefetch() {
    touched += socket.nextNanos(0) + costs.packets(1) + (backlog.isDue() || lock.isHeld() ? 1 : 0);
    touched += memberlist.prefetch();
  }

  /** Reports to the log reader only that this agent goes silent. */
  void silent() {
    report(Report.Kind.SILENT, env.self());
  }

  /** Sets the agent's stall schedule. */
  void stall(Stalls newStalls) {
    catchUp();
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
      catchUp();
      work.run();
    }
  }

  /** Handles a received message now, or blocks its thread until the current stall ends. */
  void take(Env<?> thread, Runnable work) {
    if (isStalled()) {
      held.add(work);
      afterStall(thread.block());
    } else {
      catchUp();
      work.run();
    }
  }

  /** Keeps the cause for which a member has refused a probe, for the suspicion that follows. */
  void refusedBy(Address member, Cause cause) {
    refuser = member;
    refusal = cause;
  }

  /** Keeps the cause for which a member's thread has sent its table, in case that is its join. */
  void merges(Address thread, Cause cause) {
    pusher = thread;
    pushedBy = cause;
  }

  // ---- protocol callbacks

  @Override
  public void send(Address to, Packet packet) {
    meter.sent(packet);
    env.resume(Cause.NONE); // a packet is routine, and has news of many members

    env.send(to, packet);
  }

  @Override
  public void connect(Address to, long number, long timeoutNanos) {
    requireNonNull(timers).connect(to, number, timeoutNanos);
  }

  @Override
  public void exchange(Address with) {
    exchanges.tell(new Exchange(List.of(with), false));
  }

  @Override
  public void learnt(News news) {
    meter.learnt(news, socket.protocolNanos());
  }

  @Override
  public void changed(MemberEvent.Kind kind, Address member) {
    if (kind == MemberEvent.Kind.FAILED) {
      meter.failed(member);
      report(Report.Kind.FAILED, member);
    }
    if (snapshot != null) {
      snapshot.add(kind, memberlist.view().alive(), memberlist.intents().clock());
    }
    if (audience.follows().test(member)) {
      MemberEvent event = new MemberEvent(kind, member);
      env.resume(
          kind == MemberEvent.Kind.FAILED && Objects.equals(member, lastDeclared)
              ? declaration
              : kind == MemberEvent.Kind.JOINED
                      && Objects.equals(member.child(Exchanges.NAME), pusher)
                  ? pushedBy
                  : Cause.NONE);
      audience.processes().forEach(process -> env.send(process, event));
      env.resume(Cause.NONE);
    }
  }

  /** Sends a log line to the log reader, outside the protocol. */
  private void report(Report.Kind what, Address about) {
    if (log != null) {
      env.send(log, new Report(env.self(), what, about, socket.protocolNanos()));
    }
  }

  @Override
  public void suspected(Address member) {
    env.resume(Objects.equals(member, refuser) ? refusal : Cause.NONE);
    meter.suspected(member);
    suspicion = env.cause();
    env.resume(Cause.NONE);
    report(Report.Kind.SUSPECTED, member);
  }

  @Override
  public void declared(Address member) {
    env.resume(suspicion);
    meter.declared(member);
    lastDeclared = member;
    declaration = env.cause();
    env.resume(Cause.NONE);
  }

  @Override
  public void resurrected() {
    env.resume(declaration);
    meter.resurrected();
    env.resume(Cause.NONE);
  }

  @Override
  public void refuted() {
    meter.refuted();
  }
}
