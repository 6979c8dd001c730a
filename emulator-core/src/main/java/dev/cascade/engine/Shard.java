package dev.cascade.engine;

import dev.cascade.engine.census.Lineage;
import dev.cascade.engine.check.PublishedState;
import dev.cascade.engine.host.Directory;
import dev.cascade.engine.parallel.ShardLayout;
import dev.cascade.network.Network;
import dev.cascade.node.Address;
import dev.cascade.node.Metrics;
import dev.cascade.node.WireMessage;
import dev.cascade.random.Hash64;
import dev.cascade.random.RandomStream;
import dev.cascade.time.Event;
import dev.cascade.time.EventQueue;
import dev.cascade.time.Moment;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.apache.pekko.dispatch.Mailbox;
import org.jspecify.annotations.Nullable;

/**
 * A subset of the hosts, run by one thread. It processes events in order and, after each, runs the
 * resulting turns on that host to completion, first in first out. Nothing here is visible to a
 * model. Schedule exploration uses an {@link ExploringShard} instead.
 */
public class Shard {
  /** What its processes hold outside this JVM's heap, and free when the run ends. */
  final List<Runnable> endings = new ArrayList<>();

  private final int index;
  private final long seed;
  private final ShardLayout layout;
  private final EventQueue queue = new EventQueue();
  private final ArrayDeque<Turn> ready = new ArrayDeque<>();
  private final List<ProcessQueue> submitted = new ArrayList<>();
  private final List<RecordedEvent> events = new ArrayList<>();
  private final RequestSpans spans = new RequestSpans();
  private final Function<String, Metrics> metrics;
  private @Nullable List<HandledMessage> log;
  private @Nullable CauseLog causes;
  private final Guard guard = new Guard(this);
  private final Ledger ledger = new Ledger(this);
  private final WorkBook work = new WorkBook(this);
  private final Machines machines = new Machines(this);
  private final ProcessFaults processFaults = new ProcessFaults(this);
  private final RequestFaults requestFaults = new RequestFaults(this);
  private final Lookahead lookahead = new Lookahead(queue, machines);
  private final Inboxes inboxes = new Inboxes();
  private final Outbox outbox;
  private final Directory directory;
  private final Transport transport;
  private final Inspection inspection;
  final CensusTaker census;

  private long nowNanos;
  private long boundNanos; // end of this window; lowered if a reply could arrive earlier
  private long doneNanos;
  private long systemSequence;
  private long eventCount;
  private long lateMessages;
  private long longestDelayNanos;
  private @Nullable HostRuntime currentHost;
  private @Nullable ProcessQueue current;
  private boolean isInTask; // of an execution context
  private long causeHost;
  private long causeTurn;

  /** See {@link LowLevel#markProgramHost}. */
  final Set<Long> programHosts = new TreeSet<>();

  private @Nullable Bill bill;
  private long eventTie; // current event's key, copied because a timer is rekeyed as it fires
  private long eventOrigin;
  private long eventSequence;
  private long progress; // the watchdog reads this and current unsynchronized; stale is fine

  Shard(
      int index,
      EngineSettings settings,
      ShardLayout layout,
      Network network,
      Function<String, Metrics> metrics) {
    this.index = index;
    this.seed = settings.seed();
    this.layout = layout;
    this.metrics = metrics;
    this.census = new CensusTaker(this, settings.census());
    this.outbox = new Outbox(layout.shards());
    this.directory = new Directory(network);
    this.transport = new Transport(this, network, settings.checked());
    this.inspection = new Inspection(this, settings.scrutiny(), layout.shards() == 1);
  }

  // ---- running

  /** Runs all events before a time, stopping early where another shard's reply could arrive. */
  public void run(long untilNanos) {
    guard.own();
    boundNanos = untilNanos;
    try {
      while (nextTimeNanos() < boundNanos && !guard.hasFailed()) {
        step();
      }
    } catch (Throwable e) { // an Error of a model must not take the engine's threads down silently
      guard.escaped(e);
    } finally {
      doneNanos = boundNanos;
      leave();
    }
  }

  /** Ends the current {@link #run} before this time, if it would go further. */
  void pauseAt(long timeNanos) {
    boundNanos = Math.min(boundNanos, timeNanos);
  }

