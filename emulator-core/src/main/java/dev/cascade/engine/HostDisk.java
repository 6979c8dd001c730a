package dev.cascade.engine;

import dev.cascade.engine.census.Lineage;
import dev.cascade.engine.host.OwnMetrics;
import dev.cascade.engine.host.Space;
import dev.cascade.node.DiskAccount;
import dev.cascade.node.Metrics;
import dev.cascade.node.ResourceMetrics;
import dev.cascade.time.Event;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A host's disk during one boot: its flushes under way, and the metrics of its space. */
final class HostDisk {
  /** A disk that is full again after this time records a new event. */
  private static final long QUIET_NANOS = 60_000_000_000L;

  /**
   * The time of a sync on a healthy disk; a guess, for a solid-state disk in the network. With
   * less, a crash is less likely to fall between a write and the end of its sync.
   */
  static final long SYNC_NANOS = 2_000_000;

  /** Syncs under way, as many as a process may have open requests; one more fails the run. */
  private static final int SYNCS_MAX = 1 << 19;

  private final HostRuntime host;
  private final Space space;
  private final OwnMetrics metrics;
  private final Map<String, Flush> flushes = new TreeMap<>();
  private final Set<Service> threads = new LinkedHashSet<>(); // held by Cost.diskNanos
  private final Syncs syncs = new Syncs();
  private Metrics.@Nullable Gauge used;
  private Metrics.@Nullable Gauge writers;
  private @Nullable DiskHolders holders; // null until it has been full
  private long latencyNanos;
  private long quietFromNanos;
  private long busyUntilNanos;

  HostDisk(HostRuntime host, Space space) {
    this.host = host;
    this.space = space;
    this.metrics =
        new OwnMetrics(
            host.shard().metrics(host.name()),
            () -> !host.isUp(),
            host.shard().census.watch(host, host::name));
    show();
  }

  /** One process's view, which changes nothing after the process has ended. */
  DiskAccount account(BooleanSupplier alive) {
    return new Account(alive);
  }

  void powerOff() {
    flushes.values().forEach(host::forget);
    flushes.clear();
    host.forget(syncs);
    syncs.waiting.clear();
    threads.clear();
    metrics.close();
  }

  // ---- space

  /** Changes the space from outside the host, even while that is down. */
  void change(Consumer<Space> change) {
    change.accept(space);
    show();
  }

  private void show() {
    if (space.isLimited()) {
      gauge(ResourceMetrics.DISK_SIZE).set((double) space.sizeBytes());
      used = gauge(ResourceMetrics.DISK_USED);
      used.set((double) space.usedBytes());
    }
  }

  private Metrics.Gauge gauge(String name) {
    return metrics.gauge(name, "entry", host.info().entry());
  }

  private boolean countIfFull(boolean hasRoom) {
    if (!hasRoom) {
      if (holders == null) {
        holders = new DiskHolders(metrics, host.info().entry(), space);
      }
      holders.refused();
      metrics.counter(ResourceMetrics.DISK_FULL, "entry", host.info().entry()).increment();
      if (host.nowNanos() >= quietFromNanos) {
        host.event(host.name(), ResourceMetrics.DISK_FULL_EVENT);
      }
      quietFromNanos = host.nowNanos() + QUIET_NANOS;
    }
    return hasRoom;
  }

  // ---- speed

  long latencyNanos() {
    return latencyNanos;
  }

  /** Sets the latency, also for the waits under way. */
  void slow(long nanos) {
    latencyNanos = nanos;
    host.disks().slowFiles(nanos, host.nowNanos());
    flushes.values().forEach(Flush::schedule);
    syncs.schedule();
    threads.forEach(thread -> thread.awaitDisk(nanos));
  }

  /** Holds a thread for as long as the latency demands. */
  void enter(Service thread) {
    threads.add(thread);
    countWriters(1);
    thread.awaitDisk(host.diskLatencyNanos());
  }

  void leave(Service thread) {
    if (threads.remove(thread)) {
      countWriters(-1);
    }
  }

  private void countWriters(int more) {
    if (writers == null) {
      writers = gauge(ResourceMetrics.DISK_WAITING);
    }
    writers.add(more);
  }

