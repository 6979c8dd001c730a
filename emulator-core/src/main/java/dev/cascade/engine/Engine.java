package dev.cascade.engine;

import dev.cascade.engine.census.Census;
import dev.cascade.engine.check.CostUse;
import dev.cascade.engine.check.Mishap;
import dev.cascade.engine.check.ProgramLife;
import dev.cascade.engine.host.CpuUse;
import dev.cascade.engine.parallel.Prospect;
import dev.cascade.engine.parallel.ThreadTime;
import dev.cascade.engine.remote.Team;
import dev.cascade.engine.remote.TeamMembers;
import dev.cascade.engine.remote.Workforce;
import dev.cascade.mesh.Mesh;
import dev.cascade.network.HostSet;
import dev.cascade.network.LinkFault;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.WireMessage;
import dev.cascade.node.internal.MovingName;
import dev.cascade.random.Hash64;
import dev.cascade.random.RandomStream;
import dev.cascade.schedule.ScheduleCounts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Emulates a set of hosts. The engine runs up to a time and pauses; faults and operators act while
 * it is paused. In virtual time the same seed, entries and calls give the same history for any
 * number of shards.
 */
public final class Engine implements AutoCloseable {
  private final EngineSettings settings;
  private final Instruments instruments;
  private final Team team;
  private final List<RecordedEvent> events = new ArrayList<>(); // gathered, and not taken yet
  private final List<RequestSpan> spans = new ArrayList<>();
  private final Map<String, Long> historiesElsewhere = new TreeMap<>();
  private final Map<String, Long> wireHistoriesElsewhere = new TreeMap<>();
  private long spansEnded;
  private int requestsKept;
  private boolean isGathered;
  private List<Long> eventsOfMembers = List.of();
  private ThreadTime threadTime = ThreadTime.NONE;
  private long nowNanos;
  private long methodSequence;
  private @Nullable RunFailure failure;

  /**
   * Builds the world and boots its first hosts.
   *
   * @param metrics per shard, a factory that takes a host name and creates metrics for one owner;
   *     those that are {@link AutoCloseable} are closed when their process has stopped
   */
  public Engine(
      EngineSettings settings,
      List<Entry> entries,
      IntFunction<Function<String, Metrics>> metrics) {
    this(settings, entries, Instruments.of(metrics), null);
  }

  /**
   * Builds the world with some of its hosts in other JVMs.
   *
   * @param workforce those JVMs; null if there are none
   */
  public Engine(
      EngineSettings settings,
      List<Entry> entries,
      Instruments instruments,
      @Nullable Workforce workforce) {
    this(settings, entries, instruments, workforce, Watchdog.PATIENCE);
  }

  /** Builds the world with a custom watchdog timeout. */
  Engine(
      EngineSettings settings,
      List<Entry> entries,
      Instruments instruments,
      @Nullable Workforce workforce,
      Duration patience) {
    this.settings = settings;
    this.instruments = instruments;
    this.team = new Team(settings, entries, instruments, patience, workforce);
    note(team.all(new Order.Reach(0)));
  }

  /**
   * Runs a share of an emulation in this JVM for a coordinator in another one.
   *
   * @param settings the coordinator's settings; entries and instruments must match its own too
   * @throws dev.cascade.mesh.MeshBrokenException when the coordinator ends the run, or a JVM is
   *     lost
   */
  public static void serve(
      Mesh mesh, EngineSettings settings, List<Entry> entries, Instruments instruments) {
    TeamMembers.serve(mesh, settings, entries, instruments);
  }

  /** Returns the scheduling statistics so far; null if the run has no schedule. */
  public @Nullable ScheduleCounts scheduleCounts() {
    return shard() instanceof ExploringShard exploring ? exploring.counts() : null;
  }

  /** The invariants and operations of a run with a single shard. */
  public Inspection inspection() {
    return shard().inspection();
  }

  /** Boots the first hosts, if they have waited for a listener of {@link Cues}. */
  public void boot() {
    if (settings.scrutiny().bootsLater()) {
      shard().on(null, shard().machines()::bootFirstHosts);
      note(team.all(new Order.Reach(0)));
    }
  }

