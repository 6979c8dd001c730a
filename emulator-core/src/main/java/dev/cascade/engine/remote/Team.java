package dev.cascade.engine.remote;

import dev.cascade.engine.EngineSettings;
import dev.cascade.engine.Entry;
import dev.cascade.engine.Gathered;
import dev.cascade.engine.Instruments;
import dev.cascade.engine.Loss;
import dev.cascade.engine.Order;
import dev.cascade.engine.ShardGroup;
import dev.cascade.engine.Teamwork;
import dev.cascade.engine.parallel.Prospect;
import dev.cascade.engine.parallel.Regions;
import dev.cascade.mesh.Mesh;
import dev.cascade.mesh.MeshBrokenException;
import dev.cascade.node.HostInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs an emulation in one or more JVMs and survives the loss of workers. It logs every external
 * action: when a JVM is lost, the remaining ones rebuild the world and replay the run, which leads
 * to the same state.
 */
public final class Team implements AutoCloseable {
  /** Number of JVM losses after which the run continues in this JVM alone. */
  private static final int LOSSES_MAX = 8;

  /**
   * Number of replays that place added hosts by their zones. After that hosts are spread by hash,
   * which fits any new host but has the shortest windows.
   */
  private static final int MISPLACEMENTS_MAX = 2;

  private final EngineSettings settings;
  private final List<Entry> entries;
  private final Instruments instruments;
  private final Duration patience;
  private final @Nullable Workforce workforce;

  private @Nullable TeamMembers members;
  private int shards; // per JVM
  private boolean isLaunched;
  private boolean spreadsEvenly;
  private Map<String, Long> work = Map.of();
  private final List<HostInfo> launched = new ArrayList<>();
  private int launchedInLayout;
  private int misplacements;
  private final List<Loss> losses = new ArrayList<>();
  private int lossesSeen;

  // Histories of hosts that are in other JVMs after a replay and may have been idle since.
  private final Map<String, Long> repeated = new TreeMap<>();
  private final Map<String, Long> wireRepeated = new TreeMap<>();

  // State needed for a replay.
  private final List<Deed> deeds = new ArrayList<>();
  private long nowNanos;
  private long gatheredNanos;
  private int deedsAtGathering = -1; // nothing was gathered yet
  private int requestsKept;

  private record Deed(long timeNanos, Order.Deed order) {}

  private record LostJvm(String reason, long wallNanos) {}

  public Team(
      EngineSettings settings,
      List<Entry> entries,
      Instruments instruments,
      Duration patience,
      @Nullable Workforce workforce) {
    this.settings = settings;
    this.entries = entries;
    this.instruments = instruments;
    this.patience = patience;
    this.workforce = workforce;
    this.shards = settings.shards();
  }

  /** Restarts with another number of shards and replays the run so far. */
  public void relaunch(int newShards) {
    work = measure();
    close();
    shards = newShards;
  }

  /** Counts the turns of each host. */
  private Map<String, Long> measure() {
    Map<String, Long> turns = new TreeMap<>();
    all(new Order.Measure()).forEach(answer -> turns.putAll(answer.turns()));
    return turns;
  }

  /** Predicts how the work so far would be shared after a restart with this number of shards. */
  public Prospect prospect(int newShards) {
    Map<String, Long> turns = measure();
    return shares(ask(TeamMembers::size), newShards, turns)
        .layout(settings, entries)
        .prospect(turns);
  }

  private Shares shares(int jvms, int shardsOfEach, Map<String, Long> turns) {
    return new Shares(
        Collections.nCopies(jvms, shardsOfEach), spreadsEvenly, turns, List.copyOf(launched));
  }

  /** Notes a host that a step adds, so that later layouts have it beside the others of its zone. */
  public void foresee(HostInfo host) {
    launched.add(host);
  }

  /**
   * Restarts with reassigned hosts if one shard has much more work than it would have then.
   *
   * @return whether it restarts
   */
  public boolean balance() {
    double busiest = ask(TeamMembers::layout).prospect(measure()).busiestRatio();
    if (busiest <= Regions.UNEVEN * prospect(shards).busiestRatio()) {
      return false;
    }
    relaunch(shards);
    return true;
  }

  public int shards() {
    return shards;
  }

  /** This JVM's shards. */
  public ShardGroup here() {
    return ask(TeamMembers::here);
  }

  /** Whether all hosts are in this JVM. */
  public boolean isAlone() {
    return ask(TeamMembers::size) == 1;
  }

  /** Whether the JVMs exchange their windows by sockets of their own. */
  public boolean hasDirectWindows() {
    return members != null && members.hasDirectWindows();
  }

