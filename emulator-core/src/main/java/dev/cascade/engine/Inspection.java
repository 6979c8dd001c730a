package dev.cascade.engine;

import dev.cascade.engine.check.Activity;
import dev.cascade.engine.check.Cues;
import dev.cascade.engine.check.FailingStarts;
import dev.cascade.engine.check.Holdups;
import dev.cascade.engine.check.Invariants;
import dev.cascade.engine.check.Meaning;
import dev.cascade.engine.check.OperationLog;
import dev.cascade.engine.check.Patterns;
import dev.cascade.engine.check.ProgramFaults;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.engine.check.PublishedState;
import dev.cascade.engine.check.Scrutiny;
import dev.cascade.engine.check.Swallowed;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.engine.check.Usage;
import dev.cascade.engine.check.VoidStates;
import dev.cascade.engine.copy.Copied;
import dev.cascade.engine.copy.DeepCopy;
import dev.cascade.engine.copy.UncopyableException;
import dev.cascade.engine.dump.RunningProgram;
import dev.cascade.engine.host.Disks;
import dev.cascade.engine.host.HostFiles;
import dev.cascade.engine.story.RunningStory;
import dev.cascade.fault.FaultKind;
import dev.cascade.history.Invocation;
import dev.cascade.history.SequentialOperation;
import dev.cascade.network.LinkEnd;
import dev.cascade.node.Address;
import dev.cascade.node.Caption;
import dev.cascade.node.HostInfo;
import dev.cascade.node.Observation;
import dev.cascade.node.WireMessage;
import dev.cascade.node.World;
import dev.cascade.random.Hash64;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes what a shard's processes do to invariants, the history, and the drawing of faults. */
public final class Inspection {
  /** The end of a timer that no search follows. */
  static final Runnable UNCOUNTED = () -> {};

  private final Shard shard;
  private final Scrutiny scrutiny;
  private final Activity activity = new Activity();
  private final Holdups holdups = new Holdups();
  private final ProgramFaults programFaults;
  private final RunningStory story;
  private final FailingStarts failingStarts;
  private final VoidStates voidStates = new VoidStates();
  private final SortedMap<Address, ProgramLife> programs = new TreeMap<>();
  private final boolean isOnlyShard;
  private final boolean isStrict;
  private final Invariants invariants;
  private @Nullable Supplier<Optional<String>> jvmCheck;
  private final OperationLog operations;
  private @Nullable Cues cues;
  private Patterns patterns = new Patterns(0, 0);
  private boolean isClosed;
  private boolean isObserved;
  private long bytesHash;

  Inspection(Shard shard, Scrutiny scrutiny, boolean isOnlyShard) {
    this.shard = shard;
    this.scrutiny = scrutiny;
    this.isOnlyShard = isOnlyShard;
    this.isStrict = scrutiny.isStrict();
    this.invariants =
        new Invariants(
            scrutiny, watch -> shard.guard().violated(watch.violation(), watch.thrown()));
    this.operations = new OperationLog(shard::nowNanos, this::frozen);
    this.programFaults = new ProgramFaults(shard::nowNanos, activity, holdups);
    this.failingStarts = new FailingStarts(programs.values(), programFaults);
    this.story = new RunningStory(shard::nowNanos, programs, programFaults);
  }

  /** Returns a copy that later changes do not reach; fails the run if there can be none. */
  private Object frozen(Object value) {
    try {
      return value instanceof Copied copied ? copied.value() : DeepCopy.of(value);
    } catch (UncopyableException refused) {
      shard.guard().unsupported(refused.getMessage());
      return value;
    }
  }

  /** Returns a message or a file's content for its next owner: a copy, if the run makes copies. */
  Object handedOver(Object value) {
    return isStrict && value != null ? frozen(value) : value;
  }

  /** Warnings about real calls of plain processes that the agent cannot see. */
  public List<String> unwatchedCalls() {
    return shard.guard().unwatchedCalls();
  }

  /** Signs of times and threads that plain processes have from outside the run. */
  public List<Usage> realCalls() {
    return shard.guard().realCalls();
  }

  Scrutiny scrutiny() {
    return scrutiny;
  }

  /** Returns the counts of effects, timers and met faults; empty without {@code survives}. */
  public Activity activity() {
    return activity;
  }

  /** The published states, if the run keeps them. */
  public World world() {
    return invariants.world(shard.nowNanos());
  }

  /** The addresses of the processes that run. */
  public List<Address> running() {
    return shard.machines().hosts().values().stream()
        .flatMap(host -> host.queues().stream())
        .filter(queue -> queue.isProcess() && !queue.isDead())
        .map(queue -> Objects.requireNonNull(queue.address()))
        .toList();
  }