  /** The time before which the last {@link #run} has done all events. */
  long doneNanos() {
    return doneNanos;
  }

  /** Runs the events before another shard's failure, since this shard may fail even earlier. */
  public void runBefore(Moment failure) {
    guard.own();
    try {
      while (queue.hasBefore(failure) && !guard.hasFailed()) {
        step();
      }
    } catch (Throwable e) { // as in run
      guard.escaped(e);
    } finally {
      leave();
    }
  }

  private void step() {
    lookahead.beforeEvent();
    Event event = takeNext();
    // Late only in real time. Each late event gets an instant of its own: thousands of them at once
    // would otherwise look like a livelock.
    nowNanos = event.timeNanos() < nowNanos ? nowNanos + 1 : event.timeNanos();
    eventTie = event.tie();
    eventOrigin = event.origin();
    eventSequence = event.sequence();
    eventCount++;
    census.beginInstant();
    event.fire();
    drain();
  }

  /** Removes and returns the next event. */
  Event takeNext() {
    return queue.poll();
  }

  /** Returns the current position in the order of events. */
  Moment moment() {
    return new Moment(nowNanos, eventTie, eventOrigin, eventSequence);
  }

  /** Advances the clock; all earlier events are done. */
  void reach(long timeNanos) {
    nowNanos = Math.max(nowNanos, timeNanos);
  }

  /** Runs an external action on a host, and then all resulting turns. */
  void on(@Nullable HostRuntime host, Runnable action) {
    guard.own();
    currentHost = host;
    causeHost = 0;
    causeTurn = causes == null ? 0 : causes.stepTurn();
    census.methodActs();
    bill = null;
    eventTie = Long.MIN_VALUE; // the method acts before all events of its time
    eventOrigin = 0;
    eventSequence = 0;
    try {
      action.run();
      drain();
    } catch (Throwable e) { // as in run
      guard.escaped(e);
    } finally {
      leave();
    }
  }

  private void leave() {
    guard.leave();
    census.lineage = null;
    currentHost = null;
    current = null;
  }

  /** Runs turns until the ready queue is empty. */
  void drain() {
    Lineage outer = census.lineage;
    flush();
    Turn turn = ready.poll();
    while (turn != null && !guard.hasFailed()) {
      turn.take();
      flush();
      turn = ready.poll();
    }
    census.lineage = outer;
  }

  /** Moves the mailboxes submitted by the last turn to the ready queue, in order of creation. */
  private void flush() {
    int count = submitted.size();
    if (count == 0) {
      return;
    }
    if (count > 1) {
      submitted.sort((a, b) -> Integer.compare(a.creation(), b.creation()));
    }
    for (int i = 0; i < count; i++) {
      ProcessQueue process = submitted.get(i);
      process.submitted = false;
      process.advance();
      boolean hasWork = process.runRequested || (process.hasMessages() && process.isOpen());
      process.runRequested = false;
      if (hasWork && !process.inLine) {
        process.inLine = true;
        ready.add(process);
      }
    }
    submitted.clear();
  }

  /** Lets an actor handle its system messages and at most one message. */
  void turn(ProcessQueue process) {
    HostRuntime host = process.host();
    process.inLine = false;
    currentHost = host;
    current = process;
    progress++;
    census.lineage = host == null ? null : process.wokenBy;
    process.wokenBy = null;
    bill = null;
    if (host != null) {
      causeHost = host.key();
      causeTurn = host.nextTurn();
      if (causes != null) {
        causes.began(process, causeHost, causeTurn);
      }
      // Ten thousand processes may die in one instant: that is no livelock.
      String livelock = host.isUp() && !process.isDead() ? host.livelock(process, nowNanos) : null;
      if (livelock != null) {
        guard.livelock(process, livelock);
        return;
      }
    }
    try {
      process.run();
    } catch (StackOverflowError | OutOfMemoryError e) { // Pekko lets these pass
      guard.unplanned(process, e);
    }
    process.turnOver();
    current = null;
  }

  /** Notes that the current turn gave a mailbox work. */
  void submit(ProcessQueue process) {
    if (!process.submitted) {
      process.submitted = true;
      submitted.add(process);
    }
  }

