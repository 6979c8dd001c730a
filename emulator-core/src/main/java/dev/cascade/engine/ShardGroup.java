package dev.cascade.engine;

import dev.cascade.engine.census.Census;
import dev.cascade.engine.check.Cues;
import dev.cascade.engine.host.CpuUse;
import dev.cascade.engine.parallel.Driver;
import dev.cascade.engine.parallel.Exchange;
import dev.cascade.engine.parallel.RealTime;
import dev.cascade.engine.parallel.ShardLayout;
import dev.cascade.engine.parallel.ThreadTime;
import dev.cascade.engine.parallel.Windows;
import dev.cascade.mesh.Mesh;
import dev.cascade.network.Network;
import dev.cascade.node.HostInfo;
import dev.cascade.node.Metrics;
import dev.cascade.random.RandomStream;
import dev.cascade.schedule.Delays;
import dev.cascade.schedule.Priorities;
import dev.cascade.schedule.Schedule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One JVM's shards of a run, paused between {@link Order orders}. */
public final class ShardGroup implements AutoCloseable {
  private final List<Shard> shards = new ArrayList<>();
  private final Instruments instruments;
  private long ranUntilNanos;
  private final @Nullable Exchange exchange;
  private final Driver driver;
  private final Watchdog watchdog;
  private final Map<String, Long> histories = new TreeMap<>(); // as they were last handed over
  private final Map<String, Long> wireHistories = new TreeMap<>();

  /**
   * Builds the shards and boots their first hosts.
   *
   * @param mesh the JVMs that have the other shards; null if there are none
   */
  public ShardGroup(
      EngineSettings settings,
      ShardLayout layout,
      List<Entry> entries,
      Instruments instruments,
      Duration patience,
      @Nullable Mesh mesh) {
    this.instruments = instruments;
    int member = mesh == null ? 0 : mesh.self();
    for (int i = 0; i < layout.shardsOf(member); i++) {
      int index = layout.firstShard(member) + i;
      shards.add(shard(index, settings, layout, instruments.ofShard(index)));
      instruments.useClock(index, shards.get(i)::nowNanos);
    }
    this.watchdog = new Watchdog(shards, patience);
    for (Shard shard : shards) {
      shard.guard().beside(shards);
      shard.on(null, () -> shard.machines().actors(new ActorTree(shard)));
      populate(shard, entries);
    }
    this.exchange = mesh == null ? null : new Exchange(mesh, layout);
    this.driver =
        settings.clock() == EngineSettings.Clock.REAL
            ? new RealTime(shards)
            : new Windows(shards, layout, exchange);
  }

  private static Shard shard(
      int index, EngineSettings settings, ShardLayout layout, Function<String, Metrics> metrics) {
    Network network = new Network(settings.network());
    Schedule schedule = settings.schedule();
    if (schedule == null) {
      return new Shard(index, settings, layout, network, metrics);
    }
    Long own = schedule.seed();
    RandomStream random =
        RandomStream.of(own == null ? settings.seed() : own)
            .fork("schedule " + schedule.strategy());
    return switch (schedule.strategy()) {
      case RANDOM -> new ExploringShard(settings, layout, network, metrics, null);
      case DELAY ->
          new ExploringShard(settings, layout, network, metrics, new Delays(schedule, random));
      case PCT ->
          new PriorityShard(settings, layout, network, metrics, new Priorities(schedule, random));
    };
  }

  /** All hosts are in the directory before the first one boots and reads its peers there. */
  private static void populate(Shard shard, List<Entry> entries) {
    List<HostInfo> hosts = new ArrayList<>();
    for (Entry entry : entries) {
      entry.place().accept(new EntryPlacement(shard, entry, hosts));
    }
    hosts.sort(Comparator.comparing(HostInfo::name));
    shard.on(null, () -> shard.machines().populate(hosts));
  }

  List<Shard> shards() {
    return shards;
  }

  // ---- running

  /** Sets the number of request spans to keep. */
  void keepRequests(int count) {
    shards.forEach(shard -> shard.spans().room(count));
  }

  /** Runs all events before a time, together with the other JVMs, or until a shard fails. */
  void run(long untilNanos) {
    Shard first = shards.get(0);
    Cues cues = first.inspection().cues();
    // Samples follow virtual time alone, so a replay and a run with more pauses take the same ones.
    do {
      long sampleNanos = instruments.nextSampleNanos(ranUntilNanos);
      long next = Math.min(sampleNanos, untilNanos);
      if (cues != null) { // the only shard, which may pause early
        first.run(next);
        if (first.guard().hasFailed()) {
          return;
        }
        next = first.doneNanos();
        untilNanos = Math.min(untilNanos, cues.pauseAtNanos());
      } else if (!driver.run(next)) {
        return;
      }
      reach(next);
      ranUntilNanos = Math.max(ranUntilNanos, next);
      if (next == sampleNanos) {
        instruments.sample();
      }
    } while (ranUntilNanos < untilNanos);
  }

  /** Advances all shard clocks to this time. */
  void reach(long timeNanos) {
    shards.forEach(shard -> shard.reach(timeNanos));
  }

  /** The first failure of these shards in the order of events, or null. */
  @Nullable OrderedFailure failed() {
    OrderedFailure first = null;
    for (Shard shard : shards) {
      first = OrderedFailure.first(first, shard.guard().failed());
    }
    return first;
  }

