package dev.cascade.engine;

import dev.cascade.mesh.Mesh;
import dev.cascade.network.LinkFault;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.WireMessage;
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
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A world of hosts. It runs up to a time and rests there; faults and operators act while it rests.
 * In virtual time the same seed, entries and calls give the same history for any number of shards.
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
  private long nowNanos;
  private long methodSequence;
  private @Nullable RunFailure failure;

  /**
   * Builds the world and boots its first hosts.
   *
   * @param metrics for each shard, new instruments for one user on a host, by the host's name;
   *     those that are {@link AutoCloseable} are closed when their process has stopped
   */
  public Engine(
      EngineSettings settings,
      List<Entry> entries,
      IntFunction<Function<String, Metrics>> metrics) {
    this(settings, entries, Instruments.of(metrics), null);
  }

  /**
   * The same, with a share of the hosts in other JVMs.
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

  /** The same with a watchdog of another patience. */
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
   * @param settings entries and instruments as the coordinator has them
   * @throws dev.cascade.mesh.MeshBrokenException when the coordinator ends the run, or a JVM is
   *     lost
   */
  public static void serve(
      Mesh mesh, EngineSettings settings, List<Entry> entries, Instruments instruments) {
    TeamMembers.serve(mesh, settings, entries, instruments);
  }

  /** What there was to choose so far; null if no schedule was asked for. */
  public @Nullable ScheduleCounts scheduleCounts() {
    return shard() instanceof ExploringShard exploring ? exploring.counts() : null;
  }

  private Shard shard() {
    return team.here().shards().get(0);
  }

  // ---- time

  /** Runs until nothing is left before this time; returns early if the run fails. */
  public void runUntil(long timeNanos) {
    if (failure != null) {
      return;
    }
    OrderedFailure first = null;
    isGathered = false;
    eventsOfMembers = new ArrayList<>();
    for (Order.Rest rest : team.run(timeNanos)) {
      first = OrderedFailure.first(first, rest.failed());
      eventsOfMembers.add(rest.events());
    }
    nowNanos = timeNanos;
    if (first != null) {
      failure = first.failure();
      nowNanos = failure.timeNanos();
      team.reach(nowNanos);
    }
  }

  /**
   * From now on each JVM has so many shards. What happens is the same; the run up to now is
   * repeated for it, so that it pays early in a run that will take long.
   */
  public void spread(int shards) {
    team.relaunch(shards);
  }

  /**
   * Gives the shards other hosts if one has much more to do than the rest. What happens is the
   * same; the run up to now is repeated for it.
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

  /** The time at which the world rests, in nanoseconds since the start. */
  public long nowNanos() {
    return nowNanos;
  }

  /** How far the run has been behind the wall clock; null in virtual time. */
  public @Nullable Lag lag() {
    return team.here().lag();
  }

  /** Why the run had to be given up, or null. */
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

  /** Events that each JVM took so far, this one first. */
  public List<Long> eventsOfMembers() {
    return eventsOfMembers;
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

  /** Whom the work served so far. */
  public WorkCounts work() {
    WorkCounts sum = WorkCounts.none();
    for (Counted part : team.all(new Order.Count())) {
      sum = sum.plus(part.work());
    }
    return sum;
  }

  /** The history of every host in the order of their names, as 16 hex digits. */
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
   * The wire bytes that each host was sent so far, by its name: a chain beside its history, 0
   * outside of check mode.
   */
  public Map<String, Long> wireHistories() {
    gather();
    Map<String, Long> histories = new TreeMap<>(wireHistoriesElsewhere);
    team.here().addWireHistories(histories);
    return histories;
  }

  /** Takes in what all JVMs recorded, and other JVMs measured, since the last time. */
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

  /** Writes down every message that is handled from now on, until {@link #takeLog}. */
  public void startLog() {
    team.here().shards().forEach(Shard::startLog);
  }

  /** What was handled since {@link #startLog}, in the order of time and host. */
  public List<HandledMessage> takeLog() {
    List<HandledMessage> all = new ArrayList<>();
    team.here().shards().forEach(shard -> all.addAll(shard.takeLog()));
    all.sort(
        Comparator.comparingLong(HandledMessage::timeNanos).thenComparing(HandledMessage::host));
    return all;
  }

  /**
   * From now on it is written down what causes what.
   *
   * @param watched where to keep what changed in which turn
   * @throws IllegalStateException if there are several shards
   */
  public CauseLog startCauses(List<Changes> watched) {
    if (team.here().shards().size() > 1 || !team.isAlone()) {
      throw new IllegalStateException("Causes are written down by one shard alone.");
    }
    CauseLog causes = new CauseLog(watched);
    shard().startCauses(causes);
    return causes;
  }

  /**
   * From now on the last messages are kept, with what they say.
   *
   * @throws IllegalStateException if the engine has no schedule, not even that of the seed
   */
  public Tape startTape() {
    if (shard() instanceof ExploringShard exploring) {
      return exploring.startTape();
    }
    throw new IllegalStateException("Messages are kept only where a schedule is looked at.");
  }

  /** A gauge of a host has a new value: for those who keep messages. */
  public void noteValue(String host, String gauge, String value) {
    if (shard() instanceof ExploringShard exploring) {
      exploring.showed(host, gauge, value);
    }
  }

  /** What the method does from now on belongs to a step. */
  public void beginStep(String name) {
    CauseLog causes = shard().causes();
    if (causes != null) {
      causes.step(name, nowNanos);
    }
  }

  /** A series changed in the turn that goes on now: for those who write causes down. */
  public void noteChange(String series, Changes into) {
    Shard shard = shard();
    CauseLog causes = shard.causes();
    int turn = causes == null ? CauseLog.NONE : causes.find(shard.causeHost(), shard.causeTurn());
    if (turn != CauseLog.NONE) {
      into.add(series, turn);
    }
  }

  /** Requests that processes have and owe an answer, by topology entry and process. */
  public Map<String, Long> requestsInHand() {
    Map<String, Long> counts = new TreeMap<>();
    for (Counted part : team.all(new Order.Count())) {
      part.inHand().forEach((place, count) -> counts.merge(place, count, Long::sum));
    }
    return counts;
  }

  /** Events that the engine took: a measure of work, not part of any result. */
  public long eventCount() {
    return eventsOfMembers.stream().mapToLong(Long::longValue).sum();
  }

  /** Takes what processes recorded since the last call, in the order of time and host. */
  public List<RecordedEvent> takeEvents() {
    gather();
    List<RecordedEvent> all = new ArrayList<>(events);
    events.clear();
    all.sort(Comparator.comparingLong(RecordedEvent::timeNanos).thenComparing(RecordedEvent::host));
    return all;
  }

  /**
   * From now on so many requests are written down, and the others counted, until they are taken.
   */
  public void keepRequests(int count) {
    requestsKept = count;
    team.keepRequests(count);
  }

  /**
   * Takes the requests that have ended since the last call.
   *
   * @param into where those go that were written down, in the order of their ends and hosts
   * @return how many were not written down
   */
  public long takeRequests(List<RequestSpan> into) {
    gather();
    RequestSpans.Taken taken = RequestSpans.first(spans, spansEnded, requestsKept);
    spans.clear();
    spansEnded = 0;
    into.addAll(taken.kept());
    return taken.leftOut();
  }

  /** The hosts that are there, entry by entry in the order of their names. */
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

  /** CPU time that a host has given to messages, in nanoseconds. */
  public double cpuUsedNanos(String host) {
    return team.ask(host, new Order.CpuUsed(host)).value();
  }

  // ---- faults and operators, while the world rests

  /** Of these hosts, those that have power and, if a process is named, on which it runs. */
  public List<HostInfo> running(List<HostInfo> hosts, @Nullable String process) {
    List<String> names = hosts.stream().map(HostInfo::name).toList();
    Set<String> running = new TreeSet<>();
    for (Order.Names some : team.all(new Order.WhichRun(names, process))) {
      running.addAll(some.hosts());
    }
    return hosts.stream().filter(host -> running.contains(host.name())).toList();
  }

  /** Whether a host is there and has power. */
  public boolean isUp(String host) {
    return !team.ask(host, new Order.WhichRun(List.of(host), null)).hosts().isEmpty();
  }

  /** Whether a process runs. */
  public boolean isRunning(Address process) {
    Order.WhichRun question = new Order.WhichRun(List.of(process.host()), process.process());
    return !team.ask(process.host(), question).hosts().isEmpty();
  }

  /** A host loses power. */
  public void crashHost(String host) {
    perform(new Order.CrashHost(host));
  }

  /** A host that lost power boots. */
  public void bootHost(String host) {
    perform(new Order.BootHost(host));
  }

  /** A host ends in good order; its kernel resets the connections that it had taken. */
  public void shutDownHost(String host) {
    perform(new Order.ShutDownHost(host));
  }

  /**
   * Hosts have another release of their entry's configuration when they boot the next time.
   *
   * @param hosts of the entry; all, those that come later included, if empty
   * @param release name of an {@link Entry#release}
   */
  public void release(String entry, List<String> hosts, String release) {
    perform(new Order.Release(entry, List.copyOf(hosts), release));
  }

  /** A process is killed; its kernel resets the connections that it had taken. */
  public void crashProcess(Address process) {
    perform(new Order.CrashProcess(process));
  }

  /**
   * A process that does not run is started as its host's boot started it.
   *
   * @return false if its host has no power, or its boot starts none of that name
   */
  public boolean startProcess(Address process) {
    return perform(new Order.StartProcess(process));
  }

  /** All of a host's processes stop taking messages, or go on. */
  public void pauseHost(String host, boolean pause) {
    perform(new Order.PauseHost(host, pause));
  }

  /** A process and its children stop taking messages, or go on, as with SIGSTOP and SIGCONT. */
  public void pauseProcess(Address process, boolean pause) {
    perform(new Order.PauseProcess(process, pause));
  }

  /** Somebody else takes cores of a host; a reboot does not give them back. */
  public void stealCores(String host, double cores) {
    perform(new Order.StealCores(host, cores));
  }

  /** Programs without messages want so many cores of a host, after a reboot too. */
  public void standingDemand(String host, double cores) {
    perform(new Order.StandingDemand(host, cores));
  }

  /**
   * A host's network interface now sends so many bytes a second, and what waits in it too; a reboot
   * does not widen it.
   */
  public void bandwidth(String host, double bytesPerSecond) {
    perform(new Order.Bandwidth(host, bytesPerSecond));
  }

  /** A host's clock is ahead of the others by so much; a reboot does not set it right. */
  public void skewClock(String host, Duration ahead) {
    perform(new Order.SkewClock(host, ahead));
  }

  /** Each access to a host's disk takes so much longer; a reboot does not mend it. */
  public void slowDisk(String host, Duration latency) {
    perform(new Order.SlowDisk(host, latency));
  }

  /** Links are ailing from now on, under a name by which this can be lifted. */
  public void applyLinkFault(String name, LinkFault fault) {
    perform(new Order.ApplyLinkFault(name, fault));
  }

  /** Lifts what was applied under names that begin so. */
  public void liftLinkFaults(String prefix) {
    perform(new Order.LiftLinkFaults(prefix));
  }

  /** Adds a host after a delay. */
  public void launch(HostInfo host, Map<String, String> arguments, Duration delay) {
    changeFleet(new FleetChange.Launch(host, arguments, "the method"), delay);
  }

  /** Takes a host away for good after a delay. */
  public void terminate(String host, Duration delay) {
    changeFleet(new FleetChange.Terminate(host), delay);
  }

  /** Hands a message to a process after a delay, over its host's loopback. */
  public void command(Address process, WireMessage message, Duration delay) {
    perform(new Order.Command(process, message, delay));
  }

  /** A stream for a step of the method. */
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