  /** Pekko asks for a run: of a mailbox, or of a task on a dispatcher's execution context. */
  void execute(Runnable runnable) {
    ProcessQueue process =
        runnable instanceof Mailbox mailbox && mailbox.messageQueue() instanceof ProcessQueue queue
            ? queue
            : null;
    guard.checkThread("work", runnable, process);
    if (process != null) {
      process.runRequested = true;
      process.wokenBy = census.lineage;
      submit(process);
      return;
    }
    HostRuntime host = currentHost;
    long turn = causeTurn;
    Lineage lineage = census.lineage;
    ready.add(
        () -> {
          enter(host, turn, lineage);
          isInTask = true;
          runnable.run();
          isInTask = false;
        });
  }

  /** Starts logging every handled message, until {@link #takeLog}. */
  void startLog() {
    log = new ArrayList<>();
  }

  List<HandledMessage> takeLog() {
    List<HandledMessage> taken = log == null ? List.of() : log;
    log = null;
    return taken;
  }

  /** Starts recording the cause of every turn. */
  void startCauses(CauseLog newCauses) {
    causes = newCauses;
  }

  /** Records a process's event in the current turn. */
  void record(RecordedEvent event) {
    events.add(event);
    if (causes != null) {
      causes.happened(event.name(), causeHost, causeTurn);
    }
  }

  /** A process has published a new state in the current turn. */
  void published(PublishedState state) {}

  /** The network is about to carry a second copy of a message. */
  void copied(Message original, Message copy) {}

  /** A process has printed a line or used its disk in the current turn. */
  void noted(ProcessQueue process, Tape.Kind kind, Supplier<String> text) {}

  /** A message was dropped before it left its host. */
  void lostAtSender(Message message, String reason) {}

  /** A message was dropped at its destination. */
  void lost(Message message, String reason) {}

  @Nullable CauseLog causes() {
    return causes;
  }

  /** An actor is about to handle a message: it becomes part of its host's history. */
  void handling(ProcessQueue process, Message message) {
    HostRuntime host = process.host();
    if (host == null) {
      return; // Pekko's own messages are not counted
    }
    bill = message.bill;
    census.lineage = message.lineage;
    ledger.handled(process, MessageType.unwrap(message.payload), bill);
    if (bill != null) {
      bill.turn = causeTurn;
      bill.lineage = message.lineage;
    }
    if (process.isHostActor()) {
      if (causes != null) {
        causes.passedOn(host.key(), causeTurn, message);
      }
      return;
    }
    MessageType type = process.typeOf(message);
    long what = process.traceKey() * 31 + type.hash();
    if (message.from != null) {
      what = what * 31 + message.from.hashCode();
    }
    host.record(nowNanos, what, message.wireHash);
    if (log != null) {
      log.add(HandledMessage.of(nowNanos, host, process, type, message));
    }
    if (causes != null) {
      causes.handled(this, process, message, causeTurn, nowNanos);
    }
    guard.turn(process, type, message);
    inspection.handling(host, process, type, message);
  }

  /**
   * Hands a datagram from an inbox to its reader. In the chains of causes that is a turn of its
   * own, after which the current turn goes on.
   */
  void handleWithinTurn(
      HostRuntime host, ProcessQueue owner, Message datagram, ObjLongConsumer<WireMessage> reader) {
    long outerTurn = causeTurn;
    Bill outerBill = bill;
    Lineage outerLineage = census.lineage;
    causeTurn = host.nextTurn();
    handling(owner, datagram);
    reader.accept((WireMessage) datagram.payload, datagram.timeNanos());
    causeTurn = outerTurn;
    bill = outerBill;
    census.lineage = outerLineage;
  }

  // ---- current turn

  /** Sets the current host for work outside a turn: a timer, an arrival or a finished CPU job. */
  void enter(@Nullable HostRuntime host) {
    enter(host, host == null ? 0 : host.turns());
  }

  /** Sets the current host, with an earlier turn as the cause, such as one that started a timer. */
  void enter(@Nullable HostRuntime host, long turn) {
    currentHost = host;
    current = null;
    causeHost = host == null ? 0 : host.key();
    causeTurn = turn;
    bill = null;
  }

  /** The same, with the lineage that the earlier turn had. */
  void enter(@Nullable HostRuntime host, long turn, @Nullable Lineage lineage) {
    enter(host, turn);
    census.lineage = lineage;
  }

