package dev.cascade.node;

import dev.cascade.history.Invocation;
import dev.cascade.history.SequentialOperation;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.jspecify.annotations.Nullable;

/**
 * A process's access to the emulated world, passed to its behavior at creation. Messages between
 * hosts go through it and take time. Children and a local {@code replyTo} receive messages
 * directly; time, timers and supervision are Pekko's own.
 *
 * @param <C> the process's message type
 */
public interface Env<C> {
  /** This process's address. */
  Address self();

  /** The host that this process runs on. */
  HostInfo host();

  /** The process's Pekko context, for timers, watches and local children without an Env. */
  ActorContext<C> context();

  /** This host's clock: virtual time since the start of the run, plus the host's skew. */
  Duration now();

  /** {@link #now()} in nanoseconds. */
  long nowNanos();

  /**
   * This host's monotonic clock, for intervals: nanoseconds since the start of the run, whatever
   * its wall clock is set to.
   */
  long monotonicNanos();

  /** The process's random stream for a purpose; adding a purpose does not affect other streams. */
  RandomStream random(String purpose);

  /**
   * Lets one method and its lambdas use real threads, waits and sockets on this host, which a
   * search otherwise refuses. Only for calls that cannot affect the result.
   *
   * @param method as a failure names it: {@code com.example.AuditLog.record}; or {@code clocks}, to
   *     spare the repeats with other origins of the JDK's clocks
   */
  void allow(String method);

  /**
   * Sends a datagram: it may be lost, duplicated, reordered, or dropped by a full mailbox, without
   * notice. On the same host it takes the loopback.
   */
  void send(Address to, WireMessage message);

  /**
   * Sends a message with the guarantees of Pekko's {@code tell}: it arrives at most once, and never
   * before one that this address sent earlier to the same address by this method, even across
   * restarts. It may be lost like a datagram, which does not hold up later ones. It always goes to
   * the mailbox, never to an {@link #inbox}.
   */
  void sendInOrder(Address to, WireMessage message);

  /**
   * Opens a connection, sends one request and waits for its response. Exactly one outcome per
   * request arrives in this process's mailbox, and it is never dropped. A process may have 524,288
   * open requests, systemd's limit on file descriptors; further requests are refused at once and
   * counted as drops.
   *
   * @param request builds the message from the connection's {@link ReplyTo}
   * @param timeout time after which the client closes the connection; the server is not notified
   * @param whenDone turns the outcome into a message to this process
   */
  default void request(
      Address to,
      Function<ReplyTo, ? extends WireRequest> request,
      Duration timeout,
      Function<Outcome, ? extends C> whenDone) {
    request(Purpose.REQUEST, to, request, timeout, whenDone);
  }

  /** Sends a request with an explicit purpose, by which the work ledger classifies it. */
  void request(
      Purpose purpose,
      Address to,
      Function<ReplyTo, ? extends WireRequest> request,
      Duration timeout,
      Function<Outcome, ? extends C> whenDone);

  /**
   * Sends a request with one time-out for its connection and another for its answer. The kernel of
   * a frozen server makes connections until its listen queue is full. A request that finds its
   * connection open (see {@link TcpRequest}) is connected from the start.
   *
   * @param connectTimeout time after which the client gives up a connection that is not yet made
   * @param timeout time for the answer, counted from when the connection is made
   * @param whenDone also gets whether the connection was made; if not, the outcome is {@link
   *     Outcome.Refused} or {@link Outcome.TimedOut}, and the server has not taken the request
   */
  void request(
      Purpose purpose,
      Address to,
      Function<ReplyTo, ? extends WireRequest> request,
      Duration connectTimeout,
      Duration timeout,
      BiFunction<Outcome, Boolean, ? extends C> whenDone);

  /**
   * Makes an open request of this process time out now, as when a client closes its connection;
   * does nothing if it has ended.
   */
  void giveUp(ReplyTo connection);

  /**
   * Shows the reply to a request that has timed out to an observer, if it still comes. The observer
   * runs outside any turn, and may only call {@link #output}.
   */
  void observeLateReply(ReplyTo connection, Consumer<WireMessage> observer);