  /** The hosts that exist, and have no power. */
  public List<String> downHosts() {
    return shard.machines().hosts().values().stream()
        .filter(host -> !host.isUp() && shard.directory().end(host.name()) != null)
        .map(HostRuntime::name)
        .toList();
  }

  public Invariants invariants() {
    return invariants;
  }

  /** The whole programs that have run on this shard. */
  SortedMap<Address, ProgramLife> programs() {
    return programs;
  }

  /** The whole program that a process runs, or has run. */
  public Optional<ProgramLife> programAt(Address process) {
    return Optional.ofNullable(programs.get(process));
  }

  /** The whole program of a host, which has the name of its entry. */
  public Optional<ProgramLife> programOn(HostInfo host) {
    return programAt(Address.of(host.name(), host.entry()));
  }

  /** The whole programs that have run, in the order of their addresses. */
  public List<ProgramLife> allPrograms() {
    return List.copyOf(programs.values());
  }

  /** The time of the present turn or pause, or of the run's failure. */
  public long nowNanos() {
    return shard.nowNanos();
  }

  /** The time by which a host's wall clock is ahead. */
  public long skewNanos(HostInfo host) {
    HostRuntime runtime = shard.machines().host(host.name());
    return runtime == null ? 0 : runtime.uncountedClockNanos() - shard.nowNanos();
  }

  /** The disks of a host, while the engine is paused. */
  public Disks disksOf(String host) {
    return Objects.requireNonNull(shard.machines().host(host)).disks();
  }

  /** The volumes that hosts share. Its first caller creates them. */
  public HostFiles.Shared sharedDisk(Supplier<HostFiles.Shared> first) {
    return shard.machines().sharedDisk(first);
  }

  public boolean hasSharedDisk() {
    return shard.machines().sharedDisk != null;
  }

  /** Says which programs will never start, and why; see {@link FailingStarts}. */
  public Optional<String> failingStart() {
    return isOnlyShard ? failingStarts.describe(shard.nowNanos()) : Optional.empty();
  }

  FailingStarts failingStarts() {
    return failingStarts;
  }

  public ProgramFaults programFaults() {
    return programFaults;
  }

  public RunningStory story() {
    return story;
  }

  /** Lets the engine pause at a time that a turn has just chosen. */
  public void pauseAt(long timeNanos) {
    shard.pauseAt(timeNanos);
  }

  public Holdups holdups() {
    return holdups;
  }

  /** Breaks one of the idle connections that a fault is aimed at, while the engine is paused. */
  public void breakIdleConnection(ProgramFaults.Begun fault, boolean isSilent) {
    List<Runnable> breaks = new ArrayList<>();
    for (HostRuntime host : shard.machines().hosts().values()) {
      for (HostKernel kernel : host.isUp() ? host.kernels() : List.<HostKernel>of()) {
        for (HostKernel.IdleConnection one : kernel.idleConnections()) {
          if (fault.joins(one.client(), one.server())) {
            breaks.add(
                () -> {
                  programFaults.brokeIdle(fault, one.client(), one.server());
                  shard.on(host, () -> one.breaker().accept(isSilent));
                });
          }
        }
      }
    }
    if (!breaks.isEmpty()) { // by the time alone, as shrinking renames steps
      breaks.get(Math.floorMod(Hash64.mix(shard.nowNanos()), breaks.size())).run();
    }
  }

  /** Resets the connections to the servers that have an outage, while the engine is paused. */
  public void meetOutages() {
    for (HostRuntime host : shard.machines().hosts().values()) {
      for (HostKernel kernel : host.isUp() ? host.kernels() : List.<HostKernel>of()) {
        shard.on(host, kernel::meetOutages);
      }
    }
  }

  /** The hosts that exist now, with or without power. */
  public List<HostInfo> hosts() {
    return shard.directory().hosts();
  }

  /** A thread of a program is the first to reach a place at which it can be stalled. */
  void reachedPlace(HostInfo host, String place, boolean isOwn) {
    if (cues != null) {
      cues.atNewPlace(shard.nowNanos(), host, place, isOwn);
      shard.pauseAt(cues.pauseAtNanos());
    }
  }

  /** The whole programs that run now, in the order of their addresses. */
  public List<RunningProgram> runningPrograms() {
    return programs.values().stream().flatMap(life -> life.running().stream()).toList();
  }

  void checkJvmAtEnd(Supplier<Optional<String>> check) {
    jvmCheck = jvmCheck == null ? check : jvmCheck;
  }

  Optional<String> jvmProblem() {
    return jvmCheck == null ? Optional.empty() : jvmCheck.get();
  }