  /** Sets the current host for an effect of a step, given the {@link #causeTurn} of that step. */
  void enterForStep(HostRuntime host, long stepTurn) {
    enter(host, stepTurn);
    census.methodActs();
    causeHost = 0;
  }

  /**
   * Charges the rest of this turn to a request, with the request's last turn as the cause.
   *
   * @param served null if it serves none
   */
  void serve(@Nullable Bill served) {
    bill = served;
    if (served != null) {
      census.lineage = served.lineage;
    }
    if (currentHost != null) {
      causeTurn = served != null && served.turn != 0 ? served.turn : currentHost.turns();
    }
  }

  /** The bill of the request that is served, if one is. */
  @Nullable Bill bill() {
    return bill;
  }

  @Nullable HostRuntime currentHost() {
    return currentHost;
  }

  /** The actor whose turn it is, or null outside any turn. */
  @Nullable ProcessQueue current() {
    return current;
  }

  /** Returns the current actor's name, or "the engine" outside any turn. */
  String currentName() {
    ProcessQueue process = current;
    HostRuntime host = currentHost;
    return process != null
        ? process.description()
        : host != null && isInTask ? "a task on " + host.name() : "the engine";
  }

  long seed() {
    return seed;
  }

  long causeHost() {
    return causeHost;
  }

  long causeTurn() {
    return causeTurn;
  }

  long nowNanos() {
    return nowNanos;
  }

  void noteProgress() {
    progress++;
  }

  /**
   * Counts turns, and steps of long ones; if it stops rising, {@link #currentName} names the busy
   * actor.
   */
  long progress() {
    return progress;
  }

  // ---- events

  /** Schedules an event of a host. */
  void schedule(@Nullable HostRuntime host, Event event, long timeNanos) {
    key(host, event, timeNanos);
    queue.add(event);
  }

  final void key(@Nullable HostRuntime host, Event event, long timeNanos) {
    if (host == null) {
      event.key(timeNanos, tie(timeNanos, 0), 0, systemSequence++);
    } else {
      event.key(timeNanos, tie(timeNanos, host.key()), host.key(), host.nextSequence());
    }
  }

  /** Breaks ties between simultaneous events fairly: no host always comes first. */
  private long tie(long timeNanos, long origin) {
    return Hash64.mix(seed ^ timeNanos ^ Long.rotateLeft(origin, 32));
  }

  /** Returns a number that is the host's own in this run, for the phase of its kernel's ticks. */
  long phase(HostRuntime host) {
    return Hash64.combine(seed, host.key());
  }

  void cancel(Event event) {
    queue.remove(event);
  }

  /** Lets a parcel of a host arrive after the time that the network drew for it. */
  void carry(HostRuntime host, Parcel parcel, long delayNanos) {
    send(host, parcel, nowNanos + delayNanos);
  }

  /** Lets a parcel of a host arrive at a time, in whatever shard. */
  void send(HostRuntime host, Parcel parcel, long timeNanos) {
    key(host, parcel, timeNanos);
    post(parcel, layout.shardOf(parcel.to().hostKey()));
  }

  private void post(Parcel parcel, int target) {
    if (target == index) {
      expect(parcel);
    } else {
      if (layout.isChosen()
          && parcel.timeNanos() < nowNanos + layout.distanceNanos(index, target)) {
        guard.misplaced(parcel);
      }
      outbox.add(parcel, target);
      boundNanos = Math.min(boundNanos, parcel.timeNanos() + layout.distanceNanos(target, index));
    }
  }

  /** Enqueues parcels from other shards, checking that none belongs to a finished window. */
  public void absorb(List<Parcel> parcels) {
    for (Parcel parcel : parcels) {
      if (parcel.timeNanos() < doneNanos && layout.isChosen()) {
        guard.misplaced(parcel); // the sender saw it, too, but maybe later than this
      } else if (parcel.timeNanos() < doneNanos) {
        guard.internal(
            new IllegalStateException(
                "A parcel for "
                    + parcel.timeNanos()
                    + " ns came when all before "
                    + doneNanos
                    + " ns had happened: it was faster than any link."));
      }
      absorbLate(parcel);
    }
  }

