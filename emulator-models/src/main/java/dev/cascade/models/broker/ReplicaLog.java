package dev.cascade.models.broker;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.List;

/**
 * One broker's copy of a partition: records, and which leader's epoch they come from, so that a
 * follower finds where its copy departs from its leader's (Kafka's LeaderEpochFileCache). It is a
 * value, and shares memory as {@link PartitionLog} does.
 *
 * @param epochs leaders' epochs and their first offsets, oldest first
 * @param highWatermark the offset that all in-sync replicas are known to have reached; consumers
 *     read no further
 * @param acknowledged the records that this broker acknowledged to producers when it last led
 * @param groups group records if this is a partition of {@code __consumer_offsets}; else empty
 */
@RecordBuilder
record ReplicaLog(
    PartitionLog log,
    List<EpochStart> epochs,
    long highWatermark,
    Range acknowledged,
    List<GroupRecord> groups) {
  /** The first offset that a leader's epoch may have written. */
  record EpochStart(int epoch, long offset) {}

  /** Offsets from the first, included, to the last, excluded. */
  record Range(long first, long last) {
    long beyond(long offset) {
      return Math.max(0, last - Math.max(first, offset));
    }

    Range until(long newLast) {
      return new Range(first, Math.max(last, newLast));
    }

    Range before(long offset) {
      return new Range(Math.min(first, offset), Math.min(last, offset));
    }
  }

  ReplicaLog {
    epochs = List.copyOf(epochs);
    groups = List.copyOf(groups);
  }

  static ReplicaLog empty(Topic topic) {
    return new ReplicaLog(PartitionLog.empty(topic), List.of(), 0, new Range(0, 0), List.of());
  }

  long end() {
    return log.end();
  }

  /** The epoch of the last record; -1 without any. */
  int lastEpoch() {
    return epochs.isEmpty() ? -1 : epochs.get(epochs.size() - 1).epoch();
  }

  /** Becomes the leader's copy in a new epoch. */
  ReplicaLog lead(int epoch) {
    List<EpochStart> all = new ArrayList<>(epochs);
    all.removeIf(one -> one.offset() >= end());
    all.add(new EpochStart(epoch, end()));
    Range told = acknowledged.last() == end() ? acknowledged : new Range(end(), end());
    return ReplicaLogCopy.of(this).epochs(all).acknowledged(told).build();
  }

  /** Returns the log with producers' records appended. */
  ReplicaLog append(long stamp, int records) {
    return with(log.append(stamp, records));
  }

  /** Returns the log under a topic's present limits of retention. */
  ReplicaLog under(Topic topic) {
    return with(log.under(topic));
  }

  /** Returns the log with a producer's records appended. */
  ReplicaLog append(Stamps stamps) {
    return with(log.append(stamps));
  }

  /** Returns the log with a producer's batch appended, unless that is a duplicate. */
  ReplicaLog append(Wire.Batch batch) {
    return with(log.append(batch));
  }

  /** Returns the log with a batch of records that have one label. */
  ReplicaLog append(long stamp, Label label, int records) {
    return with(log.append(stamp, label, records));
  }

  /** Returns the log with a group record appended. */
  ReplicaLog append(long now, GroupRecord record) {
    return with(log.append(now, 1)).withGroups(List.of(record));
  }

  /** Returns the log with a batch from the leader appended. */
  ReplicaLog copy(ReplicaWire.Batch batch) {
    PartitionLog before = batch.first() == end() ? log : log.restartAt(batch.first());
    PartitionLog longer = before.append(batch.appendedNanos(), batch.idempotent());
    List<EpochStart> known =
        batch.epochs().stream().filter(one -> one.offset() < longer.end()).toList();
    long mark = Math.min(longer.end(), Math.max(highWatermark, batch.highWatermark()));
    return new ReplicaLog(longer, known, mark, acknowledged, groups).withGroups(batch.groups());
  }

  private ReplicaLog with(PartitionLog longer) {
    return ReplicaLogCopy.of(this).log(longer).build();
  }

  /** Adds group records and drops those whose replacement is on all in-sync replicas. */
  private ReplicaLog withGroups(List<GroupRecord> more) {
    if (more.isEmpty()) {
      return this;
    }
    List<GroupRecord> all = new ArrayList<>(groups);
    all.addAll(more);
    List<GroupRecord> kept =
        all.stream()
            .filter(
                old ->
                    all.stream()
                        .noneMatch(one -> one.offset() < highWatermark && one.replaces(old)))
            .toList();
    return ReplicaLogCopy.of(this).groups(kept).build();
  }

  ReplicaLog highWatermark(long newMark) {
    return ReplicaLogCopy.of(this).highWatermark(newMark).build();
  }

  /** Marks the records before the offset as acknowledged to producers. */
  ReplicaLog acknowledge(long offset) {
    return ReplicaLogCopy.of(this).acknowledged(acknowledged.until(offset)).build();
  }

  /** Returns the log after applying retention. */
  ReplicaLog retain(long now) {
    PartitionLog kept = log.retain(now);
    return kept == log ? this : with(kept);
  }

  /**
   * Compares a follower's copy with this one.
   *
   * @param epoch epoch of the follower's last record
   * @param offset the follower's log end offset
   * @return the end of the common prefix; the offset itself if the follower's log is a prefix of
   *     this one
   */
  long commonEnd(int epoch, long offset) {
    long endOfEpoch = end();
    for (int i = epochs.size() - 1; i >= 0 && epochs.get(i).epoch() > epoch; i--) {
      endOfEpoch = epochs.get(i).offset();
    }
    return Math.min(offset, endOfEpoch);
  }

  /**
   * Whether a follower's copy is a prefix of this one. It is not if its last record comes from an
   * epoch that this copy never saw.
   */
  boolean covers(int epoch, long offset) {
    return offset == 0 || (knows(epochs, epoch) && commonEnd(epoch, offset) == offset);
  }

  private static boolean knows(List<EpochStart> epochs, int epoch) {
    return epochs.stream().anyMatch(one -> one.epoch() == epoch);
  }

  /** Returns the log truncated at the offset, or earlier at an epoch that the leader lacks. */
  ReplicaLog truncate(long offset, List<EpochStart> leaders) {
    long known =
        epochs.stream()
            .filter(one -> !knows(leaders, one.epoch()))
            .mapToLong(EpochStart::offset)
            .findFirst()
            .orElse(offset);
    return truncate(Math.min(offset, known));
  }

  private ReplicaLog truncate(long offset) {
    return new ReplicaLog(
        log.truncate(offset),
        epochs.stream().filter(one -> one.offset() < offset).toList(),
        Math.min(highWatermark, offset),
        acknowledged.before(offset),
        groups.stream().filter(one -> one.offset() < offset).toList());
  }
}
