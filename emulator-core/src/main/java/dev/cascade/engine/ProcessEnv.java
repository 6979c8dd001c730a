package dev.cascade.engine;

import dev.cascade.engine.check.Cues;
import dev.cascade.engine.check.HttpCalls;
import dev.cascade.engine.check.LastCheck;
import dev.cascade.engine.check.Meaning;
import dev.cascade.engine.check.OperationLog;
import dev.cascade.engine.check.ProgramFaults;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.engine.check.RunsStories;
import dev.cascade.engine.copy.Copied;
import dev.cascade.engine.host.HostFiles;
import dev.cascade.engine.story.RunningStory;
import dev.cascade.history.Invocation;
import dev.cascade.history.RecordedOperation;
import dev.cascade.history.SequentialOperation;
import dev.cascade.node.Address;
import dev.cascade.node.Alarm;
import dev.cascade.node.BufferedDisk;
import dev.cascade.node.Cause;
import dev.cascade.node.Cost;
import dev.cascade.node.CostFunction;
import dev.cascade.node.Disk;
import dev.cascade.node.DiskAccount;
import dev.cascade.node.Env;
import dev.cascade.node.EphemeralPorts;
import dev.cascade.node.Exit;
import dev.cascade.node.Fleet;
import dev.cascade.node.Holder;
import dev.cascade.node.HostControl;
import dev.cascade.node.HostInfo;
import dev.cascade.node.Inbox;
import dev.cascade.node.Memory;
import dev.cascade.node.Metrics;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Purpose;
import dev.cascade.node.RealClients;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.Slowdown;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import dev.cascade.node.internal.ProgramEnv;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.jspecify.annotations.Nullable;

/** The world as one process sees it, made of its shard and its host. */
final class ProcessEnv<C> implements Env<C>, HostControl, Fleet, LowLevel, ProgramEnv {
  /**
   * About what idle Consul and etcd use; with more they miss no heartbeat
   * (docs/evidence/real-programs.md).
   */
  private static final double STARVED_CORES = 0.01;

  private final Shard shard;
  private final HostRuntime host;
  private final ActorContext<C> context;
  private final ProcessQueue queue;
  private final Address self;
  private final int livesBefore;
  private final PodKernels.@Nullable Pod pod; // only with real programs
  private @Nullable Map<String, RandomStream> streams; // most idle processes draw nothing

  ProcessEnv(HostRuntime host, ActorContext<C> context) {
    this(host, context, host.livesBefore(ActorTree.queueOf(context)));
  }

  private ProcessEnv(HostRuntime host, ActorContext<C> context, int livesBefore) {
    this.shard = host.shard();
    this.host = host;
    this.context = context;
    this.queue = ActorTree.queueOf(context);
    Address address = queue.address();
    if (address == null) {
      throw new IllegalStateException("A process without an address: " + queue.description());
    }
    this.self = address;
    this.livesBefore = livesBefore;
    this.pod = host.podOf(queue);
  }

  HostRuntime runtime() {
    return host;
  }

  @Override
  public Address self() {
    return self;
  }

  @Override
  public HostInfo host() {
    return host.info();
  }

  @Override
  public HostInfo programHost() {
    return pod == null ? host.info() : pod.info;
  }

  @Override
  public ActorContext<C> context() {
    return context;
  }

  @Override
  public Duration now() {
    return Duration.ofNanos(nowNanos());
  }

  @Override
  public long nowNanos() {
    return host.clockNanos();
  }

  @Override
  public long monotonicNanos() {
    return host.monotonicNanos();
  }

  @Override
  public long hostCpuNanos() {
    return Math.round(host.cpu().usedNanos());
  }

  @Override
  public Duration diskLatency() {
    return Duration.ofNanos(host.diskLatencyNanos());
  }

  @Override
  public Slowdown slowdown(WireRequest request) {
    RequestFaults faults = shard.requestFaults();
    Bill bill = faults.hasEverSlowed() ? bill(request.replyTo()) : null;
    return bill == null ? Slowdown.NONE : faults.slowdown(host, self, request, bill);
  }

  @Override
  public Slowdown slowdown() {
    Bill served = shard.bill();
    return served == null || served.slowdown == null ? Slowdown.NONE : served.slowdown;
  }