  /** Whether any whole program passes a test. */
  public boolean hasProgram(Predicate<ProgramLife> test) {
    return !programs.isEmpty() && programs.values().stream().anyMatch(test);
  }

  /** Whether real programs start with the run in pods, a few turns after their nodes. */
  public boolean hasWarmPods() {
    return shard.machines().firstPods.values().stream().anyMatch(pods -> !pods.isEmpty());
  }

  public OperationLog operations() {
    return operations;
  }

  /** Sets the listener, which may pause the engine early. It needs a single shard. */
  public void listen(Cues listener) {
    cues = listener;
  }

  /** Begins to note patterns. */
  public void watch(Patterns newPatterns) {
    patterns = newPatterns;
  }

  public Patterns patterns() {
    return patterns;
  }

  public @Nullable Cues cues() {
    return cues;
  }

  /** Voids all further effects of a process, or if it is null of a host; a crash must follow. */
  public void halt(String host, @Nullable String process) {
    Objects.requireNonNull(shard.machines().host(host)).halt(process);
  }

  /**
   * Holds a host's further sends back until it has been paused and resumed; a pause must follow.
   */
  public void freeze(String host) {
    Objects.requireNonNull(shard.machines().host(host)).freeze();
  }

  /** Keeps all further messages off their links; returns what a paused engine frees them with. */
  public Runnable holdMessages() {
    shard.transport().holdBack();
    return () -> shard.on(null, shard.transport()::release);
  }

  void beforeSend(
      HostRuntime host, Address from, Address to, WireMessage message, Meaning meaning) {
    if (isStrict) {
      activity.sent(shard.nowNanos(), from, to);
    }
    String label = cues == null || message instanceof Observation ? null : labelOf(message);
    if (label != null) {
      LinkEnd far = shard.directory().end(to);
      before(
          new TurnEffect(
              Cues.Kind.SEND,
              label,
              shownOf(message, label),
              host.info(),
              from,
              far == null ? null : far.host(),
              "",
              message instanceof DecodedBytes bytes ? bytes.stream(meaning) : null,
              message instanceof ProgramDatagram datagram ? datagram.bytes() : "",
              message instanceof ProgramDatagram datagram && datagram.looksUpName(),
              isObserved));
    }
  }

  void beforeDiskUse(
      HostRuntime host,
      Address process,
      Cues.Kind kind,
      String file,
      Supplier<String> bytes,
      Supplier<String> request) {
    if (isStrict) {
      activity.usedDisk();
    }
    if (cues != null) {
      before(
          new TurnEffect(
              kind,
              file,
              file,
              host.info(),
              process,
              null,
              request.get(),
              null,
              bytes.get(),
              false,
              isObserved));
    }
  }

  private void before(TurnEffect effect) {
    isObserved = false;
    Cues listener = Objects.requireNonNull(cues);
    listener.before(shard.nowNanos(), effect);
    shard.pauseAt(listener.pauseAtNanos());
  }

  /** Whether a crash can void a state that an invariant would have seen. */
  boolean mayVoidStates() {
    return cues != null && isTesting();
  }

  /** A process records a state, an event or an outcome. */
  void observed() {
    isObserved = true;
  }

  public VoidStates voidStates() {
    return voidStates;
  }

  void met(FaultKind.Type kind) {
    if (isStrict) {
      activity.met(kind);
    }
  }

  void started(Address process) {
    if (isStrict) {
      if (readsTurns()) {
        patterns.started(shard.nowNanos(), process, shard.causeTurn());
      }
      activity.started(process);
      voidStates.started(shard.nowNanos(), process);
    }
  }

  /** Notes a timer with its message; returns what notes that it has fired. */
  Runnable timerSet(@Nullable HostRuntime host, @Nullable Object message, long delayNanos) {
    return isStrict
            && host != null
            && message != null
            && scrutiny.ownEntries().contains(host.info().entry())
        ? activity.timerSet(host.info().entry(), TimerNames.of(message), delayNanos)
        : UNCOUNTED;
  }

  void publish(Address process, Object given, BooleanSupplier alive) {
    Object value = Copied.unwrap(given);
    if (value instanceof Usage usage) {
      activity.note(usage);
    } else if (value instanceof Swallowed defect) {
      if (isStrict && !isClosed) {
        shard.guard().unplanned(shard.current(), defect.exception());
      }
    } else if (isTesting()) {
      voidStates.published(shard.nowNanos(), process, value);
      Object copy = frozen(value);
      PublishedState state =
          new PublishedState(shard.nowNanos(), process, given instanceof Copied ? value : copy);
      if (!copy.equals(value)) {
        shard
            .guard()
            .unsupported(
                "A published %s does not equal its copy, so states cannot be compared. Maybe a record, with a List or a String in place of an array?"
                    .formatted(MessageType.nameOf(value)));
      } else if (invariants.publish(state, alive)) {
        shard.published(state);
        patterns.changed(shard.nowNanos(), process.host(), MessageType.nameOf(value), () -> copy);
        cue(Cues.Kind.EVENT, MessageType.nameOf(value), process, null);
      }
    }
  }

