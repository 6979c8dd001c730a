package dev.cascade.engine;

import dev.cascade.engine.census.Lineage;
import dev.cascade.engine.host.Cpu;
import dev.cascade.engine.host.OwnMetrics;
import dev.cascade.node.Address;
import dev.cascade.node.Container;
import dev.cascade.node.Cost;
import dev.cascade.node.CostFunction;
import dev.cascade.node.Exit;
import dev.cascade.node.Fin;
import dev.cascade.node.Holder;
import dev.cascade.node.Metrics;
import dev.cascade.node.Overflow;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.ResourceMetrics;
import dev.cascade.node.Resources;
import dev.cascade.random.Hash64;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import org.agrona.collections.LongHashSet;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.Mailbox;
import org.apache.pekko.dispatch.MessageQueue;
import org.apache.pekko.dispatch.UnboundedMessageQueueSemantics;
import org.jspecify.annotations.Nullable;

/**
 * The mailbox of one actor, and the thread that the actor stands for. A message is served before it
 * takes effect: the head is pinned, uses its host's CPU, waits out its hold time, and only then
 * reaches the actor. Until then it counts against the capacity.
 *
 * <pre>
 *   IDLE --head taken, costs nothing--> READY --turn--> IDLE
 *   IDLE --head taken--> SERVING --work and hold over--> READY
 *   IDLE --time spent afterwards--> SERVING --work and hold over--> IDLE
 * </pre>
 */