  /** The top-level processes that run on a host of a run with a single shard, by age. */
  public List<String> processesOn(String host) {
    return Stream.ofNullable(shard().machines().host(host))
        .flatMap(runtime -> runtime.queues().stream())
        .filter(queue -> queue.isProcess() && !queue.isDead() && queue.top() == queue)
        .map(ProcessQueue::processName)
        .toList();
  }

  private Shard shard() {
    return team.here().shards().get(0);
  }

  // ---- time

  /** Runs all events before this time; returns early if the run fails, or at a {@link Cues cue}. */
  public void runUntil(long timeNanos) {
    if (failure != null) {
      return;
    }
    OrderedFailure first = null;
    isGathered = false;
    eventsOfMembers = new ArrayList<>();
    threadTime = ThreadTime.NONE;
    for (Order.Rest rest : team.run(timeNanos)) {
      first = OrderedFailure.first(first, rest.failed());
      eventsOfMembers.add(rest.events());
      threadTime = threadTime.beside(rest.time());
    }
    nowNanos = inspection().cues() == null ? timeNanos : shard().doneNanos();
    if (first != null) {
      failure = first.failure();
      nowNanos = failure.timeNanos();
      team.reach(nowNanos);
    }
  }

  /**
   * Sets the number of shards per JVM without changing the result. The run so far is replayed, so
   * this pays off early in a long run.
   */
  public void spread(int shards) {
    team.relaunch(shards);
  }

  /** Predicts how this number of shards per JVM would share the work so far. */
  public Prospect prospect(int shards) {
    return team.prospect(shards);
  }

  /**
   * Reassigns hosts if one shard has much more work than the rest. The run so far is replayed, with
   * the same result.
   *
   * @return whether it was needed
   */
  public boolean balance() {
    return team.balance();
  }

  /** Number of shards of each JVM. */
  public int shards() {
    return team.shards();
  }

  /** Returns the time at which the engine is paused, in nanoseconds since the start. */
  public long nowNanos() {
    return nowNanos;
  }

  /** How far the run has been behind the wall clock; null in virtual time. */
  public @Nullable Lag lag() {
    return team.here().lag();
  }

  /** Returns the failure that aborted the run, or null. */
  public @Nullable RunFailure failure() {
    return failure;
  }

  private void note(List<Order.Done> done) {
    OrderedFailure first = null;
    for (Order.Done one : done) {
      first = OrderedFailure.first(first, one.failed());
    }
    if (failure == null && first != null) {
      failure = first.failure();
    }
  }

  /** How several JVMs shared the run so far; null if there is only this one. */
  public @Nullable Teamwork teamwork() {
    return team.teamwork();
  }

  /** The CPU time of all shards since hosts were last assigned; not measured for a single one. */
  public ThreadTime threadTime() {
    return threadTime;
  }

  /** Returns the number of events that each JVM has processed, this JVM first. */
  public List<Long> eventsOfMembers() {
    return eventsOfMembers;
  }

  /** Whether several JVMs exchange their windows by sockets of their own. */
  public boolean hasDirectWindows() {
    return team.hasDirectWindows();
  }

  // ---- real clients, with one shard

  /** Sets the receiver of the processes' outputs. */
  public void sendOutputTo(Outputs outputs) {
    shard().transport().sendOutputTo(outputs);
  }

  /** Time of the next event, in nanoseconds since the start. */
  public long nextEventNanos() {
    return shard().nextTimeNanos();
  }

  /** Whether a new connection would be refused now, by the server's kernel or by a cut. */
  public boolean refuses(Address client, Address server) {
    return shard().transport().refuses(client, server);
  }

  // ---- results

  /** Message counts by outcome. */
  public MessageCounts messages() {
    MessageCounts sum = MessageCounts.none();
    for (Counted part : team.all(new Order.Count())) {
      sum = sum.plus(part.messages());
    }
    return sum;
  }

