package dev.cascade.models.records;

import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * A group of identical records.
 *
 * @param linesEach lines per record
 * @param count number of records
 * @param writtenNanos when the oldest of their lines was written, by the writer's clock
 */
@RecordBuilder
public record Records(LineKind kind, int linesEach, int count, long writtenNanos) {
  /** Returns the size of one record. */
  public int bytesEach() {
    return kind.bytes() * linesEach;
  }

  /** Returns the total size of the records. */
  public long bytes() {
    return (long) bytesEach() * count;
  }

  /** Returns the total number of lines. */
  public long lines() {
    return (long) linesEach * count;
  }

  /** Returns a copy with the given record count. */
  public Records of(int some) {
    return RecordsCopy.of(this).count(some).build();
  }
}
