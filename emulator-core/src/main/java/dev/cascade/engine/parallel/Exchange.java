package dev.cascade.engine.parallel;

import dev.cascade.engine.Parcel;
import dev.cascade.engine.ParcelReader;
import dev.cascade.engine.ParcelWriter;
import dev.cascade.engine.Teamwork;
import dev.cascade.mesh.InBytes;
import dev.cascade.mesh.Mesh;
import dev.cascade.mesh.OutBytes;
import dev.cascade.time.Moment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges reports and parcels with the other JVMs at the end of a window: one message to each. A
 * JVM whose shards had nothing to do in the window sends none, as all others know that from the
 * reports before; so one that is busy alone runs on without waiting for anybody.
 */
public final class Exchange {
  private final Mesh mesh;
  private final ShardLayout layout;
  private final boolean[] speaks; // which JVMs report after this window
  private final long[] quietNanos; // next event time of each idle shard
  private final long[] waitedNanos; // by JVM
  private final Lanes[] lanes;
  private final OutBytes out = new OutBytes();
  private @Nullable Swap swap; // connected in the first window
  private long windows;
  private long trips;
  private long bytes;

  public Exchange(Mesh mesh, ShardLayout layout) {
    this.mesh = mesh;
    this.layout = layout;
    this.speaks = new boolean[layout.members()];
    this.quietNanos = new long[layout.shards()];
    this.waitedNanos = new long[layout.members()];
    this.lanes = new Lanes[layout.shards()];
    for (int i = 0; i < layout.shardsOf(mesh.self()); i++) {
      lanes[layout.firstShard(mesh.self()) + i] = new Lanes();
    }
  }

  /** Parcels of one shard of this JVM to and from shards of others; used by its thread alone. */
  final class Lanes {
    private final @Nullable ParcelWriter[] writers = new ParcelWriter[layout.shards()];
    private final @Nullable ParcelReader[] readers = new ParcelReader[layout.shards()];
    private long parcelsWritten;

    /** Whether a shard is in another JVM. */
    boolean leadTo(int shard) {
      return layout.memberOf(shard) != mesh.self();
    }

    byte[] write(int target, List<Parcel> parcels) {
      ParcelWriter writer = writers[target];
      if (writer == null) {
        writer = new ParcelWriter();
        writers[target] = writer;
      }
      parcelsWritten += parcels.size();
      return writer.write(parcels);
    }

    List<Parcel> read(int source, byte[] written) {
      if (written.length == 0) {
        return List.of();
      }
      ParcelReader reader = readers[source];
      if (reader == null) {
        reader = new ParcelReader();
        readers[source] = reader;
      }
      return reader.read(written);
    }
  }

  /** The lanes of a shard of this JVM. */
  Lanes lanes(int shard) {
    return lanes[shard];
  }

  /** Starts a run: every JVM reports once, even if it was idle before. */
  void begin() {
    Arrays.fill(speaks, true);
  }

  /** Determines which JVMs have work in this window and will therefore report after it. */
  void expect(Front front) {
    for (int member = 0; member < speaks.length; member++) {
      boolean busy = false;
      for (int i = 0; i < layout.shardsOf(member); i++) {
        int shard = layout.firstShard(member) + i;
        quietNanos[shard] = front.nextNanos(shard);
        busy |= front.isBusy(shard);
      }
      speaks[member] = busy;
    }
  }

  /** Sends the reports of this JVM's shards and fills in those of all others. */
  void swap(ShardReport[] all) {
    windows++;
    int self = mesh.self();
    byte[][] outgoing = new byte[speaks.length][];
    if (speaks[self]) {
      for (int member = 0; member < speaks.length; member++) {
        if (member != self) {
          trips++;
          outgoing[member] = write(all, member);
          bytes += outgoing[member].length;
        }
      }
    }
    if (swap == null) {
      swap = new Swap(mesh.forWindows(), waitedNanos);
    }
    byte[][] incoming = swap.run(outgoing, speaks);
    for (int member = 0; member < speaks.length; member++) {
      if (member != self && speaks[member]) {
        read(incoming[member], all, member);
      } else if (!speaks[member]) {
        // This JVM, too, must go by what the others assume of it: a datagram that went into an
        // inbox has no event, so that its true next time can be later.
        for (int i = 0; i < layout.shardsOf(member); i++) {
          int shard = layout.firstShard(member) + i;
          all[shard].quiet(quietNanos[shard]);
        }
      }
    }
  }

  private byte[] write(ShardReport[] all, int target) {
    for (int i = 0; i < layout.shardsOf(mesh.self()); i++) {
      ShardReport report = all[layout.firstShard(mesh.self()) + i];
      out.number(report.nextNanos);
      Moment failed = report.failedAt;
      out.number((failed == null ? 0 : 1) + (report.hasSent ? 2 : 0));
      if (failed != null) {
        out.number(failed.timeNanos());
        out.fixed(failed.tie());
        out.fixed(failed.origin());
        out.number(failed.sequence());
      }
      if (report.hasSent) {
        for (long earliest : report.earliestSent) {
          out.number(earliest == Long.MAX_VALUE ? 0 : earliest + 1);
        }
        for (int j = 0; j < layout.shardsOf(target); j++) {
          out.bytes(report.written[layout.firstShard(target) + j]);
        }
      }
    }
    return out.take();
  }

  private void read(byte[] message, ShardReport[] all, int source) {
    InBytes in = new InBytes(message);
    for (int i = 0; i < layout.shardsOf(source); i++) {
      ShardReport report = all[layout.firstShard(source) + i];
      report.quiet(in.number());
      long marks = in.number();
      if ((marks & 1) != 0) {
        report.failedAt = new Moment(in.number(), in.fixed(), in.fixed(), in.number());
      }
      if ((marks & 2) != 0) {
        report.hasSent = true;
        for (int j = 0; j < report.earliestSent.length; j++) {
          long earliest = in.number();
          report.earliestSent[j] = earliest == 0 ? Long.MAX_VALUE : earliest - 1;
        }
        for (int j = 0; j < layout.shardsOf(mesh.self()); j++) {
          report.written[layout.firstShard(mesh.self()) + j] = in.bytes();
        }
      }
    }
  }

  /** Returns this JVM's statistics so far, including its time spent waiting for the others. */
  public Teamwork.Member effort(int hosts, long events) {
    List<Long> waited = new ArrayList<>();
    for (long nanos : waitedNanos) {
      waited.add(nanos);
    }
    long parcels = 0;
    for (int i = 0; i < layout.shardsOf(mesh.self()); i++) {
      parcels += lanes[layout.firstShard(mesh.self()) + i].parcelsWritten;
    }
    return new Teamwork.Member(
        mesh.name(mesh.self()), hosts, events, windows, trips, parcels, bytes, waited);
  }
}