  /** Returns the work done so far, by cause and outcome. */
  public WorkCounts work() {
    WorkCounts sum = WorkCounts.none();
    for (Counted part : team.all(new Order.Count())) {
      sum = sum.plus(part.work());
    }
    return sum;
  }

  /** The whole programs that are down now, or keep failing since a time. */
  public List<ProgramLife.Outage> outages(long quietFromNanos) {
    return team.all(new Order.FindOutages(quietFromNanos, nowNanos)).stream()
        .flatMap(part -> part.programs().stream())
        .sorted(Comparator.comparing(ProgramLife.Outage::process))
        .toList();
  }

  /** The time until which the first start of some program has waited for others; 0 if none has. */
  public long heldBackNanos() {
    return team.all(new Order.FindHeldBack()).stream()
        .mapToLong(Order.HeldBack::timeNanos)
        .max()
        .orElse(0);
  }

  /** The failures in whole programs that have not ended the run, in the order of time. */
  public List<Mishap> mishaps() {
    return team.all(new Order.FindMishaps()).stream()
        .flatMap(part -> part.all().stream())
        .sorted(Comparator.comparingLong(Mishap::timeNanos).thenComparing(Mishap::process))
        .toList();
  }

  /** Fails the run because memory has run out between two events. */
  public void outOfMemory(OutOfMemoryError full) {
    shard().guard().escaped(full);
  }

  /** Returns a reason for which a real JVM has not emulated its programs in full. */
  public Optional<String> jvmProblem() {
    return team.all(new Order.CheckJvm()).stream()
        .flatMap(part -> part.reasons().stream())
        .findFirst();
  }

  /** The use of the costs of whole programs. */
  public List<CostUse.OfHost> costUses() {
    return team.all(new Order.ListCosts()).stream()
        .flatMap(part -> part.hosts().stream())
        .sorted(Comparator.comparing(CostUse.OfHost::process))
        .toList();
  }

  /** Returns which kinds of message and event have caused which so far. */
  public Census census() {
    return Census.sum(team.all(new Order.TakeCensus()));
  }

  /** The use of the cores of this JVM's hosts, by host name. */
  public Map<String, CpuUse> cpuUse() {
    return team.here().cpuUse();
  }

  /** Returns a hash of all host histories in name order, as 16 hex digits. */
  public String traceHash() {
    long hash = settings.seed();
    for (Map.Entry<String, Long> entry : histories().entrySet()) {
      hash = Hash64.combine(Hash64.combine(hash, Hash64.of(entry.getKey())), entry.getValue());
    }
    return HexFormat.of().toHexDigits(hash);
  }

  /** The history of each host so far, by its name; for comparing two runs step by step. */
  public Map<String, Long> histories() {
    gather();
    ShardGroup here = team.here();
    // A single shard has its hosts in order already.
    boolean isAllHere = historiesElsewhere.isEmpty() && here.shards().size() == 1;
    Map<String, Long> histories =
        isAllHere ? new LinkedHashMap<>() : new TreeMap<>(historiesElsewhere);
    here.addHistories(histories);
    return histories;
  }

  /**
   * Returns a hash chain of the wire bytes that each host received, by host name. It is separate
   * from the history, and 0 outside check mode.
   */
  public Map<String, Long> wireHistories() {
    gather();
    Map<String, Long> histories = new TreeMap<>(wireHistoriesElsewhere);
    team.here().addWireHistories(histories);
    return histories;
  }

  /** Collects the records of all JVMs, and the metrics of other JVMs, since the last call. */
  public void gather() {
    if (isGathered) {
      return;
    }
    List<Gathered> others = team.takeGathered();
    team.takeRepeated(historiesElsewhere, wireHistoriesElsewhere);
    for (Gathered there : others) {
      instruments.put(there.measured());
      events.addAll(there.events());
      spans.addAll(there.spans());
      spansEnded += there.spansEnded();
      historiesElsewhere.putAll(there.histories());
      wireHistoriesElsewhere.putAll(there.wireHistories());
    }
    ShardGroup here = team.here();
    events.addAll(here.takeEvents());
    spansEnded += here.takeSpans(spans);
    isGathered = true;
  }

