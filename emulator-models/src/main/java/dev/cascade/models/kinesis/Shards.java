package dev.cascade.models.kinesis;

import dev.cascade.models.records.PutRecords;
import dev.cascade.models.records.Records;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** All shards of a stream, and which of them a partition key's hash belongs to. */
final class Shards {
  /** Hashes are the upper 62 bits of 64; Kinesis has 128 of MD5. */
  private static final long KEYS = 1L << 62;

  private final long retentionNanos;
  private final List<StreamShard> all = new ArrayList<>(); // by number
  private final TreeMap<Long, StreamShard> open = new TreeMap<>(); // by the first hash of its range
  private long[] firstKeys = {}; // first hash of each open shard, sorted
  private final TreeSet<String> applications = new TreeSet<>();

  Shards(int count, long retentionNanos) {
    this.retentionNanos = retentionNanos;
    for (int i = 0; i < count; i++) {
      add(-1, from(i, count), from(i + 1, count));
    }
    index();
  }

  private void index() {
    firstKeys = open.keySet().stream().mapToLong(Long::longValue).toArray();
  }

  private static long from(int part, int parts) {
    return part == parts ? KEYS : KEYS / parts * part;
  }

  private StreamShard add(int parent, long keyFrom, long keyTo) {
    StreamShard shard = new StreamShard(all.size(), parent, keyFrom, keyTo, retentionNanos);
    all.add(shard);
    open.put(keyFrom, shard);
    applications.forEach(shard::register);
    return shard;
  }

  /** Returns all shards by number, including closed ones. */
  List<StreamShard> all() {
    return all;
  }

  /** Number of shards that accept records. */
  int openCount() {
    return open.size();
  }

  StreamShard shard(int number) {
    return all.get(number);
  }

  /** Returns the numbers of the initial shards. */
  List<Integer> roots() {
    return all.stream().filter(shard -> shard.parent() < 0).map(StreamShard::number).toList();
  }

  /** Registers an application with all shards, unless it is already registered. */
  void register(String application, InitialPosition from) {
    if (applications.add(application)) {
      all.forEach(shard -> shard.register(application, from));
    }
  }

  /** The open shard of a hash. */
  StreamShard of(long hash) {
    return open.floorEntry(hash >>> 2).getValue();
  }

  /**
   * Writes equal records to the shards of their keys; returns the number throttled.
   *
   * @param key their partition key's hash, or {@link PutRecords#RANDOM}
   */
  int put(Records records, long key, RandomStream keys, long nowNanos) {
    if (key != PutRecords.RANDOM || open.size() == 1) {
      return records.count() - of(key).put(records, nowNanos);
    }
    int[] parts = new int[open.size()];
    for (int i = 0; i < records.count(); i++) {
      int place = Arrays.binarySearch(firstKeys, keys.nextLong() >>> 2);
      parts[place < 0 ? -place - 2 : place]++;
    }
    int throttled = 0;
    int place = 0;
    for (StreamShard shard : open.values()) {
      int count = parts[place++];
      if (count > 0) {
        throttled += count - shard.put(records.of(count), nowNanos);
      }
    }
    return throttled;
  }

  /**
   * Halves the widest open shards until {@code count} are open. New records go to the children;
   * existing records are still read from the parent.
   */
  void splitTo(int count) {
    while (open.size() < count) {
      StreamShard widest =
          open.values().stream()
              .max(
                  Comparator.comparingLong((StreamShard shard) -> shard.keyTo() - shard.keyFrom())
                      .thenComparing(StreamShard::keyFrom, Comparator.reverseOrder()))
              .orElseThrow();
      open.remove(widest.keyFrom());
      long middle = widest.keyFrom() + (widest.keyTo() - widest.keyFrom()) / 2;
      StreamShard low = add(widest.number(), widest.keyFrom(), middle);
      StreamShard high = add(widest.number(), middle, widest.keyTo());
      widest.close(List.of(low.number(), high.number()));
    }
    index();
  }
}