  /**
   * Limits the ports from which this process, with its parents and children, sends each {@link
   * TcpRequest}; unlimited before.
   */
  void limitPorts(EphemeralPorts ports);

  /**
   * Total CPU time used by this host's processes since boot, in nanoseconds, as its kernel would
   * report it.
   */
  long hostCpuNanos();

  /**
   * The connection whose request this turn serves: that of the message it handles, or of the one
   * that led to it on this host; null if there is none, as in a timer's turn.
   */
  @Nullable ReplyTo serving();

  /**
   * Attributes the rest of this turn to another request, as when a worker finishes one and starts
   * the next. Affects only the work ledger and {@code cascade why}.
   *
   * @param connection the request's connection; null if the rest of the turn serves no request
   */
  void serve(@Nullable ReplyTo connection);

  /** The cause of what this turn does next. Store it with a state whose effects come later. */
  Cause cause();

  /**
   * Attributes the rest of this turn to a stored {@link #cause}. Affects only a run's mechanism.
   */
  void resume(Cause cause);

  /** Answers a request and closes its connection. */
  void reply(ReplyTo to, WireMessage response);

  /** Hands an open connection on to another process, which will answer the client itself. */
  void forward(Address to, WireRequest request);

  /** Closes a connection that was not accepted: its client sees {@link Outcome.Refused}. */
  void refuse(WireRequest request, String reason);

  /**
   * Answers a request with a RST, as a kernel does for a connection that is closed already: its
   * client sees {@link Outcome.Reset}. Counted as a drop with the given reason.
   */
  void reset(WireRequest request, String reason);

  /**
   * Silently drops a request at a queue inside this process, as a full listen queue drops a SYN:
   * the client is not notified, and its kernel retransmits. Counted as a drop with the given
   * reason.
   */
  void discard(WireRequest request, String reason);

  /**
   * Tells the kernel when a queue inside this process, which stands for its listen queue, becomes
   * full or has room again. A request that is {@linkplain #discard discarded} less than a round
   * trip after the queue had room is then half connected, and comes again after 200 ms, not 1 s.
   */
  void listenQueueFull(boolean full);

  /**
   * Sets the backlog of listen(2). While this process is frozen, the kernel makes one connection
   * more than that for it, as Linux does, and drops further SYNs. Requests on open connections are
   * limited only by the mailbox.
   */
  void listenBacklog(int connections);

  /**
   * Closes or opens this process's port, which is open from its start. While it is closed, the
   * kernel refuses requests as if the process did not run.
   */
  void listen(boolean open);

  /**
   * The time, by {@link #monotonicNanos}, at which the client's time-out closes the connection of a
   * request that this process has yet to answer; {@link Long#MAX_VALUE} if it is not known.
   */
  long closesAtNanos(ReplyTo connection);

  /** Counts a message that a queue inside this process dropped, with the given reason. */
  void dropped(Object message, String reason);

  /**
   * Blocks the current actor, like a call that waits for a lock or for queue space on this host.
   * After this turn it handles no messages, including timers, until it is released.
   *
   * @return a callback that releases the actor; call it in a turn on this host; repeated calls have
   *     no effect
   */
  Runnable block();

  /**
   * Keeps this actor's thread busy before it takes its next message, for work whose cost is known
   * only afterwards. Any actor of the host may call it in its turn; costs add up.
   */
  void spend(Cost cost);

  /**
   * The cost of small, regular work such as a heartbeat, if this actor began it now. It is free
   * while a new thread would get over 1 % of a core, and then needs no event. So it delays a
   * starved process, but adds no load to a healthy one.
   */
  Cost lightWork(long workNanos);

  /** Returns a new alarm, not yet set, that puts a message into this actor's mailbox. */
  Alarm alarm(C message);

  /**
   * Opens the one inbox of this actor's address.
   *
   * @param canWait selects the datagrams that it may hold; must depend on the datagram alone
   */
  Inbox inbox(Predicate<WireMessage> canWait);