  /** Starts logging every handled message, until {@link #takeLog}. */
  public void startLog() {
    team.here().shards().forEach(Shard::startLog);
  }

  /** Returns the messages handled since {@link #startLog}, ordered by time and host. */
  public List<HandledMessage> takeLog() {
    List<HandledMessage> all = new ArrayList<>();
    team.here().shards().forEach(shard -> all.addAll(shard.takeLog()));
    all.sort(
        Comparator.comparingLong(HandledMessage::timeNanos).thenComparing(HandledMessage::host));
    return all;
  }

  /**
   * Starts recording the cause of every turn.
   *
   * @param watched collectors of the turns in which changes occur
   * @throws IllegalStateException if there are several shards
   */
  public CauseLog startCauses(List<Changes> watched) {
    if (team.here().shards().size() > 1 || !team.isAlone()) {
      throw new IllegalStateException("Recording causes requires a single shard.");
    }
    CauseLog causes = new CauseLog(watched);
    shard().startCauses(causes);
    return causes;
  }

  /**
   * Starts recording recent messages with their payloads.
   *
   * @throws IllegalStateException if the engine has no schedule, not even the random one
   */
  public Tape startTape() {
    if (shard() instanceof ExploringShard exploring) {
      return exploring.startTape();
    }
    throw new IllegalStateException("Recording messages requires a schedule.");
  }

  /** Records a new value of a host's gauge on the tape, if there is one. */
  public void noteValue(String host, String gauge, String value) {
    if (shard() instanceof ExploringShard exploring) {
      exploring.showed(host, gauge, value);
    }
  }

  /** Attributes the method's subsequent actions to the named step. */
  public void beginStep(String name) {
    team.perform(new Order.BeginStep(name));
    inspection().failingStarts().stepBegins();
    CauseLog causes = shard().causes();
    if (causes != null) {
      causes.step(name, nowNanos);
    }
  }

  /** Attributes the method's subsequent actions to the end of the named step. */
  public void beginUndo(String name) {
    team.perform(new Order.BeginStep(name));
    inspection().failingStarts().stepEnds(nowNanos);
  }

  /** Notes that a series changed in the current turn, if causes are being recorded. */
  public void noteChange(String series, Changes into) {
    Shard shard = shard();
    CauseLog causes = shard.causes();
    int turn = causes == null ? CauseLog.NONE : causes.find(shard.causeHost(), shard.causeTurn());
    if (turn != CauseLog.NONE) {
      into.add(series, turn);
    }
  }

  /** Counts accepted but unanswered requests, by topology entry and process. */
  public Map<String, Long> requestsInHand() {
    Map<String, Long> counts = new TreeMap<>();
    for (Counted part : team.all(new Order.Count())) {
      part.inHand().forEach((place, count) -> counts.merge(place, count, Long::sum));
    }
    return counts;
  }

  /** Returns the number of events processed: a measure of work, not part of any result. */
  public long eventCount() {
    return eventsOfMembers.stream().mapToLong(Long::longValue).sum();
  }

  /** Takes the events that processes recorded since the last call, ordered by time and host. */
  public List<RecordedEvent> takeEvents() {
    gather();
    List<RecordedEvent> all = new ArrayList<>(events);
    events.clear();
    all.sort(Comparator.comparingLong(RecordedEvent::timeNanos).thenComparing(RecordedEvent::host));
    return all;
  }

  /**
   * Sets how many request spans are kept until they are taken; further requests are only counted.
   */
  public void keepRequests(int count) {
    requestsKept = count;
    team.keepRequests(count);
  }

  /**
   * Takes the requests that have ended since the last call.
   *
   * @param into receives the recorded spans, ordered by end time and host
   * @return the number of requests that were not recorded
   */
  public long takeRequests(List<RequestSpan> into) {
    gather();
    RequestSpans.Taken taken = RequestSpans.first(spans, spansEnded, requestsKept);
    spans.clear();
    spansEnded = 0;
    into.addAll(taken.kept());
    return taken.leftOut();
  }

