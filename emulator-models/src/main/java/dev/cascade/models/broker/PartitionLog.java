package dev.cascade.models.broker;

import dev.cascade.node.ImmutableValue;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Stamp stamps} of one partition's records. Offsets grow without bound. Appending or
 * deleting returns a new log that shares memory with this one. The old log stays valid only until
 * the next append to the new one.
 */
@ImmutableValue // a copy for each write would take quadratic time
final class PartitionLog {
  /**
   * Records that a partition keeps at most, whatever its retention says: a structural bound, 128 MB
   * of the machine that emulates.
   */
  static final int MAX_RECORDS = 1 << 24;

  private static final int FIRST_CAPACITY = 64;

  /**
   * Retention limits of a log.
   *
   * @param recordBytes size of a record
   * @param nanos maximum age of a record
   * @param bytes maximum size of the log
   */
  private record Retention(int recordBytes, long nanos, long bytes) {}

  private final Retention retention;
  private final long[] appended; // ring buffer by offset; slots outside start to end are free
  private final Label[] labels; // like appended, or empty until a record has a label
  private final long start;
  private final long end;
  private final ProducerStates producers;

  private PartitionLog(
      Retention retention,
      long[] appended,
      Label[] labels,
      long start,
      long end,
      ProducerStates producers) {
    this.labels = labels;
    this.retention = retention;
    this.appended = appended;
    this.start = start;
    this.end = end;
    this.producers = producers;
  }

  /** Returns an empty log. */
  static PartitionLog empty(Topic topic) {
    return new PartitionLog(
        retention(topic), new long[FIRST_CAPACITY], new Label[0], 0, 0, ProducerStates.NONE);
  }

  /** Returns the log under a topic's present limits, which may have changed since it was stored. */
  PartitionLog under(Topic topic) {
    return new PartitionLog(retention(topic), appended, labels, start, end, producers);
  }

  private static Retention retention(Topic topic) {
    long bytes = topic.retentionBytes() == null ? Long.MAX_VALUE : topic.retentionBytes().bytes();
    return new Retention((int) topic.recordSize().bytes(), topic.retention().toNanos(), bytes);
  }

  /** The offset of the oldest record. */
  long start() {
    return start;
  }

  /** The offset of the next record. */
  long end() {
    return end;
  }

  long bytes() {
    return (end - start) * retention.recordBytes();
  }

  private long at(long offset) {
    return appended[(int) (offset % appended.length)];
  }

  /** Returns the log with one more record, after applying retention. */
  PartitionLog append(long now) {
    return append(now, 1);
  }

  /** Returns the log with a batch of records appended, after applying retention. */
  PartitionLog append(long stamp, int records) {
    return append(stamp, Label.NONE, records);
  }

  /** Returns the log with a batch of records that have one label, after applying retention. */
  PartitionLog append(long stamp, Label label, int records) {
    long newEnd = end + records;
    long[] room = newEnd - start > appended.length ? roomFor(newEnd - start) : appended;
    int written = Math.min(records, room.length);
    int from = (int) ((newEnd - written) % room.length);
    int beforeWrap = Math.min(written, room.length - from);
    Arrays.fill(room, from, from + beforeWrap, stamp);
    Arrays.fill(room, 0, written - beforeWrap, stamp);
    Label[] labelled = labels;
    if (labels.length > 0 || !label.equals(Label.NONE)) {
      labelled = labelsFor(room.length);
      Arrays.fill(labelled, from, from + beforeWrap, label);
      Arrays.fill(labelled, 0, written - beforeWrap, label);
    }
    long first = Math.max(start, newEnd - room.length);
    return new PartitionLog(retention, room, labelled, first, newEnd, producers)
        .retain(Stamp.appendedNanos(stamp));
  }

  /** Returns the log with records appended that have their stamps already. */
  PartitionLog append(Stamps records) {
    PartitionLog longer = this;
    for (int i = 0; i < records.count(); i++) {
      longer = longer.append(records.at(i), records.label(i), 1);
    }
    return longer;
  }

  /** Returns the log with a producer's batch appended, unless that is a duplicate. */
  PartitionLog append(Wire.Batch batch) {
    ProducerStates.BatchId id = batch.id();
    if (id == null) {
      return append(batch.stamps());
    }
    return producers.isDuplicate(id)
        ? this
        : append(
            batch.stamps(),
            List.of(new ProducerStates.Entry(id, end, end + batch.stamps().count())));
  }