  /** How the JVMs shared the run so far; null if there never was another one. */
  public @Nullable Teamwork teamwork() {
    return isAlone() && losses.isEmpty() ? null : new Teamwork(all(new Order.Report()), losses);
  }

  // ---- orders

  /** Runs all events before a time, or until a shard fails. */
  public List<Order.Rest> run(long untilNanos) {
    List<Order.Rest> rests = ask(now -> now.run(untilNanos, requestsKept));
    nowNanos = untilNanos;
    return rests;
  }

  /** Pauses all shards at the time of a failure. */
  public void reach(long timeNanos) {
    nowNanos = timeNanos;
    all(new Order.Reach(timeNanos));
  }

  /** Applies an action to the emulated world and logs it for replay. */
  public Order.Done perform(Order.Deed order) {
    Order.Done done = ask(now -> now.perform(order));
    deeds.add(new Deed(nowNanos, order));
    return done;
  }

  /** Sets the number of request spans to keep, from the next run on. */
  public void keepRequests(int count) {
    requestsKept = count;
  }

  /** Takes the other JVMs' metrics and records; this JVM's stay in its shards. */
  public List<Gathered> takeGathered() {
    List<Gathered> others = ask(TeamMembers::takeGathered);
    gatheredNanos = nowNanos;
    deedsAtGathering = deeds.size();
    return others;
  }

  /** Asks the JVM that runs a host. */
  public <A extends Record> A ask(String host, Order<A> order) {
    return ask(now -> now.ask(host, order));
  }

  /** Asks all JVMs at once; this one's answer is the first. */
  public <A extends Record> List<A> all(Order<A> order) {
    return ask(now -> now.all(order));
  }

  /** Moves the histories of other JVMs' hosts at the end of a repetition into two maps. */
  public void takeRepeated(Map<String, Long> histories, Map<String, Long> wireHistories) {
    histories.putAll(repeated);
    wireHistories.putAll(wireRepeated);
    repeated.clear();
    wireRepeated.clear();
  }

  // ---- launches and losses

  /** Runs a query, with a relaunch and retry after each lost JVM or invalid layout. */
  private <A> A ask(Function<TeamMembers, A> question) {
    List<LostJvm> lost = new ArrayList<>(); // another one may be lost while the run is repeated
    while (true) {
      try {
        TeamMembers now = members;
        if (now == null) {
          now = launch();
          repeat(now);
        }
        for (LostJvm jvm : lost) {
          long repeatedNanos = System.nanoTime() - jvm.wallNanos();
          losses.add(new Loss(nowNanos, jvm.reason(), now.size(), repeatedNanos));
        }
        lost.clear();
        return question.apply(now);
      } catch (TeamMembers.MisplacedException unforeseen) {
        misplacements++;
        spreadsEvenly = launchedInLayout == launched.size() || misplacements > MISPLACEMENTS_MAX;
      } catch (MeshBrokenException broken) {
        lossesSeen++;
        lost.add(new LostJvm(String.valueOf(broken.getMessage()), System.nanoTime()));
      }
      close();
    }
  }

  private TeamMembers launch() {
    Mesh mesh = workforce == null || lossesSeen >= LOSSES_MAX ? null : workforce.assemble();
    if (isLaunched) {
      instruments.restart();
    }
    isLaunched = true;
    launchedInLayout = launched.size();
    Shares shares = shares(mesh == null ? 1 : mesh.size(), shards, work);
    TeamMembers started = new TeamMembers(settings, entries, instruments, patience, mesh, shares);
    members = started;
    return started;
  }

  /** Replays the run and all logged actions up to the current time. */
  private void repeat(TeamMembers now) {
    for (int i = 0; i < deeds.size(); i++) {
      discardIfGathered(now, i);
      now.run(deeds.get(i).timeNanos(), 0);
      now.perform(deeds.get(i).order());
    }
    discardIfGathered(now, deeds.size());
    if (nowNanos > 0) {
      now.run(nowNanos, requestsKept);
    }
  }

  /** Discards replayed data that was already collected before the restart. */
  private void discardIfGathered(TeamMembers now, int deedsDone) {
    if (deedsDone == deedsAtGathering) {
      now.run(gatheredNanos, 0);
      for (Gathered again : now.takeGathered()) {
        instruments.put(again.measured());
        repeated.putAll(again.histories());
        wireRepeated.putAll(again.wireHistories());
      }
      now.here().takeEvents();
      now.here().takeSpans(new ArrayList<>());
      instruments.discard();
    }
  }

  /** Ends the run in all JVMs. */
  @Override
  public void close() {
    TeamMembers now = members;
    members = null;
    if (now != null) {
      now.close();
    }
  }
}