final class ProcessQueue
    implements MessageQueue,
        UnboundedMessageQueueSemantics, // required by Pekko's guardians, which are never full
        Turn {
  private enum State {
    IDLE,
    SERVING,
    READY
  }

  // Fields used by every message come first: references are laid out in this order, and with many
  // hosts memory accesses dominate the cost of a message.
  private final Shard shard;
  private final @Nullable HostRuntime host;
  private final ProcessQueue top;
  private @Nullable Mailbox mailbox;
  private State state = State.IDLE;
  private @Nullable Message head;
  private @Nullable Message only; // the single waiting message, the common case
  private @Nullable MailboxLanes waiting; // created once several messages wait
  private @Nullable MessageType lastType;
  private @Nullable CostFunction<Object> cost;
  private @Nullable FullMailbox full;
  private @Nullable ListenQueue listenQueue; // created when it first fills, or gets a backlog
  private @Nullable Service service;
  private @Nullable Cost unpaid; // served before the next message
  private long traceKey;
  private long droppable; // messages handled and not dropped inside, of a whole process
  private int blockedOn;
  private boolean paused;
  private boolean stalled; // by its own program
  private boolean dead;
  private boolean halted;
  private boolean closed;

  /** Whether it is in the shard's list of mailboxes that got work in this turn. */
  boolean submitted;

  /** Set as scheduled by Pekko: it has to run even if it has no message. */
  boolean runRequested;

  /** Whether it is in the shard's ready queue. */
  boolean inLine;

  private final int creation;
  private final int capacity;
  private final Overflow overflow;
  private final boolean isProcess;
  private final @Nullable ToIntFunction<Object> lane;
  private final @Nullable ProcessQueue parent; // null for a top-level process
  private final ActorNames identity;
  private Cpu.@Nullable Group cpuGroup;
  private @Nullable Consumer<Exit> onExit;
  private @Nullable Cgroup cgroup; // only at the root of a container
  private Metrics.@Nullable Counter cpuUsage; // only within a container
  private long formerChildrenNanos; // CPU time of those that have stopped
  private @Nullable OwnMetrics metrics;
  private @Nullable Holder holder;

  /** The host's queues in the order of their creation. */
  @Nullable ProcessQueue previous;

  @Nullable ProcessQueue next;

  /** Unanswered requests of a top-level process, maintained by {@link HostConnections}. */
  @Nullable Map<ReplyTo, Bill> owed;

  /** Keys of the servers to which a top-level process has a shared connection; lookups only. */
  @Nullable LongHashSet sharedWith;

  /** The number of each JVM program's first connection; lower ones led to an earlier process. */
  @Nullable Map<Address, Long> firstConnections;

  /** Requests of this process that have no outcome yet. */
  int openRequests;

  /** Whether this actor has ever accepted a connection; if not, its end need not search any. */
  boolean hasAccepted;

  /** Whether its kernel refuses requests for it. */
  boolean isPortClosed;

  /** Whether it is the mailbox of a {@link HostKernel}. */
  final boolean isKernel;

  /** Wraps the metrics of a top-level process and its children; null for none. */
  @Nullable UnaryOperator<Metrics> metricsWrapper;

  /** The lineage of its next turn until that handles a message: of its start or its stop. */
  @Nullable Lineage wokenBy;

  private @Nullable Lineage killedBy;

  @SuppressWarnings({
    "unchecked",
    "ReferenceEquality"
  }) // the spec and the messages of one process have one type
  ProcessQueue(
      Shard shard,
      @Nullable HostRuntime host,
      @Nullable ProcessQueue parent,
      String name,
      int creation,
      int boundedTo,
      @Nullable ProcessSpec<?> spec) {
    this.shard = shard;
    this.host = host;
    this.creation = creation;
    boolean isAddressed = parent != null && parent.host != null; // else Pekko's own, or a host's
    boolean isTop = parent == null || parent.host == null || parent.isHostActor();
    ProcessQueue process = isTop ? null : parent;
    this.parent = process;
    this.top = process == null ? this : process.top;
    this.paused = process != null && process.paused;
    this.stalled = process != null && process.stalled;
    this.dead = process != null && process.dead;
    this.halted = parent != null && parent.halted;
    this.isKernel = isTop && name.startsWith(HostKernel.ACTOR);
    String shown = isKernel ? name.substring(HostKernel.ACTOR.length()) : name;
    if (shown.isEmpty() && host != null) {
      shown = host.info().entry();
    }
    this.identity =
        new ActorNames(host, process == null ? null : process.identity, shown, isAddressed);
    this.isProcess = spec != null;
    if (spec == null) {
      this.capacity = boundedTo > 0 ? boundedTo : ProcessSpec.DEFAULT_CAPACITY;
      this.overflow = Overflow.DROP_NEWEST;
      this.lane = null;
    } else {
      this.capacity = spec.capacity();
      this.overflow = spec.overflow();
      this.cost = spec.cost() == ProcessSpec.FREE ? null : (CostFunction<Object>) spec.cost();
      boolean oneLane = spec.lane() == ProcessSpec.ONE_LANE;
      this.lane = oneLane ? null : (ToIntFunction<Object>) spec.lane();
    }
    this.onExit = spec == null ? null : spec.onExit();
    Container container = spec == null ? null : spec.container();
    if (host != null && container != null) {
      this.cgroup = new Cgroup(host, this, container);
      this.cpuUsage = cgroup.counter(ResourceMetrics.CPU_USAGE);
    } else if (parent != null) {
      this.cpuUsage = parent.cpuUsage;
    }
    this.cpuGroup = groupOf(spec);
  }

  private Cpu.@Nullable Group groupOf(@Nullable ProcessSpec<?> spec) {
    if (host == null) {
      return null;
    }
    double cap = spec == null ? Double.POSITIVE_INFINITY : spec.cpuLimitCores();
    if (cgroup != null) {
      return cgroup.cpuGroup(cap);
    }
    Cpu.Group inherited = parent == null ? host.cpu().unlimited() : parent.cpuGroup(host);
    return cap < Double.POSITIVE_INFINITY ? inherited.beside(cap) : inherited;
  }

  Cpu.Group cpuGroup(HostRuntime home) {
    return cpuGroup == null ? home.cpu().unlimited() : cpuGroup;
  }

  // ---- Pekko's MessageQueue interface

  @Override
  public void enqueue(ActorRef receiver, Envelope envelope) {
    shard.guard().checkContact(this, envelope.message());
    shard.guard().checkRestart(this, envelope.message());
    ProcessQueue teller = shard.current();
    if (teller != null
        && (teller.dead || (teller.halted && !halted))
        && !MessageType.isSignal(envelope.message())) {
      return; // discard messages from a killed process
    }
    Message message =
        new Message(
            Message.Kind.TELL,
            envelope.message(),
            null,
            null,
            null,
            shard.causeHost(),
            shard.causeTurn());
    message.envelope = envelope;
    Lineage lineage = shard.census.lineage;
    message.lineage =
        lineage == null || teller != null
            ? lineage
            : lineage.throughTimer(traceKey(), MessageType.unwrap(message.payload));
    Bill served = shard.bill();
    if (served != null) {
      message.bill = served;
    }
    if (host != null) {
      shard.ledger().sent();
    }
    accept(message);
  }

  @Override
  public @Nullable Envelope dequeue() {
    Message message = head;
    if (message == null || state != State.READY || isHeld()) {
      return null;
    }
    head = null;
    state = State.IDLE;
    if (listenQueue != null) {
      setFull(ListenQueue.Part.MAILBOX, isFull());
    }
    shard.handling(this, message);
    Envelope envelope = message.envelope;
    return envelope != null ? envelope : new Envelope(message.payload, ActorRef.noSender());
  }

  @Override
  public boolean hasMessages() {
    return state == State.READY && !isHeld();
  }

  @Override
  public int numberOfMessages() {
    return waiting() + (head == null ? 0 : 1);
  }

  @Override
  public void cleanUp(ActorRef owner, MessageQueue deadLetters) {
    closed = true;
    if (dead) {
      shard.census.lineage = killedBy;
    }
    if (metrics != null) {
      metrics.close();
    }
    if (service != null) {
      service.cancel();
    }
    if (parent != null) {
      parent.formerChildrenNanos += cpuNanos();
    }
    Message left = head;
    head = null;
    while (left != null || (left = takeNext()) != null) {
      lose(left);
      left = null;
    }
    while (full != null && (left = full.poll()) != null) {
      lose(left);
    }
    if (host != null) {
      if (top == this && !isKernel) {
        shard.census.exited(host, this);
        host.stoppedListening(this);
      }
      host.gone(this);
      if (cgroup != null || onExit != null) {
        reportExit(host);
      }
    }
  }

  /** Reports this process's end to its listener or, if it failed and has none, to its host. */
  private void reportExit(HostRuntime home) {
    Cgroup own = cgroup;
    Exit failure = null;
    if (own != null) {
      own.close();
      failure = own.failure();
    }
    Exit exit = failure != null ? failure : dead ? Exit.KILLED : Exit.COMPLETED;
    Consumer<Exit> listener = onExit;
    if (listener != null && home.isUp()) {
      shard.execute(() -> listener.accept(exit)); // this turn is a dead process's: it cannot tell
    } else if (own != null && failure != null && top == this && home.isUp()) {
      home.restarts().failed(processName(), own.counter(ResourceMetrics.RESTARTS));
    }
  }

  /** Counts a message that its end has left unhandled. */
  void lose(Message message) {
    if (host == null) {
      return; // Pekko's own messages are not counted
    }
    if (MessageType.isSignal(message.payload)) {
      shard.ledger().handled(); // a signal to a dead actor does not count as a loss
    } else if (dead) {
      shard.ledger().lostInCrash();
      shard.lost(message, "crash");
      shard.work().fell(message, WorkCounts.End.LOST);
    } else {
      shard.ledger().drop(this, message, "stopped");
      if (top != this // a top-level process resets its connections in order of acceptance
          && message.connection != null
          && host.connections().release(this, message.connection) == HostConnections.Found.OPEN) {
        shard.transport().reset(host, message.connection);
      }
    }
  }

  @Override
  public void take() {
    shard.turn(this);
  }

  // ---- arrival

  /**
   * Enqueues a message or applies the overflow policy. Outcomes are exempt from it, as there is one
   * for each open request, and those are bounded by {@link HostConnections#MAX}.
   */
  void accept(Message message) {
    if (isDead()) {
      if (MessageType.isSignal(message.payload)) {
        shard.ledger().handled();
      } else {
        shard.ledger().drop(this, message, "dead");
      }
      return;
    }
    if (message.kind == Message.Kind.REQUEST && host != null && host.connections().isFull(this)) {
      shard.ledger().drop(this, message, HostConnections.TOO_MANY);
      shard.transport().unanswered(message);
      return;
    }
    if (isFull() && !isExempt(message)) {
      fullMailbox().meet(message);
    } else {
      admit(message);
    }
  }

  FullMailbox fullMailbox() {
    if (full == null) {
      full = new FullMailbox(shard, this, overflow);
    }
    return full;
  }

  void setFull(ListenQueue.Part part, boolean isFull) {
    if (listenQueue != null || isFull) {
      openListenQueue().set(part, isFull, shard.nowNanos());
    }
  }

  ListenQueue openListenQueue() {
    if (listenQueue == null) {
      listenQueue = new ListenQueue();
    }
    return listenQueue;
  }

  @Nullable ListenQueue listenQueue() {
    return listenQueue;
  }

  /** Enqueues a message without checking the capacity. */
  void admit(Message message) {
    putLast(message);
    takeUpConnection(message);
    if (hasAccepted && isFull()) {
      setFull(ListenQueue.Part.MAILBOX, true);
    }
    if (state == State.IDLE) {
      shard.submit(this);
    }
  }

  /** Accepts a request's connection, which this process must then answer. */
  void takeUpConnection(Message message) {
    if (message.kind == Message.Kind.REQUEST && host != null && message.connection != null) {
      host.connections().accept(this, message.connection, message.bill);
    }
  }

  boolean isFull() {
    return numberOfMessages() >= capacity;
  }

  /** Takes out the oldest message that may be dropped. */
  @Nullable Message pollOldestDroppable() {
    return line().pollOldest(message -> !isExempt(message));
  }

  private static boolean isExempt(Message message) {
    return message.kind == Message.Kind.OUTCOME
        || message.kind == Message.Kind.REPLY
        || message.payload instanceof Fin
        || MessageType.isSignal(message.payload);
  }

  /** Blocks this actor, for example while one of its messages waits outside a full mailbox. */
  void block() {
    blockedOn++;
  }

  /** Releases one block, for example when that message is admitted or lost. */
  void unblock() {
    if (--blockedOn == 0) {
      heldChanged();
    }
  }

  // ---- waiting messages

  private int waiting() {
    return only != null ? 1 : waiting == null ? 0 : waiting.size();
  }

  private void putLast(Message message) {
    if (waiting() == 0) {
      only = message;
    } else {
      line().add(message);
    }
  }

  private @Nullable Message takeNext() {
    Message alone = only;
    if (alone != null) {
      only = null;
      return alone;
    }
    return waiting == null ? null : waiting.poll();
  }

  /** Returns all waiting messages as lanes, created on demand. */
  private MailboxLanes line() {
    if (waiting == null) {
      waiting = new MailboxLanes(lane);
    }
    if (only != null) {
      waiting.add(only);
      only = null;
    }
    return waiting;
  }

  // ---- service

  /**
   * Returns the process that held the core during the last message's long wait; null if the wait
   * was not long.
   */
  @Nullable ProcessQueue waitedBehind() {
    return service == null ? null : service.waitedBehind();
  }

  /** Takes the next message into service if the thread is free. */
  void advance() {
    if (state != State.IDLE || isHeld() || closed) {
      return;
    }
    Cost spent = unpaid;
    if (spent != null) {
      unpaid = null;
      serve(spent, null);
      return;
    }
    Message next = takeNext();
    if (next != null) {
      head = next;
      serve(costOf(next), next.bill);
    }
  }

  /** Occupies the thread for a cost that is not free, as soon as its present message is handled. */
  void spend(Cost more) {
    unpaid = unpaid == null ? more : unpaid.plus(more);
    shard.submit(this);
  }

  private void serve(Cost price, @Nullable Bill bill) {
    if (price.isFree() || host == null) {
      state = State.READY;
    } else {
      state = State.SERVING;
      if (service == null) {
        service = new Service(this, host, cpuUsage);
      }
      service.begin(price, bill, cpuGroup(host));
    }
  }

  /**
   * Called after a turn: admits blocked messages if there is room, and schedules the next message.
   */
  void turnOver() {
    if (full != null) {
      full.admit();
    }
    if (state == State.IDLE && (waiting() > 0 || unpaid != null) && !closed) {
      shard.submit(this);
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private Cost costOf(Message message) {
    CostFunction<Object> function = cost;
    if (function == null || typeOf(message).isSignalIn(message.payload)) {
      return Cost.FREE;
    }
    Object meant = MessageType.unwrap(message.payload);
    try {
      return function.of(meant);
    } catch (ClassCastException e) {
      if (meant == message.payload) {
        shard.guard().unplanned(this, e);
      }
      return Cost.FREE; // a timer key or adapter input need not have the message type
    } catch (RuntimeException e) { // the model's own code, though outside any turn
      shard.guard().unplanned(this, e);
      return Cost.FREE;
    }
  }

  /** The work and hold of the head, or of the time spent afterwards, are over. */
  void served() {
    state = head == null ? State.IDLE : State.READY;
    shard.submit(this);
  }

  void waiveCost() {
    if (state == State.SERVING && service != null) {
      service.cancel();
      served();
    }
  }

  // ---- faults

  /** Stops or resumes taking messages, as SIGSTOP does; the mailbox goes on filling. */
  void pause(boolean stop) {
    paused = stop;
    heldChanged();
  }

  /** The same for a pause that its own program makes, which the end of a fault does not end. */
  void stall(boolean stop) {
    stalled = stop;
    heldChanged();
  }

  /** Whether it or a parent was started as a container. */
  boolean isInContainer() {
    return cpuUsage != null;
  }

  /** Called for each of a host's queues when the host is held or released. */
  void heldChanged() {
    if (listenQueue != null && !isPaused()) {
      listenQueue.acceptAll(shard.nowNanos());
    }
    if (cgroup != null) {
      cgroup.freeze(isPaused());
    }
    if (service != null) {
      if (isHeld()) {
        service.suspend();
      } else {
        service.resume();
      }
    }
    if (!isHeld()) {
      shard.submit(this);
    }
  }

  /** Counts a message handled by this process or one of its children. */
  void handledOneMore() {
    droppable++;
  }

  /** Deducts a handled message that was later dropped; false if none is left. */
  boolean dropsOneMore() {
    if (droppable == 0) {
      return false;
    }
    droppable--;
    return true;
  }

  /** Marks the actor as dead: nothing goes in or out any more, not even by its last turns. */
  void die() {
    Lineage cause = shard.census.lineage;
    if (!dead && cause != null) {
      killedBy = cause.resumed(true);
    }
    dead = true;
  }

  boolean isDead() {
    return closed || dead;
  }

  /**
   * Voids all further effects, as a crash has fallen inside a turn. The code runs on as if they had
   * happened, until the crash's step stops it one nanosecond later.
   */
  void halt() {
    halted = true;
  }

  boolean isHalted() {
    return halted;
  }

  /** Whether it was killed, rather than that it stopped by itself. */
  boolean wasKilled() {
    return dead;
  }

  /** Whether this actor is {@code other} or one of its descendants. */
  boolean isWithin(ProcessQueue other) {
    for (ProcessQueue at = this; at != null; at = at.parent) {
      if (at == other) {
        return true;
      }
    }
    return false;
  }

  /** Whether it or its host is stopped. */
  boolean isPaused() {
    return paused || stalled || (host != null && host.isPaused() && !isKernel);
  }

  private boolean isHeld() {
    return blockedOn > 0 || isDead() || isPaused();
  }

  /** Counts the messages waiting inside or outside the mailbox, for the balance check. */
  int pending() {
    return numberOfMessages() + (full == null ? 0 : full.waitingOutside());
  }

  /** The turn of this host that caused its head; 0 if it has none, or another host did. */
  long causeOfHead() {
    Message message = head;
    return message != null && host != null && message.causeHost == host.key()
        ? message.causeTurn
        : 0;
  }

  /** CPU time that its head has used so far, in nanoseconds. */
  long cpuNanosInService() {
    return service == null ? 0 : service.usedNanos();
  }

  /** CPU time that it and its stopped children have used since it was started, in nanoseconds. */
  long cpuNanos() {
    return (service == null ? 0 : service.totalNanos())
        + formerChildrenNanos
        + (cgroup == null ? 0 : cgroup.stressNanos());
  }

  void worksFor(Holder newHolder) {
    if (holder == null && service != null && service.hasWork()) {
      service.workFor(newHolder); // its first message was taken before it had started
    }
    holder = newHolder;
  }

  /** The holder of its CPU time; null if neither it nor a parent has named one. */
  @Nullable Holder holder() {
    return holder != null || parent == null ? holder : parent.holder();
  }

  /** The holders of its container's CPU limit; null if it has none. */
  @Nullable CpuHolders limitHolders(String node) {
    return cgroup != null
        ? cgroup.limitHolders(node)
        : parent == null ? null : parent.limitHolders(node);
  }

  void onExit(Consumer<Exit> listener) {
    onExit = listener;
  }

  /** Runs this actor's later messages in another's CPU group. */
  void joinCpuOf(ProcessQueue other) {
    cpuGroup = other.cpuGroup;
  }

  /** The container around this actor; a top-level process becomes one when it is first asked. */
  Cgroup cgroup(HostRuntime home) {
    if (cgroup == null) {
      if (parent != null) {
        return parent.cgroup(home);
      }
      cgroup = new Cgroup(home, this, new Container(processName(), Resources.NONE, 0));
    }
    return cgroup;
  }

  /** The memory of the container whose root this is, in bytes; 0 for any other actor. */
  long memoryBytes() {
    return cgroup == null ? 0 : cgroup.memoryBytes();
  }

  /** Whether the head message is not charged to any request. */
  boolean servesNobody() {
    Bill served = head == null ? null : head.bill;
    return served == null || served.closed;
  }

  /** The process's own instruments. */
  Metrics metrics() {
    HostRuntime home = host;
    if (home == null) {
      throw new IllegalStateException("Pekko's own actors have no metrics: " + description());
    }
    if (metrics == null) {
      metrics =
          new OwnMetrics(
              shard.metrics(home.name()),
              () -> isDead() || halted,
              shard.census.watch(home, this::description));
    }
    return metrics;
  }

  // ---- names

  void bind(Mailbox newMailbox) {
    mailbox = newMailbox;
  }

  /** The mailbox that Pekko made of this, or null where it is not bound yet. */
  @Nullable Mailbox mailboxOrNull() {
    return mailbox;
  }

  Mailbox mailbox() {
    Mailbox bound = mailbox;
    if (bound == null) {
      throw new IllegalStateException("The mailbox of " + place() + " is not bound yet.");
    }
    return bound;
  }

  /** Whether its actor could handle a message now: it is not suspended, nor closed. */
  boolean isOpen() {
    return mailbox().canBeScheduledForExecution(true, false);
  }

  /**
   * Lets the actor handle its system messages and at most one message. Runs requested by Pekko use
   * Pekko's code. Runs started by the shard skip its thread-safety guards: four compare-and-sets,
   * each of which waits for earlier writes to reach memory, the largest cost with many hosts.
   */
  void run() {
    Mailbox bound = mailbox();
    if (bound.currentStatus() != Mailbox.Open() || bound.hasSystemMessages()) {
      bound.run();
      return;
    }
    Envelope envelope = dequeue();
    if (envelope != null) {
      bound.actor().invoke(envelope);
      if (bound.hasSystemMessages()) {
        bound.processAllSystemMessages();
      }
    }
  }

  @Nullable HostRuntime host() {
    return host;
  }

  ProcessQueue top() {
    return top;
  }

  int creation() {
    return creation;
  }

  boolean isProcess() {
    return isProcess;
  }

  boolean isHostActor() {
    return host != null && host.actor() == this;
  }

  void costs(CostFunction<Object> function) {
    cost = function;
  }

  /**
   * The address of this actor, or null for Pekko's own and for the actor that stands for a host.
   */
  @Nullable Address address() {
    return identity.address();
  }

  /** The name of this process on its host. */
  String processName() {
    return Objects.requireNonNull(address(), "a process has an address").process();
  }

  String place() {
    return identity.place();
  }

  String description() {
    return identity.description();
  }

  /** Returns a hash of the actor's name that is the same in every JVM. */
  long traceKey() {
    if (traceKey == 0) {
      traceKey = Hash64.of(description());
    }
    return traceKey;
  }

  /** The type of a message; most processes handle one type many times in a row. */
  MessageType typeOf(Message message) {
    MessageType known = lastType;
    if (known != null && known.isOf(MessageType.unwrap(message.payload))) {
      return known;
    }
    MessageType type = MessageType.of(message.payload);
    lastType = type;
    return type;
  }
}
