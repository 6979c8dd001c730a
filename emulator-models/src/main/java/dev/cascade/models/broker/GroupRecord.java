package dev.cascade.models.broker;

import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/**
 * A record of {@code __consumer_offsets}: a group's members, or its offsets.
 *
 * @param offset this record's offset in the partition
 * @param members null if the record holds offsets
 * @param committed null if the record holds members
 */
@RecordBuilder
record GroupRecord(
    long offset,
    String group,
    @Nullable StoredGroup members,
    @Nullable CommittedOffsets committed) {
  /** The name of the topic, as in Kafka. */
  static final String TOPIC = "__consumer_offsets";

  GroupRecord at(long newOffset) {
    return GroupRecordCopy.of(this).offset(newOffset).build();
  }

  /** Whether this one replaces the other when the log is compacted. */
  boolean replaces(GroupRecord other) {
    return offset > other.offset
        && group.equals(other.group)
        && (members == null) == (other.members == null);
  }
}
