package dev.cascade.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Buffers a shard's parcels for other shards until the end of a window. */
public final class Outbox {
  private final List<List<Parcel>> parcels = new ArrayList<>();
  private final long[] earliest;
  private boolean empty = true;

  Outbox(int shards) {
    earliest = new long[shards];
    Arrays.fill(earliest, Long.MAX_VALUE);
    for (int i = 0; i < shards; i++) {
      parcels.add(new ArrayList<>());
    }
  }

  void add(Parcel parcel, int target) {
    empty = false;
    parcels.get(target).add(parcel);
    earliest[target] = Math.min(earliest[target], parcel.timeNanos());
  }

  /** Whether nothing was added since the last parcels were taken. */
  public boolean isEmpty() {
    return empty;
  }

  /** When the first parcel for a shard arrives. */
  public long earliest(int target) {
    return earliest[target];
  }

  /** Takes the parcels for one shard; the caller must do so for every shard. */
  public List<Parcel> take(int target) {
    empty = true;
    if (earliest[target] == Long.MAX_VALUE) {
      return List.of();
    }
    List<Parcel> taken = parcels.get(target);
    parcels.set(target, new ArrayList<>());
    earliest[target] = Long.MAX_VALUE;
    return taken;
  }

  long messages() {
    long count = 0;
    for (List<Parcel> list : parcels) {
      for (Parcel parcel : list) {
        count += parcel instanceof Message ? 1 : 0;
      }
    }
    return count;
  }
}