  /** Enqueues a parcel from another shard; if its time has passed, it is delivered now. */
  public void absorbLate(Parcel parcel) {
    if (parcel.timeNanos() < nowNanos && parcel instanceof Message) {
      lateMessages++;
      longestDelayNanos = Math.max(longestDelayNanos, nowNanos - parcel.timeNanos());
    }
    expect(parcel);
  }

  /** Awaits a parcel's arrival: as an event, unless an inbox takes it now. */
  private void expect(Parcel parcel) {
    parcel.enter(this);
    if (watchesArrivals() || !inboxes.take(parcel)) {
      queue.add(parcel);
    }
  }

  /** Whether every arrival must be an event. */
  boolean watchesArrivals() {
    return false;
  }

  /** Messages of other shards that came after their time; there are none in virtual time. */
  public long lateMessages() {
    return lateMessages;
  }

  /** Returns the largest delay of any late message. */
  public long longestDelayNanos() {
    return longestDelayNanos;
  }

  final EventQueue queue() {
    return queue;
  }

  public Outbox outbox() {
    return outbox;
  }

  public long nextTimeNanos() {
    return queue.nextTimeNanos();
  }

  /** Schedules a host's fleet change in every shard, after at least the minimum link latency. */
  void changeFleet(HostRuntime asker, FleetChange change, Duration delay) {
    long at = nowNanos + Math.max(delay.toNanos(), transport.latencyMinNanos());
    long sequence = asker.nextSequence();
    for (int target = 0; target < layout.shards(); target++) {
      Parcel copy = new FleetChange.Copy(change, causeHost, causeTurn, census.lineage);
      copy.key(at, tie(at, asker.key()), asker.key(), sequence);
      post(copy, target);
    }
  }

  /**
   * Schedules the method's fleet change before all other events at that time; call on every shard.
   */
  void changeFleetAt(FleetChange change, long timeNanos, long sequence) {
    Parcel copy = new FleetChange.Copy(change, causeHost, causeTurn, census.lineage);
    copy.key(timeNanos, Long.MIN_VALUE, 0, sequence);
    post(copy, index);
  }

  boolean owns(String host) {
    return layout.shardOf(Hash64.of(host)) == index;
  }

  /** Its number among the shards of the run. */
  public int index() {
    return index;
  }

  // ---- accessors

  public Guard guard() {
    return guard;
  }

  Inspection inspection() {
    return inspection;
  }

  Ledger ledger() {
    return ledger;
  }

  WorkBook work() {
    return work;
  }

  Machines machines() {
    return machines;
  }

  Inboxes inboxes() {
    return inboxes;
  }

  ProcessFaults processFaults() {
    return processFaults;
  }

  RequestFaults requestFaults() {
    return requestFaults;
  }

  Directory directory() {
    return directory;
  }

  Transport transport() {
    return transport;
  }

  /** Returns the random stream for a name. */
  RandomStream stream(String name) {
    return RandomStream.of(seed).fork(name);
  }

  Metrics metrics(String host) {
    return metrics.apply(host);
  }

  /** Returns the message's sender if it is on the same host, else null. */
  @Nullable ProcessQueue localSender(Message message, @Nullable HostRuntime host) {
    if (message.kind == Message.Kind.TELL) {
      return current;
    }
    Address from = message.from;
    return from != null && host != null && from.hostKey() == host.key()
        ? machines.process(from)
        : null;
  }

  /** Returns the recorded events that have not been collected yet. */
  List<RecordedEvent> events() {
    return events;
  }

  /** Returns the finished requests that have not been collected yet. */
  RequestSpans spans() {
    return spans;
  }

  /** Counts the in-flight messages that this shard holds; those in inboxes are, until read. */
  long inFlight() {
    long[] count = new long[1];
    queue.forEach(event -> count[0] += event instanceof Message ? 1 : 0);
    return count[0] + inboxes.held() + transport.held() + outbox.messages() + machines.leaving();
  }

  long eventCount() {
    return eventCount;
  }

  /** Ends the actors. */
  void close() {
    guard.own();
    try {
      inspection.close();
      machines.close();
    } finally {
      List.copyOf(endings).forEach(Runnable::run);
      endings.clear();
      leave();
    }
  }
}