  @Override
  public void allow(String method) {
    shard.guard().allow(method);
  }

  @Override
  public RandomStream random(String purpose) {
    if (streams == null) {
      streams = new TreeMap<>();
    }
    return streams.computeIfAbsent(
        purpose, name -> shard.stream(self + "#" + livesBefore).fork(name));
  }

  // ---- the network

  @Override
  public void send(Address to, WireMessage message) {
    if (sends(to, message)) {
      shard.transport().datagram(host, self, to, message);
    }
  }

  @Override
  public void sendInVain(Address to, WireMessage message, String reason) {
    if (isAlive()) {
      shard.transport().lose(host, self, to, message, reason);
    }
  }

  @Override
  public void sendInOrder(Address to, WireMessage message) {
    if (sends(to, message)) {
      shard.transport().ordered(host, self, to, message);
    }
  }

  @Override
  public void request(
      Purpose purpose,
      Address to,
      Function<ReplyTo, ? extends WireRequest> request,
      Duration timeout,
      Function<Outcome, ? extends C> whenDone) {
    open(purpose, to, request, null, timeout, (outcome, connected) -> whenDone.apply(outcome));
  }

  @Override
  public void request(
      Purpose purpose,
      Address to,
      Function<ReplyTo, ? extends WireRequest> request,
      Duration connectTimeout,
      Duration timeout,
      BiFunction<Outcome, Boolean, ? extends C> whenDone) {
    open(purpose, to, request, connectTimeout, timeout, whenDone);
  }

  private void open(
      Purpose purpose,
      Address to,
      Function<ReplyTo, ? extends WireRequest> request,
      @Nullable Duration connectTimeout,
      Duration timeout,
      BiFunction<Outcome, Boolean, ?> whenDone) {
    if (!queue.isDead() && host.isUp()) { // a halted process expects its function to be called
      ReplyTo connection = new ReplyTo(self, host.connections().nextNumber());
      // Kept for retransmissions, each of which gets a copy of its own.
      WireRequest kept = (WireRequest) shard.inspection().handedOver(request.apply(connection));
      if (sends(to, kept)) {
        new OpenRequest(purpose, host, queue, to, kept, timeout, whenDone).begin(connectTimeout);
      }
    }
  }

  @Override
  public void giveUp(ReplyTo connection) {
    giveUp(connection, true);
  }

  @Override
  public void closeConnection(ReplyTo connection) {
    giveUp(connection, false);
  }

  private void giveUp(ReplyTo connection, boolean isFailure) {
    boolean isOwn = isAlive() && connection.client().equals(self);
    OpenRequest open = isOwn ? host.connections().find(connection.connection()) : null;
    if (open != null && !open.isOrphan()) {
      open.giveUp(isFailure);
    }
  }

  @Override
  public void observeLateReply(ReplyTo connection, Consumer<WireMessage> observer) {
    host.shard().transport().observeLateReply(connection, observer);
  }

  @Override
  public void limitPorts(EphemeralPorts ports) {
    if (isAlive()) {
      host.connections().limitPorts(host, queue.top().processName(), ports);
    }
  }

  @Override
  public void limitHostPorts(EphemeralPorts ports) {
    if (isAlive()) {
      host.connections().limitPorts(host, HostConnections.WHOLE_HOST, ports);
    }
  }

  @Override
  public @Nullable ReplyTo serving() {
    Bill served = shard.bill();
    return served == null || served.closed ? null : served.connection;
  }

  @Override
  public void serve(@Nullable ReplyTo connection) {
    shard.serve(connection == null ? null : bill(connection));
  }

  @Override
  public Cause cause() {
    return shard.census.cause();
  }

  @Override
  public void resume(Cause cause) {
    shard.census.resume(cause);
  }

  @Override
  public void reply(ReplyTo to, WireMessage response) {
    Bill bill = bill(to);
    if (sends(to.client(), response) && release(to) && bill != null) {
      shard.transport().reply(host, self, to, response, bill.take());
    }
  }

  @Override
  public void forward(Address to, WireRequest request) {
    Bill bill = bill(request.replyTo());
    if (sends(to, request) && release(request.replyTo()) && bill != null) {
      shard.transport().forward(host, self, to, request, bill.passOn());
    }
  }