  /** Runs an action after the time of a sync, unless the host loses power before. */
  void sync(Runnable whenOver) {
    if (syncs.waiting.size() == SYNCS_MAX) {
      throw new IllegalStateException(
          "%s has too many syncs under way (%s). Maybe wait for one before starting the next?"
              .formatted(host.name(), SYNCS_MAX));
    }
    boolean isSlow = host.diskLatencyNanos() > 0;
    if (isSlow) {
      countWriters(1);
    }
    syncs.waiting.addLast(
        new Sync(
            host.nowNanos(),
            host.shard().causeTurn(),
            host.shard().census.lineage,
            isSlow,
            whenOver));
    syncs.schedule();
  }

  private record Sync(
      long startNanos, long cause, @Nullable Lineage lineage, boolean isSlow, Runnable whenOver) {}

  /** The syncs under way, and the end of the oldest. */
  private final class Syncs extends Event {
    private final Deque<Sync> waiting = new ArrayDeque<>(0);

    void schedule() {
      if (!waiting.isEmpty()) {
        long endNanos = waiting.getFirst().startNanos() + SYNC_NANOS + host.diskLatencyNanos();
        host.wakeAt(this, Math.max(host.nowNanos(), endNanos));
      }
    }

    @Override
    public void fire() {
      Sync over = waiting.removeFirst();
      host.shard().enter(host, over.cause(), over.lineage());
      if (over.isSlow()) {
        countWriters(-1);
      }
      schedule();
      over.whenOver().run();
    }
  }

  /** The flush of one file, and the writers that wait for it or for the next. */
  private final class Flush extends Event {
    private final String file;
    private List<Runnable> current = new ArrayList<>();
    private List<Runnable> next = new ArrayList<>();
    private long startNanos;
    private long cause;

    Flush(String file) {
      this.file = file;
    }

    void add(Runnable writer) {
      next.add(writer);
      countWriters(1);
      if (current.isEmpty()) {
        cause = host.turns();
        start();
      }
    }

    private void start() {
      current = next;
      next = new ArrayList<>();
      startNanos = host.nowNanos();
      schedule();
    }

    void schedule() {
      host.wakeAt(this, Math.max(host.nowNanos(), startNanos + host.diskLatencyNanos()));
    }

    @Override
    public void fire() {
      host.shard().enter(host, cause);
      List<Runnable> safe = current;
      countWriters(-safe.size());
      if (next.isEmpty()) {
        flushes.remove(file);
      } else {
        start();
      }
      safe.forEach(Runnable::run);
    }
  }

  private final class Account implements DiskAccount {
    private final BooleanSupplier alive;

    Account(BooleanSupplier alive) {
      this.alive = alive;
    }

    @Override
    public boolean isLimited() {
      return space.isLimited();
    }

    @Override
    public long sizeBytes() {
      return space.sizeBytes();
    }

    @Override
    public long freeBytes() {
      return space.freeBytes();
    }

    @Override
    public long bytesOf(String file) {
      return space.bytesOf(file);
    }

    @Override
    public boolean resize(String file, long bytes) {
      if (used == null || !alive.getAsBoolean()) {
        return true;
      }
      boolean fits = space.resize(file, bytes);
      used.set((double) space.usedBytes());
      return countIfFull(fits);
    }

    @Override
    public void describe(String file, String words) {
      if (alive.getAsBoolean()) {
        space.describe(file, words);
      }
    }

    @Override
    public boolean hasReserve(long bytes) {
      return !alive.getAsBoolean() || countIfFull(space.freeBytes() >= bytes);
    }

    @Override
    public void flush(String file, Runnable whenSafe) {
      if (latencyNanos == 0 && !flushes.containsKey(file)) {
        whenSafe.run();
      } else if (alive.getAsBoolean()) {
        flushes.computeIfAbsent(file, Flush::new).add(() -> runIfAlive(whenSafe));
      }
    }

    @Override
    public long occupy(long busyNanos) {
      busyUntilNanos = Math.max(busyUntilNanos, host.nowNanos()) + busyNanos;
      return busyUntilNanos - host.nowNanos();
    }

    private void runIfAlive(Runnable action) {
      if (alive.getAsBoolean()) {
        action.run();
      }
    }
  }
}