  /** An actor is about to handle a message. */
  void handling(HostRuntime host, ProcessQueue process, MessageType messageType, Message message) {
    if (isStrict) {
      Supervisors.letErrorsPass(process);
      if (readsTurns()) {
        // A message from a process's earlier life is of another type.
        long type =
            messageType.hash() + (patterns.hasRestarted(message.from, message.causeTurn) ? 1 : 0);
        patterns.handling(shard.nowNanos(), host.name(), type, MessageType.unwrap(message.payload));
      } else {
        patterns.ignoreTurn();
      }
    }
  }

  /** The turns of a whole program are slices of its threads, and tell nothing of its code. */
  private boolean readsTurns() {
    return programs.isEmpty();
  }

  /** The program of a process has ended, so nobody waits for its open operations. */
  void programEnded(ProcessQueue process) {
    operations.ended(Objects.requireNonNull(process.address()));
  }

  void ended(ProcessQueue process) {
    programEnded(process);
    if (holdups.hasPauses()) {
      holdups.pause(String.valueOf(process.address()), false, shard.nowNanos());
    }
    endStates(process);
  }

  private void endStates(ProcessQueue process) {
    if (isTesting()) {
      invariants.ended(Objects.requireNonNull(process.address()), shard.nowNanos());
    }
  }

  /** A process has taken back its states, and given up its open operations. */
  void withdrawn(ProcessQueue process) {
    Address address = Objects.requireNonNull(process.address());
    endStates(process);
    invariants.forget(address);
    operations.abandon(address);
  }

  private boolean isTesting() {
    return invariants.isActive() && !isClosed && !shard.guard().hasFailed();
  }

  <R> Invocation<R> invoke(
      Address client, SequentialOperation<?, R> operation, BooleanSupplier alive) {
    if (!isOnlyShard) {
      shard
          .guard()
          .unsupported(
              client
                  + " records operations, which needs all hosts on one thread. Maybe --shards 1, and no --jvms or --cluster?");
    }
    return operations.invoke(client, operation, alive);
  }

  /**
   * Chains each {@link WireMessage#bytesHash} and each {@link LowLevel#requireInRepeat}; 0 without
   * a schedule, which every search has.
   */
  public long bytesHash() {
    return bytesHash;
  }

  void requireInRepeat(String text) {
    if (shard instanceof ExploringShard) {
      bytesHash = Hash64.combine(bytesHash, Hash64.of(text));
    }
  }

  void sent(Message message) {
    if (shard instanceof ExploringShard && message.payload instanceof WireMessage wire) {
      long hash = wire.bytesHash();
      bytesHash = hash == 0 ? bytesHash : Hash64.combine(bytesHash, hash);
    }
    if (cues != null && message.from != null && message.payload instanceof WireMessage wire) {
      String label = labelOf(wire);
      if (label != null) {
        patterns.sent(label, wire);
        cue(Cues.Kind.SEND, label, message.from, message.to());
      }
    }
  }

  /** A program's bytes are shown as in diagrams. */
  private static String shownOf(WireMessage message, String label) {
    Caption caption = message.caption();
    return caption != null
            && (message instanceof DecodedBytes || message instanceof ProgramDatagram)
        ? caption.text()
        : label;
  }

  /** Null for a message that diagrams hide, and that no fault is drawn for. */
  private static @Nullable String labelOf(WireMessage message) {
    Caption caption = message.caption();
    if (caption != null && caption.role() == Caption.Role.HIDDEN) {
      return null;
    }
    String decoded = DecodedBytes.cueOf(message);
    if (decoded != null) {
      return decoded;
    }
    String type = MessageType.nameOf(message);
    return message.subject().isEmpty() ? type : type + message.subject();
  }

  void cue(Cues.Kind kind, String label, Address process, @Nullable Address receiver) {
    if (cues != null) {

      patterns.cued(shard.nowNanos(), process.host(), label);
      cues.on(shard.nowNanos(), kind, label, process, receiver);
      shard.pauseAt(cues.pauseAtNanos());
    }
  }

  /** The run is over; its processes end unobserved. */
  void close() {
    isClosed = true;
    cues = null;
  }
}