  @Override
  public void refuse(WireRequest request, String reason) {
    Bill bill = bill(request.replyTo());
    if (isAlive() && release(request.replyTo())) {
      shard.ledger().dropInside(queue, request, reason, bill);
      shard.work().settle(bill, WorkCounts.End.SHED);
      shard.transport().refused(host, request.replyTo());
    }
  }

  @Override
  public void reset(WireRequest request, String reason) {
    Bill bill = bill(request.replyTo());
    if (isAlive() && release(request.replyTo())) {
      shard.ledger().dropInside(queue, request, reason, bill);
      shard.work().settle(bill, WorkCounts.End.SHED);
      shard.transport().reset(host, request.replyTo());
    }
  }

  @Override
  public void discard(WireRequest request, String reason) {
    Bill bill = bill(request.replyTo());
    if (isAlive() && release(request.replyTo())) {
      shard.ledger().dropInside(queue, request, reason, bill);
      shard.work().settle(bill, WorkCounts.End.SHED);
      ProcessQueue taker = bill == null || bill.taker == null ? queue : bill.taker;
      shard.transport().dropped(host, taker, request.replyTo(), bill, shard.census.lineage);
    }
  }

  @Override
  public void listenQueueFull(boolean full) {
    queue.setFull(ListenQueue.Part.INSIDE, full);
  }

  @Override
  public void listenBacklog(int connections) {
    queue.openListenQueue().setBacklog(connections);
  }

  @Override
  public void listen(boolean open) {
    queue.isPortClosed = !open;
    if (!open) {
      host.stoppedListening(queue.top());
    }
  }

  @Override
  public void onHangup(ReplyTo connection, Runnable listener) {
    Bill bill = bill(connection);
    if (host.connections().hasHungUp(connection)) {
      listener.run();
    } else if (bill != null) {
      bill.onHangup = listener;
    }
  }

  @Override
  public boolean awaitsLastCheck() {
    return shard.machines().hasKernels()
        && isEnding()
        && shard.inspection().scrutiny().invariants().stream()
            .anyMatch(one -> one.condition() instanceof LastCheck.Assertions);
  }

  @Override
  public List<Address> jvmPrograms() {
    Stream<Address> onHosts =
        shard.machines().kernels.keySet().stream()
            .sorted()
            .flatMap(
                entry ->
                    shard.directory().hosts().stream().filter(one -> one.entry().equals(entry)))
            .map(one -> Address.of(one.name(), one.entry()));
    return Stream.concat(
            onHosts, shard.machines().firstPods.values().stream().flatMap(List::stream))
        .toList();
  }

  @Override
  public long closesAtNanos(ReplyTo connection) {
    if (host.connections().hasHungUp(connection)) {
      return monotonicNanos();
    }
    Bill bill = bill(connection);
    return bill == null || bill.closesAtNanos == 0 ? Long.MAX_VALUE : bill.closesAtNanos;
  }

  @Override
  public void dropped(Object message, String reason) {
    if (isAlive()) {
      Bill bill = message instanceof WireRequest request ? bill(request.replyTo()) : shard.bill();
      shard.ledger().dropInside(queue, message, reason, bill);
    }
  }

  @Override
  public Runnable block() {
    ProcessQueue caller = shard.current();
    if (caller == null || caller.host() != host) {
      throw new IllegalStateException(
          "Only an actor of " + host.name() + " can block there, in a turn of its own.");
    }
    caller.block();
    AtomicBoolean blocked = new AtomicBoolean(true);
    return () -> {
      if (blocked.getAndSet(false)) {
        caller.unblock();
      }
    };
  }

  @Override
  public void spend(Cost cost) {
    shard.guard().checkContact(queue, cost);
    if (!cost.isFree() && isAlive()) {
      queue.spend(cost);
    }
  }

  @Override
  public Cost lightWork(long workNanos) {
    boolean isPrompt = host.cpu().shareOfNewThread(queue.cpuGroup(host)) > STARVED_CORES;
    return isPrompt ? Cost.FREE : new Cost(workNanos, 0);
  }

  @Override
  public Alarm alarm(C message) {
    return new ProcessAlarm(host, queue, message);
  }

