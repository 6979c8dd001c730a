package dev.cascade.models.records;

import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * A group of identical lines written at the same time.
 *
 * @param count number of lines
 * @param writtenNanos write time on the writer's clock
 */
@RecordBuilder
public record Lines(LineKind kind, int count, long writtenNanos) {
  /** Returns the total size of the lines. */
  public long bytes() {
    return (long) count * kind.bytes();
  }

  /** Returns a copy with the given line count. */
  public Lines of(int some) {
    return LinesCopy.of(this).count(some).build();
  }
}