  /** Starts a child of this process, with an Env of its own; it dies with this process. */
  <D> ActorRef<D> spawn(String name, ProcessSpec<D> spec);

  /** Starts the children for which places were kept. */
  interface Reserve {
    /**
     * Starts the child of the next place; call it in a turn of the process that has the reserve.
     */
    <D> ActorRef<D> spawn(String name, ProcessSpec<D> spec);
  }

  /**
   * Keeps places for children that are started when they are first needed. They then take their
   * turns, and draw their numbers, as if they had been started now. Further children come last.
   */
  Reserve reserve(int places);

  /**
   * The memory of this process's container: the nearest process around it with {@link
   * ProcessSpec#container}, or else the top-level process.
   */
  Memory memory();

  /**
   * Ends this process's container (see {@link #memory}) with {@link Exit#CRASHED}. Its connections
   * are reset, and the rest of this turn has no effect.
   */
  void crash();

  /** Replaces the cost function given with the spawn by one that knows the actor's state. */
  void costs(CostFunction<? super C> costs);

  /** Process control on this host, for kubelets and init systems that start and stop processes. */
  HostControl control();

  /** The run's fleet, for scaling groups that launch and terminate hosts. */
  Fleet fleet();

  /**
   * The storage for files of the given lifetime, which determines whether they survive a crash.
   * Each write is durable at once; see {@link #bufferedDisk}.
   */
  Disk disk(Disk.Lifetime lifetime);

  /**
   * The same files as {@link #disk}, with writes that a crash of the host may lose until they are
   * synced.
   */
  BufferedDisk<C> bufferedDisk(Disk.Lifetime lifetime);

  /**
   * Extra latency of each access to this host's disk; zero unless a fault slows it. A process that
   * waits for its disk adds it to the cost of the message.
   */
  Duration diskLatency();

  /**
   * The effect of {@code slow} faults on a request that this process has accepted. Ask when its
   * work begins: the first effect that is found stays with the request.
   *
   * @see Model#takesSlowdown
   */
  Slowdown slowdown(WireRequest request);

  /** The effect that was found for the request that this turn is {@link #serving}. */
  Slowdown slowdown();

  /** The space on this host's disk, and its flushes. */
  DiskAccount diskAccount();

  /**
   * Records an event for the journal and for properties.
   *
   * @param name the event name, as declared by the model
   * @param fields alternating keys and values
   */
  void event(String name, String... fields);

  /**
   * Shows a state of this process to the {@linkplain Invariant invariants}, which are tested at
   * once. It replaces the process's state of the same class, or of the same sealed interface.
   * Without invariants it is not kept.
   */
  void publish(Object state);

  /** Takes back this process's current states, as its end would. */
  void withdraw();

  /**
   * Whether clients should begin no more work, so that the system comes to rest for {@link
   * Invariant#atEnd}. It is true for the last third of {@code progressWithin}: by default, in the
   * last tenth of a run.
   */
  boolean isEnding();

  /**
   * Records that this client begins an operation. At the end of the run, all operations are checked
   * for linearizability, and for progress if the scenario has {@code survives}.
   */
  <R> Invocation<R> invoke(SequentialOperation<?, R> operation);

  /** Records an operation that has no sequential model, and counts only for progress. */
  Invocation<Object> invoke(String operation);

  /** Passes a message to the real port of this process's entry; lost if there is none. */
  void output(RealClients.Output output);

  /**
   * Names the holder of the CPU time that this actor uses from now on, and its children unless they
   * name their own.
   */
  void worksFor(Holder holder);

  /** Tells who holds the {@link #memory}; asked only when the container is killed for it. */
  void memoryHolders(Supplier<Map<Holder, Long>> bytes);

  /** This process's counters, gauges and histograms. */
  Metrics metrics();

  /**
   * Puts a wrapper around the {@link #metrics} that this process, with its parents and children,
   * asks for from now on. It sees what a program reports, whatever its model.
   */
  void wrapMetrics(UnaryOperator<Metrics> wrapper);
}