  @Override
  public Inbox inbox(Predicate<WireMessage> canWait) {
    ProcessInbox inbox = new ProcessInbox(host, queue, canWait);
    if (isAlive() && !shard.inboxes().open(self.key(), inbox)) {
      throw new IllegalStateException(
          self + " opens a second inbox. Maybe keep the first in a field?");
    }
    return inbox;
  }

  /** Returns the bill of a request that this process is serving. */
  private @Nullable Bill bill(ReplyTo connection) {
    return host.connections().bill(queue, connection);
  }

  /** Releases a connection; returns false if it was already reset. */
  private boolean release(ReplyTo connection) {
    return switch (host.connections().release(queue, connection)) {
      case OPEN -> true;
      case BROKEN -> false;
      case NONE ->
          throw new IllegalStateException(
              self
                  + " has no open connection "
                  + connection
                  + ". Maybe it was answered, forwarded or refused before?");
    };
  }

  /**
   * Whether the process may have effects; a killed one still runs its last turns in that instant.
   */
  private boolean isAlive() {
    return !queue.isDead() && !queue.isHalted() && host.isUp();
  }

  /** Announces a message, which may halt the process; returns whether it is sent. */
  boolean sends(Address to, WireMessage message) {
    return sends(to, message, Meaning.UNKNOWN);
  }

  boolean sends(Address to, WireMessage message, Meaning meaning) {
    if (isAlive() && !queue.isKernel) {
      shard.inspection().beforeSend(host, self, to, message, meaning);
    }
    return isAlive();
  }

  /** As {@link #isAlive}, for an effect that checks see. */
  private boolean acts() {
    host.acts();
    shard.inspection().observed();
    return isAlive();
  }

  // ---- processes

  @Override
  public <D> ActorRef<D> spawn(String name, ProcessSpec<D> spec) {
    return ActorTree.spawnIn(context, host, name, reportingWhileAlive(spec));
  }

  @Override
  public Reserve reserve(int places) {
    int first = host.reserveCreations(places);
    return new Reserve() {
      private int used;

      @Override
      public <D> ActorRef<D> spawn(String name, ProcessSpec<D> spec) {
        if (used == places) {
          return ProcessEnv.this.spawn(name, spec);
        }
        return host.shard()
            .machines()
            .inPlace(
                first + used++,
                () ->
                    ActorTree.spawnIn(
                        context,
                        host,
                        name,
                        reportingWhileAlive(spec),
                        child -> new ProcessEnv<>(host, child, livesBefore)));
      }
    };
  }

  /** Returns the spec with a listener that ignores an end after this process's own. */
  private <D> ProcessSpec<D> reportingWhileAlive(ProcessSpec<D> spec) {
    Consumer<Exit> listener = spec.onExit();
    return listener == null ? spec : spec.onExit(whileAlive(listener));
  }

  private Consumer<Exit> whileAlive(Consumer<Exit> listener) {
    return exit -> {
      if (isAlive()) {
        listener.accept(exit);
      }
    };
  }

  @Override
  public Memory memory() {
    return queue.cgroup(host).memory();
  }

  @Override
  public void crash() {
    if (isAlive()) {
      queue.cgroup(host).fail(Exit.CRASHED);
    }
  }

  @Override
  @SuppressWarnings("unchecked") // this process's messages and costs have one type
  public void costs(CostFunction<? super C> costs) {
    queue.costs((CostFunction<Object>) costs);
  }

  @Override
  public HostControl control() {
    return this;
  }

  @Override
  public <D> Address start(String process, ProcessSpec<D> spec) {
    Address address = Address.of(host.name(), process);
    if (host.isRunning(process)) {
      throw new IllegalStateException(
          "A process ("
              + address
              + ") is already running. Maybe kill it first, or use a unique name?");
    }
    if (isAlive()) {
      host.start(process, reportingWhileAlive(spec));
    }
    return address;
  }

  @Override
  public void kill(String process) {
    if (isAlive()) {
      host.kill(process);
    }
  }

  @Override
  public void restart(String process) {
    if (isAlive()) {
      host.kill(process);
      if (!shard.machines().restartInTurn(host, process)) {
        throw new IllegalArgumentException(
            "The boot of " + host.name() + " starts no process of that name (" + process + ").");
      }
    }
  }

  @Override
  public long cpuNanos(String process) {
    return host.cpuNanos(process);
  }

