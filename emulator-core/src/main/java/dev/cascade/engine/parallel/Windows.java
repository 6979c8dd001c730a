package dev.cascade.engine.parallel;

import dev.cascade.engine.Outbox;
import dev.cascade.engine.Parcel;
import dev.cascade.engine.ParcelWriter;
import dev.cascade.engine.Shard;
import dev.cascade.mesh.MeshBrokenException;
import dev.cascade.time.Moment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs shards in parallel in virtual time. In a window each runs up to the earliest time at which
 * another could affect it. They then exchange parcels and compute the next bounds from the same
 * reports, so one synchronization per window is enough. Shards of other JVMs take part through the
 * {@link Exchange}.
 */
public final class Windows implements Driver {
  private final List<Shard> shards;
  private final ShardLayout layout;
  private final @Nullable Exchange exchange;
  private final Barrier barrier;
  private final ShardReport[][] reports; // two sets in turn: one is read while one is written
  private final List<ThreadMeter> meters = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();
  private long untilNanos;
  private volatile @Nullable MeshBrokenException broken;
  private boolean closed;

  /**
   * Starts a thread for each shard but the first, which runs in the caller's.
   *
   * @param shards those of this JVM
   * @param exchange connects them to the others; null if there are none
   */
  public Windows(List<Shard> shards, ShardLayout layout, @Nullable Exchange exchange) {
    this.shards = shards;
    this.layout = layout;
    this.exchange = exchange;
    this.barrier = new Barrier(shards.size());
    this.reports = new ShardReport[2][layout.shards()];
    for (ShardReport[] set : reports) {
      Arrays.setAll(set, i -> new ShardReport(layout.shards()));
    }
    shards.forEach(shard -> meters.add(new ThreadMeter(layout)));
    for (int i = 1; i < shards.size(); i++) {
      Shard shard = shards.get(i);
      Thread thread = new Thread(() -> work(shard), "cascade-shard-" + shard.index());
      thread.setDaemon(true);
      thread.start();
      threads.add(thread);
    }
  }

  @Override
  public boolean run(long newUntilNanos) {
    untilNanos = newUntilNanos;
    boolean whole;
    try {
      barrier.await();
      whole = runShard(shards.get(0));
      barrier.await();
    } catch (RuntimeException | Error escaped) { // such as OutOfMemoryError
      barrier.abandon(escaped);
      throw escaped;
    }
    MeshBrokenException lost = broken;
    if (lost != null) {
      throw lost;
    }
    return whole;
  }

  private void work(Shard shard) {
    try {
      barrier.await();
      while (!closed) {
        runShard(shard);
        barrier.await();
        barrier.await();
      }
    } catch (RuntimeException | Error escaped) { // the others must not wait for this thread
      barrier.abandon(escaped);
    }
  }

  /** Runs one shard's windows; returns whether no shard of any JVM has failed. */
  private boolean runShard(Shard shard) {
    ThreadMeter meter = meters.get(shards.indexOf(shard));
    meter.resume();
    boolean whole = runWindows(shard, meter);
    meter.pause();
    return whole;
  }

  /** The CPU time of this JVM's shards so far; call it between two runs. */
  public ThreadTime threadTime() {
    return meters.stream().map(ThreadMeter::time).reduce(ThreadTime.NONE, ThreadTime::beside);
  }

  @SuppressWarnings("ReferenceEquality")
  private boolean runWindows(Shard shard, ThreadMeter meter) {
    Front front = new Front(layout);
    Exchange.@Nullable Lanes lanes = exchange == null ? null : exchange.lanes(shard.index());
    if (exchange != null && shard == shards.get(0)) {
      exchange.begin();
    }
    for (int window = 0; ; window ^= 1) {
      ShardReport[] all = reports[window];
      report(shard, all[shard.index()], lanes);
      barrier.await();
      if (exchange != null) {
        if (shard == shards.get(0)) {
          swap(exchange, all);
        }
        barrier.await();
        if (broken != null) {
          return false;
        }
      }
      for (int i = 0; i < all.length; i++) {
        if (all[i].hasSent) {
          shard.absorb(all[i].parcels.get(shard.index()));
          if (lanes != null) {
            absorb(shard, lanes, i, all[i].written[shard.index()]);
          }
        }
      }
      front.advance(all, untilNanos);
      if (front.isDone()) {
        Moment failure = front.firstFailure();
        if (failure != null) {
          shard.runBefore(failure);
        }
        return failure == null;
      }
      meter.runWindow(shard, front);
      if (exchange != null && shard == shards.get(0)) {
        exchange.expect(front);
      }
    }
  }

  private static void absorb(Shard shard, Exchange.Lanes lanes, int source, byte[] written) {
    try {
      shard.absorb(lanes.read(source, written));
    } catch (RuntimeException notRead) { // record and continue: other shards wait for this one
      shard.guard().internal(notRead);
    }
  }

  private void swap(Exchange withOthers, ShardReport[] all) {
    try {
      withOthers.swap(all);
    } catch (MeshBrokenException lost) {
      broken = lost;
    }
  }

  private static void report(Shard shard, ShardReport mine, Exchange.@Nullable Lanes lanes) {
    mine.quiet(shard.nextTimeNanos());
    Outbox outbox = shard.outbox();
    if (!outbox.isEmpty()) {
      mine.hasSent = true;
      take(outbox, shard, mine, lanes);
    }
    mine.failedAt = shard.guard().failedAt();
  }

  private static void take(
      Outbox outbox, Shard shard, ShardReport mine, Exchange.@Nullable Lanes lanes) {
    for (int target = 0; target < mine.earliestSent.length; target++) {
      mine.earliestSent[target] = outbox.earliest(target);
      List<Parcel> parcels = outbox.take(target);
      if (lanes != null && !parcels.isEmpty() && lanes.leadTo(target)) {
        mine.written[target] = written(shard, lanes, target, parcels);
      } else {
        mine.parcels.set(target, parcels);
      }
    }
  }

  private static byte[] written(
      Shard shard, Exchange.Lanes lanes, int target, List<Parcel> parcels) {
    try {
      return lanes.write(target, parcels);
    } catch (RuntimeException notWritten) { // a message that cannot leave its JVM
      shard.guard().internal(notWritten);
      return ParcelWriter.NOTHING;
    }
  }

  @Override
  public void close() {
    closed = true;
    if (shards.size() > 1 && !barrier.isAbandoned()) {
      barrier.await();
    }
  }
}