  /** Returns the log with records appended, among which are these idempotent batches. */
  PartitionLog append(Stamps records, List<ProducerStates.Entry> batches) {
    PartitionLog longer = append(records);
    return new PartitionLog(
        retention,
        longer.appended,
        longer.labels,
        longer.start,
        longer.end,
        producers.with(batches));
  }

  ProducerStates producers() {
    return producers;
  }

  /** Returns an empty log that starts at the given offset. */
  PartitionLog restartAt(long offset) {
    return new PartitionLog(
        retention, new long[FIRST_CAPACITY], new Label[0], offset, offset, ProducerStates.NONE);
  }

  /** Returns the log truncated to the given end offset. */
  PartitionLog truncate(long newEnd) {
    return newEnd >= end
        ? this
        : new PartitionLog(
            retention,
            appended,
            labels,
            Math.min(start, newEnd),
            newEnd,
            producers.truncate(newEnd));
  }

  private Label label(long offset) {
    return labels.length == 0 ? Label.NONE : labels[(int) (offset % labels.length)];
  }

  private Label[] labelsFor(int capacity) {
    if (capacity == labels.length) {
      return labels;
    }
    Label[] more = new Label[capacity];
    Arrays.fill(more, Label.NONE);
    for (long offset = start; offset < end; offset++) {
      more[(int) (offset % capacity)] = label(offset);
    }
    return more;
  }

  private long[] roomFor(long records) {
    int capacity = appended.length;
    while (capacity < Math.min(records, MAX_RECORDS)) {
      capacity *= 2;
    }
    if (capacity == appended.length) {
      return appended;
    }
    long[] more = new long[capacity];
    for (long offset = start; offset < end; offset++) {
      more[(int) (offset % capacity)] = at(offset);
    }
    return more;
  }

  /** Returns the log without the records that exceed the retention time or size. */
  PartitionLog retain(long now) {
    long first = Math.max(start, end - retention.bytes() / retention.recordBytes());
    while (first < end && now - Stamp.appendedNanos(at(first)) > retention.nanos()) {
      first++;
    }
    return first == start
        ? this
        : new PartitionLog(retention, appended, labels, first, end, producers);
  }

  /** Returns the offset to read next: the given one, if the partition has it. */
  private long position(long offset, AutoOffsetReset reset, long limit) {
    if (offset >= start && offset <= end) {
      return offset;
    }
    return reset == AutoOffsetReset.LATEST ? limit : Math.min(start, limit);
  }

  /** Records from a position on; null if there are none, and the position is a valid one. */
  Wire.@Nullable Records read(Wire.Position from, AutoOffsetReset reset, long maxBytes) {
    return read(from, reset, maxBytes, end);
  }

  /** Reads records from a position up to the limit that is visible to consumers. */
  Wire.@Nullable Records read(
      Wire.Position from, AutoOffsetReset reset, long maxBytes, long limit) {
    long first = position(from.offset(), reset, limit);
    Stamps records = records(first, limit, maxBytes);
    return records.count() == 0 && first == from.offset()
        ? null
        : new Wire.Records(from.partition(), first, records);
  }

  /** Records from an offset on, before a limit, and at least one if there is any. */
  Stamps records(long first, long limit, long maxBytes) {
    return between(first, Math.min(limit, endOfRead(first, maxBytes)));
  }

  /** Records for a follower. If it led with a part of a batch, a retry would repeat that part. */
  Stamps wholeBatches(long first, long maxBytes) {
    return between(first, producers.boundary(Math.min(end, endOfRead(first, maxBytes))));
  }

  private long endOfRead(long first, long maxBytes) {
    return first + Math.max(1, maxBytes / retention.recordBytes());
  }

  private Stamps between(long first, long last) {
    long[] records = new long[(int) Math.max(0, last - first)];
    for (int i = 0; i < records.length; i++) {
      records[i] = at(first + i);
    }
    return labels.length == 0
        ? Stamps.of(records)
        : new Stamps(records, LongStream.range(first, last).mapToObj(this::label).toList());
  }
}