  @Override
  public long memoryBytes(String process) {
    return host.memoryBytes(process);
  }

  @Override
  public long hostMemoryBytes() {
    return host.memory().usedBytes();
  }

  @Override
  public void limitHostMemory(long bytes) {
    if (bytes < 1) {
      throw new IllegalArgumentException("The host's memory (" + bytes + "B) must be positive.");
    }
    if (isAlive()) {
      host.memory().capacity(bytes);
    }
  }

  @Override
  public void thrashBeforeKilling(Duration stall) {
    if (isAlive()) {
      host.memory().thrashFor(stall.toNanos());
    }
  }

  @Override
  public void joinCpuOf(String process) {
    ProcessQueue other = host.running(process);
    if (other != null) {
      queue.joinCpuOf(other);
    }
  }

  @Override
  public boolean watch(String process, Consumer<Exit> listener) {
    ProcessQueue other = host.running(process);
    if (other != null && isAlive()) {
      other.onExit(whileAlive(listener));
    }
    return other != null;
  }

  @Override
  public boolean isPaused(String process) {
    ProcessQueue other = host.running(process);
    return other != null && other.isPaused();
  }

  @Override
  public boolean listens(String process) {
    ProcessQueue other = host.running(process);
    return other != null && !other.isPortClosed;
  }

  @Override
  public boolean isRunning(String process) {
    return host.isRunning(process);
  }

  // ---- hosts

  @Override
  public Fleet fleet() {
    return this;
  }

  @Override
  public HostInfo launch(
      String template, String name, String zone, Duration delay, Map<String, String> arguments) {
    return launch(host.info().entry(), template, name, zone, delay, arguments);
  }

  @Override
  public HostInfo launch(
      String entry,
      String template,
      String name,
      String zone,
      Duration delay,
      Map<String, String> arguments) {
    HostInfo info = new HostInfo(name, zone, entry, template);
    shard.machines().templates().get(info); // fails here if there is none
    if (isAlive()) {
      shard.changeFleet(host, new FleetChange.Launch(info, arguments, self.toString()), delay);
    }
    return info;
  }

  @Override
  public void terminate(String name) {
    if (isAlive()) {
      shard.changeFleet(host, new FleetChange.Terminate(name), Duration.ZERO);
    }
  }

  // ---- the rest

  @Override
  public Disk disk(Disk.Lifetime lifetime) {
    return new ProcessDisk.Durable(host, queue, lifetime);
  }

  @Override
  public BufferedDisk<C> bufferedDisk(Disk.Lifetime lifetime) {
    return new ProcessDisk.Buffered<>(host, queue, lifetime);
  }

  @Override
  public DiskAccount diskAccount() {
    return host.disk().account(this::isAlive);
  }

  @Override
  public void event(String name, String... fields) {
    if (fields.length % 2 != 0) {
      throw new IllegalArgumentException(
          "The event ("
              + name
              + ") has a key without a value: fields are alternating keys and values.");
    }
    if (acts()) {
      host.event(self.toString(), name, fields);
      shard.inspection().cue(Cues.Kind.EVENT, name, self, null);
    }
  }

  @Override
  public void publish(Object state) {
    Objects.requireNonNull(state, "A published state cannot be null.");
    if (acts()) {
      shard.inspection().publish(self, state, this::isAlive);
    } else if (queue.isHalted() && !queue.isDead()) {
      shard.inspection().voidStates().voided(shard.nowNanos(), self, Copied.unwrap(state));
    }
  }

  @Override
  public void withdraw() {
    if (acts()) {
      shard.inspection().withdrawn(queue);
    }
  }

  @Override
  public void programEnded() {
    if (isAlive()) {
      shard.inspection().programEnded(queue);
    }
  }

  @Override
  public Storage storage() {
    return new ProcessDisk.Raw(host, queue);
  }

  @Override
  public long ownCpuNanos() {
    return queue.cpuNanos();
  }

  @Override
  public void waiveCost() {
    if (isAlive()) {
      queue.waiveCost();
    }
  }

  @Override
  public double faultCores() {
    return host.cpu().faultCores();
  }

  @Override
  public boolean isFrozen() {
    return host.isFrozen();
  }

  @Override
  public boolean isHalted() {
    return !isAlive();
  }