  /** Returns all existing hosts, ordered by entry and name. */
  public List<HostInfo> hosts() {
    return shard().directory().hosts();
  }

  /** How many hosts there are. */
  public int hostCount() {
    return shard().directory().size();
  }

  /** The hosts of one entry in the order of their names. */
  public List<HostInfo> hosts(String entry) {
    return shard().directory().hosts(entry);
  }

  /** CPU time that a host has spent on messages, in nanoseconds. */
  public double cpuUsedNanos(String host) {
    return team.ask(host, new Order.CpuUsed(host)).value();
  }

  // ---- faults and operators, while the engine is paused

  /** Selects the hosts that are powered on and, if a process is named, run it. */
  public List<HostInfo> running(List<HostInfo> hosts, @Nullable String process) {
    List<String> names = hosts.stream().map(HostInfo::name).toList();
    Set<String> running = new TreeSet<>();
    for (Order.Names some : team.all(new Order.WhichRun(names, process))) {
      running.addAll(some.hosts());
    }
    return hosts.stream().filter(host -> running.contains(host.name())).toList();
  }

  /** The running processes of a set, ordered by address. */
  public List<Address> running(HostSet.Processes wanted) {
    return team.all(new Order.WhichProcesses(wanted)).stream()
        .flatMap(some -> some.processes().stream())
        .sorted()
        .toList();
  }

  /** Whether a host exists and is powered on. */
  public boolean isUp(String host) {
    return !team.ask(host, new Order.WhichRun(List.of(host), null)).hosts().isEmpty();
  }

  /** Whether a process runs. */
  public boolean isRunning(Address process) {
    Order.WhichRun question = new Order.WhichRun(List.of(process.host()), process.process());
    return !team.ask(process.host(), question).hosts().isEmpty();
  }

  /** Cuts a host's power. */
  public void crashHost(String host) {
    perform(new Order.CrashHost(host));
  }

  /** Boots a host that is powered off. */
  public void bootHost(String host) {
    perform(new Order.BootHost(host));
  }

  /** Shuts a host down cleanly; its kernel resets the accepted connections. */
  public void shutDownHost(String host) {
    perform(new Order.ShutDownHost(host));
  }

  /**
   * Sets the release of an entry's configuration that hosts use from their next boot.
   *
   * @param hosts the entry's hosts to update; if empty, all of them, including future ones
   * @param release name of an {@link Entry#release}
   */
  public void release(String entry, List<String> hosts, String release) {
    perform(new Order.Release(entry, List.copyOf(hosts), release));
  }

  /** Kills a process; its kernel resets the accepted connections. */
  public void crashProcess(Address process) {
    perform(new Order.CrashProcess(process));
  }

  /**
   * Starts a stopped process as defined by its host's boot.
   *
   * @return false if its host has no power, or its boot starts none of that name
   */
  public boolean startProcess(Address process) {
    return perform(new Order.StartProcess(process));
  }

  /** Pauses or resumes all processes of a host. */
  public void pauseHost(String host, boolean pause) {
    perform(new Order.PauseHost(host, pause));
  }

  /** Pauses or resumes a process and its children, like SIGSTOP and SIGCONT. */
  public void pauseProcess(Address process, boolean pause) {
    perform(new Order.PauseProcess(process, pause));
  }

  /** Sets the number of cores stolen from a host; persists across reboots. */
  public void stealCores(String host, double cores) {
    perform(new Order.StealCores(host, cores));
  }

  /** Sets a host's background CPU demand, in cores; persists across reboots. */
  public void standingDemand(String host, double cores) {
    perform(new Order.StandingDemand(host, cores));
  }

  /**
   * Sets the send rate of a host's network interface, also for queued messages; persists across
   * reboots.
   */
  public void bandwidth(String host, double bytesPerSecond) {
    perform(new Order.Bandwidth(host, bytesPerSecond));
  }