  long eventCount() {
    return shards.stream().mapToLong(Shard::eventCount).sum();
  }

  /** Returns this JVM's statistics so far. */
  Teamwork.Member effort() {
    int hosts = shards.stream().mapToInt(shard -> shard.machines().hostsUp()).sum();
    return exchange == null
        ? new Teamwork.Member("this JVM", hosts, eventCount(), 0, 0, 0, 0, List.of(0L))
        : exchange.effort(hosts, eventCount());
  }

  /** The CPU time of these shards so far; it is not measured in real time. */
  ThreadTime threadTime() {
    return driver instanceof Windows windows ? windows.threadTime() : ThreadTime.NONE;
  }

  /** How far these shards have been behind the wall clock; null in virtual time. */
  @Nullable Lag lag() {
    return driver instanceof RealTime realTime ? realTime.lag() : null;
  }

  // ---- deeds

  /** Runs an action on a host if it is powered on. */
  Order.Done onHost(String host, BiConsumer<Shard, HostRuntime> action) {
    return onMachine(
        host,
        (shard, found) -> {
          if (found.isUp()) {
            action.accept(shard, found);
          }
        });
  }

  /** Runs an action on a host's hardware, whether powered on or not. */
  Order.Done onMachine(String host, BiConsumer<Shard, HostRuntime> action) {
    boolean there = false;
    for (Shard shard : shards) {
      HostRuntime found = shard.machines().host(host);
      if (found != null) {
        there = true;
        shard.on(found, () -> action.accept(shard, found));
      }
    }
    return done(there);
  }

  Order.Done everyShard(Consumer<Shard> action) {
    shards.forEach(shard -> shard.on(null, () -> action.accept(shard)));
    return done(true);
  }

  Order.Done done(boolean found) {
    return new Order.Done(failed(), found);
  }

  // ---- reading

  @Nullable HostRuntime host(String name) {
    for (Shard shard : shards) {
      HostRuntime found = shard.machines().host(name);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  /** Adds the history hash of each host. */
  void addHistories(Map<String, Long> all) {
    for (Shard shard : shards) {
      shard.machines().hosts().forEach((name, host) -> all.put(name, host.history()));
    }
  }

  /** Adds the hash of the wire bytes that each host received. */
  void addWireHistories(Map<String, Long> all) {
    for (Shard shard : shards) {
      shard.machines().hosts().forEach((name, host) -> all.put(name, host.wireHistory()));
    }
  }

  /** Turns that each host has had. */
  Map<String, Long> turns() {
    Map<String, Long> turns = new TreeMap<>();
    for (Shard shard : shards) {
      shard.machines().hosts().forEach((name, host) -> turns.put(name, host.turns()));
    }
    return turns;
  }

  public List<RecordedEvent> takeEvents() {
    List<RecordedEvent> all = new ArrayList<>();
    for (Shard shard : shards) {
      all.addAll(shard.events());
      shard.events().clear();
    }
    return all;
  }

  /** Moves the recorded spans into a list; returns how many requests ended, recorded or not. */
  public long takeSpans(List<RequestSpan> into) {
    long ended = 0;
    for (Shard shard : shards) {
      ended += shard.spans().takeInto(into);
    }
    return ended;
  }

  /** Takes the metrics and records since the last call, for the coordinator. */
  Gathered gather() {
    List<RequestSpan> spans = new ArrayList<>();
    long ended = takeSpans(spans);
    Map<String, Long> now = new TreeMap<>();
    addHistories(now);
    Map<String, Long> wireNow = new TreeMap<>();
    addWireHistories(wireNow);
    return new Gathered(
        instruments.take(),
        takeEvents(),
        spans,
        ended,
        changed(now, histories),
        changed(wireNow, wireHistories));
  }

  private static Map<String, Long> changed(Map<String, Long> now, Map<String, Long> before) {
    now.entrySet().removeIf(entry -> entry.getValue().equals(before.get(entry.getKey())));
    before.putAll(now);
    return now;
  }

  void beginStep(String name) {
    for (Shard shard : shards) {
      shard.census.beginStep(name);
    }
  }

  Census census() {
    List<Census> parts = new ArrayList<>();
    for (Shard shard : shards) {
      parts.add(shard.census.census());
    }
    return Census.sum(parts);
  }

  Counted count() {
    MessageCounts messages = MessageCounts.none();
    WorkCounts work = WorkCounts.none();
    for (Shard shard : shards) {
      messages = messages.plus(shard.ledger().counts());
      work = work.plus(shard.work().counts());
    }
    return new Counted(messages, work, inHand());
  }

  Map<String, CpuUse> cpuUse() {
    Map<String, CpuUse> hosts = new TreeMap<>();
    for (Shard shard : shards) {
      shard.machines().hosts().forEach((name, host) -> hosts.put(name, host.cpu().use()));
    }
    return hosts;
  }

  /** Counts accepted but unanswered requests, by topology entry and process. */
  private Map<String, Long> inHand() {
    Map<String, Long> counts = new TreeMap<>();
    for (Shard shard : shards) {
      for (HostRuntime host : shard.machines().hosts().values()) {
        host.connections().countAccepted(counts);
      }
    }
    return counts;
  }

  /** Ends all actors and threads. */
  @Override
  public void close() {
    try (watchdog) { // an actor may get stuck as it stops
      driver.close();
      shards.forEach(Shard::close);
    }
  }
}