  @Override
  public void print(String line) {
    if (isAlive()) {
      String source = pod == null ? host.name() : pod.nameOf(self.topProcess());
      shard.events().add(PrintedLines.event(shard.nowNanos(), source, line));
      shard.inspection().patterns().printed(shard.nowNanos(), host.name(), line);
      shard.noted(queue, Tape.Kind.LOG, () -> line);
    }
  }

  @Override
  public void requireInRepeat(String text) {
    shard.inspection().requireInRepeat(text);
  }

  @Override
  public void noteBinary(String path) {
    shard
        .events()
        .add(
            UsedBinaries.event(
                shard.nowNanos(), host.name(), path, UsedBinaries.hashOf(path).orElse("")));
  }

  @Override
  public void noteImage(String name, String digest) {
    shard
        .events()
        .add(UsedBinaries.event(shard.nowNanos(), host.name(), UsedBinaries.IMAGE + name, digest));
  }

  @Override
  public HostFiles.Shared sharedDisk(Supplier<HostFiles.Shared> first) {
    return shard.machines().sharedDisk(first);
  }

  @Override
  public void markProgramHost() {
    shard.programHosts.add(self.hostKey());
  }

  @Override
  public void checkJvmAtEnd(Supplier<Optional<String>> check) {
    shard.inspection().checkJvmAtEnd(check);
  }

  @Override
  public Runnable onRunEnd(Runnable action) {
    shard.endings.add(action);
    return () -> shard.endings.remove(action);
  }

  @Override
  public Runnable onClockStep(LongConsumer action) {
    return host.onClockStep(action);
  }

  @Override
  public long uncountedNowNanos() {
    return host.uncountedClockNanos();
  }

  @Override
  public void countClockReading() {
    host.countClockReading();
  }

  @Override
  public ProgramFaults programFaults() {
    return shard.inspection().programFaults();
  }

  @Override
  public boolean mayBeStalled() {
    return shard.inspection().scrutiny().stalledEntries().contains(host.info().entry());
  }

  @Override
  public void reachedPlace(String place, boolean isOwn) {
    if (isAlive()) {
      shard.inspection().reachedPlace(host.info(), place, isOwn);
    }
  }

  @Override
  public ProgramLife life() {
    ProgramLife life =
        shard
            .inspection()
            .programs()
            .computeIfAbsent(
                self, any -> new ProgramLife(pod == null ? self : pod.shown(self.process())));
    life.runBy(this::isHalted);
    return life;
  }

  @Override
  public HttpCalls httpCalls() {
    return RunsStories.isOwn(host.info().entry()) ? story().httpCalls() : HttpCalls.IGNORED;
  }

  @Override
  public RunningStory story() {
    return shard.inspection().story();
  }

  @Override
  public List<RecordedOperation> history() {
    return shard.inspection().operations().history();
  }

  @Override
  public long quietNanos() {
    return shard.inspection().scrutiny().quietNanos();
  }

  @Override
  public boolean isEnding() {
    return shard.nowNanos() >= shard.inspection().scrutiny().endingNanos();
  }

  @Override
  public <R> Invocation<R> invoke(SequentialOperation<?, R> operation) {
    return shard.inspection().invoke(self, operation, this::acts);
  }

  @Override
  public Invocation<Object> invoke(String operation) {
    return invoke(new OperationLog.Unmodelled(operation));
  }

  @Override
  public void output(RealClients.Output output) {
    if (isAlive()) {
      host.shard().transport().outputs().send(host.info().entry(), host.nowNanos(), output);
    }
  }

  @Override
  public Metrics metrics() {
    UnaryOperator<Metrics> wrapper = queue.top().metricsWrapper;
    return wrapper == null ? queue.metrics() : wrapper.apply(queue.metrics());
  }

  @Override
  public void wrapMetrics(UnaryOperator<Metrics> wrapper) {
    UnaryOperator<Metrics> inner = queue.top().metricsWrapper;
    queue.top().metricsWrapper = inner == null ? wrapper : own -> wrapper.apply(inner.apply(own));
  }

  @Override
  public void worksFor(Holder holder) {
    queue.worksFor(holder);
  }

  @Override
  public void memoryHolders(Supplier<Map<Holder, Long>> bytes) {
    queue.cgroup(host).memoryHolders(bytes);
  }
}