  /** Sets how far a host's clock is ahead of the others; persists across reboots. */
  public void skewClock(String host, Duration ahead) {
    perform(new Order.SkewClock(host, ahead));
  }

  /** Sets the extra latency of each access to a host's disk; persists across reboots. */
  public void slowDisk(String host, Duration latency) {
    perform(new Order.SlowDisk(host, latency));
  }

  /** Writes a step's file to a host's disk, or deletes it if both amounts are zero. */
  public void fillDisk(String host, String step, long bytes, double usedRatio) {
    perform(new Order.FillDisk(host, "/step/" + step, bytes, usedRatio));
  }

  /** Enlarges a host's disk, and deletes files that were there at its start. */
  public void makeRoomOnDisk(String host, long addedBytes, long deletedBytes) {
    perform(new Order.MakeRoomOnDisk(host, addedBytes, deletedBytes));
  }

  /** Applies a link fault under a name by which it can be lifted. */
  public void applyLinkFault(String name, LinkFault fault) {
    perform(new Order.ApplyLinkFault(name, fault));
  }

  /** Lifts all link faults whose names start with the prefix. */
  public void liftLinkFaults(String prefix) {
    perform(new Order.LiftLinkFaults(prefix));
  }

  /** Applies a fault of processes under a name by which it can be lifted. */
  public void applyFault(String name, ProcessFault fault) {
    perform(new Order.ApplyProcessFault(name, fault));
  }

  /** Applies a fault of requests under a name by which it can be lifted. */
  public void applyFault(String name, RequestFault fault) {
    perform(new Order.ApplyRequestFault(name, fault));
  }

  /** Lifts a fault of processes or of requests. */
  public void liftFault(String name) {
    perform(new Order.LiftFault(name));
  }

  /** Ends one effect of the faults in force for some processes. */
  public void spare(HostSet.Processes processes, ProcessFault.Effect effect) {
    perform(new Order.SpareProcesses(processes, effect));
  }

  /**
   * Whether a fault has met a process or a request that it is aimed at.
   *
   * @param name the fault's name; for the links of processes, their faults' names up to the last
   *     slash
   */
  public boolean hasReached(String name) {
    return team.all(new Order.HasReached(name)).stream().anyMatch(Order.Done::found);
  }

  /** Adds a host after a delay. */
  public void launch(HostInfo host, Map<String, String> arguments, Duration delay) {
    team.foresee(host);
    changeFleet(new FleetChange.Launch(host, arguments, "the method"), delay);
  }

  /** Removes a host permanently after a delay. */
  public void terminate(String host, Duration delay) {
    changeFleet(new FleetChange.Terminate(host), delay);
  }

  /** Returns the present state of an entry's name, which must be one that moves. */
  public MovingName movingName(String entry) {
    return Objects.requireNonNull(shard().directory().movingName(entry));
  }

  /** Returns the host to which that name can move now; null if none has offered, or it is down. */
  public @Nullable String successor(String entry) {
    String next = movingName(entry).next();
    return next != null && isRunning(Address.of(next, entry)) ? next : null;
  }

  /** Moves an entry's name, before any further turn. */
  public void moveName(String entry, MovingName name) {
    changeFleet(new FleetChange.Point(entry, name), Duration.ZERO);
  }

  /** Hands a message to a process after a delay, over its host's loopback. */
  public void command(Address process, WireMessage message, Duration delay) {
    perform(new Order.Command(process, message, delay));
  }

  /** Returns a random stream for a step of the method. */
  public RandomStream random(String purpose) {
    return RandomStream.of(settings.seed()).fork("method").fork(purpose);
  }

  private void changeFleet(FleetChange change, Duration delay) {
    long at = nowNanos + Math.max(0, delay.toNanos());
    perform(new Order.ChangeFleet(change, at, methodSequence++));
  }

  private boolean perform(Order.Deed deed) {
    isGathered = false;
    Order.Done done = team.perform(deed);
    note(List.of(done));
    return done.found();
  }

  /** Ends all actors and threads, here and in other JVMs. */
  @Override
  public void close() {
    team.close();
  }
}
